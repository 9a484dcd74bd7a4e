/**
 * The Redis exporter as a process of the simulated world: asked by Prometheus again and again, it connects to its node each time and
 * asks as the real one does. So it meets the same network, passwords and busy servers as any client.
 */
import { authenticate } from '../../../../models/client/authenticate.ts';
import type { Reply } from '../../../../models/commands.ts';
import type { Behaviour, ConnectionId, Host } from '../../../../models/process.ts';
import { renderInfo } from '../../../../models/redis/index.ts';
import { wordBehind } from '../../../../models/replyMap.ts';
import { type AboutMaster, type Questions, requestsOf } from './questions.ts';

export interface ExporterSpec {
  readonly host: string;
  readonly port: number;
  /** Null: the default one. */
  readonly user: string | null;
  readonly password: string | null;
  readonly isSentinel: boolean;
  readonly questions: Questions;
  readonly everyUs: number;
  /** Prometheus waits no longer. */
  readonly timeoutUs: number;
  /** Before the first scrape. */
  readonly firstUs: number;
}

/** What a Sentinel says of one of its masters; left out: it was not asked. */
export interface AskedMaster {
  readonly master: Reply;
  readonly answers: Partial<Record<AboutMaster, Reply>>;
}

export interface Scrape {
  readonly startedUs: number;
  readonly endedUs: number;
  /** `silent`: Prometheus gave up, and knows nothing; `unreachable`: the exporter has answered that its node did not. */
  readonly outcome: 'answered' | 'unreachable' | 'silent';
  readonly info: string;
  /** What else a server was asked, in the order of `requestsOf`. */
  readonly others: readonly Reply[];
  readonly masters: readonly AskedMaster[];
}

interface Attempt {
  readonly startedUs: number;
  readonly connection: ConnectionId;
  isConnected: boolean;
  skipReplies: number;
  awaited: number;
  readonly replies: Reply[];
}

export interface ExporterState {
  readonly spec: ExporterSpec;
  readonly scrapes: Scrape[];
  attempt: Attempt | null;
  nextUs: number;
}

/** The exporter's own patience, for a connection and for each reply; where it cannot log in it begins once more. */
const PATIENCE_US = 15_000_000;

function textOf(reply: Reply | undefined): string {
  if (reply?.kind === 'info') return renderInfo(reply.info, reply.sections);
  return reply?.kind === 'bulk' ? (reply.text ?? '') : '';
}

function begin(state: ExporterState, host: Host): void {
  const { spec } = state;
  const startedUs = host.nowUs;
  state.nextUs += spec.everyUs;
  const address = host.resolve(spec.host);
  if (address === null) {
    note(state, startedUs, host.nowUs, 'unreachable');
    return;
  }
  const connection = host.connect(address, spec.port);
  const skipReplies = authenticate(host, connection, spec.password, spec.user);
  const asked = requestsOf(spec.questions, spec.isSentinel);
  for (const request of asked) host.send(connection, request);
  state.attempt = {
    ...{ startedUs, connection, skipReplies, awaited: asked.length },
    isConnected: false,
    replies: [],
  };
}

function note(state: ExporterState, startedUs: number, endedUs: number, outcome: Scrape['outcome']): void {
  state.scrapes.push({ startedUs, endedUs, outcome, info: '', others: [], masters: [] });
}

function fail(state: ExporterState, host: Host, outcome: Scrape['outcome']): void {
  const { startedUs, connection } = state.attempt!;
  state.attempt = null;
  note(state, startedUs, host.nowUs, outcome);
  host.abandon(connection);
}

function mastersIn(answers: readonly Reply[], { aboutMasters }: Questions): AskedMaster[] {
  const [listed, ...replies] = answers;
  const masters = listed?.kind === 'array' ? (listed.items ?? []) : [];
  return masters.map((master, place) => ({
    master,
    answers: Object.fromEntries(
      aboutMasters.map((word, each) => [word, replies[place * aboutMasters.length + each]!]),
    ),
  }));
}

function askAboutMasters(attempt: Attempt, { aboutMasters }: Questions, host: Host, reply: Reply): void {
  if (reply.kind !== 'array') return;
  for (const master of reply.items ?? []) {
    const name = wordBehind(master, 'name');
    for (const word of aboutMasters) {
      host.send(attempt.connection, { kind: 'SENTINEL', words: [word, name] });
      attempt.awaited++;
    }
  }
}

function receive(state: ExporterState, host: Host, reply: Reply): void {
  const attempt = state.attempt!;
  if (attempt.skipReplies > 0) {
    attempt.skipReplies--;
    if (reply.kind === 'error') fail(state, host, 'unreachable');
    return;
  }
  const { replies, connection, startedUs } = attempt;
  const { isSentinel, questions } = state.spec;
  replies.push(reply);
  if (replies.length === 1 && reply.kind === 'error') {
    fail(state, host, 'unreachable');
    return;
  }
  if (replies.length === 2 && isSentinel) askAboutMasters(attempt, questions, host, reply);
  if (replies.length < attempt.awaited) return;
  state.attempt = null;
  host.close(connection);
  const [info, ...others] = replies;
  state.scrapes.push({
    startedUs,
    endedUs: host.nowUs,
    outcome: 'answered',
    info: textOf(info),
    others: isSentinel ? [] : others,
    masters: isSentinel ? mastersIn(others, questions) : [],
  });
}

/** When somebody gives up, and whether it is the exporter: then Prometheus is told that the node does not answer. */
function endOf({ startedUs, isConnected }: Attempt, { timeoutUs, password }: ExporterSpec) {
  const tries = isConnected && password === null ? 1 : 2;
  const isExporter = tries * PATIENCE_US < timeoutUs;
  return { atUs: startedUs + (isExporter ? tries * PATIENCE_US : timeoutUs), isExporter };
}

function planWake({ attempt, nextUs, spec }: ExporterState, host: Host): void {
  host.wakeAt(attempt === null ? nextUs : Math.min(nextUs, endOf(attempt, spec).atUs));
}

export const exporterBehaviour: Behaviour<ExporterSpec, ExporterState, null> = {
  format: () => null,
  boot(spec, _disk, host) {
    const nextUs = host.nowUs + spec.firstUs;
    host.wakeAt(nextUs);
    return { spec, scrapes: [], attempt: null, nextUs };
  },
  accepted() {},
  connected(state, host, connection) {
    if (state.attempt?.connection !== connection) return;
    state.attempt.isConnected = true;
    planWake(state, host);
  },
  failed(state, host, connection) {
    if (state.attempt?.connection === connection) fail(state, host, 'unreachable');
  },
  closed(state, host, connection) {
    if (state.attempt?.connection === connection) fail(state, host, 'unreachable');
  },
  receive(state, host, connection, message) {
    if (state.attempt?.connection === connection) receive(state, host, message as Reply);
  },
  wake(state, host) {
    const end = state.attempt === null ? null : endOf(state.attempt, state.spec);
    if (end !== null && host.nowUs >= end.atUs) fail(state, host, end.isExporter ? 'unreachable' : 'silent');
    if (host.nowUs >= state.nextUs) begin(state, host);
    planWake(state, host);
  },
  resumed() {},
  signal() {},
  powerLoss() {},
};

/**
 * The Redis exporter as a simulated process. On every Prometheus scrape it connects to its node and sends the
 * same commands as the real exporter, so network faults, passwords and busy servers affect it like any other
 * client.
 */
import { authenticate } from '../../../../models/client/authenticate.ts';
import type { Reply } from '../../../../models/commands.ts';
import type { Behaviour, ConnectionId, Host } from '../../../../models/process.ts';
import { renderInfo } from '../../../../models/redis/index.ts';
import { wordBehind } from '../../../../models/replyMap.ts';
import { type ExporterQueries, type MasterSubcommand, scrapeRequests } from './queries.ts';

export interface ExporterSpec {
  readonly host: string;
  readonly port: number;
  /** ACL user. Null for the default user. */
  readonly user: string | null;
  readonly password: string | null;
  readonly isSentinel: boolean;
  readonly queries: ExporterQueries;
  readonly everyUs: number;
  /** Prometheus' scrape timeout. */
  readonly timeoutUs: number;
  /**
   * The exporter's own timeout for connecting and for each reply. If connecting or logging in times out, the
   * exporter tries once more.
   */
  readonly connectionTimeoutUs: number;
  /** Delay from the start of the exporter to its first scrape. */
  readonly firstUs: number;
}

/** A Sentinel's replies about one monitored master. `answers` omits subcommands that were not sent. */
export interface MasterReplies {
  readonly master: Reply;
  readonly answers: Partial<Record<MasterSubcommand, Reply>>;
}

export interface Scrape {
  readonly startedUs: number;
  readonly endedUs: number;
  /**
   * `silent`: the scrape timed out, so Prometheus got no metrics. `unreachable`: the exporter reported that
   * its node is down.
   */
  readonly outcome: 'answered' | 'unreachable' | 'silent';
  readonly info: string;
  /** A Redis server's replies to the commands after INFO, in the order of {@link scrapeRequests}. */
  readonly others: readonly Reply[];
  readonly masters: readonly MasterReplies[];
}

interface PendingScrape {
  readonly startedUs: number;
  readonly connection: ConnectionId;
  isConnected: boolean;
  skipReplies: number;
  expectedReplies: number;
  readonly replies: Reply[];
}

export interface ExporterState {
  readonly spec: ExporterSpec;
  readonly scrapes: Scrape[];
  attempt: PendingScrape | null;
  nextUs: number;
}

function replyText(reply: Reply | undefined): string {
  if (reply?.kind === 'info') return renderInfo(reply.info, reply.sections);
  return reply?.kind === 'bulk' ? (reply.text ?? '') : '';
}

function startScrape(state: ExporterState, host: Host): void {
  const { spec } = state;
  const startedUs = host.nowUs;
  state.nextUs += spec.everyUs;
  const address = host.resolve(spec.host);
  if (address === null) {
    recordFailedScrape(state, startedUs, host.nowUs, 'unreachable');
    return;
  }
  const connection = host.connect(address, spec.port);
  const skipReplies = authenticate(host, connection, spec.password, spec.user);
  const requests = scrapeRequests(spec.queries, spec.isSentinel);
  for (const request of requests) host.send(connection, request);
  state.attempt = {
    ...{ startedUs, connection, skipReplies, expectedReplies: requests.length },
    isConnected: false,
    replies: [],
  };
}

function recordFailedScrape(
  state: ExporterState,
  startedUs: number,
  endedUs: number,
  outcome: Scrape['outcome'],
): void {
  state.scrapes.push({ startedUs, endedUs, outcome, info: '', others: [], masters: [] });
}

function failScrape(state: ExporterState, host: Host, outcome: Scrape['outcome']): void {
  const { startedUs, connection } = state.attempt!;
  state.attempt = null;
  recordFailedScrape(state, startedUs, host.nowUs, outcome);
  host.abandon(connection);
}

function groupRepliesByMaster(
  answers: readonly Reply[],
  { masterSubcommands }: ExporterQueries,
): MasterReplies[] {
  const [listed, ...replies] = answers;
  const masters = listed?.kind === 'array' ? (listed.items ?? []) : [];
  return masters.map((master, index) => ({
    master,
    answers: Object.fromEntries(
      masterSubcommands.map((subcommand, offset) => [
        subcommand,
        replies[index * masterSubcommands.length + offset]!,
      ]),
    ),
  }));
}

function queryMasters(
  attempt: PendingScrape,
  { masterSubcommands }: ExporterQueries,
  host: Host,
  reply: Reply,
): void {
  if (reply.kind !== 'array') return;
  for (const master of reply.items ?? []) {
    const name = wordBehind(master, 'name');
    for (const subcommand of masterSubcommands) {
      host.send(attempt.connection, { kind: 'SENTINEL', words: [subcommand, name] });
      attempt.expectedReplies++;
    }
  }
}

function receive(state: ExporterState, host: Host, reply: Reply): void {
  const attempt = state.attempt!;
  if (attempt.skipReplies > 0) {
    attempt.skipReplies--;
    if (reply.kind === 'error') failScrape(state, host, 'unreachable');
    return;
  }
  const { replies, connection, startedUs } = attempt;
  const { isSentinel, queries } = state.spec;
  replies.push(reply);
  if (replies.length === 1 && reply.kind === 'error') {
    failScrape(state, host, 'unreachable');
    return;
  }
  if (replies.length === 2 && isSentinel) queryMasters(attempt, queries, host, reply);
  if (replies.length < attempt.expectedReplies) return;
  state.attempt = null;
  host.close(connection);
  const [info, ...others] = replies;
  state.scrapes.push({
    startedUs,
    endedUs: host.nowUs,
    outcome: 'answered',
    info: replyText(info),
    others: isSentinel ? [] : others,
    masters: isSentinel ? groupRepliesByMaster(others, queries) : [],
  });
}

/**
 * Returns when a pending scrape times out, and whether the exporter's timeout expires before that of
 * Prometheus. In that case the exporter reports the node as down.
 */
function deadlineOf(
  { startedUs, isConnected }: PendingScrape,
  { timeoutUs, connectionTimeoutUs, password }: ExporterSpec,
) {
  const tries = isConnected && password === null ? 1 : 2;
  const isExporter = tries * connectionTimeoutUs < timeoutUs;
  return { atUs: startedUs + (isExporter ? tries * connectionTimeoutUs : timeoutUs), isExporter };
}

function scheduleWake({ attempt, nextUs, spec }: ExporterState, host: Host): void {
  host.wakeAt(attempt === null ? nextUs : Math.min(nextUs, deadlineOf(attempt, spec).atUs));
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
    scheduleWake(state, host);
  },
  failed(state, host, connection) {
    if (state.attempt?.connection === connection) failScrape(state, host, 'unreachable');
  },
  closed(state, host, connection) {
    if (state.attempt?.connection === connection) failScrape(state, host, 'unreachable');
  },
  receive(state, host, connection, message) {
    if (state.attempt?.connection === connection) receive(state, host, message as Reply);
  },
  wake(state, host) {
    const end = state.attempt === null ? null : deadlineOf(state.attempt, state.spec);
    if (end !== null && host.nowUs >= end.atUs)
      failScrape(state, host, end.isExporter ? 'unreachable' : 'silent');
    if (host.nowUs >= state.nextUs) startScrape(state, host);
    scheduleWake(state, host);
  },
  resumed() {},
  signal() {},
  powerLoss() {},
};

/** Why a client's writes were refused, span by span. */
import { EVENTS } from '../../../models/events.ts';
import { lookUp } from '../../../models/lookUp.ts';
import { isFault, isRepair } from '../../domain/document/actions/actions.ts';
import { parseInstance, parseSwitch } from '../../domain/document/payload.ts';
import type { RunAction, RunClient, RunEvent, RunReceived } from '../../domain/document/runDocument.ts';
import { count, span, thousands } from '../../util/text/numbers.ts';
import { writeAhead } from './ahead.ts';
import { actionStep } from './downSteps.ts';
import type { Evidence } from './evidence.ts';
import { type Finding, inOrder, type Step, step } from './explanation.ts';

/** What a refusal says, and the events that begin and end such a time. */
interface Refusal {
  readonly why: string;
  readonly rule?: string;
  readonly begins?: readonly string[];
  /** How long before the first refusal its cause may lie. */
  readonly backMs?: number;
  readonly ends?: readonly string[];
}

const REFUSALS: Readonly<Record<string, Refusal>> = {
  NOMASTER: {
    why: 'no Sentinel that it asked names a node that can be reached and says that it is a master',
    rule: 'R-CLI-1',
  },
  NOREPLICA: { why: 'no replica that a Sentinel named can be reached to read from, nor the master' },
  NOREPLICAS: {
    why: 'the master counts fewer good replicas than min-replicas-to-write',
    rule: 'R-MINREP-3',
    begins: ['writes-refused', 'role-changed'],
    backMs: 13_000,
    ends: ['writes-accepted', '+switch-master'],
  },
  READONLY: { why: 'the node is a replica', rule: 'R-ROLE-1', begins: ['role-changed'], backMs: 5000 },
  LOADING: {
    why: 'the node loads its data',
    rule: 'R-ROLE-4',
    begins: ['loading'],
    backMs: 5000,
    ends: ['loaded'],
  },
  MASTERDOWN: {
    why: 'the node is a replica without its master, and replica-serve-stale-data is no',
    rule: 'R-ROLE-4',
  },
  MISCONF: {
    why: 'the node could not save its data, and so takes no writes',
    rule: 'R-RDB-3',
    begins: ['disk-error'],
    backMs: 60_000,
  },
  OOM: { why: 'the node has used up its maxmemory, and may evict nothing that it finds' },
  NOAUTH: { why: 'the node asks for a password that the client did not give' },
  WRONGPASS: { why: 'the node does not accept the client’s password' },
  NOPERM: { why: 'the client’s user may not do this at the node' },
  TIMEOUT: { why: 'no reply within the client’s time-out', rule: 'R-CLI-3' },
  CLOSED: {
    why: 'the connection was closed while the reply was awaited',
    rule: 'R-CLI-3',
    begins: ['role-changed', 'exited'],
    backMs: 1500,
  },
  REFUSED: { why: 'nothing listens at the node', rule: 'R-CLI-4' },
  UNREACHABLE: { why: 'the network knows no way to the node', rule: 'R-CLI-4' },
};
const UNKNOWN: Refusal = { why: 'the answer of the node' };
const BEGINS = ['exited', 'loading'];
const BACK_MS = 2500;
const ENDS = ['+promoted-slave', '+switch-master', 'role-changed', 'ready', 'writes-accepted'];

function refusalOf(kind: string): Refusal {
  return lookUp(REFUSALS, kind) ?? UNKNOWN;
}

interface RefusedSpan {
  readonly from: number;
  /** Null: to the end of the run. */
  readonly until: number | null;
  /** Null: not known. */
  readonly writes: number | null;
}

/** A span shorter than this, with a single write, is not worth a finding of its own. */
const SHORT_MS = 300;

/** One finding for each span of refused writes of a client. */
export function refusedFindings(evidence: Evidence, client: RunClient): Finding[] {
  return spansOf(evidence, client).flatMap((each) => {
    const kinds = kindsIn(client, each);
    return kinds.length === 0 ? [] : [refusedFinding(evidence, client, each, kinds)];
  });
}

/** It waits for what others write, and writes nothing itself. */
function isReceiver(client: RunClient): client is RunClient & { readonly received: RunReceived } {
  return client.received !== undefined && client.acked === 0 && client.gaps.length === 0;
}

/** What a client asks for: that none comes, and that the next one does. */
const WISHES: Readonly<Record<RunReceived['wanted'], { readonly none: string; readonly next: string }>> = {
  read: { none: 'no read answered', next: 'the next read is answered' },
  job: { none: 'no job came', next: 'the next job comes' },
  message: { none: 'no message came', next: 'the next message comes' },
};
const WRITES = { none: 'no write acknowledged', next: 'the next write is acknowledged' };

function wishOf(client: RunClient): typeof WRITES {
  return isReceiver(client) ? WISHES[client.received.wanted] : WRITES;
}

/** Spans that belong together: an acknowledged write or two between refusals does not end a span. */
function spansOf(evidence: Evidence, client: RunClient): RefusedSpan[] {
  const { durationMs } = evidence.document;
  if (isReceiver(client)) {
    return client.received.gaps.map(([from, to]) => ({
      from,
      until: to < durationMs ? to : null,
      writes: null,
    }));
  }
  const observed = evidence.run?.clients.find(({ name }) => name === client.name);
  if (observed === undefined) return spansOfDocument(client, durationMs);
  const spans: RefusedSpan[] = [];
  for (const { from, to, writes } of observed.spans) {
    const begin =
      from ?? Math.min(...Object.values(client.refusedAt).map(([first]) => first), to ?? Infinity);
    const last = spans.at(-1);
    if (last !== undefined && last.until !== null && begin - last.until < SHORT_MS) {
      spans[spans.length - 1] = { from: last.from, until: to, writes: (last.writes ?? 0) + writes };
    } else spans.push({ from: begin, until: to, writes });
  }
  return spans;
}

/** Gaps, and the refusals outside of them: recorders do not list a gap that is open at the end. */
function spansOfDocument({ gaps, refusedAt }: RunClient, durationMs: number): RefusedSpan[] {
  const spans = gaps.map(([from, until]): RefusedSpan => ({ from, until, writes: null }));
  const covered = (t: number) => gaps.some(([from, until]) => t >= from && t <= until);
  const outside = Object.values(refusedAt).filter(([first, last]) => !covered(first) || !covered(last));
  if (outside.length === 0) return spans;
  const from = Math.min(...outside.map(([first, last]) => (covered(first) ? last : first)));
  const last = Math.max(...outside.map((when) => when[1]));
  spans.push({ from, until: durationMs - last < OPEN_MS ? null : last, writes: null });
  return spans;
}

/** A refusal this close to the end of the run leaves the span open. */
const OPEN_MS = 1500;

/** The kinds of refusal that fall in a span, the first first. */
function kindsIn({ refused, refusedAt }: RunClient, { from, until }: RefusedSpan): string[] {
  return Object.keys(refused)
    .filter((kind) => {
      const when = lookUp(refusedAt, kind);
      return when === undefined || (when[1] >= from && (until === null || when[0] <= until));
    })
    .sort((a, b) => (refusedAt[a]?.[0] ?? 0) - (refusedAt[b]?.[0] ?? 0));
}

function refusedFinding(
  evidence: Evidence,
  client: RunClient,
  where: RefusedSpan,
  kinds: readonly string[],
): Finding {
  const { from, until, writes } = where;
  const length = (until ?? evidence.document.durationMs) - from;
  const wish = wishOf(client);
  const how = writes === null ? wish.none : `${count(writes, 'write')} refused`;
  return {
    kind: 'refused-writes',
    subject: client.name,
    title: `${client.name}: ${how} for ${span(length)}${until === null ? ', to the end' : ''} (${kinds.join(', ')})`,
    at: from,
    until,
    steps: inOrder([
      ...causeSteps(evidence, client, kinds, where),
      ...kinds.map((kind) => kindStep(evidence, client, kind, where, kinds.length === 1)),
      ...(until === null ? [] : endSteps(evidence, kinds, from, until, wish.next)),
    ]),
    ahead: until === null ? writeAhead(evidence, client.name) : null,
    toChange: [],
    unknown: [],
  };
}

function kindStep(
  evidence: Evidence,
  client: RunClient,
  kind: string,
  where: RefusedSpan,
  alone: boolean,
): Step {
  const at = firstRefusal(client, kind, where);
  const server = serverRefusal(evidence, client, kind, at);
  const { why, rule } = { ...refusalOf(kind), ...server };
  const writes = writesOf(client, kind, where, alone);
  const total = lookUp(client.refused, kind) ?? 0;
  const howMany =
    writes === null
      ? `${thousands(total)} in the whole run`
      : count(writes, isReceiver(client) ? 'call' : 'write');
  const numbers: Step['numbers'] = writes === null ? { writesInRun: total } : { writes };
  return step(at, client.name, `${kind}, ${howMany}`, {
    because: why,
    rule: rule ?? null,
    numbers: { ...numbers, ...server?.numbers },
  });
}

/** What the server itself had against the first write that it refused so; undefined: not known. */
function serverRefusal({ run }: Evidence, { name }: RunClient, kind: string, first: number | null) {
  if (first === null) return undefined;
  return run?.refusals.find((refusal) => refusal.client === name && refusal.kind === kind);
}

/** How many refusals of a kind fell in a span; null: not known. */
function writesOf(client: RunClient, kind: string, where: RefusedSpan, alone: boolean): number | null {
  const when = lookUp(client.refusedAt, kind);
  const whole =
    when !== undefined && when[0] >= where.from && when[1] <= (where.until ?? Number.POSITIVE_INFINITY);
  if (whole) return lookUp(client.refused, kind) ?? 0;
  return alone ? where.writes : null;
}

/** When the first refusal of a kind in a span was; null: not known, as the kind occurs in an earlier span too. */
function firstRefusal(client: RunClient, kind: string, { from }: RefusedSpan): number | null {
  const first = lookUp(client.refusedAt, kind)?.[0];
  return first !== undefined && first >= from ? first : null;
}

/** A recorder's clocks and ours may differ by this much. */
const SLACK_MS = 5;
/** Where the first refusal of a span is not known, it is at most about this long after the last acknowledgement. */
const UNSURE_MS = 1000;

/** The last fault, and the last fitting event, before the first refusal of each kind in the span. */
function causeSteps(
  evidence: Evidence,
  client: RunClient,
  kinds: readonly string[],
  where: RefusedSpan,
): Step[] {
  const { document } = evidence;
  const steps = new Map<string, Step>();
  for (const kind of kinds) {
    const first = firstRefusal(client, kind, where);
    const { begins = BEGINS, backMs = BACK_MS } = refusalOf(kind);
    const latest = first === null ? where.from + UNSURE_MS : first + SLACK_MS;
    const before = (t: number) => t >= (first ?? where.from) - backMs && t <= latest;
    const action = document.actions.findLast((each) => before(each.t) && isFault(each));
    const server = serverRefusal(evidence, client, kind, first)?.node;
    const event = document.events.findLast(
      ({ t, node, event: name }) => before(t) && begins.includes(name) && (server ?? node) === node,
    );
    if (action !== undefined)
      steps.set(`action ${action.t}`, actionStep(action, ...targetsOf(evidence, action)));
    if (event !== undefined) steps.set(`event ${event.t} ${event.node}`, eventStep(event));
  }
  return [...steps.values()];
}

/** The nodes and clients that an action is done to: its arguments say more, such as that a disk is full. */
function targetsOf({ story, document }: Evidence, action: RunAction): readonly string[] {
  const { sentinels, redis } = story.cast;
  const known = new Set([...sentinels, ...redis, ...document.clients.map(({ name }) => name)]);
  return [...new Set(action.args.flat().map(String))].filter((name) => known.has(name));
}

/** An event in the words of the glossary, with the node that it is about. */
function eventStep({ t, node, event, message }: RunEvent): Step {
  if (event === 'role-changed') return step(t, node, `becomes a ${message.replace(' ', ' of ')}`);
  const about = /^[+-]/.test(event) ? parseSwitch(message).to || parseInstance(message).host : message;
  const meaning = lookUp(EVENTS, event)?.meaning ?? event;
  return step(t, node, about === '' || event === 'exited' ? meaning : `${meaning} (${about})`);
}

/** What let the first write through again is looked for this long before it. */
const ENDING_MS = 2500;

/** The last event before the first write that may have let it through. */
function endSteps(
  evidence: Evidence,
  kinds: readonly string[],
  from: number,
  until: number,
  next: string,
): Step[] {
  const { ends = ENDS } = refusalOf(kinds.at(-1) ?? '');
  const recent = (t: number) => t > from && t <= until && until - t < ENDING_MS;
  const event = evidence.document.events.findLast(
    ({ t, event: name, message }) =>
      recent(t) && ends.includes(name) && (name !== 'role-changed' || message === 'master'),
  );
  const action = evidence.document.actions.findLast((each) => recent(each.t) && isRepair(each));
  const last = step(until, null, next);
  if (event !== undefined) return [eventStep(event), last];
  return action === undefined ? [last] : [actionStep(action, ...targetsOf(evidence, action)), last];
}

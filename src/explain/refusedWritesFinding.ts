/** Explains why a client's writes were refused, with one finding per period. */

import { lookUp } from '../../models/lookUp.ts';
import { describeAction, isFault, isRepair } from '../domain/runResult/actions/classifyActions.ts';
import { parseInstance, parseSwitch } from '../domain/runResult/eventPayloads.ts';
import type { RunAction, RunClient, RunEvent, RunReceived } from '../domain/runResult/runDocument.ts';
import { formatDowntime, formatMs, pluralize } from '../util/text/format.ts';
import { actionStep } from './downDetectionSteps.ts';
import type { RunEvidence } from './evidence.ts';
import { type Finding, type Step, sortSteps, step, withImportance } from './explanation.ts';
import { predictNextWrite } from './predictions.ts';
import { staleClientMs } from './staleClient.ts';

/**
 * The meaning of one kind of refusal, and the events that typically begin and end a period of such refusals.
 */
interface RefusalKindInfo {
  /** What happens to the client, if the error is its own and not a reply from a server. */
  readonly phrase?: string;
  readonly why: string;
  readonly rule?: string;
  readonly begins?: readonly string[];
  /** How far before the first refusal to search for its cause. */
  readonly backMs?: number;
  readonly ends?: readonly string[];
}

const REFUSAL_KINDS: Readonly<Record<string, RefusalKindInfo>> = {
  NOMASTER: {
    phrase: 'finds no master',
    why: 'the Sentinels that it asked returned no reachable node that reports itself as master',
    rule: 'R-CLI-1',
  },
  NOREPLICA: {
    phrase: 'finds no node to read from',
    why: 'neither the master nor any replica that Sentinel returned is reachable for reads',
  },
  NOREPLICAS: {
    why: 'the master has fewer good replicas than min-replicas-to-write requires',
    rule: 'R-MINREP-3',
    begins: ['writes-refused', 'role-changed'],
    backMs: 13_000,
    ends: ['writes-accepted', '+switch-master'],
  },
  UNCONFIRMED: {
    phrase: 'gets too few confirmations',
    why: 'WAIT reported fewer replicas than the client requires, although the master has applied the write',
    rule: 'R-WAIT-4',
  },
  READONLY: { why: 'the node is a replica', rule: 'R-ROLE-1', begins: ['role-changed'], backMs: 5000 },
  LOADING: {
    why: 'the node is loading its data',
    rule: 'R-ROLE-4',
    begins: ['loading'],
    backMs: 5000,
    ends: ['loaded'],
  },
  MASTERDOWN: {
    why: 'the replica has no link to its master, and replica-serve-stale-data is no',
    rule: 'R-ROLE-4',
  },
  MISCONF: {
    why: 'the node rejects writes because it failed to save its data',
    rule: 'R-RDB-3',
    begins: ['disk-error'],
    backMs: 60_000,
  },
  OOM: { why: 'the node has reached maxmemory and finds no key to evict' },
  NOAUTH: { why: 'the node requires a password, and the client sent none' },
  WRONGPASS: { why: 'the node rejects the client’s password' },
  NOPERM: { why: 'the client’s ACL user lacks the permission' },
  TIMEOUT: {
    phrase: 'times out',
    why: 'no reply arrived within the client’s timeout',
    rule: 'R-CLI-3',
    begins: ['exited', 'loading', 'handover-requested'],
  },
  CLOSED: {
    phrase: 'loses its connection',
    why: 'the connection closed before the reply arrived',
    rule: 'R-CLI-3',
    begins: ['role-changed', 'exited'],
    backMs: 1500,
  },
  REFUSED: { phrase: 'cannot connect', why: 'the node refused the connection', rule: 'R-CLI-4' },
  UNREACHABLE: { phrase: 'cannot connect', why: 'there is no route to the node', rule: 'R-CLI-4' },
};
const UNKNOWN_REFUSAL: RefusalKindInfo = { why: 'the node replied with this error' };
const DEFAULT_BEGIN_EVENTS = ['exited', 'loading'];
const DEFAULT_LOOKBACK_MS = 2500;
const DEFAULT_END_EVENTS = ['+promoted-slave', '+switch-master', 'role-changed', 'ready', 'writes-accepted'];

function refusalOf(kind: string): RefusalKindInfo {
  return lookUp(REFUSAL_KINDS, kind) ?? UNKNOWN_REFUSAL;
}

interface RefusedSpan {
  readonly from: number;
  /** Null if the period lasts to the end of the run. */
  readonly until: number | null;
  /** The number of refused writes, or null if unknown. */
  readonly writes: number | null;
}

/** Periods of refused writes that are less than this far apart are merged. */
const MERGE_GAP_MS = 300;

/** Returns one finding for each period in which a client's writes were refused. */
export function refusedWritesFindings(evidence: RunEvidence, client: RunClient): Finding[] {
  return spansOf(evidence, client).flatMap((each) => {
    const kinds = kindsIn(client, each);
    return kinds.length === 0 ? [] : [refusedWritesFinding(evidence, client, each, kinds)];
  });
}

/** True if the client only receives (reads, jobs or messages) and writes nothing itself. */
function isReceiver(client: RunClient): client is RunClient & { readonly received: RunReceived } {
  return client.received !== undefined && client.acked === 0 && client.gaps.length === 0;
}

/** For each kind of receiving client, the texts for an outage (`none`) and for its end (`next`). */
const RECEIVER_TEXTS: Readonly<
  Record<RunReceived['wanted'], { readonly none: string; readonly next: string }>
> = {
  read: { none: 'had no successful read', next: 'reads succeed again' },
  job: { none: 'received no job', next: 'the next job arrives' },
  message: { none: 'received no message', next: 'the next message arrives' },
};
const WRITER_TEXTS = { none: 'had no write acknowledged', next: 'the next write is acknowledged' };

function outageTextsOf(client: RunClient): typeof WRITER_TEXTS {
  return isReceiver(client) ? RECEIVER_TEXTS[client.received.wanted] : WRITER_TEXTS;
}

/**
 * Returns the client's outage periods. An acknowledged write or two between refusals does not end a period.
 */
function spansOf(evidence: RunEvidence, client: RunClient): RefusedSpan[] {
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
    if (last !== undefined && last.until !== null && begin - last.until < MERGE_GAP_MS) {
      spans[spans.length - 1] = { from: last.from, until: to, writes: (last.writes ?? 0) + writes };
    } else spans.push({ from: begin, until: to, writes });
  }
  return spans;
}

/**
 * Returns the client's gaps plus one period for refusals outside them, because recorders omit a gap that is
 * still open at the end.
 */
function spansOfDocument({ gaps, refusedAt }: RunClient, durationMs: number): RefusedSpan[] {
  const spans = gaps.map(([from, until]): RefusedSpan => ({ from, until, writes: null }));
  const covered = (t: number) => gaps.some(([from, until]) => t >= from && t <= until);
  const outside = Object.values(refusedAt).filter(([first, last]) => !covered(first) || !covered(last));
  if (outside.length === 0) return spans;
  const from = Math.min(...outside.map(([first, last]) => (covered(first) ? last : first)));
  const last = Math.max(...outside.map((when) => when[1]));
  spans.push({ from, until: durationMs - last < OPEN_END_MS ? null : last, writes: null });
  return spans;
}

/** A period whose last refusal is this close to the end of the run counts as still open. */
const OPEN_END_MS = 1500;

/** Returns the kinds of refusal that occur in a period, earliest first. */
function kindsIn({ refused, refusedAt }: RunClient, { from, until }: RefusedSpan): string[] {
  return Object.keys(refused)
    .filter((kind) => {
      const when = lookUp(refusedAt, kind);
      return when === undefined || (when[1] >= from && (until === null || when[0] <= until));
    })
    .sort((a, b) => (refusedAt[a]?.[0] ?? 0) - (refusedAt[b]?.[0] ?? 0));
}

function refusedWritesFinding(
  evidence: RunEvidence,
  client: RunClient,
  period: RefusedSpan,
  kinds: readonly string[],
): Finding {
  const { from, until, writes } = period;
  const length = (until ?? evidence.document.durationMs) - from;
  const texts = outageTextsOf(client);
  const how = writes === null ? texts.none : `had ${pluralize(writes, 'failed write')}`;
  // A recording of real servers does not show when the new master refused writes.
  const staleMs = evidence.context.deployment ? staleClientMs(evidence.document, [from, from + length]) : 0;
  // The error itself would point at the replicas.
  const hidden = staleMs > length / 2 && kinds.includes('NOREPLICAS') ? [staleMs] : [];
  return {
    kind: 'refused-writes',
    ...(until === null &&
      client.hasOpenOutage &&
      !client.measuresLossOnly && { outcome: 'writes-stop' as const }),
    subject: client.name,
    title: `${client.name} ${how} ${writes === null ? 'for' : 'in'} ${length < 1000 ? formatMs(length) : formatDowntime(length)}${until === null ? ', until the end of the run' : ''} (${kinds.join(', ')})${hidden.length > 0 ? ', mostly on the replaced master' : ''}`,
    at: from,
    until,
    steps: sortSteps([
      ...withImportance('medium', causeSteps(evidence, client, kinds, period)),
      ...kinds.map((kind) => kindStep(evidence, client, kind, period, kinds.length === 1)),
      ...hidden.map((ms) =>
        step(null, client.name, `stays on the replaced master for ${formatDowntime(ms)}`, {
          because: 'it does not learn of the new master, which accepts writes meanwhile',
          importance: 'high',
        }),
      ),
      ...withImportance('medium', until === null ? [] : endSteps(evidence, kinds, from, until, texts.next)),
    ]),
    ahead: until === null ? predictNextWrite(evidence, client.name) : null,
    toChange: [],
    unknown: [],
  };
}

function kindStep(
  evidence: RunEvidence,
  client: RunClient,
  kind: string,
  period: RefusedSpan,
  isOnlyKind: boolean,
): Step {
  const at = firstRefusalAt(client, kind, period);
  const server = serverRefusal(evidence, client, kind, at);
  const { why, rule, phrase } = { ...refusalOf(kind), ...server };
  const writes = countRefusals(client, kind, period, isOnlyKind);
  const total = lookUp(client.refused, kind) ?? 0;
  const howMany =
    writes === null
      ? `, ${pluralize(total, 'time')} in the whole run`
      : ` for ${pluralize(writes, isReceiver(client) ? 'call' : 'write')}`;
  const numbers: Step['numbers'] = writes === null ? { writesInRun: total } : { writes };
  return step(at, client.name, `${phrase === undefined ? `gets ${kind}` : `${phrase} (${kind})`}${howMany}`, {
    because: why,
    rule: rule ?? null,
    importance: 'high',
    numbers: { ...numbers, ...server?.numbers },
  });
}

/**
 * Returns the reason, from the server's own state, for the client's first refusal of this kind. Undefined if
 * unknown.
 */
function serverRefusal({ run }: RunEvidence, { name }: RunClient, kind: string, first: number | null) {
  if (first === null) return undefined;
  return run?.refusals.find((refusal) => refusal.client === name && refusal.kind === kind);
}

/** Returns the number of refusals of one kind in a period, or null if unknown. */
function countRefusals(
  client: RunClient,
  kind: string,
  period: RefusedSpan,
  isOnlyKind: boolean,
): number | null {
  const when = lookUp(client.refusedAt, kind);
  const whole =
    when !== undefined && when[0] >= period.from && when[1] <= (period.until ?? Number.POSITIVE_INFINITY);
  if (whole) return lookUp(client.refused, kind) ?? 0;
  return isOnlyKind ? period.writes : null;
}

/**
 * Returns the time of the first refusal of one kind in a period. Null if unknown because the kind also occurs
 * in an earlier period.
 */
function firstRefusalAt(client: RunClient, kind: string, { from }: RefusedSpan): number | null {
  const first = lookUp(client.refusedAt, kind)?.[0];
  return first !== undefined && first >= from ? first : null;
}

/** Tolerance for clock differences between the timestamps of a recorded run. */
const CLOCK_TOLERANCE_MS = 5;
/**
 * If the time of a period's first refusal is unknown, it is assumed to be at most this long after the last
 * acknowledgement.
 */
const FIRST_REFUSAL_WINDOW_MS = 1000;

/**
 * Returns steps for the last fault and the last matching event before the first refusal of each kind in the
 * period.
 */
function causeSteps(
  evidence: RunEvidence,
  client: RunClient,
  kinds: readonly string[],
  period: RefusedSpan,
): Step[] {
  const { document } = evidence;
  const steps: Step[] = [];
  for (const kind of kinds) {
    const first = firstRefusalAt(client, kind, period);
    const { begins = DEFAULT_BEGIN_EVENTS, backMs = DEFAULT_LOOKBACK_MS } = refusalOf(kind);
    const latest = first === null ? period.from + FIRST_REFUSAL_WINDOW_MS : first + CLOCK_TOLERANCE_MS;
    const before = (t: number) => t >= (first ?? period.from) - backMs && t <= latest;
    const action = document.actions.findLast((each) => before(each.t) && isFault(each));
    const server = serverRefusal(evidence, client, kind, first)?.node;
    const event = document.events.findLast(
      ({ t, node, event: name }) => before(t) && begins.includes(name) && (server ?? node) === node,
    );
    if (action !== undefined) steps.push(...actionSteps(evidence, action));
    if (event !== undefined) steps.push(eventStep(event));
  }
  return steps;
}

/**
 * Returns a step for each node and client among an action's arguments, but not for others such as `full` for
 * a disk.
 */
function actionSteps({ context, document }: RunEvidence, action: RunAction): Step[] {
  const { sentinels, redis } = context.nodeLabels;
  const known = new Set([...sentinels, ...redis, ...document.clients.map(({ name }) => name)]);
  const targets = action.args
    .flat()
    .map(String)
    .filter((name) => known.has(name));
  if (targets.length === 0) return [step(action.t, null, describeAction(action))];
  return targets.map((name) => actionStep(action, name));
}

/** The Redis events that begin or end a period of refusals, worded to follow the node's name. */
const EVENT_PHRASES: Readonly<Record<string, string>> = {
  'writes-refused': 'starts rejecting writes with NOREPLICAS',
  'writes-accepted': 'accepts writes again',
  'disk-error': 'fails to save its data',
  loading: 'starts loading its data',
  loaded: 'finishes loading its data',
  ready: 'accepts connections',
  exited: 'exits',
  'handover-requested': 'pauses writes for a handover',
};

/** Returns the step for an event that began or ended a period of refusals. */
function eventStep({ t, node, event, message }: RunEvent): Step {
  if (event === 'role-changed') return step(t, node, `becomes a ${message.replace(' ', ' of ')}`);
  const subject = /^[+-]/.test(event) ? parseSwitch(message).to || parseInstance(message).host : message;
  if (event === '+switch-master') return step(t, node, `reports ${subject} as master (+switch-master)`);
  if (event === '+promoted-slave') return step(t, node, `confirms the promotion of ${subject}`);
  const details = subject === '' || event === 'exited' ? '' : ` (${subject})`;
  return step(t, node, `${lookUp(EVENT_PHRASES, event)}${details}`);
}

/** How far before the end of a period to search for the event that ended it. */
const END_LOOKBACK_MS = 2500;

/**
 * Returns steps for the end of a period: the last event or repair that may have ended it, then the first
 * success.
 */
function endSteps(
  evidence: RunEvidence,
  kinds: readonly string[],
  from: number,
  until: number,
  next: string,
): Step[] {
  const { ends = DEFAULT_END_EVENTS } = refusalOf(kinds.at(-1) ?? '');
  const recent = (t: number) => t > from && t <= until && until - t < END_LOOKBACK_MS;
  const event = evidence.document.events.findLast(
    ({ t, event: name, message }) =>
      recent(t) && ends.includes(name) && (name !== 'role-changed' || message === 'master'),
  );
  const action = evidence.document.actions.findLast((each) => recent(each.t) && isRepair(each));
  const last = step(until, null, next);
  if (event !== undefined) return [eventStep(event), last];
  return action === undefined ? [last] : [...actionSteps(evidence, action), last];
}

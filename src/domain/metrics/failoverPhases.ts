/** Measures the duration of each phase of a failover (S-TIME-1 to S-TIME-6). */

import { isOverBeforeZero, mayBeFault } from '../runResult/actions/classifyActions.ts';
import { parseQuorum, parseSwitch } from '../runResult/eventPayloads.ts';
import type { RunAction, RunDocument, RunEvent, RunFailover } from '../runResult/runDocument.ts';
import { type DownSpan, downSpans, isDownAt } from '../runResult/stateSpans.ts';
import { faultsLastingTo, restartAt, unreachableSince } from './outageStart.ts';

/**
 * The phases of a failover, each ending where the next begins:
 * - `detect`: from the fault to the first SDOWN
 * - `agree`: until the attempt starts
 * - `elect`: until the leader is elected
 * - `promote`: until the replica is a master
 * - `notice`: until the leader sees the promotion in INFO
 * - `spread`: until the first Sentinel switches to the new master
 *
 * If the replica's log does not show its promotion, `promote` includes `notice`.
 */
export type PhaseName = 'detect' | 'agree' | 'elect' | 'promote' | 'notice' | 'spread';

export interface Phase {
  readonly name: PhaseName;
  readonly ms: number;
}

export interface FailoverPhases {
  /**
   * The time of the fault. If no fault is known, the first SDOWN; for a forced failover, the start of the
   * attempt.
   */
  readonly startAt: number;
  /** When the first Sentinel switched to the new master. Null if none did. */
  readonly switchAt: number | null;
  /** The completed phases, in order. */
  readonly phases: readonly Phase[];
}

export function phasesOf(
  failover: RunFailover,
  events: readonly RunEvent[],
  actions: readonly RunAction[],
): FailoverPhases {
  const sdownAt = firstSdownAt(failover, events);
  const faultAt =
    failover.odownAt === null
      ? null
      : outageStartAt(failover, { actions, events }, sdownAt ?? failover.tryAt);
  const startAt = faultAt ?? sdownAt ?? failover.tryAt;
  const becameMasterAt = replicaPromotedAt(failover, events);
  const phaseEnds: (readonly [PhaseName, number | null])[] = [
    ['elect', failover.electedAt],
    ['promote', becameMasterAt ?? failover.promotedAt],
  ];
  if (becameMasterAt !== null) phaseEnds.push(['notice', failover.promotedAt]);
  phaseEnds.push(['spread', firstSwitchAt(failover, events)]);
  if (sdownAt !== null) phaseEnds.unshift(['agree', failover.tryAt]);
  if (faultAt !== null) phaseEnds.unshift(['detect', sdownAt]);
  const phases: Phase[] = [];
  let from = startAt;
  for (const [name, at] of phaseEnds) {
    if (at === null) break;
    phases.push({ name, ms: Math.max(0, at - from) });
    from = Math.max(from, at);
  }
  return { startAt, switchAt: firstSwitchAt(failover, events), phases };
}

/**
 * Returns the time of the last action on the old master that may have been a fault, up to the time `before`.
 * Null if there is none.
 */
export function lastFaultAt(
  failover: Pick<RunFailover, 'from'>,
  actions: readonly RunAction[],
  before: number,
): number | null {
  let at: number | null = null;
  for (const action of actions) {
    if (action.t > before) break;
    if (isOverBeforeZero(action, actions)) continue;
    if (mayBeFault(action) && action.args.flat().includes(failover.from)) at = action.t;
  }
  return at;
}

/**
 * The times of the old master's faults that had not ended by `at`, in order. In a drain or a rolling update, the
 * termination of its pod is one too.
 */
function ownFaultTimes(master: string, run: Pick<RunDocument, 'actions' | 'events'>, at: number): number[] {
  const { actions, events } = run;
  const mayEvict = actions.some((action) => action.do === 'drain' || action.do === 'rollout');
  const terminations = (mayEvict ? events : []).filter(
    ({ t, node, event }) =>
      node === master &&
      (event === 'pod-terminating' || event === 'pod-evicted') &&
      restartAt(events, node, t) >= at,
  );
  const faults = faultsLastingTo(run, master, at).filter(({ args }) => args.flat().includes(master));
  return [...faults, ...terminations].map(({ t }) => t).sort((a, b) => a - b);
}

/** A Sentinel sends its next PING within this time of a reply: the period and one tick. */
const NEXT_PING_MS = 1100;
/** A command takes effect within this time. */
const COMMAND_MS = 1000;

/** The SDOWN periods of the old master that were active when the attempt began, in order of their start. */
function sdownsBehind(failover: RunFailover, events: readonly RunEvent[]): DownSpan[] {
  return downSpans(events).filter(
    (span) =>
      span.began.event === '+sdown' &&
      span.type === 'master' &&
      span.host === failover.from &&
      span.master === failover.master &&
      isDownAt(span, failover.tryAt),
  );
}

/** Such a Sentinel has never reached the master, so its timer says nothing about the start of the outage. */
function hasStartedInOutage(
  sentinel: string,
  sinceMs: number,
  { tryAt, lastOkAt }: RunFailover,
  events: readonly RunEvent[],
): boolean {
  const start = events.findLast(
    ({ t, node, event }) => node === sentinel && event === '+monitor' && t > sinceMs && t < tryAt,
  );
  return start !== undefined && (lastOkAt?.[sentinel] ?? Infinity) <= start.t;
}

/** A script forces a failover because its pod or container ends. An operator may force one long after a fault. */
function forcedStartAt(
  { from, leader }: RunFailover,
  run: Pick<RunDocument, 'actions' | 'events'>,
  before: number,
): number | null {
  const recentAt = before - COMMAND_MS;
  const faults = faultsLastingTo(run, from, recentAt).filter(({ t }) => t <= before);
  const isScripted = !faults.some((action) => action.do === 'command' && action.t > recentAt);
  const isDown = unreachableSince(run, from, leader, before) !== null;
  const own = isScripted || isDown ? ownFaultTimes(from, run, recentAt) : [];
  return own.findLast((t) => t <= before) ?? faults.at(-1)?.t ?? null;
}

/**
 * The time of the fault, up to `before`, since which a quorum of Sentinels has not reached the old master. Neither
 * further faults during that outage nor those that ended before it count. Without a fault, the master's last reply.
 */
export function outageStartAt(
  failover: RunFailover,
  run: Pick<RunDocument, 'actions' | 'events'>,
  before: number,
): number | null {
  const { from: master, odownAt, leader } = failover;
  if (odownAt === null) return forcedStartAt(failover, run, before);
  const odown = run.events.findLast(
    ({ t, node, event }) => t <= odownAt && node === leader && event === '+odown',
  );
  const quorum = (odown && parseQuorum(odown.message)?.needed) ?? 1;
  // The outage began between these times. Logs and recordings may give no lower bound.
  const { earliest, latest } = sdownsBehind(failover, run.events)
    .filter(
      ({ sentinel }, index, [first]) =>
        index === 0 || !hasStartedInOutage(sentinel, first!.from, failover, run.events),
    )
    .map(({ sentinel, from }) => {
      const lastOkAt = failover.lastOkAt?.[sentinel];
      const since = unreachableSince(run, master, sentinel, from);
      // A master that was made a replica goes on answering.
      const demotion = run.events.find(
        ({ t, node, event }) =>
          t > (lastOkAt ?? from) && t < from && node === master && event === 'role-changed',
      );
      const failingAt = demotion?.t ?? Math.min(from, (lastOkAt ?? from) + NEXT_PING_MS);
      return since !== null && since <= failingAt
        ? { earliest: Math.min(since, lastOkAt ?? since - COMMAND_MS), latest: since }
        : { earliest: lastOkAt ?? -Infinity, latest: failingAt };
    })
    .sort((a, b) => a.latest - b.latest)
    .slice(0, quorum)
    .at(-1) ?? { earliest: -Infinity, latest: before };
  const own = ownFaultTimes(master, run, earliest).filter((t) => t <= before);
  const all = faultsLastingTo(run, master, earliest).filter(({ t }) => t <= Math.min(before, latest));
  return (
    own.findLast((t) => t >= earliest && t <= latest) ??
    all.findLast((action) => action.t >= earliest)?.t ??
    // A slow shutdown, a full disk or packet loss takes effect some time after it begins.
    own.findLast((t) => t <= latest) ??
    all.findLast((action) => action.do === 'network')?.t ??
    // A quick restart shows only in the next INFO. A fault that still lasts has merely joined the outage.
    (unreachableSince(run, master, leader, before) === null ? own[0] : undefined) ??
    (Number.isFinite(earliest) ? Math.min(before, earliest) : null)
  );
}

/**
 * Returns the time of the earliest SDOWN, on any Sentinel, that was still active when the attempt began. Null
 * for a forced failover.
 */
export function firstSdownAt(failover: RunFailover, events: readonly RunEvent[]): number | null {
  if (failover.odownAt === null) return null;
  return sdownsBehind(failover, events)[0]?.from ?? failover.sdownAt;
}

/**
 * Returns when the replica logged its promotion. Null if it logged none before the leader saw the promotion.
 */
export function replicaPromotedAt(failover: RunFailover, events: readonly RunEvent[]): number | null {
  const { selectedAt, promotedAt, to } = failover;
  if (selectedAt === null) return null;
  const until = promotedAt ?? Number.POSITIVE_INFINITY;
  const became = events.find(
    ({ t, node, event, message }) =>
      t >= selectedAt && t <= until && node === to && event === 'role-changed' && message === 'master',
  );
  return became?.t ?? null;
}

function firstSwitchAt(failover: RunFailover, events: readonly RunEvent[]): number | null {
  if (failover.promotedAt === null) return null;
  for (const event of events) {
    if (event.t < failover.promotedAt || event.event !== '+switch-master') continue;
    const { master, to } = parseSwitch(event.message);
    if (master === failover.master && to === failover.to) return event.t;
  }
  return null;
}

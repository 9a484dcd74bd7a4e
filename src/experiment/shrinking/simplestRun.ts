/** Leaves out the faults that a failure does not need, and simplifies the others. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { actionDurationUs } from '../../domain/scenario/scenario.ts';
import { SECOND_US } from '../../util/time.ts';
import { faultTargetsOf } from '../arbitraries/faultTargets.ts';
import type { ArbitraryRun } from '../arbitraries/printableRun.ts';
import { type Judge, timelineOf, withTimeline } from './failingRun.ts';
import type { FaultLengthsUs } from './faultLengths.ts';
import {
  isRepairEntry,
  mayEnd,
  namesOf,
  type TimelineEntries,
  withEarlierStart,
  withLength,
  withTargets,
} from './timelineEdits.ts';

export interface ShrinkOptions {
  /** A fault that ends must still end, because the check may demand progress only of a repaired cluster. */
  readonly keepsRepairs?: boolean;
  /** No edit may make a fault longer than this. Default: no limit. */
  readonly maxLengthsUs?: FaultLengthsUs;
}

/** Leaving out has no limit. */
const MAX_SIMPLIFY_ATTEMPTS = 60;

/** The faults that stay until the end of the run. */
function lastingFaultsOf(timeline: TimelineEntries, nodes: readonly string[]): TimelineEntries {
  return timeline.filter(
    (fault, index) =>
      actionDurationUs(fault.verb) === null &&
      !timeline.slice(index + 1).some((each) => isRepairEntry(each) && mayEnd(each, fault, nodes)),
  );
}

/** The timeline without one entry, or without a fault and its repair. */
export function* smallerTimelines(
  timeline: TimelineEntries,
  deployment: Deployment,
  { keepsRepairs = false }: ShrinkOptions,
): Generator<TimelineEntries> {
  const { nodes } = faultTargetsOf(deployment);
  const lasting = lastingFaultsOf(timeline, nodes);
  for (const [index, entry] of timeline.entries()) {
    const repair = timeline
      .slice(index + 1)
      .find((each) => isRepairEntry(each) && mayEnd(each, entry, nodes));
    for (const omitted of repair === undefined ? [[entry]] : [[entry, repair], [entry]]) {
      const smaller = timeline.filter((each) => !omitted.includes(each));
      if (!keepsRepairs || lastingFaultsOf(smaller, nodes).every((fault) => lasting.includes(fault)))
        yield smaller;
    }
  }
}

function wholeSecondsNear(us: number, upFirst = false): number[] {
  if (us % SECOND_US === 0) return [];
  const below = Math.floor(us / SECOND_US) * SECOND_US;
  return upFirst ? [below + SECOND_US, below] : [below, below + SECOND_US];
}

/** The timeline with an earlier start, one target less, or a time in whole seconds. */
function* simplerTimelines(timeline: TimelineEntries): Generator<TimelineEntries> {
  yield* withEarlierStart(timeline);
  for (const [index, entry] of timeline.entries()) {
    for (const name of isRepairEntry(entry) ? [] : namesOf(entry)) {
      const fewer = withTargets(entry, (target) =>
        target.length > 1 ? target.filter((each) => each !== name) : target,
      );
      if (namesOf(fewer).length < namesOf(entry).length) yield timeline.with(index, fewer);
    }
    for (const atUs of wholeSecondsNear(entry.atUs, isRepairEntry(entry)))
      yield timeline.with(index, { ...entry, atUs });
    for (const forUs of wholeSecondsNear(actionDurationUs(entry.verb) ?? 0))
      if (forUs > 0) yield timeline.with(index, withLength(entry, forUs));
  }
}

function firstFailing(
  run: ArbitraryRun,
  timelines: Iterable<TimelineEntries>,
  judge: Judge,
): ArbitraryRun | null {
  for (const timeline of timelines) {
    const candidate = withTimeline(run, timeline);
    if (judge(candidate) !== null) return candidate;
  }
  return null;
}

/** A missing failover, for one, is also missing without the fault that should have caused it, so its faults must stay. */
export const failsWithoutFaults = (run: ArbitraryRun, judge: Judge): boolean =>
  judge(withTimeline(run, [])) !== null;

/** Null if no entry can be left out. */
export function smallerFailingRun(
  run: ArbitraryRun,
  judge: Judge,
  options: ShrinkOptions,
): ArbitraryRun | null {
  const { timeline, deployment } = run.prepared.scenario;
  return firstFailing(run, smallerTimelines(timeline, deployment, options), judge);
}

export function withoutNeedlessFaults(run: ArbitraryRun, judge: Judge, options: ShrinkOptions): ArbitraryRun {
  const smaller = smallerFailingRun(run, judge, options);
  return smaller === null ? run : withoutNeedlessFaults(smaller, judge, options);
}

/** `run` must fail. So does the result, from which no fault can be left out. */
export function simplestRun(run: ArbitraryRun, judge: Judge, options: ShrinkOptions = {}): ArbitraryRun {
  let best = withoutNeedlessFaults(run, judge, options);
  let attempts = 0;
  const limited: Judge = (candidate) => (attempts++ < MAX_SIMPLIFY_ATTEMPTS ? judge(candidate) : null);
  for (;;) {
    const simpler = firstFailing(best, simplerTimelines(timelineOf(best)), limited);
    if (simpler === null) return withoutNeedlessFaults(best, judge, options);
    best = simpler;
  }
}

/**
 * Keeps the faults of a counterexample as short as those of the user's generator, because a claim such as "a pause
 * of at most 3 s is harmless" is not refuted by a longer one. A generator may be filtered, so only its draws tell.
 */

import { type Action, actionDurationUs, type TimelineEntry } from '../../domain/scenario/scenario.ts';
import { withEventTimes } from '../../simulation/run/simulation.ts';
import type { ArbitraryRun } from '../arbitraries/printableRun.ts';
import { timelineOf } from './failingRun.ts';
import {
  endingActionOf,
  isRepairEntry,
  mayEnd,
  namesOf,
  type TimelineEntries,
  withLength,
} from './timelineEdits.ts';

/** The longest fault of each action. */
export type FaultLengthsUs = ReadonlyMap<Action['do'], number>;

/** The parameters of `fc.sample`, apart from the seed, that show what a generator allows. */
export const LENGTH_SAMPLE = { numRuns: 50, unbiased: true };

/** A fault that nothing ends lasts until `endUs`. */
export function longestFaultsOf(timelines: readonly TimelineEntries[], endUs = Infinity): FaultLengthsUs {
  const longest = new Map<Action['do'], number>();
  for (const timeline of timelines) {
    const names = timeline.flatMap(namesOf).filter((name) => !name.startsWith('@'));
    for (const [index, fault] of timeline.entries()) {
      const forUs = actionDurationUs(fault.verb);
      if (forUs === null && endingActionOf(fault) === null) continue;
      const repair = timeline
        .slice(index + 1)
        .find((each) => isRepairEntry(each) && mayEnd(each, fault, names));
      const lengthUs = forUs ?? (repair?.atUs ?? endUs) - fault.atUs;
      longest.set(fault.verb.do, Math.max(lengthUs, longest.get(fault.verb.do) ?? 0));
    }
  }
  return longest;
}

export function hasLongerFault(run: ArbitraryRun, limits: FaultLengthsUs): boolean {
  // The time between a fault and a separate repair depends on the events that they wait for.
  const { scenario } = timelineOf(run).some(isRepairEntry)
    ? withEventTimes(run.prepared, run.seed)
    : run.prepared;
  return [...longestFaultsOf([scenario.timeline], scenario.durationUs)].some(
    ([action, lengthUs]) => lengthUs > (limits.get(action) ?? 0),
  );
}

/** An entry without a duration, or at its limit, stays as it is. */
export function lengthened(entry: TimelineEntry, byUs: number, limits?: FaultLengthsUs): TimelineEntry {
  const forUs = actionDurationUs(entry.verb);
  const limitUs = limits === undefined ? Infinity : (limits.get(entry.verb.do) ?? 0);
  return forUs === null || forUs >= limitUs ? entry : withLength(entry, Math.min(forUs + byUs, limitUs));
}

/** Simplifies a timeline further after fast-check has shrunk it: fewer entries, and whole seconds. */

import { isRepair, toRecordedAction } from '../../domain/runResult/actions/classifyActions.ts';
import type { Action, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { SECOND_US } from '../../util/time.ts';

/**
 * Rounds a time down and up to whole seconds; empty if it is already whole. `upFirst` tries the later time
 * first, so that a repair is not moved back to the start of the fault that it ends.
 */
function wholeSecondsNear(us: number, upFirst = false): number[] {
  if (us % SECOND_US === 0) return [];
  const below = Math.floor(us / SECOND_US) * SECOND_US;
  return upFirst ? [below + SECOND_US, below] : [below, below + SECOND_US];
}

/** Copies of the action with its duration rounded to whole seconds. */
function withRoundedDuration(action: Action): Action[] {
  if (!('forUs' in action) || action.forUs === null) return [];
  return wholeSecondsNear(action.forUs)
    .filter((forUs) => forUs > 0)
    .map((forUs) => ({ ...action, forUs }));
}

function* simplerTimelines(timeline: readonly TimelineEntry[]): Generator<readonly TimelineEntry[]> {
  for (const [index, { atUs, verb }] of timeline.entries()) {
    yield timeline.toSpliced(index, 1);
    for (const rounded of wholeSecondsNear(atUs, isRepair(toRecordedAction(verb))))
      yield timeline.with(index, { atUs: rounded, verb });
    for (const rounded of withRoundedDuration(verb)) yield timeline.with(index, { atUs, verb: rounded });
  }
}

function sortByTime(timeline: readonly TimelineEntry[]): readonly TimelineEntry[] {
  return [...timeline].sort((a, b) => a.atUs - b.atUs);
}

/** Greedily finds the simplest timeline for which `stillFails` is true, in at most `maxTries` attempts. */
export function simplifyTimeline(
  timeline: readonly TimelineEntry[],
  stillFails: (timeline: readonly TimelineEntry[]) => boolean,
  maxTries: number,
): readonly TimelineEntry[] {
  let best = timeline;
  let tries = 0;
  for (let hasImproved = true; hasImproved; ) {
    hasImproved = false;
    for (const candidate of simplerTimelines(best)) {
      if (++tries > maxTries) return best;
      const sorted = sortByTime(candidate);
      if (!stillFails(sorted)) continue;
      best = sorted;
      hasImproved = true;
      break;
    }
  }
  return best;
}

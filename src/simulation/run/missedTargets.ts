/** Finds a timeline entry whose role named no node when it acted. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { durationText } from '../../util/text/durations.ts';
import { targetsOf } from './timeline.ts';

/** Completes "the run needs …". Null if no entry came too early. The scenario must be that of `withEventTimes`. */
export function missedSelectionOf(
  run: Pick<RunDocument, 'startUp' | 'events'>,
  { timeline, durationUs }: Scenario,
): string | null {
  const first = timeline.find(
    ({ atUs, verb, after }) =>
      after === undefined && atUs <= durationUs && targetsOf(verb).flat().includes('@selected'),
  );
  if (first === undefined) return null;
  const isSelected = [...run.startUp, ...run.events].some(
    ({ event, t }) => event === '+selected-slave' && Math.round(1000 * t) <= first.atUs,
  );
  return isSelected
    ? null
    : `after: +selected-slave in the entry at ${durationText(first.atUs)}, because no replica is selected by then and @selected names no node`;
}

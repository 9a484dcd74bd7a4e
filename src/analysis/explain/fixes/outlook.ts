/** Finds out whether a stated duration has cut a write outage short. */

import { applicationClientsOf, writeDowntimeOf } from '../../../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { hasTimeline, type PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { exceededLimitOf } from '../../../domain/scenario/scenarioLimits.ts';
import {
  asDerived,
  defaultDurationUs,
  extendedRunLength,
  hasDerivedDuration,
} from '../../../domain/scenario/timeSpans.ts';
import { simulateLazily } from '../../../simulation/run/simulate.ts';
import { formatExactMs, formatRoughTime } from '../../../util/text/format.ts';

/** A clause for a stated duration that ends during a write outage. Null if the outage would not end anyway. */
export function outlookAfterDuration(prepared: PreparedRun, document: RunDocument): string | null {
  const { scenario } = prepared;
  if (!hasTimeline(prepared) || hasDerivedDuration(scenario) || !writeDowntimeOf(document)?.isOpen)
    return null;
  const longer = asDerived({ ...scenario, ...extendedRunLength(scenario, defaultDurationUs) });
  if (exceededLimitOf(longer) !== null) return null;
  const later = simulateLazily({ ...prepared, scenario: longer }, document.seed).document;
  if (writeDowntimeOf(later)?.isOpen !== false) return null;
  const { durationMs } = document;
  const ends = applicationClientsOf(later).flatMap(({ gaps }) =>
    gaps.flatMap(([from, to]) => (from <= durationMs ? to : [])),
  );
  const resumedAt = formatRoughTime(Math.max(durationMs, ...ends));
  return `the stated duration of ${formatExactMs(durationMs)} ends the run before writes resume at ${resumedAt}`;
}

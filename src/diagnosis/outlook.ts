/** Finds out whether the end of a run has cut a write outage short. */

import { applicationClientsOf, longestGap, writeDowntimeOf } from '../domain/metrics/writeOutage.ts';
import type { RunClient, RunDocument } from '../domain/runResult/runDocument.ts';
import { hasTimeline, type PreparedRun } from '../domain/scenario/preparedRun.ts';
import { exceededLimitOf } from '../domain/scenario/scenarioLimits.ts';
import {
  asDerived,
  defaultDurationUs,
  extendedRunLength,
  hasDerivedDuration,
} from '../domain/scenario/timeSpans.ts';
import { WAITING_AFTER_US } from '../simulation/run/outageWait.ts';
import { simulateLazily } from '../simulation/run/simulate.ts';
import { formatExactMs, formatRoughTime } from '../util/text/format.ts';

/**
 * A clause if all clients without writes only wait for a reply. That wait can outlast the run: TCP gives up
 * after about 15 minutes.
 */
function waitingClientText(document: RunDocument): string | null {
  const isWaiting = ({ refusedAt, lost }: RunClient) =>
    lost !== null &&
    Object.values(refusedAt).every(([, last]) => last < document.durationMs - WAITING_AFTER_US / 1000);
  const clients = applicationClientsOf(document).filter(({ hasOpenOutage }) => hasOpenOutage);
  return clients.every(isWaiting)
    ? `writes have not resumed when the run ends: ${clients[0]!.name} is still waiting, although there is a master`
    : null;
}

/** A clause if writes have resumed after a longer outage, so that the last one shows nothing about the future. */
function recurringOutageText(document: RunDocument): string | null {
  const clients = applicationClientsOf(document).filter(({ hasOpenOutage }) => hasOpenOutage);
  const isRecurring = clients.every(({ gaps }) => longestGap(gaps) !== gaps.at(-1));
  return isRecurring ? 'writes stop repeatedly, and the run ends during an outage' : null;
}

/**
 * A clause on a write outage that lasts to the end of the run. Null if there is none, or a longer run would
 * not end it.
 */
export function outlookAfterDuration(prepared: PreparedRun, document: RunDocument): string | null {
  const { scenario } = prepared;
  if (!hasTimeline(prepared) || !writeDowntimeOf(document)?.isOpen) return null;
  if (hasDerivedDuration(scenario)) return recurringOutageText(document) ?? waitingClientText(document);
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

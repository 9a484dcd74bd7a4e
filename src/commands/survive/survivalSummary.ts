/** Summarizes all runs of one failure, and decides whether the cluster survived it. */

import { allowsDataLoss } from '../../domain/deployment/allowedRules.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { Outcome } from '../../experiment/runner/outcome.ts';
import { maxOf, minOf } from '../../util/extremes.ts';
import { FAILURE_DURATION_MS } from './failures.ts';

/** The interval between the client's writes. */
export const WRITE_INTERVAL_MS = 100;

/** Minimum and maximum. */
export type MinMax = readonly [number, number];

export interface SurvivalSummary {
  readonly runs: number;
  /** Number of runs in which a replica was promoted. */
  readonly replaced: number;
  /** Number of runs in which writes stopped until the failed components came back. */
  readonly stopped: number;
  /** Number of runs that needed manual recovery, even after all components were back. */
  readonly stuck: number;
  /** Number of runs in which all data was lost. */
  readonly emptied: number;
  /** Number of further runs that lost writes from well before the failure. Absent if there are none. */
  readonly rolledBack?: number;
  /** Set if the user allows the loss of earlier data, so that it does not count against survival. */
  readonly isLossAllowed?: true;
  /**
   * Number of runs with split brain: the client kept writing to a master whose data was discarded once the
   * failure ended.
   */
  readonly splitBrainRuns: number;
  /** Time from the failure until Sentinels report the new master. Null if there was no failover. */
  readonly failoverMs: MinMax | null;
  /**
   * Write downtime of the runs in which writes resumed during the failure. Null if there are no such runs.
   */
  readonly withoutWritesMs: MinMax | null;
  /** Number of acknowledged writes that were lost. */
  readonly lostWrites: MinMax;
}

export function rangeOf(values: readonly number[]): MinMax | null {
  return values.length === 0 ? null : [minOf(values), maxOf(values)];
}

const haveWritesStopped = ({ withoutWrites, isUnwritable }: Outcome) =>
  withoutWrites > FAILURE_DURATION_MS / 2 || isUnwritable === true;

export const rolledBackField = (rolledBack: number) => (rolledBack === 0 ? {} : { rolledBack });

/**
 * Half of the writes that the client sends during a failure. A run that loses more, but not all data, counts
 * as split brain.
 */
const SPLIT_BRAIN_LOST_WRITES = FAILURE_DURATION_MS / WRITE_INTERVAL_MS / 2;

const isSplitBrain = ({ lost, isEmptied }: Outcome) => lost > SPLIT_BRAIN_LOST_WRITES && !isEmptied;

/** True if writes continue or resume, most of them are kept, and no manual recovery is needed. */
export function isRunSurvived(outcome: Outcome, deployment: Deployment): boolean {
  return !(
    haveWritesStopped(outcome) ||
    outcome.isStuck ||
    ((outcome.isEmptied || outcome.isRolledBack) && !allowsDataLoss(deployment)) ||
    isSplitBrain(outcome)
  );
}

/**
 * @param canFailOver true if the surviving Sentinels can reach agreement. If they cannot, a failover in a run
 * with stopped writes happened after the failure ended, and is not counted.
 */
export function summarizeOutcomes(
  outcomes: readonly Outcome[],
  canFailOver: boolean,
  deployment: Deployment,
): SurvivalSummary {
  const failovers = outcomes.flatMap((each) =>
    each.failover === null || (haveWritesStopped(each) && !canFailOver) ? [] : [each.failover],
  );
  const resumed = outcomes.filter((each) => !haveWritesStopped(each));
  return {
    runs: outcomes.length,
    replaced: failovers.length,
    stopped: outcomes.length - resumed.length,
    stuck: outcomes.filter((each) => each.isStuck).length,
    emptied: outcomes.filter((each) => each.isEmptied).length,
    ...rolledBackField(outcomes.filter((each) => each.isRolledBack && !each.isEmptied).length),
    ...(allowsDataLoss(deployment) && { isLossAllowed: true }),
    splitBrainRuns: outcomes.filter(isSplitBrain).length,
    failoverMs: rangeOf(failovers),
    withoutWritesMs: rangeOf(resumed.map(({ withoutWrites }) => withoutWrites)),
    lostWrites: rangeOf(outcomes.map(({ lost }) => Math.round(lost))) ?? [0, 0],
  };
}

/** True if a run lost earlier data, and the user does not allow that. */
export function hasFatalLoss({ emptied, rolledBack = 0, isLossAllowed }: SurvivalSummary): boolean {
  return emptied + rolledBack > 0 && !isLossAllowed;
}

/** True if {@link isRunSurvived} holds for every run. */
export function isSurvived(summary: SurvivalSummary): boolean {
  return summary.stopped + summary.stuck + summary.splitBrainRuns === 0 && !hasFatalLoss(summary);
}

/** Longer than a failover with usual settings takes. A client without timeouts waits 15 min for a dead host. */
const LONG_DOWNTIME_MS = 300_000;

/** The worst write downtime of a survived failure, if it is too long to pass without comment. */
export function longDowntimeMs(summary: SurvivalSummary): number | null {
  const worstMs = summary.withoutWritesMs?.[1] ?? 0;
  return isSurvived(summary) && worstMs >= LONG_DOWNTIME_MS ? worstMs : null;
}

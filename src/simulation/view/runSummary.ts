/** The figures of a run that tests assert on. */

import { countElections } from '../../domain/metrics/elections.ts';
import { lostWritesOf, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { type Situation, situationsOf } from '../../domain/metrics/situations.ts';
import { splitBrainMs } from '../../domain/metrics/splitBrain.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { DowntimeBreakdown } from '../conditions/breakdown.ts';

/** An interface would not fit a `Record<string, unknown>`. */
export type RunSummary = {
  /** The number of promotions. `result().failovers` also lists the attempts that failed. */
  readonly failovers: number;
  /** The number of elections that a Sentinel won. */
  readonly elections: number;
  /**
   * The longest time without an acknowledged write, for any client without `measuresLossOnly`. Pauses of up to 300 ms
   * do not count, nor does idle time in which a write would have succeeded. `Infinity` while writes have not resumed.
   */
  readonly downtimeMs: number;
  readonly writesResumed: boolean;
  /**
   * The acknowledged writes that the master does not have: those of the application's clients, or of one with
   * `measuresLossOnly` if it lost more. `NaN`, which meets no limit, while there is no master or more than one.
   */
  readonly lostWrites: number;
  /** How long two masters accepted writes at the same time. */
  readonly splitBrainMs: number;
  /** The situations that the run has reached, such as `second-election`. */
  readonly reached: readonly Situation[];
};

export type ClusterRunSummary = RunSummary & {
  /** The parts of `downtimeMs`, or null without downtime. Reading it simulates the run again, so it is not enumerable. */
  readonly breakdown: DowntimeBreakdown | null;
};

/** Events before `fromMs` do not count. */
export function summaryOf(run: RunDocument, fromMs = 0): RunSummary {
  const downtime = writeDowntimeOf(run);
  const writesResumed = downtime !== null && !downtime.isOpen;
  return {
    failovers: promotionsOf(run).length,
    elections: countElections(run).won,
    downtimeMs: writesResumed ? downtime.ms : Infinity,
    writesResumed,
    lostWrites: lostWritesOf(run.clients) ?? (run.clients.some(({ acked }) => acked > 0) ? Number.NaN : 0),
    splitBrainMs: splitBrainMs(run, fromMs),
    reached: situationsOf(run, fromMs),
  };
}

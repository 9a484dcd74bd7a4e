/**
 * Tracks the parts of a run that are skipped instead of simulated. The cost of each (such as downtime or lost
 * writes) is extrapolated from a window simulated just before it.
 */

import { failoverTimeMs } from '../../domain/metrics/runMetrics.ts';
import type { Gap, TimeSkip } from '../../domain/metrics/writeOutage.ts';
import type { RunDocument, RunFailover } from '../../domain/runResult/runDocument.ts';

/** Returns the cost of an interval of simulated time. */
export type CostFunction = (fromMs: number, toMs: number) => number;

/** A simulated window, and the length of the skipped time that it represents. */
interface SampleWindow {
  readonly fromUs: number;
  readonly toUs: number;
  readonly byUs: number;
  /** Set if the Sentinels count the skipped time, so that a replay must include it. */
  readonly isWait?: true;
}

export class SkippedTime {
  readonly #windows: SampleWindow[] = [];

  add(window: SampleWindow): void {
    this.#windows.push(window);
  }

  /** The waits that were skipped between two instants of the run. */
  waitedUs(fromUs: number, untilUs = Number.POSITIVE_INFINITY): number {
    return this.#windows.reduce(
      (sum, { toUs, byUs, isWait }) => (isWait && toUs >= fromUs && toUs < untilUs ? sum + byUs : sum),
      0,
    );
  }

  /** The time of a promotion, with the skipped waits. */
  failoverTimeMs(failover: RunFailover, run: RunDocument): number {
    const endMs = failover.promotedAt!;
    // A skip backdates the last replies that the Sentinels have seen, which would count it twice.
    const hasSkipped = this.waitedUs(0, 1000 * endMs) > 0;
    const durationMs = failoverTimeMs(hasSkipped ? { ...failover, lastOkAt: {} } : failover, run);
    return durationMs + this.waitedUs(1000 * (endMs - durationMs), 1000 * endMs) / 1000;
  }

  get skips(): TimeSkip[] {
    return this.#windows.map(({ toUs, byUs }) => ({ atMs: toUs / 1000, durationMs: byUs / 1000 }));
  }

  /**
   * A gap starts at the last acknowledged write. If that was less than `marginMs` before a skip, the client was
   * still writing, and only the repair stopped it. Such a gap is moved behind the skip, so that it is not
   * extrapolated.
   */
  withoutOverlap([fromMs, toMs]: Gap, marginMs: number): Gap {
    const skip = this.skips.find(({ atMs }) => fromMs < atMs && atMs <= Math.min(toMs, fromMs + marginMs));
    return [skip?.atMs ?? fromMs, toMs];
  }

  /**
   * The total cost of a run: the cost of the first `simulatedMs`, plus the extrapolated cost of the skipped
   * time.
   */
  totalCost(simulatedMs: number, cost: CostFunction): number {
    const skippedCosts = this.#windows.map(
      ({ fromUs, toUs, byUs }) => (cost(fromUs / 1000, toUs / 1000) * byUs) / (toUs - fromUs),
    );
    return skippedCosts.reduce((sum, each) => sum + each, cost(0, simulatedMs));
  }
}

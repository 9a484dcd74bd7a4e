/** Finds the checks that the single faults violate in only one of the fastest and the slowest cluster. */

import {
  type Corner,
  type TimingDependence,
  timingDependenceOf,
} from '../../domain/deployment/changes/timingCorners.ts';
import { isNamedFaultRun } from './namedFaultRuns.ts';
import { checksOf, type SearchPlan, titleOf } from './searchPlan.ts';
import type { RunOutcome } from './tally.ts';

export class CornerTally {
  readonly #plan: SearchPlan;
  /** By the index of the check. */
  readonly #failsIn: Set<Corner>[];

  constructor(plan: SearchPlan) {
    this.#plan = plan;
    this.#failsIn = checksOf(plan).map(() => new Set());
  }

  add({ index, verdicts, isVariation }: RunOutcome): void {
    const { space } = this.#plan;
    const corner =
      space.kind === 'single' && !isNamedFaultRun(index) && !isVariation
        ? space.cases[index % space.cases.length]!.corner
        : null;
    if (corner === null) return;
    for (const [checkIndex, { violation }] of verdicts.entries())
      if (violation !== null) this.#failsIn[checkIndex]!.add(corner);
  }

  /** Null also if the corners have not met the same faults within `runs`. */
  dependence(runs: number): TimingDependence | null {
    const { space } = this.#plan;
    if (space.kind !== 'single' || space.cases.slice(runs).some(({ corner }) => corner !== null)) return null;
    const outcomes = checksOf(this.#plan).map((check, checkIndex) => ({
      subject: `"${titleOf(check)}"`,
      failsIn: [...this.#failsIn[checkIndex]!],
    }));
    return timingDependenceOf(space.base.scenario.deployment, outcomes);
  }
}

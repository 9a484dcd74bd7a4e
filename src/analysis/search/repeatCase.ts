/** Repeats a failing single fault with other seeds, for all checks at once. */

import type { Scenario } from '../../domain/scenario/scenario.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { type OtherSeeds, reportedSeeds } from '../../experiment/shrinking/otherSeeds.ts';
import { withRoles } from '../../experiment/shrinking/roleTargets.ts';
import { allowsEarlyStop, judgeRun, type RunChecks } from './judgeRun.ts';

export interface RepeatedCase {
  readonly saved: Scenario;
  /** By the index of the check. */
  readonly otherSeeds: readonly OtherSeeds[];
}

export function repeatCase(run: ArbitraryRun, checks: RunChecks): RepeatedCase {
  // A percentile becomes a limit on each run.
  const requirements = checks.requirements.map((each) => ({ ...each, percentile: null }));
  const failuresOf = (each: ArbitraryRun): boolean[] =>
    judgeRun(each, { ...checks, requirements }, allowsEarlyStop(checks)).verdicts.map(
      ({ violation }) => violation !== null,
    );
  // The first master is the same for every seed, but its successor is not.
  const isAfterFailover = run.prepared.scenario.timeline.some(({ atUs }) => atUs < 0);
  const { prepared } = isAfterFailover
    ? withRoles(run, (candidate) => String(failuresOf(candidate)) === String(failuresOf(run)))
    : run;
  const failures = reportedSeeds(run.seed).map((seed) => failuresOf({ prepared, seed }));
  const otherSeeds = failures[0]!.map((_, index) => ({
    failed: failures.filter((each) => each[index]).length,
    tried: failures.length,
  }));
  return { saved: prepared.scenario, otherSeeds };
}

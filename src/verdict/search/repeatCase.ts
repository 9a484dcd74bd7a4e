/** Prepares a failing single fault for saving, and repeats it with other seeds, for all checks at once. */

import type { Scenario } from '../../domain/scenario/scenario.ts';
import type { PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { cachedJudge, type Judge, timelineOf } from '../../experiment/shrinking/failingRun.ts';
import { type OtherSeeds, reportedSeeds } from '../../experiment/shrinking/otherSeeds.ts';
import { withRoles } from '../../experiment/shrinking/roleTargets.ts';
import { shortestRun } from '../../experiment/shrinking/shortestRun.ts';
import { allowsEarlyStop, judgeRun, type RunChecks } from './judgeRun.ts';

export interface RepeatedCase {
  readonly saved: Scenario;
  /** By the index of the check. */
  readonly otherSeeds: readonly OtherSeeds[];
}

/** `verdicts` are those of `run`, for all of `checks`. */
export function repeatCase(
  run: ArbitraryRun,
  checks: RunChecks,
  verdicts: readonly PropertyVerdict[],
): RepeatedCase {
  const { questions, properties } = checks;
  const hasFailed = (index: number) => verdicts[index]!.violation !== null;
  const repeated = {
    ...checks,
    // Properties cost more than the simulation.
    properties: properties.some((_, index) => hasFailed(questions.length + index)) ? properties : [],
    // A percentile becomes a limit on each run.
    requirements: checks.requirements.map((each) => ({ ...each, percentile: null })),
  };
  const skipped = properties.slice(repeated.properties.length).map(() => null);
  const violationsOf = cachedJudge((each) =>
    judgeRun(each, repeated, allowsEarlyStop(checks))
      .verdicts.map(({ violation }) => violation)
      .toSpliced(questions.length, 0, ...skipped),
  );
  const original = violationsOf(run);
  // The checks share one saved file, so all of them must still fail.
  const judge: Judge = (each) => {
    const violations = violationsOf(each).filter((_, index) => original[index] !== null);
    return violations.includes(null) ? null : { violation: violations.join(), isTextExact: true };
  };
  // The first master is the same for every seed, but its successor is not.
  const isAfterFailover = timelineOf(run).some(({ atUs }) => atUs < 0);
  const aimed = isAfterFailover ? withRoles(run, (each) => judge(each) !== null) : run;
  const { prepared } = shortestRun(aimed, judge, { keepsRepairs: true });
  const others = reportedSeeds(run.seed).map((seed) => violationsOf({ prepared, seed }));
  const otherSeeds = original.map((_, index) => ({
    failed: others.filter((violations) => violations[index] !== null).length,
    tried: others.length,
  }));
  return { saved: prepared.scenario, otherSeeds };
}

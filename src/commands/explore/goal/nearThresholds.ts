/** A test that passes narrowly can fail with other seeds, so a goal repeats the faults that came near a threshold. */

import {
  faultClassOf,
  type RecordedSearch,
  runsOfCheck,
  subjectOf,
} from '../../../verdict/search/recordedSearch.ts';
import type { Check, SearchPlan } from '../../../verdict/search/searchPlan.ts';
import { SAFE_SHARE } from './chooseSettings.ts';
import { limitOfCheck } from './probes.ts';

/** The worst count of lost writes varies far more between seeds than a time does. */
const SAFE_SHARE_OF_LOST_WRITES = 2 / 3;
/** A percentile needs all faults, so its repetitions cost more. */
const REPETITIONS = { everyRun: 8, percentile: 3 };

const safeFigureOf = (check: Check): number =>
  limitOfCheck(check) * (subjectOf(check) === 'lostWrites' ? SAFE_SHARE_OF_LOST_WRITES : SAFE_SHARE);

/** The thresholds that the test meets without a margin. */
export const narrowThresholdsOf = ({ summary }: RecordedSearch): string[] =>
  summary.findings.flatMap(({ check, verdict, atPercentile, worst }) =>
    verdict === 'held' &&
    limitOfCheck(check) > 0 &&
    ((atPercentile ?? worst)?.value ?? 0) > SAFE_SHARE * limitOfCheck(check)
      ? check.name
      : [],
  );

interface Repetitions {
  readonly count: number;
  /** Keeps only the near thresholds and their faults. */
  narrow(plan: SearchPlan): SearchPlan;
}

export function repetitionsAfter(test: RecordedSearch): Repetitions {
  const near = test.summary.findings.flatMap(({ check, atPercentile, worst }) => {
    if (check.requirement === null) return [];
    // A count of zero does not show how near it is.
    const isHidden = check.requirement.faults && limitOfCheck(check) === 0;
    return isHidden || ((atPercentile ?? worst)?.value ?? 0) > safeFigureOf(check) ? check : [];
  });
  const hasPercentile = near.some(({ requirement }) => requirement!.percentile !== null);
  const classes = new Set(
    near
      .flatMap((check) =>
        runsOfCheck(test, check.name).filter(({ value = 0 }) => value > safeFigureOf(check)),
      )
      .map(({ faultClass }) => faultClass),
  );
  return {
    count: near.length === 0 ? 0 : REPETITIONS[hasPercentile ? 'percentile' : 'everyRun'],
    narrow(plan) {
      const { space } = plan;
      const requirements = near.map(({ requirement }) => requirement!);
      if (space.kind !== 'single' || hasPercentile) return { ...plan, requirements };
      const cases = space.cases.filter((_, index) => classes.has(faultClassOf(plan, index)));
      return { ...plan, requirements, space: { ...space, cases } };
    },
  };
}

/** `test` tolerates a rare split vote, and reports its rate by itself. */
export const failsBeyondSplitVotes = (test: RecordedSearch): boolean =>
  test.summary.findings.some(
    ({ check, verdict, atPercentile }) =>
      verdict === 'falsified' &&
      (atPercentile !== null ||
        runsOfCheck(test, check.name).some(
          ({ violation, hasSplitVote }) => violation !== null && !hasSplitVote,
        )),
  );

/** Makes a counterexample minimal and portable, after fast-check has shrunk its cluster and its draws. */

import { withActualDuration } from '../../simulation/run/simulate.ts';
import type { ArbitraryRun } from '../arbitraries/printableRun.ts';
import { cachedJudge, type Judge, withDuration } from './failingRun.ts';
import { hasLongerFault } from './faultLengths.ts';
import { portableRun } from './portableRun.ts';
import { shortestRun } from './shortestRun.ts';
import { type ShrinkOptions, simplestRun, withoutNeedlessFaults } from './simplestRun.ts';

/** The attempts of fast-check, each of which is a simulation. */
export const MAX_SHRINK_ATTEMPTS = 300;

/** `run` must fail, and so does the result with the same seed. */
export function shrinkCounterexample(
  run: ArbitraryRun,
  unlimited: Judge,
  options: ShrinkOptions = {},
): ArbitraryRun {
  const { maxLengthsUs } = options;
  const judge = cachedJudge((each) =>
    maxLengthsUs !== undefined && hasLongerFault(each, maxLengthsUs) ? null : unlimited(each),
  );
  const stated = withDuration(run, withActualDuration(run.prepared, run.seed).scenario.durationUs);
  const simplest = simplestRun(judge(stated) === null ? run : stated, judge, options);
  const portable = withoutNeedlessFaults(portableRun(simplest, judge, maxLengthsUs), judge, options);
  return shortestRun(portable, judge, options);
}

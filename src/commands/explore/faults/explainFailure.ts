/** Gives one failing variant of a study its Cause. */
import { hasTimeline } from '../../../domain/scenario/preparedRun.ts';
import type { FaultVariant } from '../shared/faultAnswer.ts';
import type { FaultStudy } from '../shared/studyDefinition.ts';
import { commandOf } from './describeTrial.ts';
import { causeAndFixOfSeed, causeOfSeed } from './explainRuns.ts';
import { failedExampleOf } from './failedExample.ts';
import type { Judged } from './searchRange.ts';

/** That of the failure, unless writes resume in that run and not in the worst. */
function seedToExplain({ figures: [downtime], otherEndings }: FaultVariant, failedSeed: number): number {
  const isOpen = (seed?: number): boolean =>
    downtime!.runs?.find((run) => run.seed === seed)?.isLowerBound === true;
  return isOpen(otherEndings?.seed) && !isOpen(failedSeed) ? otherEndings!.seed : failedSeed;
}

/** A variant that passes is the fix, so another is sought only if there is none. */
export function withExplainedFailure(judged: readonly Judged[], study: FaultStudy): FaultVariant[] {
  const variants = judged.map(({ variant }) => variant);
  const example = failedExampleOf(variants);
  const somePass = variants.some(({ verdict }) => verdict === 'PASS');
  return judged.map(({ trial, variant }) => {
    const failed = trial.unmetFindings[0]?.counterexample;
    if (variant !== example || !failed || !hasTimeline(trial.prepared)) return variant;
    const seed = seedToExplain(variant, failed.seed);
    const advice = somePass
      ? { cause: causeOfSeed(trial, study, seed) }
      : causeAndFixOfSeed(trial, study, seed);
    return { ...variant, explainedRun: { seed, command: commandOf(trial, study, seed), ...advice } };
  });
}

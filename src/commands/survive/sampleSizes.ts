/** How many seeds each failure of `survive` gets. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { SampledOutcome } from '../../experiment/runner/nearLimit.ts';
import { outcomesDiffer, type SampleSize } from '../../experiment/runner/sampleRuns.ts';
import type { Failure } from './failures.ts';
import { behaviorOf } from './survivalRows.ts';
import { isRunSurvived, summarizeOutcomes } from './survivalSummary.ts';

export const PILOT_SEEDS = 3;

export interface SampleGoal {
  /** The most runs that a failure gets. */
  readonly runs: number;
  /** Set if the caller only asks whether each failure is survived, which one fatal run answers. */
  readonly stopsAtFatalRun?: true;
}

export function createSizeRule(
  deployment: Deployment,
  { stopsAtFatalRun }: SampleGoal,
  isAdaptive: boolean,
): (outcomes: readonly SampledOutcome[], failure: Failure) => SampleSize {
  const kindOf = (outcome: SampledOutcome) => behaviorOf(summarizeOutcomes([outcome], true, deployment));
  return (outcomes, { parts }) => {
    const isFatal = outcomes.every((outcome) => !isRunSurvived(outcome, deployment));
    if (stopsAtFatalRun && isFatal) return 'pilot';
    // Single failures decide the verdict, and no pilot run rules out that a later seed is fatal.
    if (!isAdaptive || parts.length === 1 || outcomesDiffer(outcomes, kindOf)) return 'full';
    if (isFatal || !outcomes.some(({ isNearLimit }) => isNearLimit)) return 'pilot';
    // A candidate change has few seeds anyway, and one missed failure can decide whether it is suggested.
    return stopsAtFatalRun ? 'full' : 'shared';
  };
}

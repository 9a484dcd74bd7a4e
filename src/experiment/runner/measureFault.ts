/** Measures the cost of faults, in a new run or from a shared start-up. */

import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import { scriptAssumptionsOf } from '../../simulation/run/scriptAssumptions.ts';
import { memoize } from '../../util/memoize.ts';
import type { FaultInjection } from '../faults/studyInjections.ts';
import { DAY_US, FaultMeasurement, type MeasureOptions } from './faultMeasurement.ts';
import { isNearLimit, type SampledOutcome } from './nearLimit.ts';
import type { Outcome } from './outcome.ts';
import { shareStartUps } from './sharedStartUps.ts';

export function measureFault(
  scenario: Scenario,
  injections: readonly FaultInjection[],
  seed: number,
  options: MeasureOptions = {},
): Outcome {
  return new FaultMeasurement(new Experiment(prepareOpenEnded(scenario), seed), options).outcome(injections);
}

export type MeasureFault = (injections: readonly FaultInjection[], seed: number) => SampledOutcome;

/** {@link measureFault} for many faults of a scenario without a timeline. Runs with one seed share their start-up. */
export function createFaultMeasurer(scenario: Scenario): MeasureFault {
  const startUps = shareStartUps(prepareOpenEnded(scenario));
  return (injections, seed) => {
    const experiment = startUps(seed);
    const outcome = new FaultMeasurement(experiment).outcome(injections);
    return {
      ...outcome,
      isNearLimit: isNearLimit(outcome, experiment.simulation),
      scriptAssumptions: scriptAssumptionsOf(experiment.simulation.cluster.world),
    };
  };
}

/** The timeline that replays the run of {@link measureFault} with the same arguments. */
export function replayTimelineOf(
  scenario: Scenario,
  injections: readonly FaultInjection[],
  seed: number,
): Pick<Scenario, 'timeline' | 'durationUs'> {
  const measurement = new FaultMeasurement(new Experiment(prepareOpenEnded(scenario), seed));
  measurement.outcome(injections);
  return measurement.timeline;
}

/**
 * Prepares a scenario with a duration of one day, so that the measurement decides when the run ends.
 * Memoized, so that all runs of one scenario share the prepared data.
 */
const prepareOpenEnded = memoize((scenario: Scenario) =>
  prepareScenario({ ...scenario, durationUs: DAY_US }),
);

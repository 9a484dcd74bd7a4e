import type { Experiment } from '../../simulation/faults/experiment.ts';
import { loopDetectorOf, resyncWaitOf } from '../../simulation/run/resyncWait.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { timelineEndUs } from '../../simulation/run/timeline.ts';
import { SECOND_US } from '../../util/time.ts';
import { isSteady } from './steadyState.ts';

/** Runs to the end of the scenario, or until the cluster has fully recovered from its last action, or never will. */
export function runUntilSteady(experiment: Experiment): Simulation {
  const { simulation } = experiment;
  const isLooping = loopDetectorOf(simulation);
  const wait = resyncWaitOf(simulation);
  const stopWhen = () => isSteady(simulation) || isLooping() || wait?.isOver() === true;
  let fromUs = timelineEndUs(simulation) + SECOND_US;
  if (simulation.nowUs > fromUs) {
    // A continued run looks at the same instants as one from the start, so that both stop at the same time.
    fromUs += SECOND_US * Math.ceil((simulation.nowUs - fromUs) / SECOND_US);
    simulation.runTo(fromUs);
    if (stopWhen()) return simulation;
  }
  return experiment.runUntil({ fromUs, stepUs: SECOND_US, stopWhen });
}

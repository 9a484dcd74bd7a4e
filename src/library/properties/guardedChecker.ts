/** Restricts a checker to the part of a run in which its property's precondition holds. */

import {
  type CheckContext,
  type Checker,
  NOOP_CHECKER,
  type Property,
} from '../../../properties/definition/property.ts';
import { eventsThatEnd, preconditionEndUs } from '../../../properties/definition/runPreconditions.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';

/**
 * Creates the property's checker, wrapped so that it receives no events, periodic checks or callbacks once
 * the precondition stops holding.
 */
export function createGuardedChecker(
  property: Property,
  context: CheckContext,
  simulation: Simulation,
): Checker {
  if (property.arena === 'always') return property.begin(context);
  const { cluster, zeroUs, lookAt } = context;
  const { world } = cluster;
  const plannedEndUs = () => zeroUs + preconditionEndUs(property.arena, simulation.prepared.scenario);
  const precondition = world.rewindable({ endUs: plannedEndUs() });
  if (precondition.endUs <= zeroUs) return NOOP_CHECKER;
  const endBy = (atUs: number) => {
    precondition.endUs = Math.min(precondition.endUs, atUs);
  };
  // Recompute the end at each action: a run that starts from a checkpoint gets its faults after its checkers.
  world.bus.on('acting', () => endBy(plannedEndUs()));
  const endingEvents = eventsThatEnd(property.arena, cluster.scenario);
  if (endingEvents !== null)
    world.bus.on('announce', ({ event, atUs }) => endingEvents.has(event) && endBy(atUs));
  const preconditionHolds = () => world.nowUs < precondition.endUs;
  const checker = property.begin({
    isActive: preconditionHolds,
    ...context,
    lookAt(atUs, callback) {
      if (atUs < precondition.endUs) lookAt(atUs, () => preconditionHolds() && callback());
    },
  });
  const { probed, acted } = checker;
  return {
    announced(simEvent) {
      if (preconditionHolds()) checker.announced(simEvent);
    },
    ...(probed && { probed: (nowUs) => preconditionHolds() && probed.call(checker, nowUs) }),
    ...(acted && { acted: (nowUs) => preconditionHolds() && acted.call(checker, nowUs) }),
    end: (run) => checker.end(run),
  };
}

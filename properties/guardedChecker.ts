/** Restricts a checker to the part of a run in which its property's precondition holds. */
import { eventsThatEnd, preconditionEndUs } from './preconditions.ts';
import { type CheckContext, type Checker, NOOP_CHECKER, type Property } from './property.ts';

/**
 * Creates the property's checker, wrapped so that it receives no events, periodic checks or callbacks once
 * the precondition stops holding.
 */
export function createGuardedChecker(property: Property, context: CheckContext): Checker {
  const { cluster, zeroUs, lookAt } = context;
  let endUs = zeroUs + preconditionEndUs(property.arena, cluster.scenario);
  if (endUs <= zeroUs) return NOOP_CHECKER;
  const endingEvents = eventsThatEnd(property.arena, cluster.scenario);
  if (endingEvents !== null) {
    cluster.world.bus.on('announce', ({ event, atUs }) => {
      if (endingEvents.has(event)) endUs = Math.min(endUs, atUs);
    });
  } else if (endUs === Number.POSITIVE_INFINITY) return property.begin(context);
  const preconditionHolds = () => cluster.world.nowUs < endUs;
  const checker = property.begin({
    ...context,
    isActive: preconditionHolds,
    lookAt(atUs, callback) {
      if (atUs < endUs) lookAt(atUs, () => preconditionHolds() && callback());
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

/** Limits on the work for a failing test. They count simulated events, so that every machine stops at the same run. */

import { platformOf } from '../../domain/scenario/operations.ts';
import type { SearchPlan } from './searchPlan.ts';

/** About the events of a passing test of pods, of whose runs a failing one costs ten. */
const POD_EVENTS = 1_500_000;
const OTHER_EVENTS = 20_000_000;

const hasPods = ({ space }: SearchPlan): boolean =>
  space.kind !== 'clusters' && platformOf(space.base.scenario.deployment) === 'pods';

/** Ends a test of pods that has failed many runs. A percentile needs all runs. */
export const maxFailingEventsOf = (plan: SearchPlan): number =>
  hasPods(plan) && plan.requirements.every(({ percentile }) => percentile === null) ? POD_EVENTS : Infinity;

/** For all replays that look for a repair. */
export const maxReplayEventsOf = (plan: SearchPlan): number => (hasPods(plan) ? POD_EVENTS : OTHER_EVENTS);

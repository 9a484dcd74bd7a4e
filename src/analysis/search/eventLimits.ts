/** Limits on the work for a failing test. They count simulated events, so that every machine stops at the same run. */

import { platformOf } from '../../domain/scenario/operations.ts';
import type { SearchOptions } from './search.ts';
import type { SearchPlan } from './searchPlan.ts';

/** About the events of a passing test of pods, of whose runs a failing one costs ten. */
const POD_EVENTS = 1_500_000;
const OTHER_EVENTS = 20_000_000;

const hasPods = ({ space }: SearchPlan): boolean =>
  space.kind !== 'clusters' && platformOf(space.base.scenario.deployment) === 'pods';

/** Ends a test of pods that has failed many runs. A percentile, and an extent that the user states, need all runs. */
export function withFailureLimit<Options extends Pick<SearchOptions, 'isAdaptive'>>(
  plan: SearchPlan,
  options: Options,
): Options {
  const mayStop =
    options.isAdaptive && hasPods(plan) && plan.requirements.every(({ percentile }) => percentile === null);
  return mayStop ? { ...options, maxFailingEvents: POD_EVENTS } : options;
}

/** For all replays that look for a repair. */
export const maxReplayEventsOf = (plan: SearchPlan): number => (hasPods(plan) ? POD_EVENTS : OTHER_EVENTS);

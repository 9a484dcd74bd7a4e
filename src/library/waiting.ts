/** What `waitFor` of a run and of `sentinelsim/testing` have in common. */
import { recoveryMs } from '../domain/scenario/timeSpans.ts';
import type { Cluster } from '../simulation/run/cluster.ts';
import { type ClusterEvent, EVENT_NAMES } from '../simulation/view/clusterEvents.ts';
import {
  aDuration,
  aFunction,
  aString,
  checkOptions,
  listOf,
  oneOf,
  warnIfMeantAsSeconds,
} from '../util/parsing/options.ts';

/** How long to wait after the last timeline entry. */
export function defaultWaitUs({ scenario }: Cluster): number {
  return 1000 * recoveryMs(scenario, 'thirdAttempt');
}

/** Checks the arguments, and returns the events as a list. */
export function checkWait(
  { scenario: { deployment } }: Cluster,
  event: string | readonly string[],
  options: { readonly within?: unknown },
): readonly string[] {
  const nodes = [...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
  checkOptions('waitFor', options, {
    node: oneOf('node', nodes),
    message: aString,
    within: aDuration,
    where: aFunction,
  });
  warnIfMeantAsSeconds(options.within, 'waitFor: within');
  const names = [event].flat();
  listOf(oneOf('event', EVENT_NAMES), false)(names, 'waitFor: the list of events');
  return names;
}

export interface EventFilter {
  readonly node?: string;
  readonly message?: string;
  readonly where?: (event: never) => boolean;
}

export function matchesWait(event: ClusterEvent, { node, message, where }: EventFilter): boolean {
  return (
    event.node === (node ?? event.node) &&
    event.message.startsWith(message ?? '') &&
    (!where || where(event as never))
  );
}

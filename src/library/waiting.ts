/** What `waitFor` of a run and of `sentinelsim/testing` have in common. */
import { maxMasterSetting } from '../domain/deployment/deployment.ts';
import type { Cluster } from '../simulation/run/cluster.ts';
import { aDuration, aString, checkOptions, oneOf, type ValueCheck } from '../util/parsing/options.ts';
import { EVENT_NAMES } from './clusterEvents.ts';

const QUIET_MS = 120_000;
/** An attempt is retried after twice failover-timeout, so this leaves time for three. */
const FAILOVER_TIMEOUTS = 5;

/** How long to wait after the last timeline entry. */
export function defaultWaitUs({ scenario: { deployment } }: Cluster): number {
  const attemptsMs = FAILOVER_TIMEOUTS * maxMasterSetting(deployment, 'failoverTimeoutMs');
  return 1000 * (maxMasterSetting(deployment, 'downAfterMs') + attemptsMs + QUIET_MS);
}

export function checkWait(
  { scenario: { deployment } }: Cluster,
  event: string,
  options: unknown,
  moreChecks: Readonly<Record<string, ValueCheck>> = {},
): void {
  const nodes = [...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
  checkOptions('waitFor', options, {
    node: oneOf('node', nodes),
    message: aString,
    within: aDuration,
    ...moreChecks,
  });
  oneOf('event', EVENT_NAMES)(event, 'waitFor');
}

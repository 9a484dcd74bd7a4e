/** Derives the schedule of the built-in failover test from the deployment's own settings. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { replacementMs } from '../../domain/deployment/platforms/podTimes.ts';
import { replicationRootsOf } from '../../domain/deployment/replicationRoots.ts';
import { bareScenarioOf } from '../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { configuredMastersOf, type MasterGroup, masterGroupsOf } from './masterGroups.ts';

/** The minimum time that a master stays down. */
const MIN_DOWN_MS = 30_000;
/** Time allowed after down-after for the election and promotion, including slow ones. */
const FAILOVER_ALLOWANCE_MS = 15_000;
const MAX_DOWN_MS = 3_600_000;
/** A failover counts as on time if it completes within down-after plus this margin. */
const ON_TIME_MARGIN_MS = 5000;
/** Time for a new pod's init containers and start scripts, including their retries. */
const START_SCRIPTS_MS = 60_000;

/** The test schedule for one master, in ms after time zero. */
export interface FailoverTestPlan {
  readonly group: MasterGroup;
  readonly client: string;
  readonly crashAt: number;
  readonly backAt: number;
  readonly endAt: number;
  /** The failover counts as on time if it completes within this time after the crash. */
  readonly withinMs: number;
}

/** Returns how long the master stays down: long enough to be replaced. */
function downDurationMs({ downAfterMs }: MasterGroup, hasPods: boolean): number {
  // A new pod needs time to start, which is left to a slow election.
  if (hasPods && downAfterMs + ON_TIME_MARGIN_MS <= MIN_DOWN_MS) return MIN_DOWN_MS;
  return Math.min(MAX_DOWN_MS, Math.max(MIN_DOWN_MS, downAfterMs + FAILOVER_ALLOWANCE_MS));
}

/** Returns one group per master, named after that master, for a deployment without Sentinels. */
function unmonitoredGroups(deployment: Deployment): MasterGroup[] {
  const roots = replicationRootsOf(deployment);
  return configuredMastersOf(deployment).map((master) => ({
    name: master,
    master,
    servers: [...roots.keys()].filter((server) => roots.get(server) === master),
    sentinels: [],
    downAfterMs: 0,
  }));
}

/**
 * Returns consecutive test schedules in the order of the `sentinel monitor` lines. A group monitored under
 * two names is tested once.
 */
export function failoverTestPlansOf(
  deployment: Deployment,
  scenario: Scenario = bareScenarioOf(deployment),
): FailoverTestPlan[] {
  const all = deployment.sentinels.length === 0 ? unmonitoredGroups(deployment) : masterGroupsOf(deployment);
  const groups = all.filter(
    ({ servers }, index) => all.findIndex((each) => each.servers[0] === servers[0]) === index,
  );
  const { kubernetes } = deployment;
  const podStartMs = kubernetes === undefined ? 0 : replacementMs(kubernetes) + START_SCRIPTS_MS;
  let crashAt = 0;
  return groups.map((group, index) => {
    const backAt = crashAt + downDurationMs(group, kubernetes !== undefined);
    const plan = {
      group,
      client: index === 0 ? 'app' : `app-${group.name}`,
      crashAt,
      backAt,
      endAt: backAt + podStartMs + recoveryMs(scenario, 'restart', backAt - crashAt),
      withinMs: group.downAfterMs + ON_TIME_MARGIN_MS,
    };
    crashAt = plan.endAt;
    return plan;
  });
}

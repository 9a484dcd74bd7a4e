/** Convergence properties: the state that a cluster must reach once all faults are repaired. */
import type { ClientState } from '../../../models/client/state.ts';
import { isReplica } from '../../../models/redis/state.ts';
import { type SentinelState, sentinelViews } from '../../../models/sentinel/index.ts';
import { masterByName } from '../../../models/sentinel/state.ts';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { reportedNodeAt } from '../../../src/simulation/run/addressResolution.ts';
import { rootsByServer } from '../../../src/simulation/run/nodeRoles.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { haveWritableConfigs, isUnattended } from '../../definition/preconditions.ts';
import { instancesOf, runningSentinels, runningServers } from '../../world/clusterQueries.ts';

/** Latency, jitter, loss and bandwidth of every network path, as one comparable string. */
function networkConditionsText({ cluster }: PropertyScope): string {
  const { paths } = cluster.world.network;
  return paths
    .map(
      (path) => `${path.latencyUs} ${path.jitterUs} ${path.lossPerMillion} ${path.bandwidthBytesPerSecond}`,
    )
    .join();
}

/**
 * True if the Sentinel still monitors all its configured masters with their original timeouts. SENTINEL
 * REMOVE and SET can change both.
 */
function monitorsAllMasters({ sentinels: all }: Deployment, sentinel: string, state: SentinelState): boolean {
  const configured = all.find(({ name }) => name === sentinel)!.config.masters;
  return configured.every(({ name, downAfterMs, failoverTimeoutMs }) => {
    const record = masterByName(state, name);
    return record?.downAfterMs === downAfterMs && record.failoverTimeoutMs === failoverTimeoutMs;
  });
}

/** True if every fault of the timeline has been undone. */
function isHealed(scope: PropertyScope, initialConditions: string): boolean {
  const { cluster } = scope;
  const { deployment } = cluster.scenario;
  const { network, machines, names } = cluster.world.state;
  const nodeCount = deployment.redis.length + deployment.sentinels.length;
  return (
    runningServers(cluster).length + runningSentinels(cluster).length === nodeCount &&
    network.paths.every(({ cuts }) => cuts === 0) &&
    networkConditionsText(scope) === initialConditions &&
    network.isolation.every((number) => number === 0) &&
    machines.every(({ diskWritable, name }) => diskWritable && names.has(name)) &&
    runningSentinels(cluster).every(
      ({ process, state }) => !state.tilt && monitorsAllMasters(deployment, process.name, state),
    )
  );
}

/**
 * Lists the problems in the final state: broken replication links, groups without exactly one master, and
 * Sentinels with a wrong view.
 */
function findFinalProblems({ cluster }: PropertyScope): string[] {
  const groups = rootsByServer(cluster);
  const problems: string[] = [];
  const masters = new Map<string, string[]>();
  for (const { process, state } of runningServers(cluster)) {
    const group = groups.get(process.name)!;
    if (!masters.has(group)) masters.set(group, []);
    if (!isReplica(state)) masters.get(group)!.push(process.name);
    else if (state.link.phase !== 'connected')
      problems.push(`${process.name} is not connected to its master`);
  }
  for (const [group, names] of masters) {
    if (names.length !== 1)
      problems.push(
        `${names.length} masters in the group of ${group}${names.length === 0 ? '' : ` (${names.join(', ')})`}`,
      );
  }
  for (const { process, state } of runningSentinels(cluster)) {
    for (const view of sentinelViews(state)) {
      const reportedMaster = reportedNodeAt(cluster, view.address, process.name) ?? view.address.host;
      if (!(masters.get(groups.get(reportedMaster) ?? '') ?? []).includes(reportedMaster)) {
        problems.push(`${process.name} reports ${reportedMaster} as master of ${view.name}`);
      }
      if (view.flags.includes('s_down')) problems.push(`${process.name} marks ${reportedMaster} as down`);
    }
  }
  return problems;
}

/**
 * A client that can find the master gets a write acknowledged at least this often. Single writes may still be
 * refused (R-MINREP-10).
 */
const MAX_WRITE_GAP_US = 10_000_000;

/**
 * True if a master requires more replicas than its group has, or has a `min-replicas-max-lag` so low that it
 * flaps between accepting and refusing writes.
 */
function refusesWritesPermanently({ cluster }: PropertyScope): boolean {
  const groups = rootsByServer(cluster);
  return runningServers(cluster).some(({ process, state }) => {
    const group = groups.get(process.name);
    const others = [...groups.values()].filter((each) => each === group).length - 1;
    const { minReplicasToWrite, minReplicasMaxLagSec } = state.config;
    return !isReplica(state) && (minReplicasToWrite > others || minReplicasMaxLagSec <= 1);
  });
}

/**
 * Describes each client that uses Sentinel discovery and a timeout but has had no recent write acknowledged.
 */
function describeStalledClients(scope: PropertyScope): string[] {
  const { cluster } = scope;
  const { state: world } = cluster.world;
  if (refusesWritesPermanently(scope)) return [];
  return cluster.scenario.clients.flatMap(({ name, discover, timeoutUs, writeUs }) => {
    const process = cluster.processByName.get(name);
    if (process === undefined || discover === null || timeoutUs === null || writeUs === null) return [];
    const { ackedAtUs } = world.processes[process]!.state as ClientState;
    const last = ackedAtUs.at(-1) ?? Number.NEGATIVE_INFINITY;
    return world.nowUs - last > MAX_WRITE_GAP_US + 2 * writeUs
      ? [`${name} had no write acknowledged in the last 10 s`]
      : [];
  });
}

/**
 * True if Sentinels report different masters for the same configuration epoch. This does not resolve itself,
 * because a Sentinel adopts another's master only from a greater epoch (S-HELLO-10).
 */
function hasSplitEpoch({ cluster }: PropertyScope): boolean {
  const ipByEpoch = new Map<string, string>();
  return runningSentinels(cluster).some(({ state }) =>
    instancesOf(state, state.masterIds).some(({ name, configEpoch, address }) => {
      const key = `${name} ${configEpoch}`;
      const other = ipByEpoch.get(key) ?? address.ip;
      ipByEpoch.set(key, other);
      return other !== address.ip;
    }),
  );
}

/**
 * Checks the final state of a run whose faults were all repaired. With `allowSplit`, it tolerates Sentinels
 * that report different masters for one configuration epoch, provided there were several elections:
 * overlapping failovers can cause that.
 */
function checkConvergence(scope: PropertyScope, allowSplit: boolean): void {
  const initialConditions = networkConditionsText(scope);
  const elections = new Map<string, number>();
  scope.on('+elected-leader', ({ master: name }) => {
    elections.set(name, (elections.get(name) ?? 0) + 1);
  });
  scope.atEnd(() => {
    if (!isHealed(scope, initialConditions)) return;
    scope.markExercised();
    const problems = [...findFinalProblems(scope), ...describeStalledClients(scope)];
    const mayBeSplit = allowSplit && Math.max(0, ...elections.values()) > 1;
    if (problems.length > 0 && !(mayBeSplit && hasSplitEpoch(scope))) scope.fail(problems.join('; '));
  });
}

const SHARED_FIELDS = {
  precondition: 'healed',
  parameters: ['down-after-milliseconds', 'failover-timeout', 'min-replicas-to-write'],
  formula: '90 s + 2 × down-after-milliseconds + 10 × failover-timeout after the last action',
  exercisedWhen: 'the run had faults, and all were repaired',
} as const;

const WRITES_FLOW_ASSUMPTION =
  'a client that uses Sentinel discovery and a timeout must have a write acknowledged in the last 10 s, unless min-replicas-to-write exceeds the number of replicas or min-replicas-max-lag is at most 1 (R-MINREP-10)';

export const convergence = defineProperty({
  ...SHARED_FIELDS,
  name: 'convergence',
  statement:
    'After all faults are repaired, each group ends with one master. All Sentinels report it, all replicas are connected, and writes succeed.',
  assumptions: [
    WRITES_FLOW_ASSUMPTION,
    'the whole run is unattended, there are no pods, and every server can write its config file (otherwise it may restart as a replica of its own replica)',
    'two masters with one configuration epoch are tolerated after overlapping failovers (S-HELLO-10, S-SWITCH-2, S-ELECT-7)',
  ],
  rules: ['S-HELLO-10', 'S-ROLE-5', 'S-ROLE-6', 'S-SWITCH-2', 'S-ELECT-7'],
  check(scope) {
    const { scenario } = scope.cluster;
    const isApplicable = isUnattended(scenario) && haveWritableConfigs(scenario.deployment.redis);
    if (isApplicable) checkConvergence(scope, true);
  },
});

export const convergenceAlways = defineProperty({
  ...SHARED_FIELDS,
  name: 'convergence-always',
  statement: 'The cluster converges even after operator commands, full disks or overlapping failovers.',
  assumptions: [WRITES_FLOW_ASSUMPTION],
  rules: ['S-FORCE-4', 'S-SWITCH-8', 'S-HELLO-10'],
  holds: false,
  counterexample: 'convergence-always',
  check: (scope) => checkConvergence(scope, false),
});

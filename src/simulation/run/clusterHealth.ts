/** The definitions of a healthy, a serving and a recovered cluster, by which all checks and analyses judge. */

import { uniqBy } from 'es-toolkit';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { FinalView } from '../../domain/runResult/runDocument.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { SECOND_US } from '../../util/time.ts';
import { writeRecordsOf } from './clientLostWrites.ts';
import { canReach } from './clientReach.ts';
import type { Cluster } from './cluster.ts';
import { OPERATOR_PREFIX } from './cluster.ts';
import { lastWritableUs } from './idleTime.ts';
import type { MasterGroup } from './masterGroups.ts';
import { configuredMastersOf, isChainedReplica } from './masterGroups.ts';
import { runningRedis, runningSentinels } from './nodeRoles.ts';
import { finalViews } from './nodeViews.ts';
import { supervisorOf } from './platform.ts';
import { laggingReplicasOf } from './writeLoad.ts';

/** True if any running Sentinel has this flag on one of its masters. */
export function hasMasterFlag(cluster: Cluster, flag: number): boolean {
  return runningSentinels(cluster).some(({ state }) =>
    state.masterIds.some((id) => (state.instances[id]!.flags & flag) !== 0),
  );
}

/** True if the kubelet is starting a pod or container, or waits to try again. */
export function hasStartingPod({ world }: Cluster): boolean {
  const pods = supervisorOf(world)?.pods() ?? [];
  return pods.some(({ status }) => !['Running', 'Pending', 'Terminating'].includes(status));
}

export interface HealthProblem {
  readonly code:
    | 'not-running'
    | 'master-count'
    | 'loading'
    | 'out-of-sync'
    | 'lagging'
    /** `nodes` has the replica, and then the replica that it follows. */
    | 'follows-replica'
    | 'wrong-master'
    | 'stale-address'
    | 'failover-in-progress'
    | 'outdated-pods'
    | 'terminating-pods';
  readonly nodes: readonly string[];
}

export interface ClusterState {
  readonly final: readonly FinalView[];
  /** Absent from a stored run result or a recording. */
  readonly unfinished?: readonly HealthProblem[];
}

const problemWith = (code: HealthProblem['code'], nodes: readonly string[]): HealthProblem[] =>
  nodes.length === 0 ? [] : [{ code, nodes }];

/** The work in progress that the views of the nodes do not show. */
export function unfinishedWorkOf(cluster: Cluster): HealthProblem[] {
  const pods = supervisorOf(cluster.world)?.pods() ?? [];
  return [
    ...problemWith(
      'loading',
      runningRedis(cluster).flatMap(({ name, state }) => (state.load === null ? [] : name)),
    ),
    ...problemWith(
      'lagging',
      runningRedis(cluster).flatMap(({ name, state }) =>
        state.config.replicaof === null ? laggingReplicasOf(cluster, name) : [],
      ),
    ),
    ...problemWith(
      'outdated-pods',
      pods.flatMap(({ name, isOutdated }) => (isOutdated ? name : [])),
    ),
    ...problemWith(
      'terminating-pods',
      pods.flatMap(({ name, status }) => (status === 'Terminating' ? name : [])),
    ),
  ];
}

const namesOf = (views: readonly FinalView[]): string[] => [...new Set(views.map(({ node }) => node))];

/** Only the first problem, because the later ones follow from it. */
function roleProblemOf(
  views: readonly FinalView[],
  masterCount: number,
  deployment: Deployment,
): HealthProblem[] {
  const servers = views.filter((view) => 'link' in view);
  const masters = namesOf(servers.filter(({ role }) => role === 'master'));
  if (masters.length !== masterCount) return [{ code: 'master-count', nodes: masters }];
  const replicas = servers.filter(({ role }) => role === 'replica');
  const stray = replicas.find(
    ({ node, master }) =>
      replicas.some((each) => each.node === master) && !isChainedReplica(deployment, node),
  );
  const sentinels = views.filter((view) => 'configEpoch' in view);
  const withFlag = (flag: string) => namesOf(sentinels.filter(({ flags }) => flags.includes(flag)));
  return [
    ...problemWith('out-of-sync', namesOf(replicas.filter(({ link }) => link !== 'up'))),
    ...problemWith('follows-replica', stray === undefined ? [] : [stray.node, stray.master!]),
    ...problemWith(
      'wrong-master',
      namesOf(sentinels.filter(({ master }) => !masters.includes(master ?? ''))),
    ),
    // A Sentinel can name the right pod at an address that the pod no longer has.
    ...problemWith('stale-address', deployment.kubernetes === undefined ? [] : withFlag('s_down')),
    ...problemWith('failover-in-progress', withFlag('failover_in_progress')),
  ].slice(0, 1);
}

/**
 * Empty if all nodes run, each group has one master that its replicas follow and its Sentinels report, and no failover
 * or rolling update is in progress. With `group`, the nodes of other groups do not count.
 */
export function healthProblemsOf(
  { final, unfinished = [] }: ClusterState,
  deployment: Deployment,
  group?: MasterGroup,
): HealthProblem[] {
  const isMember = (node: string) =>
    group === undefined || group.servers.includes(node) || group.sentinels.includes(node);
  const views = final.filter(
    (view) =>
      isMember(view.node) && (group === undefined || !('configEpoch' in view) || view.name === group.name),
  );
  return [
    ...problemWith('not-running', namesOf(views.filter((view) => 'down' in view))),
    ...roleProblemOf(views, group === undefined ? configuredMastersOf(deployment).length : 1, deployment),
    ...unfinished.filter(({ nodes }) => nodes.some(isMember)),
  ];
}

export function clusterStateOf(cluster: Cluster): ClusterState {
  return { final: finalViews(cluster), unfinished: unfinishedWorkOf(cluster) };
}

export function isHealthy(cluster: Cluster): boolean {
  return healthProblemsOf(clusterStateOf(cluster), cluster.scenario.deployment).length === 0;
}

export function hasExtraMaster({ final }: ClusterState, deployment: Deployment): boolean {
  return (
    final.filter((view) => 'role' in view && view.role === 'master').length >
    configuredMastersOf(deployment).length
  );
}

/** A client counts as writing if a write has succeeded within this time, or would have. */
export const RECENT_ACK_US = SECOND_US;

/** True if the client could write just now. */
export function isWriting(cluster: Cluster, client: ClientPlan): boolean {
  const sinceUs = cluster.world.nowUs - RECENT_ACK_US;
  return writeRecordsOf(cluster, client).some((record) => lastWritableUs(cluster, record) > sinceUs);
}

/** True if each of the application's clients that writes could do so just now. */
export function isWritable(
  cluster: Cluster,
  clients: readonly ClientPlan[] = cluster.scenario.clients,
): boolean {
  return clients.every(
    (client) => client.writeUs === null || client.measuresLossOnly || isWriting(cluster, client),
  );
}

/** True if no packet gets from some running process to another. */
export function hasPartition(cluster: Cluster): boolean {
  const running = cluster.world.state.processes.filter(
    ({ name, status }) => status === 'running' && !name.startsWith(OPERATOR_PREFIX),
  );
  const names = uniqBy(running, ({ machine }) => machine).map(({ name }) => name);
  return names.some((one) => names.some((other) => !canReach(cluster, one, other)));
}

/** True if writes succeed, and no group has a second master. Nodes may still be down or out of sync. */
export function isServing(cluster: Cluster): boolean {
  return isWritable(cluster) && !hasExtraMaster({ final: finalViews(cluster) }, cluster.scenario.deployment);
}

/** True if writes succeed, and the cluster is healthy. */
export function isRecovered(cluster: Cluster): boolean {
  return isWritable(cluster) && isHealthy(cluster);
}

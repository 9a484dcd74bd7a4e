/** Lists the single faults of a deployment: each kind on each node, host or site. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { certainSitesOf, placementOf } from '../../domain/deployment/placement.ts';
import type { Target } from '../../domain/scenario/scenario.ts';
import { masterGroupsOf } from '../run/masterGroups.ts';
import * as faults from './catalogue.ts';
import { nodesByPod, rolloutTargetsOf } from './podTargets.ts';

interface NamedTarget {
  readonly scope: 'node' | 'host' | 'site';
  readonly name: string;
  /** The nodes that the fault affects. */
  readonly nodes: readonly string[];
  readonly target: Target;
}

export interface SingleFault extends NamedTarget {
  /** `restart` is a crash that a restart policy, a service manager or the kubelet repairs at once. */
  readonly kind:
    | 'crash'
    | 'restart'
    | 'host-down'
    | 'partition'
    | 'pause'
    | 'shutdown'
    | 'failover'
    | 'delete-pod'
    | 'drain'
    | 'rollout';
  readonly fault: faults.Fault;
}

function nodeTarget(name: string, nodes: readonly string[] = [name]): NamedTarget {
  return { scope: 'node', name, nodes, target: [name] };
}

function onEach(
  targets: readonly NamedTarget[],
  kind: SingleFault['kind'],
  faultOn: (target: Target, nodes: Target) => faults.Fault,
): SingleFault[] {
  return targets.map((each) => ({ ...each, kind, fault: faultOn(each.target, each.nodes) }));
}

/** `round` selects the Sentinel that receives `SENTINEL FAILOVER`. */
export function listSingleFaults(deployment: Deployment, round: number): SingleFault[] {
  const { redis, sentinels, kubernetes } = deployment;
  const nodes = [...redis, ...sentinels].map(({ name }) => nodeTarget(name));
  const placement = placementOf(deployment);
  const hosts = placement.hosts.map((host): NamedTarget => ({ ...host, scope: 'host' }));
  // On pods, a site with one Kubernetes node has the faults of that node.
  const sites = certainSitesOf(deployment)
    .filter(
      ({ name }) =>
        kubernetes === undefined || placement.hosts.filter(({ site }) => site === name).length > 1,
    )
    .map((site): NamedTarget => ({ ...site, scope: 'site' }));
  const domains = [...sites, ...hosts];
  const onAnyPlatform = [
    ...onEach(domains, 'partition', faults.isolate),
    ...onEach(nodes, 'pause', faults.pause),
    ...masterGroupsOf(deployment).flatMap((group) => {
      const sentinel = nodeTarget(group.sentinels[round % group.sentinels.length]!, group.servers);
      return onEach([sentinel], 'failover', (target) => faults.plannedFailover(target, group.name));
    }),
  ];
  if (kubernetes === undefined) {
    return [
      ...onEach(nodes, 'crash', faults.crash),
      ...onEach(nodes, 'restart', faults.crash),
      ...onEach(domains, 'host-down', faults.powerOff),
      ...onAnyPlatform,
      ...onEach(nodes, 'shutdown', faults.shutdown),
    ];
  }
  const pods = nodesByPod(deployment).map((inPod) => nodeTarget(inPod[0]!, inPod));
  const servers = redis.map(({ name }) => name);
  const workloads = rolloutTargetsOf(deployment).map(([node]) => nodeTarget(node!, servers));
  return [
    ...onEach(nodes, 'restart', faults.containerCrash),
    ...onEach(pods, 'delete-pod', faults.podDeletion),
    ...onEach(pods, 'crash', faults.crash),
    ...onEach(domains, 'host-down', (target) => faults.powerOff(target)),
    ...onEach(workloads, 'rollout', faults.rollingUpdate),
    ...onAnyPlatform,
    ...onEach(hosts, 'drain', faults.drain),
  ];
}

/**
 * Enumerates the single and double failures of a cluster: processes, machines, links between machines, and
 * whole sites.
 */

import { withOnlyNodes } from '../../domain/deployment/changes/nodeChanges.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { groupsOf, placementOf } from '../../domain/deployment/placement.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { assignMachines, type MachineNodes, machinesOf } from '../../experiment/faults/machines.ts';
import { type FaultInjection, injectionsOf } from '../../experiment/faults/studyInjections.ts';
import type { StudyFaultKind } from '../../experiment/faults/yearlyRates.ts';
import { rollingUpdate } from '../../simulation/faults/catalogue.ts';
import { nodesByPod, rolloutTargetsOf } from '../../simulation/faults/podTargets.ts';
import { type MasterGroup, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { pairsOf } from '../../util/combinations.ts';

/** On Kubernetes a `process` is a container, and a `machine` a Kubernetes node. */
export type ComponentKind = 'process' | 'machine' | 'link' | 'site' | 'pod' | 'workload';

/**
 * `crash`: the component is down. `silence`: the component is paused or drops all packets. Links fail only by
 * `silence`. The other modes are the routine operations of Kubernetes, which are tried only alone.
 */
export type FailureMode = 'crash' | 'silence' | 'deletion' | 'drain' | 'rollout';

export interface Component {
  readonly kind: ComponentKind;
  /** The component's own name (`redis-2`), as opposed to its role ("a replica"). */
  readonly name: string;
  /** The affected nodes: one group, or the two ends of a link. */
  readonly ends: readonly MachineNodes[];
}

export interface ComponentFailure {
  /** One component, or two that fail at the same instant. */
  readonly parts: readonly Component[];
  readonly form: FailureMode;
}

/** Failures that a report calls by one name. */
export interface NamedFailures {
  readonly name: string;
  /** The name without the mode of failure or the names of nodes, such as `a replica`. */
  readonly role: string;
  readonly failures: readonly ComponentFailure[];
}

export interface Topology {
  /** The deployment, with exactly one host group (`boxes`) per machine. */
  readonly deployment: Deployment;
  /** The user's names for the host groups, keyed by their sorted node names. */
  readonly hostGroupNames: ReadonlyMap<string, string>;
  /** Host groups that contain other host groups, such as racks or data centers. */
  readonly sites: readonly MachineNodes[];
}

const nodeSetKey = (nodes: readonly string[]) => [...nodes].sort().join(' ');

/**
 * Reduces the deployment to one master, its replicas and its Sentinels, which then monitor only that master.
 */
function onlyGroup(
  deployment: Deployment,
  { name: masterName, servers, sentinels }: MasterGroup,
): Deployment {
  return withOnlyNodes(deployment, {
    redis: deployment.redis.filter(({ name }) => servers.includes(name)),
    sentinels: deployment.sentinels
      .filter(({ name }) => sentinels.includes(name))
      .map((node) => {
        const masters = node.config.masters.filter(({ name }) => name === masterName);
        return { ...node, config: { ...node.config, masters } };
      }),
  });
}

/** One topology per monitored master. */
export function topologiesOf(deployment: Deployment): Topology[] {
  const groups = masterGroupsOf(deployment);
  if (groups.length === 0) return [buildTopology(deployment)];
  return groups.map((group) => buildTopology(onlyGroup(deployment, group)));
}

/**
 * Sorts the host groups into machines and sites. If the deployment defines none, each machine gets one server
 * and one Sentinel.
 */
function buildTopology(deployment: Deployment): Topology {
  const boxes = [...groupsOf(deployment)].filter(([, nodes]) => nodes.length > 0);
  return {
    deployment: assignMachines(deployment),
    hostGroupNames: new Map(boxes.map(([name, nodes]) => [nodeSetKey(nodes), name])),
    sites: placementOf(deployment).sites.map(({ nodes }) => nodes),
  };
}

export function machineName({ hostGroupNames, deployment }: Topology, nodes: MachineNodes): string {
  const pod = podOfNode(deployment, nodes[0]!)?.pod.name;
  if (pod !== undefined) return `${pod}’s node`;
  return hostGroupNames.get(nodeSetKey(nodes)) ?? `${nodes[0]}’s host`;
}

function siteName(topology: Topology, nodes: MachineNodes): string {
  const site = placementOf(topology.deployment).sites.find(
    (each) => nodeSetKey(each.nodes) === nodeSetKey(nodes),
  );
  return topology.deployment.kubernetes && site ? site.name : machineName(topology, nodes);
}

function podComponentsOf(deployment: Deployment): Component[] {
  const placed = ([node]: MachineNodes) => podOfNode(deployment, node!)!;
  const pods = nodesByPod(deployment);
  return [
    ...pods.map(
      (nodes): Component => ({ kind: 'pod', name: `pod ${placed(nodes).pod.name}`, ends: [nodes] }),
    ),
    ...rolloutTargetsOf(deployment).map((target): Component => {
      const { workload } = placed(target);
      const nodes = pods.filter((each) => placed(each).workload === workload).flat();
      return { kind: 'workload', name: `${workload.kind} ${workload.name}`, ends: [nodes] };
    }),
  ];
}

function componentsOf(topology: Topology): Component[] {
  const { deployment, sites } = topology;
  const { redis, sentinels } = deployment;
  const machines = machinesOf(deployment);
  const nameOf = (nodes: MachineNodes) => machineName(topology, nodes);
  return [
    ...[...redis, ...sentinels].map(({ name }): Component => ({ kind: 'process', name, ends: [[name]] })),
    ...podComponentsOf(deployment),
    ...machines.map((nodes): Component => ({ kind: 'machine', name: nameOf(nodes), ends: [nodes] })),
    ...pairsOf(machines).map(
      (ends): Component => ({
        kind: 'link',
        name: `the link between ${ends.map(nameOf).join(' and ')}`,
        ends,
      }),
    ),
    ...sites.map((nodes): Component => ({ kind: 'site', name: siteName(topology, nodes), ends: [nodes] })),
  ];
}

/**
 * True if the failure of `other` implies that of `one`: a machine takes its processes and links down with it.
 */
function isImpliedBy(one: Component, other: Component): boolean {
  const [failedNodes = []] = other.ends;
  return other.kind !== 'link' && one.ends.some((nodes) => nodes.every((name) => failedNodes.includes(name)));
}

/** How each kind of component can fail, and the fault of a study that does it. */
const FAULT_KINDS: Readonly<Record<ComponentKind, Partial<Record<FailureMode, StudyFaultKind>>>> = {
  process: { crash: 'crash', silence: 'pause' },
  machine: { crash: 'power-off', silence: 'isolate', drain: 'drain' },
  site: { crash: 'power-off', silence: 'isolate' },
  link: { crash: 'cut', silence: 'cut' },
  pod: { crash: 'kill-pod', deletion: 'delete-pod' },
  workload: { rollout: 'upgrade' },
};

const COMBINED_MODES: readonly FailureMode[] = ['crash', 'silence'];
const FAILURE_MODES: readonly FailureMode[] = [...COMBINED_MODES, 'deletion', 'drain', 'rollout'];

/** All single failures, followed by all double failures. */
export function enumerateFailures(topology: Topology): ComponentFailure[] {
  const parts = componentsOf(topology);
  const pairs = pairsOf(parts).filter(([one, other]) => !isImpliedBy(one, other) && !isImpliedBy(other, one));
  const hasPods = topology.deployment.kubernetes !== undefined;
  return [...parts.map((part) => [part]), ...pairs].flatMap((failed) =>
    (hasPods && failed.length === 1 ? FAILURE_MODES : COMBINED_MODES)
      .filter((form) => failed.every(({ kind }) => form in FAULT_KINDS[kind]))
      .filter((form) => form === 'silence' || failed.some(({ kind }) => kind !== 'link'))
      .map((form) => ({ parts: failed, form })),
  );
}

/**
 * One day: long enough to distinguish an outage that lasts for the whole failure from one that a failover
 * ends.
 */
export const FAILURE_DURATION_MS = 86_400_000;

/**
 * The fault to inject: all components fail at once and come back at once. Nodes are listed in deployment
 * order, so that the fault's cache key does not depend on which machine they are on.
 */
export function failureInjectionOf(
  { parts, form }: ComponentFailure,
  deployment: Deployment,
): FaultInjection {
  const { redis, sentinels } = deployment;
  const names = [...redis, ...sentinels].map(({ name }) => name);
  const inDeploymentOrder = (nodes: MachineNodes) => names.filter((name) => nodes.includes(name));
  const indexOfFirst = ([first = '']: MachineNodes) => names.indexOf(first);
  const injections = parts.flatMap(({ kind, ends }) => {
    const target = ends.map(inDeploymentOrder).sort((one, other) => indexOfFirst(one) - indexOfFirst(other));
    if (kind === 'workload') return { ...rollingUpdate(target[0]!.slice(0, 1)), forMs: 0 };
    return injectionsOf({ mishap: FAULT_KINDS[kind][form]! }, target, FAILURE_DURATION_MS, deployment);
  });
  return {
    begin: injections.flatMap(({ begin }) => begin),
    end: injections.flatMap(({ end }) => end),
    forMs: Math.max(...injections.map(({ forMs }) => forMs)),
  };
}

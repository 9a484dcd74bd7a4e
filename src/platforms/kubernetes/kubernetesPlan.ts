/** Connects the Kubernetes objects of a deployment with the machines and processes of a world. */

import { below, bitsOf } from '../../../models/random.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { placementOf } from '../../domain/deployment/placement.ts';
import type { ContainerDefinition } from '../../domain/deployment/platforms/containerSetup.ts';
import type {
  Kubernetes,
  PodContainer,
  Probe,
  Workload,
} from '../../domain/deployment/platforms/kubernetes.ts';
import {
  type PlacedPod,
  podFullName,
  podsOf,
  serviceFullName,
} from '../../domain/deployment/platforms/pods.ts';
import type { PodNetworkPlan } from '../../engine/pods/podNetworkPlan.ts';
import type { WorldPlan } from '../../engine/worldPlan.ts';
import { drawDnsCacheMs } from './drawTiming.ts';

export const PROBE_KINDS = ['startupProbe', 'livenessProbe', 'readinessProbe'] as const;
export type ProbeKind = (typeof PROBE_KINDS)[number];

export interface ContainerPlan extends PodContainer {
  readonly pod: string;
  /** The name within its pod. */
  readonly label: string;
  readonly isInit: boolean;
  readonly nodes: readonly string[];
  /** The process on which its events are announced. */
  readonly process: number;
}

export interface PodPlan {
  readonly name: string;
  readonly workload: Workload;
  readonly firstHost: string;
  /** Set if it can move only to these. */
  readonly hostsOfZone: readonly string[] | undefined;
  readonly machine: number;
  readonly nodes: readonly string[];
  /** The process on which its events are announced: its server, or else its first node. */
  readonly process: number;
  /** The processes that send timeline commands from the pod. They end if its host loses power. */
  readonly operators: readonly number[];
  /** In the order in which they start, init containers and native sidecars first. */
  readonly containers: readonly ContainerPlan[];
  readonly emptyDirs: readonly string[];
  readonly hasClaim: boolean;
}

export interface KubernetesPlan extends Pick<Kubernetes, 'budgets' | 'timing'> {
  readonly pods: ReadonlyMap<string, PodPlan>;
  /** The pods of each workload, by ordinal. */
  readonly workloads: ReadonlyMap<Workload, readonly PodPlan[]>;
  readonly containers: ReadonlyMap<string, ContainerPlan>;
}

/** Node name → process index, and the same for the nodes' operators. */
export interface NodeProcesses {
  readonly processByName: ReadonlyMap<string, number>;
  readonly operators: ReadonlyMap<string, number>;
}

/** A machine that is no pod belongs to an application, which runs in the namespace of the first workload. */
export function podNetworkPlanOf(
  deployment: Deployment,
  machines: WorldPlan['machines'],
  seed: number,
): PodNetworkPlan | undefined {
  const { kubernetes } = deployment;
  if (kubernetes === undefined) return undefined;
  const { clusterDomain, workloads, timing, blockedTraffic = [] } = kubernetes;
  const { oldAddress = 'either' } = timing;
  const indexOf = new Map(machines.map(({ name }, index) => [name, index]));
  const blockedFrom = (name: string) =>
    blockedTraffic.filter(({ from }) => from === (podsOf(deployment).has(name) ? name : null));
  return {
    blocked: machines.map(({ name }) =>
      blockedFrom(name).flatMap(({ to, port }) =>
        to !== null && indexOf.has(to) ? { machine: indexOf.get(to)!, port } : [],
      ),
    ),
    services: kubernetes.services.map((service) => ({
      fullName: serviceFullName(service, kubernetes),
      clusterIp: service.clusterIp,
      publishNotReadyAddresses: service.publishNotReadyAddresses,
      ports: service.ports,
      machines: service.pods.flatMap((pod) => indexOf.get(pod) ?? []),
    })),
    resolvers: machines.map(({ name }) => {
      const placed = podsOf(deployment).get(name);
      const namespace = (placed?.workload ?? workloads[0])?.namespace ?? 'default';
      return {
        fullName: placed === undefined ? name : podFullName(placed, kubernetes),
        searchDomains: [`${namespace}.svc.${clusterDomain}`, `svc.${clusterDomain}`, clusterDomain],
        isBlocked: blockedFrom(name).some(({ to }) => to === null),
      };
    }),
    dnsCacheUs: deployment.ideal?.names ? 0 : drawDnsCacheMs(timing, seed) * 1000,
    keepsNames: deployment.ideal?.names,
    isOldAddressSilent:
      oldAddress === 'either' ? below(bitsOf(seed, 'old-address'), 2) === 0 : oldAddress === 'silent',
  };
}

export function kubernetesPlanOf(
  deployment: Deployment,
  world: WorldPlan,
  processes: NodeProcesses,
): KubernetesPlan {
  const { budgets, timing, workloads } = deployment.kubernetes!;
  const pods = [...podsOf(deployment).values()].map((pod) => podPlanOf(pod, deployment, world, processes));
  return {
    budgets,
    timing,
    pods: new Map(pods.map((pod) => [pod.name, pod])),
    workloads: new Map(workloads.map((each) => [each, pods.filter(({ workload }) => workload === each)])),
    containers: new Map(pods.flatMap(({ containers }) => containers.map((each) => [each.container, each]))),
  };
}

function hostsInSiteOf(host: string, deployment: Deployment): string[] {
  const { hosts } = placementOf(deployment);
  const own = hosts.find(({ name }) => name === host)?.site;
  return hosts.filter(({ site }) => site === own).map(({ name }) => name);
}

function podPlanOf(
  { pod, workload, nodes, host }: PlacedPod,
  deployment: Deployment,
  { programs }: WorldPlan,
  { processByName, operators }: NodeProcesses,
): PodPlan {
  const { containerSetup, redis, sentinels } = deployment;
  const process = processByName.get(nodes[0]!)!;
  const { machine } = programs[process]!;
  const definitions = containerSetup!.containers.filter((each) => each.machine === pod.name);
  const planOf = (container: PodContainer, isInit: boolean): ContainerPlan => {
    const definition = definitions.find(({ name }) => name === container.container)!;
    const own = definition.nodes.filter((name) => nodes.includes(name));
    const runsRedis = [...redis, ...sentinels].some(({ name }) => own.includes(name));
    const isSimulatedPort = (port: number) =>
      runsRedis || programs.some((each) => each.machine === machine && each.port === port);
    return {
      ...withSimulatedProbes(container, isSimulatedPort),
      pod: pod.name,
      label: definition.name.slice(definition.name.indexOf('/') + 1),
      isInit,
      nodes: own,
      process: processByName.get(own[0] ?? '') ?? process,
    };
  };
  /** The containers that start when this many init containers have completed. */
  const after = (count: number) =>
    pod.containers
      .filter(({ sidecarAfter = Infinity }) => Math.min(sidecarAfter, pod.initContainers.length) === count)
      .map((container) => planOf(container, false));
  const volumes = containerSetup!.volumes.filter(({ name }) =>
    definitions.some((each) => mounts(each, name)),
  );
  return {
    name: pod.name,
    workload,
    firstHost: host,
    hostsOfZone: workload.keepsZone && hostsInSiteOf(host, deployment),
    machine,
    nodes,
    process,
    operators: nodes.flatMap((name) => operators.get(name) ?? []),
    containers: [
      ...pod.initContainers.flatMap((container, index) => [...after(index), planOf({ container }, true)]),
      ...after(pod.initContainers.length),
    ],
    emptyDirs: volumes.filter(({ kind }) => kind === 'emptyDir').map(({ name }) => name),
    hasClaim: volumes.some(({ kind }) => kind === 'persistent'),
  };
}

function mounts(container: ContainerDefinition, volume: string): boolean {
  return container.mounts.some((mount) => mount.volume === volume);
}

/** Nothing listens on the port of a program that is not simulated, such as an exporter, so its probe must pass. */
function withSimulatedProbes(
  container: PodContainer,
  isSimulatedPort: (port: number) => boolean,
): PodContainer {
  const probes: Partial<Record<ProbeKind, Probe>> = {};
  for (const kind of PROBE_KINDS) {
    const probe = container[kind];
    if (probe?.handler.kind === 'tcp' && !isSimulatedPort(probe.handler.port))
      probes[kind] = { ...probe, handler: { kind: 'unsimulated' } };
  }
  return { ...container, ...probes };
}

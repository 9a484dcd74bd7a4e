/** Finds the pods of a deployment, their nodes, and the names under which applications reach them. */

import type { HostPort } from '../../../../models/network/address.ts';
import { servicePortOf } from '../../../../models/tls.ts';
import { memoize } from '../../../util/memoize.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { formatList } from '../../../util/text/format.ts';
import { fixedAddressOf, machineOf } from '../addressResolution.ts';
import type { Deployment, RedisNode, SentinelNode } from '../deployment.ts';
import type { Kubernetes, Pod, Service, Workload } from './kubernetes.ts';
import { proxyInstancesOf } from './proxy.ts';

export interface PlacedPod {
  readonly pod: Pod;
  readonly workload: Workload;
  /** The nodes that run in the pod, in this order: servers, Sentinels, proxies. */
  readonly nodes: readonly string[];
  /** The Kubernetes node at the start of a run. It follows the host groups, which `hosts` can change. */
  readonly host: string;
}

/** Pod name → pod, in the order of workloads and ordinals. Pods that run no simulated node are left out. */
export const podsOf = memoize((deployment: Deployment): ReadonlyMap<string, PlacedPod> => {
  const { kubernetes, redis, sentinels, boxes, wiring } = deployment;
  const names = [...redis, ...sentinels].map(({ name }) => name);
  const pods = new Map<string, PlacedPod>();
  for (const workload of kubernetes?.workloads ?? []) {
    for (const pod of workload.pods) {
      const proxies = proxyInstancesOf(deployment).filter(({ machine }) => machine === pod.name);
      const nodes = [
        ...names.filter((name) => machineOf(name, wiring) === pod.name),
        ...proxies.map(({ name }) => name),
      ];
      if (nodes.length === 0) continue;
      const group = [...boxes].find(([, members]) => members.includes(nodes[0]!))?.[0];
      const host = boxes.get(pod.host)?.includes(nodes[0]!) ? pod.host : (group ?? pod.host);
      pods.set(pod.name, { pod, workload, nodes, host });
    }
  }
  return pods;
});

export function podOfNode(deployment: Deployment, node: string): PlacedPod | undefined {
  return [...podsOf(deployment).values()].find(({ nodes }) => nodes.includes(node));
}

export function serviceFullName(
  { name, namespace }: Pick<Service, 'name' | 'namespace'>,
  { clusterDomain }: Kubernetes,
): string {
  return `${name}.${namespace}.svc.${clusterDomain}`;
}

/** The result of `hostname -f` in a pod. */
export function podFullName({ pod, workload }: PlacedPod, kubernetes: Kubernetes): string {
  const { subdomain, namespace } = workload;
  return subdomain === null
    ? pod.name
    : `${pod.name}.${serviceFullName({ name: subdomain, namespace }, kubernetes)}`;
}

/**
 * Returns where an application in the cluster reaches a node: at a Service of its pod alone, at the pod's name,
 * or, for a Sentinel, at a Service of several pods. Without a Service, only the pod's first
 * address is left. Undefined if the node runs in no pod.
 */
export function inClusterEndpoint(
  deployment: Deployment,
  { kind, name, config }: RedisNode | SentinelNode,
): HostPort | undefined {
  const { kubernetes } = deployment;
  const placed = kubernetes && podOfNode(deployment, name);
  if (kubernetes === undefined || placed === undefined) return undefined;
  const port = servicePortOf(config);
  const services = kubernetes.services.filter(({ pods }) => pods.includes(placed.pod.name));
  const endpoints = services.flatMap((service) => {
    const outer =
      service.clusterIp === null ? port : service.ports.find((each) => each.targetPort === port)?.port;
    return outer === undefined ? [] : [{ service, host: serviceFullName(service, kubernetes), port: outer }];
  });
  const withIp = endpoints.filter(({ service }) => service.clusterIp !== null);
  const hasName = services.some((service) => service.name === placed.workload.subdomain);
  const shared = kind === 'sentinel' ? (withIp[0] ?? endpoints[0]) : undefined;
  const chosen =
    withIp.find(({ service }) => service.pods.length === 1) ??
    (hasName ? { host: podFullName(placed, kubernetes), port } : shared);
  return { host: chosen?.host ?? fixedAddressOf(placed.pod.name, deployment)!, port: chosen?.port ?? port };
}

/** Says which field keeps at least half of the nodes on one Kubernetes node. Undefined if none does. */
export function findCrowdedHost(
  deployment: Deployment,
  nodes: readonly string[],
): { readonly text: string; readonly at: Position; readonly hasAll: boolean } | undefined {
  const pods = [...podsOf(deployment).values()].filter((pod) =>
    pod.nodes.some((name) => nodes.includes(name)),
  );
  for (const {
    host,
    workload: { name, pinning },
  } of pods) {
    const together = pods.filter((pod) => pod.host === host).map(({ pod }) => pod.name);
    if (pinning === undefined || together.length < Math.max(2, pods.length / 2)) continue;
    const text = `Because of the ${pinning.field} of ${name}, ${formatList(together)} share the Kubernetes node ${host}.`;
    return { text, at: pinning.at, hasAll: together.length === pods.length };
  }
  return undefined;
}

/** Whether a host is the name or address of a Service that forwards to its pods. */
export function isClusterIpHost({ kubernetes }: Pick<Deployment, 'kubernetes'>, host: string): boolean {
  return (kubernetes?.services ?? []).some(
    ({ name, clusterIp }) => clusterIp !== null && (host === clusterIp || host.split('.')[0] === name),
  );
}

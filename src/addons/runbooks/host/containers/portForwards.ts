/** The local ports of `kubectl port-forward`. Each leads to one pod, and ends when that pod is deleted. */
import type { RedisNode, SentinelNode } from '../../../../domain/deployment/deployment.ts';
import { kubeletOf } from '../../../../platforms/kubernetes/kubelet.ts';
import { memoize } from '../../../../util/memoize.ts';
import type { DockerRuntime } from './dockerRuntime.ts';

export interface PortForward {
  readonly pod: string;
  /** Tells the pod from its replacement. */
  readonly createdUs: number;
  readonly node: RedisNode | SentinelNode;
}

/** Local port → where it leads. */
export const portForwardsOf = memoize((_: DockerRuntime) => new Map<number, PortForward>());

export function forwardedNode(runtime: DockerRuntime, port: number): RedisNode | SentinelNode | undefined {
  const forward = portForwardsOf(runtime).get(port);
  if (forward === undefined || !runtime.isUp(forward.node.name)) return undefined;
  const pods = kubeletOf(runtime.simulation.cluster.world)!.podStatuses();
  return pods.some(({ name, createdUs }) => name === forward.pod && createdUs === forward.createdUs)
    ? forward.node
    : undefined;
}

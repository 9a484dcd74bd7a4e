/** The targets of the faults that can happen to a deployment on Kubernetes. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podOfNode, podsOf } from '../../domain/deployment/platforms/pods.ts';
import type { Target } from '../../domain/scenario/scenario.ts';

const isServerOrSentinel = ({ redis, sentinels }: Deployment, name: string) =>
  [...redis, ...sentinels].some((node) => node.name === name);

/** The servers and Sentinels of each pod that has any, servers first. */
export function nodesByPod(deployment: Deployment): Target[] {
  return [...podsOf(deployment).values()]
    .map(({ nodes }) => nodes.filter((name) => isServerOrSentinel(deployment, name)))
    .filter((nodes) => nodes.length > 0);
}

/** One node of each workload that Kubernetes can update. With `OnDelete`, an update replaces no pod. */
export function rolloutTargetsOf(deployment: Deployment): Target[] {
  const firstNodes = nodesByPod(deployment).map(([node]) => node!);
  return (deployment.kubernetes?.workloads ?? [])
    .filter(
      ({ updateStrategy, partition = 0, pods }) => updateStrategy !== 'OnDelete' && partition < pods.length,
    )
    .flatMap(
      (workload) => firstNodes.find((node) => podOfNode(deployment, node)!.workload === workload) ?? [],
    )
    .map((node) => [node]);
}

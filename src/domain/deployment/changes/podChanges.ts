/** Keeps the pods of a deployment in step with its nodes. */
import type { Deployment } from '../deployment.ts';
import type { PodSetup } from '../hostGroups.ts';
import type { Change } from '../loadOptions.ts';
import type { Kubernetes, Pod } from '../platforms/kubernetes.ts';
import { nodeCountOf } from './nodeCounts.ts';

export function withPods(
  kubernetes: Kubernetes,
  change: (pods: readonly Pod[]) => readonly Pod[],
): Kubernetes {
  const workloads = kubernetes.workloads
    .map((workload) => ({ ...workload, pods: change(workload.pods) }))
    .filter(({ pods }) => pods.length > 0);
  const names = new Set(workloads.flatMap(({ pods }) => pods.map(({ name }) => name)));
  const selecting = <Selector extends { readonly pods: readonly string[] }>(selector: Selector) => ({
    ...selector,
    pods: selector.pods.filter((pod) => names.has(pod)),
  });
  return {
    ...kubernetes,
    workloads,
    services: kubernetes.services.map(selecting),
    budgets: kubernetes.budgets.map(selecting),
  };
}

/** Removes the containers whose nodes are not among `names`, and the pods that ran only such nodes. */
export function podsWithNodes({ containerSetup, kubernetes }: PodSetup, names: readonly string[]): PodSetup {
  if (containerSetup === undefined || kubernetes === undefined) return {};
  const all = containerSetup.containers;
  const absent = all.filter(({ firstStart }) => firstStart?.calls.every(({ node }) => !names.includes(node)));
  const isEmptied = (pod: string) =>
    absent.some(({ machine }) => machine === pod) &&
    all.every((each) => each.machine !== pod || each.nodes.length === 0 || absent.includes(each));
  const containers = all.filter((each) => !absent.includes(each) && !isEmptied(each.machine));
  return {
    containerSetup: { ...containerSetup, containers },
    kubernetes: withPods(kubernetes, (pods) =>
      pods
        .filter(({ name }) => !isEmptied(name))
        .map((pod) => ({
          ...pod,
          containers: pod.containers.filter(({ container }) =>
            containers.some(({ name }) => name === container),
          ),
        })),
    ),
  };
}

/** The changes that scale pods. Only the reader of the manifests can make them. */
export function scalingChangesOf({ kubernetes }: PodSetup, changes: readonly Change[] = []): Change[] {
  return kubernetes === undefined ? [] : changes.filter((each) => nodeCountOf(each) !== null);
}

/** True if a pod holds a server and a Sentinel, so that their numbers change together. */
export function hasMixedPods({
  kubernetes,
  wiring,
  redis,
  sentinels,
}: Pick<Deployment, 'kubernetes' | 'wiring' | 'redis' | 'sentinels'>): boolean {
  const isMixed = (names: readonly string[]): boolean =>
    [redis, sentinels].every((nodes) => nodes.some(({ name }) => names.includes(name)));
  return kubernetes !== undefined && [...wiring.shared.values()].some(isMixed);
}

export const MIXED_PODS_TEXT = 'each pod has a server and a Sentinel';

/** `a`, `b` … `z`, `aa`. */
export function letters(index: number): string {
  return (index < 26 ? '' : letters(Math.floor(index / 26) - 1)) + String.fromCharCode(97 + (index % 26));
}

export const kubernetesNodeName = (index: number) => `node-${letters(index)}`;

/** Spreads the pods of each workload round-robin over a number of Kubernetes nodes. */
export function spreadPods(kubernetes: Kubernetes, count: number): Kubernetes {
  const workloads = kubernetes.workloads.map(({ pinning: _, ...workload }) => workload);
  return withPods({ ...kubernetes, workloads }, (pods) =>
    pods.map((pod, index) => ({ ...pod, host: kubernetesNodeName(index % count) })),
  );
}

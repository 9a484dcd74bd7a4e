/** Keeps the pods of a deployment in step with its nodes. */
import type { PodSetup } from '../hostGroups.ts';
import type { Kubernetes, Pod } from '../platforms/kubernetes.ts';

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

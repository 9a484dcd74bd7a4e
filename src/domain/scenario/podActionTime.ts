import type { Deployment } from '../deployment/deployment.ts';
import type { Kubernetes } from '../deployment/platforms/kubernetes.ts';
import { replacementMs, rolloutMs, terminationMs } from '../deployment/platforms/podTimes.ts';
import { actionRowOf, isAbruptEnd } from './actionTable.ts';

/** How long Kubernetes may take to replace pods after a timeline action. */
export function podActionMs({ do: name }: { readonly do: string }, kubernetes: Kubernetes): number {
  const { onPods } = actionRowOf(name);
  if (onPods === null || onPods === 'container' || name === 'start') return kubernetes.timing.dnsCacheMs.max;
  if (onPods === 'workload') return rolloutMs(kubernetes);
  return (isAbruptEnd(name) ? 0 : terminationMs(kubernetes)) + replacementMs(kubernetes);
}

/** How long after the end of a fault Kubernetes may still be replacing pods. 0 without pods. */
export function podRepairMs(
  { begin }: { readonly begin: readonly { readonly do: string }[] },
  { kubernetes }: Deployment,
): number {
  return kubernetes === undefined
    ? 0
    : Math.max(0, ...begin.map((action) => podActionMs(action, kubernetes)));
}

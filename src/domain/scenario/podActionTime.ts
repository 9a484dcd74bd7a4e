import type { Deployment } from '../deployment/deployment.ts';
import { groupsOf } from '../deployment/placement.ts';
import type { Kubernetes } from '../deployment/platforms/kubernetes.ts';
import { replacementMs, rolloutMs, terminationMs } from '../deployment/platforms/podTimes.ts';
import type { Action } from './actionSyntax.ts';
import { actionRowOf, isAbruptEnd } from './actionTable.ts';

/** True for a partition of Kubernetes nodes or zones. One that names pods leaves their kubelets reachable. */
export function cutsOffHosts(action: Action, deployment: Deployment): boolean {
  if (action.do !== 'isolate' || deployment.kubernetes === undefined) return false;
  return action.target.some((word) => groupsOf(deployment).has(word));
}

/** How long Kubernetes may take to replace pods after a timeline action. */
export function podActionMs({ do: name }: { readonly do: string }, kubernetes: Kubernetes): number {
  const { onPods } = actionRowOf(name);
  if (onPods === null || onPods === 'container' || name === 'start') return kubernetes.timing.dnsCacheMs.max;
  if (onPods === 'workload') return rolloutMs(kubernetes);
  return (isAbruptEnd(name) ? 0 : terminationMs(kubernetes)) + replacementMs(kubernetes);
}

/** How long after the end of a fault Kubernetes may still be replacing pods. 0 without pods. */
export function podRepairMs(
  { begin }: { readonly begin: readonly Action[] },
  deployment: Deployment,
): number {
  const { kubernetes } = deployment;
  if (kubernetes === undefined) return 0;
  // The pods of a node that was cut off are deleted when it returns.
  const msOf = (action: Action): number =>
    podActionMs(cutsOffHosts(action, deployment) ? { do: 'delete-pod' } : action, kubernetes);
  return Math.max(0, ...begin.map(msOf));
}

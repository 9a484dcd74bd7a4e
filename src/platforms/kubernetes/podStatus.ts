/** A pod as `kubectl get pods -o wide` shows it. */

import { isActive } from './containerLifecycle.ts';
import type { KubernetesContext } from './kubernetesContext.ts';
import type { PodPlan } from './kubernetesPlan.ts';
import { unreachableSinceUs } from './kubernetesState.ts';

export interface PodStatus {
  readonly name: string;
  /** Such as `Running`, `Init:0/1` or `CrashLoopBackOff`. */
  readonly status: string;
  /** The pod's Ready condition, which is false once it terminates. */
  readonly isReady: boolean;
  readonly readyContainers: number;
  readonly containers: number;
  readonly restarts: number;
  /** In world time. */
  readonly createdUs: number;
  /** Null until the pod has one. */
  readonly address: string | null;
  readonly host: string | null;
  /** True if a rolling update has yet to replace it. */
  readonly isOutdated: boolean;
}

export function podStatusOf(context: KubernetesContext, pod: PodPlan): PodStatus {
  const { phase, createdUs, host, readySinceUs, isOutdated, isAddressReported } = context.pod(pod);
  const containers = pod.containers.filter(({ isInit }) => !isInit).map((each) => context.container(each));
  // The kubelet of an unreachable host reports nothing, so the last status stays.
  const isStale = phase === 'started' && unreachableSinceUs(context.hostOf(pod)) !== null;
  return {
    name: pod.name,
    status: statusText(context, pod, isStale),
    isReady: readySinceUs !== null,
    readyContainers: containers.filter(({ isReady }) => isReady || isStale).length,
    containers: containers.length,
    restarts: containers.reduce((sum, { restarts }) => sum + restarts, 0),
    createdUs,
    address:
      phase === 'started' && isAddressReported ? context.world.state.machines[pod.machine]!.address : null,
    host: phase === 'pending' ? null : host,
    isOutdated: isOutdated && pod.workload.updateStrategy !== 'OnDelete',
  };
}

function statusText(context: KubernetesContext, pod: PodPlan, isStale: boolean): string {
  const { phase, deletedUs, unseenDeletion } = context.pod(pod);
  if (deletedUs !== null || unseenDeletion !== null) return 'Terminating';
  if (phase === 'pending') return 'Pending';
  if (isStale) return 'Running';
  const inits = pod.containers.filter(({ isInit }) => isInit);
  const done = inits.filter((each) => context.container(each).status === 'ended').length;
  const isBackingOff = pod.containers.some((each) => context.container(each).isBackingOff);
  if (done < inits.length) return isBackingOff ? 'Init:CrashLoopBackOff' : `Init:${done}/${inits.length}`;
  if (isBackingOff) return 'CrashLoopBackOff';
  const idle = pod.containers.find((each) => !each.isInit && !isActive(context, each));
  if (idle === undefined) return 'Running';
  if (context.container(idle).endReason !== '') return 'Error';
  return inits.length > 0 ? 'PodInitializing' : 'ContainerCreating';
}

/** What happens to the pods of a Kubernetes node, here called a host, that is lost, cut off or drained. */

import type { DisruptionBudget, Workload } from '../../domain/deployment/platforms/kubernetes.ts';
import { releaseAddress } from '../../engine/addressTable.ts';
import { discardContainer } from './containerLifecycle.ts';
import type { KubernetesContext } from './kubernetesContext.ts';
import type { PodPlan } from './kubernetesPlan.ts';
import { unreachableSinceUs } from './kubernetesState.ts';
import { killPod, setUnready, stopPod, terminatePod } from './podLifecycle.ts';
import { isPlaced, startLater } from './workloadControllers.ts';

/** `node-monitor-grace-period`: until then, Services and DNS still lead to the pods of a lost host. */
const NOT_READY_AFTER_US = 50_000_000;
const DEFAULT_TOLERATION_MS = 300_000;
/** How often `kubectl drain` repeats an eviction that a budget forbids. */
const EVICTION_RETRY_US = 5_000_000;

/** From the loss of a host to the deletion of a workload's pods there. Null if they tolerate it forever. */
function deletedAfterUs({ unreachableTolerationMs = DEFAULT_TOLERATION_MS }: Workload): number | null {
  return unreachableTolerationMs === null ? null : NOT_READY_AFTER_US + unreachableTolerationMs * 1000;
}

/** Until Kubernetes has done all that it does about a lost host. */
export function hostLossReactionUs(workloads: readonly Workload[]): number {
  return Math.max(NOT_READY_AFTER_US, ...workloads.flatMap((workload) => deletedAfterUs(workload) ?? []));
}

export function podsOnHost(context: KubernetesContext, host: string): PodPlan[] {
  return [...context.plan.pods.values()].filter(
    (pod) => context.pod(pod).host === host && isPlaced(context.pod(pod).phase),
  );
}

function syncAtDeadlines(context: KubernetesContext, host: string): void {
  context.syncAt(context.nowUs + NOT_READY_AFTER_US);
  for (const { workload } of podsOnHost(context, host)) {
    const afterUs = deletedAfterUs(workload);
    if (afterUs !== null) context.syncAt(context.nowUs + afterUs);
  }
}

export function loseHost(context: KubernetesContext, host: string): void {
  const state = context.state.hosts.get(host)!;
  if (state.lostUs !== null) return;
  state.lostUs = context.nowUs;
  syncAtDeadlines(context, host);
  for (const pod of podsOnHost(context, host)) {
    context.world.powerOff(pod.machine);
    for (const container of pod.containers) discardContainer(context, container);
  }
}

/** The node controller cannot tell it from a lost host (node_lifecycle_controller.go), but its pods run on. */
export function cutOffHost(context: KubernetesContext, host: string): void {
  context.state.hosts.get(host)!.cutOffUs ??= context.nowUs;
  syncAtDeadlines(context, host);
}

export function reconnectHost(context: KubernetesContext, host: string): void {
  context.state.hosts.get(host)!.cutOffUs = null;
  for (const pod of podsOnHost(context, host)) {
    const { unseenDeletion } = context.pod(pod);
    if (unseenDeletion !== null) stopPod(context, pod, unseenDeletion);
  }
}

/**
 * Uncordons a host, and powers it on. Its pods then start again with new addresses, run their init containers
 * and find their `emptyDir` volumes as they were, except those in memory.
 */
export function restoreHost(context: KubernetesContext, host: string): void {
  const state = context.state.hosts.get(host)!;
  const wasLost = state.lostUs !== null;
  state.isCordoned = false;
  state.lostUs = null;
  for (const pod of podsOnHost(context, host)) {
    context.pod(pod).evictAtUs = null;
    if (!wasLost || context.pod(pod).deletedUs !== null) continue;
    setUnready(context, pod, `its node ${host} has restarted`);
    for (const { container } of pod.containers) context.runtime.clearMemoryVolumes(container);
    releaseAddress(context.world.state, pod.machine);
    startLater(context, pod, context.nowUs);
  }
}

export function drainHost(context: KubernetesContext, host: string): void {
  context.state.hosts.get(host)!.isCordoned = true;
  for (const pod of podsOnHost(context, host)) {
    const state = context.pod(pod);
    if (state.deletedUs !== null || state.unseenDeletion !== null) continue;
    state.evictAtUs = context.nowUs;
    // Each drain announces what blocks it.
    if (state.phase === 'started') state.waitsFor = '';
  }
}

/** Takes the steps that a drain or the loss of the pod's host calls for by now. */
export function syncDisruptions(context: KubernetesContext, pod: PodPlan): void {
  const state = context.pod(pod);
  if (state.evictAtUs !== null && state.evictAtUs <= context.nowUs) evict(context, pod);
  const host = context.hostOf(pod);
  const sinceUs = unreachableSinceUs(host);
  if (sinceUs === null || !isPlaced(state.phase) || state.removeAtUs !== null) return;
  const condition = host.lostUs === null ? 'cut off' : 'lost';
  const forUs = context.nowUs - sinceUs;
  if (forUs >= NOT_READY_AFTER_US) setUnready(context, pod, `its node ${state.host} is ${condition}`);
  if (forUs >= (deletedAfterUs(pod.workload) ?? Infinity))
    terminatePod(context, pod, 'pod-terminating', `node ${condition}`);
  if (state.deletedUs === null && state.unseenDeletion === null) return;
  // A Deployment replaces a pod without waiting for its end, which no kubelet can confirm. The model cannot run both.
  if (pod.workload.kind === 'Deployment' && host.lostUs !== null) killPod(context, pod);
  else context.announceWait(pod, 'pod-waiting', `it stays Terminating until its node ${state.host} returns`);
}

/** The API server refuses to evict a running pod that several budgets select, whatever they allow (eviction.go). */
function blockingBudgetsOf(context: KubernetesContext, pod: PodPlan): DisruptionBudget[] {
  if (context.pod(pod).phase !== 'started') return [];
  const budgets = context.plan.budgets.filter(({ pods }) => pods.includes(pod.name));
  if (budgets.length > 1) return budgets;
  // A pod that is not ready may go as long as the budget is met, or always if its policy says so.
  const isReady = (name: string) => (context.state.pods.get(name)?.readySinceUs ?? null) !== null;
  if (budgets[0]?.evictsUnready && !isReady(pod.name)) return [];
  return budgets.filter(
    ({ pods, minAvailable }) =>
      pods.filter((name) => name !== pod.name && isReady(name)).length < minAvailable,
  );
}

/** True if the next retry of a blocked eviction would succeed. */
export function isEvictionDue(context: KubernetesContext, pod: PodPlan): boolean {
  return context.pod(pod).evictAtUs !== null && blockingBudgetsOf(context, pod).length === 0;
}

function evict(context: KubernetesContext, pod: PodPlan): void {
  const state = context.pod(pod);
  const budgets = blockingBudgetsOf(context, pod);
  if (budgets.length === 0) {
    terminatePod(context, pod, 'pod-evicted', state.host);
    return;
  }
  context.announceWait(pod, 'eviction-blocked', budgets.map(({ name }) => name).join(', '));
  // Several budgets give an internal error, which kubectl does not retry.
  state.evictAtUs = budgets.length > 1 ? null : context.syncAt(context.nowUs + EVICTION_RETRY_US);
}

/** The StatefulSet and Deployment controllers, and the scheduler: they replace and update pods. */

import type { Workload } from '../../domain/deployment/platforms/kubernetes.ts';
import { drawPodStartMs } from './drawTiming.ts';
import type { KubernetesContext } from './kubernetesContext.ts';
import type { PodPlan } from './kubernetesPlan.ts';
import { unreachableSinceUs } from './kubernetesState.ts';
import { terminatePod } from './podLifecycle.ts';

export function syncWorkload(context: KubernetesContext, workload: Workload, pods: readonly PodPlan[]): void {
  for (const pod of pods) {
    const state = context.pod(pod);
    if (state.phase === 'absent' && !state.isHeld) {
      const obstacle = creationObstacle(context, pod, pods);
      if (obstacle === null) create(context, pod);
      else context.announceWait(pod, 'pod-waiting', obstacle);
    }
    if (state.phase === 'pending' && state.deletedUs === null) schedule(context, pod, pods);
  }
  for (const pod of podsToUpdate(context, workload, pods))
    terminatePod(context, pod, 'pod-terminating', 'rolling update');
}

function isAvailable(context: KubernetesContext, pod: PodPlan): boolean {
  const { readySinceUs } = context.pod(pod);
  return readySinceUs !== null && context.nowUs - readySinceUs >= pod.workload.minReadyMs * 1000;
}

const isOrdered = ({ kind, podManagement }: Workload) =>
  kind === 'StatefulSet' && podManagement === 'OrderedReady';

/** Returns why the controller does not create a missing pod yet, or null. */
function creationObstacle(context: KubernetesContext, pod: PodPlan, pods: readonly PodPlan[]): string | null {
  if (pod.workload.updateStrategy === 'Recreate' && context.pod(pod).isOutdated) {
    const old = pods.find((each) => context.pod(each).isOutdated && context.pod(each).phase !== 'absent');
    return old === undefined ? null : 'the strategy Recreate waits for all old pods to end';
  }
  if (!isOrdered(pod.workload)) return null;
  const lower = pods.slice(0, pods.indexOf(pod)).find((each) => !isAvailable(context, each));
  return lower === undefined ? null : `OrderedReady waits for ${lower.name} to be ready`;
}

function create(context: KubernetesContext, pod: PodPlan): void {
  const state = context.pod(pod);
  // A Deployment creates the new pod while the old one still terminates, so its start time runs from then.
  const overlaps = pod.workload.kind === 'Deployment' && pod.workload.updateStrategy !== 'Recreate';
  state.createdUs = overlaps && state.deletedUs !== null ? state.deletedUs : context.nowUs;
  state.phase = 'pending';
  state.deletedUs = null;
  if (state.isOutdated && context.world.plan.programs[pod.process]!.nextSpec !== undefined)
    context.runtime.replace(
      pod.containers.map(({ container }) => container),
      {},
    );
  state.isOutdated = false;
  state.waitsFor = '';
  context.announce(pod, 'pod-created');
}

/** The cluster has only the hosts that had pods at the start. A pod returns to its host if it can. */
function schedule(context: KubernetesContext, pod: PodPlan, pods: readonly PodPlan[]): void {
  const state = context.pod(pod);
  const usable = [...context.state.hosts].filter(
    ([, host]) => !host.isCordoned && unreachableSinceUs(host) === null,
  );
  const peersOn = (host: string) =>
    pods.map((each) => context.pod(each)).filter((peer) => peer.host === host && isPlaced(peer.phase)).length;
  const [emptiest] = usable
    .map(([host]) => host)
    .filter((host) => pod.workload.pinning?.hosts.includes(host) ?? true)
    .filter((host) => pod.hostsOfZone?.includes(host) ?? true)
    .sort((a, b) => peersOn(a) - peersOn(b));
  const canStay = usable.some(([host]) => host === state.host);
  if (
    !canStay &&
    (emptiest === undefined || (pod.workload.antiAffinity === 'required' && peersOn(emptiest) > 0))
  ) {
    const rule = emptiest === undefined ? 'is available' : 'fits its required anti-affinity';
    context.announceWait(pod, 'pod-waiting', `no Kubernetes node ${rule}`);
    return;
  }
  if (!canStay) {
    state.leftHosts.push(state.host);
    state.host = emptiest!;
  }
  startLater(context, pod, state.waitsFor === '' ? state.createdUs : context.nowUs);
}

export function isPlaced(phase: string): boolean {
  return phase === 'scheduled' || phase === 'started';
}

/** Lets the pod's first container start after the pod start time, counted from `fromUs`. */
export function startLater(context: KubernetesContext, pod: PodPlan, fromUs: number): void {
  const state = context.pod(pod);
  const startMs = drawPodStartMs(
    context.plan.timing,
    context.world.plan.seed,
    `${pod.name}/${++state.starts}`,
  );
  state.phase = 'scheduled';
  state.startAtUs = context.syncAt(Math.max(context.nowUs, fromUs + startMs * 1000));
}

/** A rolling update goes from the highest ordinal down, and waits for each new pod to be available. */
function podsToUpdate(
  context: KubernetesContext,
  workload: Workload,
  pods: readonly PodPlan[],
): readonly PodPlan[] {
  const next = pods.findLast((pod) => context.pod(pod).isOutdated);
  if (next === undefined || workload.updateStrategy === 'OnDelete') return [];
  if (workload.updateStrategy === 'Recreate') return pods.filter((pod) => context.pod(pod).isOutdated);
  const awaited = isOrdered(workload) ? pods : pods.slice(pods.indexOf(next) + 1);
  return awaited.every((pod) => isAvailable(context, pod)) ? [next] : [];
}

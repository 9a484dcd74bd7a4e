/** Takes one pod from its start to its removal, and tells the Services about it. */
import type { Range } from '../../../models/random.ts';
import { releaseAddress } from '../../engine/addressTable.ts';
import { assignAddress } from '../../engine/pods/podNetwork.ts';
import {
  discardContainer,
  isActive,
  RESTART_DELAY_US,
  startContainerAfter,
  stopContainer,
  terminateInTurn,
} from './containerLifecycle.ts';
import type { KubernetesContext } from './kubernetesContext.ts';
import type { ContainerPlan, PodPlan } from './kubernetesPlan.ts';
import { beginProbes, triggerReadinessProbe } from './probes.ts';

/** From the start of one container of a pod to the start of the next. An assumption. */
const NEXT_CONTAINER_US: Range = { min: 50_000, max: 250_000 };
/** From the end of a pod's last container to the release of its address. An assumption. */
const TEARDOWN_US = 100_000;
/**
 * From the same end to the deletion of the pod's object, which waits for the next listing of containers, the
 * unmounting of volumes and a final status. The range has the minimum and median of the recorded cluster.
 */
const REMOVAL_US: Range = { min: 300_000, max: 2_300_000 };
/** How long a claim stays attached to a lost host after its pod is gone. */
const FORCED_DETACH_US = 360_000_000;

/** Begins the graceful termination of a pod. */
export function terminatePod(
  context: KubernetesContext,
  pod: PodPlan,
  event: 'pod-terminating' | 'pod-evicted',
  reason: string,
): void {
  const state = context.pod(pod);
  if (state.phase === 'absent' || state.deletedUs !== null || state.unseenDeletion !== null) return;
  context.announce(pod, event, reason);
  if (state.phase === 'started' && context.hostOf(pod).cutOffUs !== null)
    Object.assign(state, { unseenDeletion: reason, readySinceUs: null, evictAtUs: null });
  else stopPod(context, pod, reason);
}

/** The kubelet learns that the pod is deleted. */
export function stopPod(context: KubernetesContext, pod: PodPlan, reason: string): void {
  markDeleted(context, pod);
  for (const container of pod.containers) {
    if (isActive(context, container)) stopContainer(context, container, reason);
    else discardContainer(context, container);
  }
}

/** Ends a pod at once and without hooks, even on a lost host. */
export function killPod(context: KubernetesContext, pod: PodPlan): void {
  const state = context.pod(pod);
  if (state.phase === 'absent') return;
  markDeleted(context, pod);
  for (const container of pod.containers) discardContainer(context, container);
  state.removeAtUs = context.syncAt(Math.min(state.removeAtUs ?? Infinity, context.nowUs + TEARDOWN_US));
  if (context.hostOf(pod).lostUs !== null && pod.hasClaim)
    state.attachment = { host: state.host, untilUs: context.syncAt(context.nowUs + FORCED_DETACH_US) };
}

function markDeleted(context: KubernetesContext, pod: PodPlan): void {
  const state = context.pod(pod);
  state.deletedUs ??= context.nowUs;
  state.unseenDeletion = null;
  state.readySinceUs = null;
  state.evictAtUs = null;
  context.syncAt(context.nowUs);
}

/** Takes the steps that the pod's state and the time call for. */
export function syncPod(context: KubernetesContext, pod: PodPlan): void {
  const state = context.pod(pod);
  if (state.phase === 'absent') return;
  if (state.removeAtUs !== null) {
    if (state.releaseAtUs !== null && state.releaseAtUs <= context.nowUs) {
      state.releaseAtUs = null;
      releaseAddress(context.world.state, pod.machine);
    }
    if (state.removeAtUs <= context.nowUs) remove(context, pod);
  } else if (state.phase === 'pending' || context.hostOf(pod).lostUs === null) syncOnLiveHost(context, pod);
  const status = state.readySinceUs === null ? 'unready' : 'ready';
  const isKnown = state.phase === 'started' && state.isAddressReported;
  context.world.state.podNetwork!.endpoints[pod.machine] = isKnown ? status : 'absent';
}

function syncOnLiveHost(context: KubernetesContext, pod: PodPlan): void {
  const state = context.pod(pod);
  if (state.deletedUs !== null) {
    for (const container of pod.containers)
      if (context.container(container).awaitsTurn) terminateInTurn(context, container);
    if (pod.containers.some((container) => isActive(context, container))) return;
    state.releaseAtUs = context.syncAt(context.nowUs + TEARDOWN_US);
    state.removeAtUs = context.syncAt(
      context.nowUs + context.draw(pod.containers[0]!, 'removal', REMOVAL_US),
    );
    return;
  }
  if (state.phase === 'scheduled' && state.startAtUs <= context.nowUs) start(context, pod);
  if (state.phase !== 'started') return;
  if (state.reportAtUs !== null && state.reportAtUs <= context.nowUs) reportStatus(context, pod);
  startNextContainer(context, pod);
  // No status of a host that is cut off arrives.
  if (context.hostOf(pod).cutOffUs !== null) return;
  const unready = pod.containers.find((each) => !each.isInit && !context.container(each).isReady);
  if (unready === undefined) setReady(context, pod);
  else {
    const cause = isActive(context, unready) ? 'fails its readiness probe' : 'is not running';
    setUnready(context, pod, `container ${unready.label} ${cause}`);
  }
}

/** The kubelet computes the pod's status. A postStart hook blocks the pod's worker, and its end asks again. */
function reportStatus(context: KubernetesContext, pod: PodPlan): void {
  const state = context.pod(pod);
  state.reportAtUs = null;
  if (pod.containers.some((each) => context.container(each).isInPostStart)) return;
  state.reportedUs = context.nowUs;
  state.isAddressReported = true;
  for (const container of pod.containers) {
    const { status, isReported } = context.container(container);
    if (status !== 'running' || container.isInit) continue;
    if (!isReported) beginProbes(context, container);
    triggerReadinessProbe(context, container);
  }
}

function start(context: KubernetesContext, pod: PodPlan): void {
  const { world } = context;
  const state = context.pod(pod);
  const { attachment } = state;
  const isAttached = attachment !== null && context.state.hosts.get(attachment.host)!.lostUs !== null;
  if (isAttached && context.nowUs < attachment.untilUs) {
    context.announceWait(
      pod,
      'pod-waiting',
      `its volume is still attached to the lost node ${attachment.host}`,
    );
    return;
  }
  state.attachment = null;
  state.phase = 'started';
  state.isAddressReported = false;
  state.reportAtUs = null;
  state.waitsFor = '';
  assignAddress(world.state, pod.machine, world.plan.ideal?.addresses);
  for (const operator of pod.operators) world.start(operator);
  context.announce(pod, 'pod-started', world.state.machines[pod.machine]!.address);
}

/** An init container must complete, and a native sidecar must have started. Any other need only be past its hook. */
function blocksNext(context: KubernetesContext, container: ContainerPlan): boolean {
  const { status, isInPostStart, endReason, hasStarted } = context.container(container);
  if (container.isInit) return status !== 'ended';
  if (container.sidecarAfter !== undefined) return !hasStarted;
  return isInPostStart || (status === 'starting' && endReason === '');
}

function startNextContainer(context: KubernetesContext, { containers }: PodPlan): void {
  const index = containers.findIndex((each) => context.container(each).status === 'waiting');
  if (index < 0) return;
  const next = containers[index]!;
  const previous = containers[index - 1];
  if (previous === undefined) {
    startContainerAfter(context, next, 0);
    return;
  }
  if (blocksNext(context, previous)) return;
  const delayUs = context.draw(next, 'start', previous.isInit ? RESTART_DELAY_US : NEXT_CONTAINER_US);
  startContainerAfter(context, next, delayUs);
}

function setReady(context: KubernetesContext, pod: PodPlan): void {
  const state = context.pod(pod);
  if (state.readySinceUs !== null) return;
  state.readySinceUs = context.nowUs;
  context.announce(pod, 'pod-ready');
  if (pod.workload.minReadyMs > 0) context.syncAt(context.nowUs + pod.workload.minReadyMs * 1000);
}

export function setUnready(context: KubernetesContext, pod: PodPlan, reason: string): void {
  const state = context.pod(pod);
  if (state.readySinceUs !== null) context.announce(pod, 'pod-unready', reason);
  state.readySinceUs = null;
}

function remove(context: KubernetesContext, pod: PodPlan): void {
  const { world, runtime } = context;
  const state = context.pod(pod);
  const wasStarted = state.phase === 'started';
  state.phase = 'absent';
  state.releaseAtUs = null;
  state.removeAtUs = null;
  state.waitsFor = '';
  for (const container of pod.containers) discardContainer(context, container);
  for (const volume of pod.emptyDirs) runtime.clearVolume(volume);
  releaseAddress(world.state, pod.machine);
  context.announce(pod, 'pod-removed', wasStarted ? world.state.machines[pod.machine]!.address : '');
}

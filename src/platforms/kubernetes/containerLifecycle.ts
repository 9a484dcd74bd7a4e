/** Starts, probes, stops and restarts one container, as the kubelet does. */

import type { Range } from '../../../models/random.ts';
import { PROBE_NAMES } from '../../domain/runResult/podEvents.ts';
import { KILLED_STATUS } from '../../engine/controller.ts';
import type { ContainerNotice } from '../runtime/containerRuntime.ts';
import type { KubernetesContext } from './kubernetesContext.ts';
import type { ContainerPlan } from './kubernetesPlan.ts';
import {
  type ContainerCheck,
  type ContainerTimerKind,
  type HookKind,
  newContainerState,
} from './kubernetesState.ts';
import { beginProbes, recordProbe, runCheck, runProbe } from './probes.ts';

/**
 * From the end of a container to the start of the next, and from a start to the status that shows it. The kubelet
 * lists its containers once a second. Both ranges have the minimum and median of the recorded cluster.
 */
export const RESTART_DELAY_US: Range = { min: 350_000, max: 2_000_000 };
const REPORT_DELAY_US: Range = { min: 200_000, max: 1_800_000 };
/** The container runtime takes longer to start a command than to send a signal. Both are assumptions. */
const EXEC_DELAY_US: Range = { min: 30_000, max: 150_000 };
const SIGNAL_DELAY_US: Range = { min: 5000, max: 30_000 };
const FIRST_BACK_OFF_US = 10_000_000;
const MAX_BACK_OFF_US = 300_000_000;
/** A pod's worker that meets a back-off tries again after 10 s and a jitter of up to half of that. */
const RETRY_US: Range = { min: 10_000_000, max: 15_000_000 };
/** A container that has run this long restarts at once again. */
const BACK_OFF_RESET_US = 600_000_000;
/** The least time between SIGTERM and SIGKILL, even after a hook that used up the grace period. */
const MIN_GRACE_US = 2_000_000;

export function isActive(context: KubernetesContext, container: ContainerPlan): boolean {
  const { status } = context.container(container);
  return status === 'running' || status === 'stopping';
}

/** Takes over a container of the first start, which has passed its hook and its startup probe. */
export function adoptContainer(context: KubernetesContext, container: ContainerPlan): void {
  const state = context.container(container);
  state.status = container.isInit ? 'ended' : 'running';
  if (container.isInit) return;
  state.startedUs = Number.NEGATIVE_INFINITY;
  state.hasStarted = true;
  state.isReady = true;
  context.runtime.adopt(container.container);
  beginProbes(context, container);
}

export function startContainerAfter(
  context: KubernetesContext,
  container: ContainerPlan,
  delayUs: number,
): void {
  context.container(container).status = 'starting';
  context.after(delayUs, 'start', container);
}

function start(context: KubernetesContext, container: ContainerPlan): void {
  const state = context.container(container);
  if (state.endReason !== '') {
    state.restarts++;
    context.announce(container, 'container-restarted', `${container.label}: ${state.endReason}`);
  }
  state.status = 'running';
  state.startedUs = context.nowUs;
  state.endReason = '';
  state.isBackingOff = false;
  state.isInPostStart = container.postStart !== undefined;
  context.runtime.start(container.container);
  if (state.isInPostStart) runHook(context, container, 'postStart');
  else reportStart(context, container);
}

function reportStart(context: KubernetesContext, container: ContainerPlan): void {
  context.reportBy(
    context.podOf(container),
    context.nowUs + context.draw(container, 'report', REPORT_DELAY_US),
  );
}

/** Runs the preStop hook, then sends SIGTERM, and SIGKILL after the grace period. */
export function stopContainer(
  context: KubernetesContext,
  container: ContainerPlan,
  reason: string,
  graceMs = context.podOf(container).workload.terminationGraceMs,
): void {
  const state = context.container(container);
  if (state.status !== 'running') return;
  state.status = 'stopping';
  state.endReason = reason;
  state.isInPostStart = false;
  state.isInPreStop = container.preStop !== undefined;
  const graceUs = graceMs * 1000;
  if (state.isInPreStop)
    context.after(context.draw(container, 'exec', EXEC_DELAY_US), 'run-pre-stop', container);
  else context.after(context.draw(container, 'signal', SIGNAL_DELAY_US), 'terminate', container);
  context.after(state.isInPreStop ? graceUs : Math.max(graceUs, MIN_GRACE_US), 'grace-over', container);
}

/** Sends SIGTERM. In a pod that terminates, a native sidecar outlasts the containers that started after it. */
export function terminateInTurn(context: KubernetesContext, container: ContainerPlan): void {
  const pod = context.podOf(container);
  const state = context.container(container);
  state.awaitsTurn =
    container.sidecarAfter !== undefined &&
    context.pod(pod).deletedUs !== null &&
    pod.containers.slice(pod.containers.indexOf(container) + 1).some((each) => isActive(context, each));
  if (!state.awaitsTurn) context.runtime.terminate(container.container);
}

/** Forgets a container, and ends it without a hook if it runs. */
export function discardContainer(context: KubernetesContext, container: ContainerPlan): void {
  const wasActive = isActive(context, container);
  context.state.containers.set(
    container.container,
    newContainerState(context.container(container).token + 1),
  );
  if (wasActive) context.runtime.kill(container.container);
}

function runHook(context: KubernetesContext, container: ContainerPlan, kind: HookKind): void {
  const { handler } = container[kind]!;
  const done = kind === 'preStop' ? 'pre-stop-done' : 'post-start-done';
  if (handler.kind === 'exec') runCheck(context, container, kind, handler, null);
  else context.after(handler.kind === 'sleep' ? handler.durationMs * 1000 : 0, done, container);
}

function endHook(context: KubernetesContext, container: ContainerPlan, kind: HookKind, status: number): void {
  const state = context.container(container);
  if (!(kind === 'preStop' ? state.isInPreStop : state.isInPostStart)) return;
  if (status !== 0)
    context.announce(container, 'hook-failed', `${container.label}: ${kind} exited with status ${status}`);
  if (kind === 'preStop') {
    state.isInPreStop = false;
    context.after(context.draw(container, 'signal', SIGNAL_DELAY_US), 'terminate', container);
  } else if (status === 0) {
    state.isInPostStart = false;
    reportStart(context, container);
  } else stopContainer(context, container, 'its postStart hook failed');
}

function endGracePeriod(context: KubernetesContext, container: ContainerPlan): void {
  const state = context.container(container);
  if (!state.isInPreStop && !state.awaitsTurn) {
    kill(context, container);
    return;
  }
  if (state.isInPreStop)
    context.announce(container, 'hook-failed', `${container.label}: preStop outlasted the grace period`);
  state.isInPreStop = false;
  state.awaitsTurn = false;
  context.runtime.terminate(container.container);
  context.after(MIN_GRACE_US, 'kill', container);
}

function kill(context: KubernetesContext, container: ContainerPlan): void {
  context.announce(container, 'container-killed', container.label);
  context.runtime.kill(container.container);
}

export function onContainerTimer(
  context: KubernetesContext,
  container: ContainerPlan,
  kind: ContainerTimerKind,
): void {
  if (kind === 'start') start(context, container);
  else if (kind === 'run-pre-stop') runHook(context, container, 'preStop');
  else if (kind === 'post-start-done') endHook(context, container, 'postStart', 0);
  else if (kind === 'pre-stop-done') endHook(context, container, 'preStop', 0);
  else if (kind === 'terminate') terminateInTurn(context, container);
  else if (kind === 'grace-over') endGracePeriod(context, container);
  else if (kind === 'kill') kill(context, container);
  else runProbe(context, container, kind);
}

export function onCheckEnded(
  context: KubernetesContext,
  container: ContainerPlan,
  { purpose, startedUs }: ContainerCheck,
  { status, isTimedOut }: Extract<ContainerNotice, { kind: 'exec-ended' }>,
): void {
  // The end of the container follows, and says more than the end of its command.
  if (status === KILLED_STATUS && !context.runtime.isRunning(container.container)) return;
  if (purpose === 'postStart' || purpose === 'preStop') {
    endHook(context, container, purpose, status);
    return;
  }
  if (!recordProbe(context, container, purpose, status === 0 && !isTimedOut, startedUs)) return;
  const probe = purpose === 'startupProbe' ? PROBE_NAMES.startupProbe : PROBE_NAMES.livenessProbe;
  const result = isTimedOut ? 'timed out' : 'failed';
  context.announce(container, 'probe-failed', `${container.label}: ${probe} ${result}`);
  stopContainer(context, container, `its ${probe} ${result}`, container[purpose]!.terminationGraceMs);
}

export function onContainerExited(
  context: KubernetesContext,
  container: ContainerPlan,
  status: number,
): void {
  if (!isActive(context, container)) return;
  const before = context.container(container);
  const state = { ...newContainerState(before.token + 1), restarts: before.restarts };
  context.state.containers.set(container.container, state);
  if (context.pod(context.podOf(container)).deletedUs !== null || (container.isInit && status === 0)) {
    state.status = 'ended';
    return;
  }
  state.endReason = before.endReason || `it exited with status ${status}`;
  const backOffUs = context.nowUs - before.startedUs >= BACK_OFF_RESET_US ? 0 : before.backOffUs;
  state.backOffUs = Math.min(MAX_BACK_OFF_US, Math.max(FIRST_BACK_OFF_US, backOffUs * 2));
  state.isBackingOff = backOffUs > 0;
  let delayUs = context.draw(container, 'restart', RESTART_DELAY_US);
  while (delayUs < backOffUs) delayUs += context.draw(container, `retry/${delayUs}`, RETRY_US);
  if (state.isBackingOff) {
    const message = `${container.label}: ${state.endReason}; next start in ${Math.round(delayUs / 1_000_000)} s`;
    context.announce(container, 'container-back-off', message);
  }
  startContainerAfter(context, container, delayUs);
}

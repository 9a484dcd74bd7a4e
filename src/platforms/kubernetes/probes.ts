/** Runs the startup, liveness and readiness probes of a container, and counts their results. */
import type { Handler } from '../../domain/deployment/platforms/kubernetes.ts';
import type { KubernetesContext } from './kubernetesContext.ts';
import { type ContainerPlan, PROBE_KINDS, type ProbeKind } from './kubernetesPlan.ts';
import type { ContainerCheck } from './kubernetesState.ts';

/** A pod's worker waits for the next listing of containers, which the kubelet makes once a second. */
const RELIST_US = 1_000_000;

function schedule(
  context: KubernetesContext,
  container: ContainerPlan,
  kind: ProbeKind,
  delayUs: number,
): void {
  context.container(container).nextProbeUs[kind] = context.nowUs + delayUs;
  context.after(delayUs, kind, container);
}

/** A probe's first or changed result makes the kubelet compute the pod's status again. */
function reportResult(context: KubernetesContext, container: ContainerPlan): void {
  const pod = context.podOf(container);
  context.reportBy(pod, Math.max(context.nowUs, context.pod(pod).reportedUs + RELIST_US));
}

/** Each probe has a timer of its own, which is out of phase with the container's start. */
export function beginProbes(context: KubernetesContext, container: ContainerPlan): void {
  const state = context.container(container);
  const isAdopted = state.hasStarted;
  state.isReported = true;
  state.hasStarted ||= container.startupProbe === undefined;
  state.isReady ||= state.hasStarted && container.readinessProbe === undefined;
  for (const kind of PROBE_KINDS) {
    const probe = container[kind];
    if (probe === undefined || (isAdopted && kind === 'startupProbe')) continue;
    schedule(context, container, kind, context.draw(container, kind, { min: 1, max: probe.periodMs * 1000 }));
    if (!isAdopted) reportResult(context, container);
  }
}

/** Each status of a pod probes its unready containers at once, and restarts their period (`manualTriggerCh`). */
export function triggerReadinessProbe(context: KubernetesContext, container: ContainerPlan): void {
  const { hasStarted, isReady, nextProbeUs } = context.container(container);
  if (hasStarted && !isReady && nextProbeUs.readinessProbe !== null)
    schedule(context, container, 'readinessProbe', 0);
}

export function runProbe(context: KubernetesContext, container: ContainerPlan, kind: ProbeKind): void {
  const state = context.container(container);
  if (state.status !== 'running' || state.nextProbeUs[kind] !== context.nowUs) return;
  state.nextProbeUs[kind] = null;
  const { handler, initialDelayMs, periodMs, timeoutMs } = container[kind]!;
  const isEarly = context.nowUs < state.startedUs + initialDelayMs * 1000;
  if (isEarly || (kind !== 'startupProbe' && !state.hasStarted))
    schedule(context, container, kind, periodMs * 1000);
  else if (handler.kind === 'exec' || handler.kind === 'tcp')
    runCheck(context, container, kind, handler, timeoutMs * 1000);
  // A probe that is not simulated always passes, so it need not run again.
  else pass(context, container, kind);
}

/** Starts the command of a probe or hook. Its result comes as an `exec-ended` notice. */
export function runCheck(
  context: KubernetesContext,
  container: ContainerPlan,
  purpose: ContainerCheck['purpose'],
  handler: Extract<Handler, { kind: 'exec' | 'tcp' }>,
  timeoutUs: number | null,
): void {
  const { runtime, nowUs, state } = context;
  const name = container.container;
  const id =
    handler.kind === 'exec'
      ? runtime.exec(name, handler.command, timeoutUs)
      : runtime.probeTcp(name, handler.port, timeoutUs!);
  state.checks.set(id, {
    container: name,
    token: context.container(container).token,
    purpose,
    startedUs: nowUs,
  });
}

function pass(context: KubernetesContext, container: ContainerPlan, kind: ProbeKind): void {
  const state = context.container(container);
  if (kind === 'startupProbe' || (kind === 'readinessProbe' && !state.isReady))
    reportResult(context, container);
  if (kind === 'startupProbe') state.hasStarted = true;
  if (kind === 'readinessProbe' || container.readinessProbe === undefined) state.isReady = true;
}

/** Counts a result and schedules the next probe. Returns true if the container has to be restarted. */
export function recordProbe(
  context: KubernetesContext,
  container: ContainerPlan,
  kind: ProbeKind,
  isSuccess: boolean,
  startedUs: number,
): boolean {
  const state = context.container(container);
  if (state.status !== 'running') return false;
  const { periodMs, successThreshold, failureThreshold } = container[kind]!;
  const before = state.probeStreaks[kind];
  const streak = isSuccess ? Math.max(0, before) + 1 : Math.min(0, before) - 1;
  state.probeStreaks[kind] = streak;
  if (streak >= successThreshold) pass(context, container, kind);
  if (-streak >= failureThreshold) {
    if (kind !== 'readinessProbe') return true;
    if (state.isReady) reportResult(context, container);
    state.isReady = false;
  }
  if (kind !== 'startupProbe' || !state.hasStarted)
    schedule(context, container, kind, Math.max(0, startedUs + periodMs * 1000 - context.nowUs));
  return false;
}

/** False if a liveness or readiness probe has failed last time, or has yet to run. */
export function passesProbes(context: KubernetesContext, container: ContainerPlan): boolean {
  return (['livenessProbe', 'readinessProbe'] as const).every((kind) => {
    const handler = container[kind]?.handler.kind;
    return (handler !== 'exec' && handler !== 'tcp') || context.container(container).probeStreaks[kind] > 0;
  });
}

/** Runs the startup, liveness and readiness probes of a container, and counts their results. */
import type { Handler } from '../../domain/deployment/kubernetes.ts';
import type { KubernetesContext } from './kubernetesContext.ts';
import { type ContainerPlan, PROBE_KINDS, type ProbeKind } from './kubernetesPlan.ts';
import type { Check } from './kubernetesState.ts';

/** Each probe has a timer of its own, which is out of phase with the container's start. */
export function beginProbes(context: KubernetesContext, container: ContainerPlan): void {
  const state = context.container(container);
  const isAdopted = state.hasStarted;
  state.hasStarted ||= container.startupProbe === undefined;
  state.isReady ||= state.hasStarted && container.readinessProbe === undefined;
  for (const kind of PROBE_KINDS) {
    const probe = container[kind];
    if (probe === undefined || (isAdopted && kind === 'startupProbe')) continue;
    const waitUs = isAdopted ? 0 : Math.max(0, state.startedUs + probe.initialDelayMs * 1000 - context.nowUs);
    const phaseUs = context.draw(container, kind, { min: 1, max: probe.periodMs * 1000 });
    context.after(waitUs + phaseUs, kind, container);
  }
}

export function runProbe(context: KubernetesContext, container: ContainerPlan, kind: ProbeKind): void {
  const state = context.container(container);
  if (state.status !== 'running') return;
  const { handler, periodMs, timeoutMs } = container[kind]!;
  if (kind !== 'startupProbe' && !state.hasStarted) context.after(periodMs * 1000, kind, container);
  else if (handler.kind === 'exec' || handler.kind === 'tcp')
    runCheck(context, container, kind, handler, timeoutMs * 1000);
  // A probe that is not simulated always passes, so it need not run again.
  else pass(context, container, kind);
}

/** Starts the command of a probe or hook. Its result comes as an `exec-ended` notice. */
export function runCheck(
  context: KubernetesContext,
  container: ContainerPlan,
  purpose: Check['purpose'],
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
    state.isReady = false;
  }
  if (kind !== 'startupProbe' || !state.hasStarted)
    context.after(Math.max(0, startedUs + periodMs * 1000 - context.nowUs), kind, container);
  return false;
}

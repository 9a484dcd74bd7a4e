/** Upper bounds for how long Kubernetes takes over a pod, so that an analysis knows how long to simulate. */
import { memoize } from '../../../util/memoize.ts';
import type { Kubernetes, Probe, Workload } from './kubernetes.ts';

/** A hook that uses up the grace period gets this much more. */
const EXTRA_GRACE_MS = 2000;
/** From the end of a pod's containers to its removal. */
const REMOVAL_MS = 2500;
/** An allowance for init containers, the first resync and the first readiness probe. */
const READY_MS = 30_000;

/** From the creation of a pod until its name leads to its new address everywhere. */
export function replacementMs({ timing }: Kubernetes): number {
  return timing.podStartMs.max + timing.dnsCacheMs.max;
}

export function terminationMs({ workloads }: Kubernetes): number {
  const gracesMs = [...workloads, ...workloads.flatMap(probesOf)].map((each) => each.terminationGraceMs ?? 0);
  return Math.max(0, ...gracesMs) + EXTRA_GRACE_MS + REMOVAL_MS;
}

/** From the termination of one pod in a rolling update to that of the next. */
export function rolloutStepMs(kubernetes: Kubernetes, { pods, minReadyMs }: Workload): number {
  const firstProbesMs = pods
    .flatMap(({ containers }) => containers)
    .flatMap(({ startupProbe, readinessProbe }) => [startupProbe ?? [], readinessProbe ?? []].flat())
    .map(({ initialDelayMs, periodMs }) => initialDelayMs + periodMs);
  return (
    terminationMs(kubernetes) +
    kubernetes.timing.podStartMs.max +
    Math.max(READY_MS, ...firstProbesMs) +
    minReadyMs
  );
}

/** Until a rolling update has replaced all pods of the largest workload, unless a new pod stays unready. */
export function rolloutMs(kubernetes: Kubernetes): number {
  const totalsMs = kubernetes.workloads.map((each) => each.pods.length * rolloutStepMs(kubernetes, each));
  return Math.max(0, ...totalsMs) + kubernetes.timing.dnsCacheMs.max;
}

function probesOf({ pods }: Workload): Probe[] {
  return pods
    .flatMap(({ containers }) => containers)
    .flatMap(({ livenessProbe, readinessProbe }) => [livenessProbe ?? [], readinessProbe ?? []].flat());
}

/** Until every liveness and readiness probe has given up on a container that does not answer. */
export function probeFailureMs({ workloads }: Kubernetes): number {
  const timesMs = workloads
    .flatMap(probesOf)
    .map(
      ({ failureThreshold, periodMs, timeoutMs }) =>
        failureThreshold * Math.max(periodMs, timeoutMs) + timeoutMs,
    );
  return Math.max(0, ...timesMs);
}

/** Until every liveness and readiness probe has a new result. */
export const probeCycleMs = memoize(({ workloads }: Kubernetes): number =>
  Math.max(0, ...workloads.flatMap(probesOf).map(({ periodMs, timeoutMs }) => periodMs + timeoutMs)),
);

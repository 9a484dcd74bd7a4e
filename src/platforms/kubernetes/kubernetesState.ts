/** The state of the kubelets and controllers, as plain data. */
import type { KubernetesPlan, ProbeKind } from './kubernetesPlan.ts';

export type HookKind = 'postStart' | 'preStop';

export interface PodContainerState {
  /** `starting`: a timer will start it. `ended`: it will not run again in this pod. */
  status: 'waiting' | 'starting' | 'running' | 'stopping' | 'ended';
  /** Changes whenever the container ends. Timers and commands with another token are stale. */
  token: number;
  startedUs: number;
  restarts: number;
  /** The delay of the next restart. */
  backOffUs: number;
  isBackingOff: boolean;
  /** Why the container ended or is being stopped. Empty before its first end. */
  endReason: string;
  isInPostStart: boolean;
  isInPreStop: boolean;
  /** True for a native sidecar whose SIGTERM waits for the end of the containers after it. */
  awaitsTurn: boolean;
  /** True once a status of the pod has shown that it runs. Probes begin then. */
  isReported: boolean;
  /** True once the startup probe has passed, or without one. */
  hasStarted: boolean;
  isReady: boolean;
  /** The number of equal results in a row: positive for successes, negative for failures. */
  readonly probeStreaks: Record<ProbeKind, number>;
  /** When each probe runs next. Null while it runs. Timers for another time are stale. */
  readonly nextProbeUs: Record<ProbeKind, number | null>;
}

export interface PodState {
  /** `pending` has no Kubernetes node, `scheduled` waits for `startAtUs`, and `started` has an address. */
  phase: 'absent' | 'pending' | 'scheduled' | 'started';
  /** The number of times that it has been scheduled again or restarted with its host. */
  starts: number;
  /** Its Kubernetes node, or the last one. */
  host: string;
  /** The hosts that it has left because they were cordoned or lost. `start` on the pod brings them back. */
  leftHosts: string[];
  createdUs: number;
  startAtUs: number;
  /** Null while it is not ready. */
  readySinceUs: number | null;
  /** When its deletion began. Null unless it is terminating, or absent after that. */
  deletedUs: number | null;
  /** The reason of a deletion of which its kubelet does not know, because the host is cut off. */
  unseenDeletion: string | null;
  /** When the kubelet next computes its status, and when it did so last. */
  reportAtUs: number | null;
  reportedUs: number;
  /** True once a status has shown its address. Services and DNS know it only then. */
  isAddressReported: boolean;
  /** When its address is released, once all containers have ended. */
  releaseAtUs: number | null;
  /** When the pod's object is deleted, after which it can be replaced. */
  removeAtUs: number | null;
  /** A lost host to which its claim is still attached, and until when. */
  attachment: { readonly host: string; readonly untilUs: number } | null;
  /** True if a timeline action keeps it from being replaced until `start`. */
  isHeld: boolean;
  /** True if a rolling update has yet to replace it. */
  isOutdated: boolean;
  /** When a drain next tries to evict it. */
  evictAtUs: number | null;
  /** The last announced reason for which it waits, so that each is announced once. */
  waitsFor: string;
}

export interface HostState {
  isCordoned: boolean;
  lostUs: number | null;
  /** Since when a partition separates its kubelet from the control plane. */
  cutOffUs: number | null;
}

/** Null while the control plane hears from the host's kubelet. */
export const unreachableSinceUs = ({ lostUs, cutOffUs }: HostState): number | null =>
  lostUs === null || cutOffUs === null ? (lostUs ?? cutOffUs) : Math.min(lostUs, cutOffUs);

/** A probe or hook that has begun. */
export interface ContainerCheck {
  readonly container: string;
  readonly token: number;
  readonly purpose: ProbeKind | HookKind;
  readonly startedUs: number;
}

export interface KubernetesState {
  readonly pods: Map<string, PodState>;
  readonly containers: Map<string, PodContainerState>;
  readonly hosts: Map<string, HostState>;
  /** By the id that the container runtime gave the command. */
  readonly checks: Map<number, ContainerCheck>;
}

export type ContainerTimerKind =
  | ProbeKind
  | 'start'
  | 'run-pre-stop'
  | 'post-start-done'
  | 'pre-stop-done'
  | 'terminate'
  | 'grace-over'
  | 'kill';

export type KubeletTimer =
  /** A deadline in the state of a pod or host has come. */
  | { readonly kind: 'sync' }
  | { readonly kind: 'process-killed'; readonly process: number }
  | { readonly kind: ContainerTimerKind; readonly container: string; readonly token: number };

export function newContainerState(token: number): PodContainerState {
  return {
    status: 'waiting',
    token,
    startedUs: 0,
    restarts: 0,
    backOffUs: 0,
    isBackingOff: false,
    endReason: '',
    isInPostStart: false,
    isInPreStop: false,
    awaitsTurn: false,
    isReported: false,
    hasStarted: false,
    isReady: false,
    probeStreaks: { startupProbe: 0, livenessProbe: 0, readinessProbe: 0 },
    nextProbeUs: { startupProbe: null, livenessProbe: null, readinessProbe: null },
  };
}

/** All pods are ready, and their containers are yet to be adopted. */
export function createKubernetesState({ pods, containers }: KubernetesPlan): KubernetesState {
  const podState = (host: string): PodState => ({
    phase: 'started',
    starts: 0,
    host,
    leftHosts: [],
    createdUs: 0,
    startAtUs: 0,
    readySinceUs: Number.NEGATIVE_INFINITY,
    deletedUs: null,
    unseenDeletion: null,
    reportAtUs: null,
    reportedUs: 0,
    isAddressReported: true,
    releaseAtUs: null,
    removeAtUs: null,
    attachment: null,
    isHeld: false,
    isOutdated: false,
    evictAtUs: null,
    waitsFor: '',
  });
  const all = [...pods.values()];
  return {
    pods: new Map(all.map(({ name, firstHost }) => [name, podState(firstHost)])),
    containers: new Map([...containers.keys()].map((name) => [name, newContainerState(0)])),
    hosts: new Map(
      all.map(({ firstHost }) => [firstHost, { isCordoned: false, lostUs: null, cutOffUs: null }]),
    ),
    checks: new Map(),
  };
}

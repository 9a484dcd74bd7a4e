/** What the recorder's programs pass to each other. */

export const POD_FAULTS = ['crash', 'deletion', 'rollout', 'pause', 'drain', 'recreation'] as const;
export type PodFault = (typeof POD_FAULTS)[number];

export const PAUSE_S = 40;
export const CORDON_S = 30;
/** In a `recreation`, all pods are deleted this long after that of the master. */
export const HEALED_S = 45;
/** A run ends between these times, once the cluster has been healthy for `CALM_S`. */
export const DURATIONS_S: Readonly<Record<PodFault, readonly [min: number, max: number]>> = {
  crash: [30, 120],
  deletion: [45, 180],
  rollout: [45, 600],
  pause: [55, 150],
  drain: [45, 180],
  recreation: [75, 150],
};
export const CALM_S = 10;
/** `node.sh` starts a DNS server for each. */
export const DNS_CACHES_S = [0, 5, 30];

export interface RunPlan {
  readonly namespace: string;
  readonly manifests: string;
  readonly fault: PodFault;
  readonly dnsCacheS: number;
  readonly masterName: string;
  /** The pods of the servers. Each server is the first process of its pod's first ordinary container. */
  readonly servers: readonly string[];
  /** Hostnames within the namespace. */
  readonly sentinels: readonly string[];
  readonly password: string;
}

/** Such as `[1200, 'redis-0', 'pod', 'ready']`. */
export type Observation = readonly [atMs: number, subject: string, aspect: string, state: string];

export interface RawRun extends Pick<RunPlan, 'fault' | 'dnsCacheS'> {
  /** The Unix time of the fault, from which `timeline` counts. */
  readonly zeroMs: number;
  readonly durationMs: number;
  readonly cpuPressure: number;
  readonly master: string;
  readonly isCalm: boolean;
  /** The keys of the final master. Null unless there is exactly one. */
  readonly keys: readonly string[] | null;
  readonly timeline: readonly Observation[];
}

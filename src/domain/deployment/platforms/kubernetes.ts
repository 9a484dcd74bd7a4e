/** The Kubernetes objects of a deployment, as JSON. Their containers are in `Deployment.containerSetup`. */
import type { Range } from '../../../../models/random.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';

/** What a probe or hook does. `unsimulated` (HTTP, gRPC) succeeds while the container runs. */
export type Handler =
  | { readonly kind: 'exec'; readonly command: readonly string[] }
  | { readonly kind: 'tcp'; readonly port: number }
  | { readonly kind: 'sleep'; readonly durationMs: number }
  | { readonly kind: 'unsimulated' };

export interface Probe {
  readonly handler: Handler;
  readonly initialDelayMs: number;
  readonly periodMs: number;
  readonly timeoutMs: number;
  readonly failureThreshold: number;
  readonly successThreshold: number;
  /** Replaces the pod's grace period when the failure of this probe stops the container. */
  readonly terminationGraceMs?: number;
  readonly at: Position;
}

export interface Hook {
  readonly handler: Handler;
  readonly at: Position;
}

export interface PodContainer {
  /** The name of its `ContainerDefinition`. */
  readonly container: string;
  /**
   * Set for a native sidecar, an init container with `restartPolicy: Always`: the number of the pod's
   * `initContainers` that complete before it starts. The next container starts once it has passed its postStart
   * hook and startup probe. It gets SIGTERM after the ordinary containers and the later sidecars have ended.
   */
  readonly sidecarAfter?: number;
  readonly startupProbe?: Probe;
  readonly livenessProbe?: Probe;
  readonly readinessProbe?: Probe;
  readonly postStart?: Hook;
  readonly preStop?: Hook;
}

export interface Pod {
  /** Also the name of its machine. A pod of a Deployment keeps its generated name when it is replaced. */
  readonly name: string;
  /** The host group of its Kubernetes node. */
  readonly host: string;
  readonly labels?: Readonly<Record<string, string>>;
  /** The names within the pod of all its containers, simulated or not. The default of `kubectl` is first. */
  readonly containerNames?: readonly string[];
  /** Container names, in order. */
  readonly initContainers: readonly string[];
  /** Native sidecars first. */
  readonly containers: readonly PodContainer[];
}

export interface Workload {
  readonly kind: 'StatefulSet' | 'Deployment';
  readonly name: string;
  readonly namespace: string;
  /** The headless Service that gives the pods hostnames. */
  readonly subdomain: string | null;
  readonly podManagement: 'OrderedReady' | 'Parallel';
  readonly updateStrategy: 'RollingUpdate' | 'OnDelete' | 'Recreate';
  /** A rolling update leaves this many pods, those with the lowest ordinals, as they are. Default: 0. */
  readonly partition?: number;
  readonly minReadyMs: number;
  readonly terminationGraceMs: number;
  /** How long its pods stay on a node that is marked unreachable. Null: forever. Default: 300 s. */
  readonly unreachableTolerationMs?: number | null;
  /** Whether its pods avoid each other's Kubernetes nodes, by anti-affinity or topology spread. */
  readonly antiAffinity: 'required' | 'preferred' | 'none';
  /** Set if a field, such as `nodeName`, keeps its pods on certain Kubernetes nodes. */
  readonly pinning?: { readonly field: string; readonly hosts: readonly string[]; readonly at: Position };
  /** Set if its pods cannot move to a Kubernetes node in another zone. */
  readonly keepsZone?: true;
  /** By ordinal. */
  readonly pods: readonly Pod[];
  readonly at: Position;
}

export interface Service {
  readonly name: string;
  readonly namespace: string;
  /** Null for a headless Service. */
  readonly clusterIp: string | null;
  readonly publishNotReadyAddresses: boolean;
  /** Set for a NodePort or LoadBalancer. */
  readonly isExposed?: true;
  readonly ports: readonly { readonly port: number; readonly targetPort: number }[];
  /** The pods that its selector matches. */
  readonly pods: readonly string[];
  readonly at: Position;
}

export interface DisruptionBudget {
  readonly name: string;
  readonly pods: readonly string[];
  /** The number of its pods that an eviction must leave ready. */
  readonly minAvailable: number;
  /** Set by `unhealthyPodEvictionPolicy: AlwaysAllow`. */
  readonly evictsUnready?: true;
  readonly at: Position;
}

/** Packets that the NetworkPolicies drop. */
export interface BlockedTraffic {
  /** A pod, or null for every application. */
  readonly from: string | null;
  /** A pod, or null for the cluster's DNS. */
  readonly to: string | null;
  readonly port: number;
  /** A policy that isolates one of the two pods. */
  readonly policy: string;
  readonly at: Position;
}

export const OLD_ADDRESS_VALUES = ['silent', 'unreachable', 'either'] as const;

/** Times that no manifest states. Each run draws them from these ranges. */
export interface KubernetesTiming {
  /** From the creation of a pod to the start of its first container. */
  readonly podStartMs: Range;
  /** How long DNS answers are cached, failed lookups included. */
  readonly dnsCacheMs: Range;
  /**
   * What a connection to the address of a removed pod meets, which depends on the network plugin: silence, or
   * "no route to host" after three seconds. Default: `either`, drawn for each run.
   */
  readonly oldAddress?: (typeof OLD_ADDRESS_VALUES)[number];
}

/**
 * kubeadm turns the cache off for the cluster's names, and its older releases set 30 s. Pods that pull and attach
 * nothing were recorded to start in 0.7 s. The longest start is an assumption.
 */
export const DEFAULT_KUBERNETES_TIMING: KubernetesTiming = {
  podStartMs: { min: 700, max: 20_000 },
  dnsCacheMs: { min: 0, max: 30_000 },
};

/** The availability zones of pods that are spread over them. Each is a site of the deployment. */
export interface Zones {
  /** With those that have no pod. */
  readonly count: number;
  readonly isCountAssumed: boolean;
  /** Set if the placement may not occur with more zones, or follows a preference. A failure of a zone is then a WARN. */
  readonly restsOn?: 'count' | 'preference';
  /** By pod, the Kubernetes node that it has without zones, if that is another. */
  readonly formerHosts: Readonly<Record<string, string>>;
  /** By the name of the zone. */
  readonly pods: Readonly<Record<string, readonly string[]>>;
  readonly at: Position;
}

/** The item of `not-checked` for the placement in zones. */
export const ZONES_ITEM = 'zones';

export interface Kubernetes {
  readonly clusterDomain: string;
  readonly workloads: readonly Workload[];
  readonly services: readonly Service[];
  readonly budgets: readonly DisruptionBudget[];
  readonly blockedTraffic?: readonly BlockedTraffic[];
  readonly zones?: Zones;
  readonly timing: KubernetesTiming;
}

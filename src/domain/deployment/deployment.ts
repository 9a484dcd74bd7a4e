/**
 * The deployment model: machines, the nodes that run on them, and their configuration. The loaders in
 * src/input build it.
 */

import type { RedisConfig } from '../../../models/redis/config/config.ts';
import type { ServerLimits, Told } from '../../../models/redis/spec.ts';
import type { SentinelConfig } from '../../../models/sentinel/config.ts';
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import type { Guess, LoadOptions, StatedChoice } from './loadOptions.ts';
import type { ContainerSetup } from './platforms/containerSetup.ts';
import type { Kubernetes } from './platforms/kubernetes.ts';
import type { ProxyFrontend } from './platforms/proxy.ts';
import type { ServerVersion } from './versions/serverVersion.ts';

/** Whether and how a process can rewrite its own configuration file. */
export type FileMount =
  /** The file can be rewritten. */
  | 'writable'
  /** A single-file mount: the file can be opened for writing, but not replaced by a rename. */
  | 'not-replaceable'
  /** The file is mounted read-only. */
  | 'read-only'
  /** There is no file: all settings are on the command line. */
  | 'none';

/** Docker's default time between SIGTERM and SIGKILL. */
export const DEFAULT_STOP_GRACE_MS = 10_000;

/** Maps a directive, or the name of a monitored master, to the position of the line that sets it. */
export type DirectivePositions = ReadonlyMap<string, Position>;

export interface SizeLimit {
  readonly bytes: number;
  readonly at: Position;
}

/** The limits of a server's container and data folder. */
export interface ServerResources extends Pick<ServerLimits, 'dataFolder'> {
  readonly memoryLimit?: SizeLimit;
  /** What Docker does after a kill at that limit. Default: nothing. */
  readonly restart?: RestartPolicy;
  /** Beyond it, writes to the data folder fail. */
  readonly diskLimit?: SizeLimit;
  /** Beyond it, the kubelet evicts the pod. */
  readonly ephemeralLimit?: SizeLimit;
}

/** Whether and how often Docker restarts a container that exits. */
export interface RestartPolicy {
  readonly name: 'no' | 'always' | 'unless-stopped' | 'on-failure';
  /** Maximum restarts for `on-failure`; 0 means unlimited. */
  readonly retriesMax: number;
}

/** What `docker compose restart`, `down` and `up` do to a node. By default it keeps its files, and waits for nobody. */
export interface ComposeLifecycle {
  /** `to-job`: the file is in a volume, but a one-off service overwrites it. */
  readonly losesConfig?: 'with-container' | 'to-job' | undefined;
  readonly losesData?: true | undefined;
  /** Their paths in the container. */
  readonly anonymousVolumes?: readonly string[] | undefined;
  /** What `deploy` does without a next version. It keeps anonymous volumes, such as those of the image, which `down` drops. */
  readonly onDeploy?:
    | {
        readonly keptFolders?: readonly string[] | undefined;
        readonly losesConfig?: true | undefined;
        readonly losesData?: true | undefined;
      }
    | undefined;
  /** The nodes that it waits for. A role stands for a health check that passes only in that role. */
  readonly dependsOn?: Readonly<Record<string, 'started' | 'running' | 'master' | 'replica'>> | undefined;
  /** Those of `dependsOn` that `docker compose restart` waits for too, because of `restart: true`. */
  readonly restartsAfter?: ComposeLifecycle['dependsOn'];
  /** Set if Docker repeats a failed start. */
  readonly isRestarted?: true | undefined;
  /** Set if Docker does not start it when its host has booted. */
  readonly needsManualStart?: true | undefined;
  /** Set if another container sends it settings, which only the first start simulates. */
  readonly isSetUpByJob?: true | undefined;
}

export interface RedisNode extends ServerResources {
  readonly kind: 'redis';
  /** The hostname: the Compose service name, or the node's name in the scenario. */
  readonly name: string;
  readonly config: RedisConfig;
  readonly configFile: FileMount;
  /** Set if the process never runs, for example because a `depends_on` is never met. */
  readonly neverStarts?: true;
  /**
   * Set if a script chooses the server's master instead of its configuration files; the value says when and
   * how.
   */
  readonly told?: Told;
  /** The modules that the command line loads. `bundled` stands for those that the image's entry point adds. */
  readonly addedModules?: readonly string[];
  /** The server product and version. If unset, Redis 7.0.15 is assumed. */
  readonly server?: ServerVersion;
  /** Time from SIGTERM to SIGKILL in a graceful stop (Compose `stop_grace_period`), in ms. */
  readonly stopGraceMs: number;
  readonly lifecycle?: ComposeLifecycle;
  /** Where the input files define the node. */
  readonly at: Position;
  readonly lines?: DirectivePositions;
}

/** A node whose certificate is not known to have the name that another node expects. */
export interface UnnamedPeer {
  readonly name: string;
  /** Such as "its IP address". */
  readonly wanted: string;
  /** False if the name is that of `tls-expected-peer-name`. */
  readonly isAddress: boolean;
  readonly isRead: boolean;
  readonly at: Position;
}

export interface SentinelNode {
  readonly kind: 'sentinel';
  readonly name: string;
  readonly config: SentinelConfig;
  readonly configFile: FileMount;
  /** Set if it cannot create a file beside its config file. */
  readonly hasClosedFolder?: true;
  /** It matters only on a version that checks the names in a certificate. */
  readonly unnamedPeer?: UnnamedPeer;
  /** Set if the process never runs, for example because a `depends_on` is never met. */
  readonly neverStarts?: true;
  readonly server?: ServerVersion;
  readonly stopGraceMs: number;
  readonly lifecycle?: ComposeLifecycle;
  readonly at: Position;
  readonly lines?: DirectivePositions;
}

export type DeploymentNode = RedisNode | SentinelNode;

/** An application that connects to one fixed server instead of asking a Sentinel for the master. */
export interface PinnedApplication {
  readonly service: string;
  /** The only server that the application knows. */
  readonly node: string;
  /** The server's address as written in the application's settings. */
  readonly address: string;
  readonly at: Position;
}

/** The network topology: how nodes reach each other. */
export interface Wiring {
  /**
   * Maps a machine to the nodes that share its address and loopback device, each on its own port: several
   * nodes in one container, or on the host network. The machine's name resolves as a hostname, but the names
   * of its nodes do not. An alias or address of any of these nodes refers to the machine.
   */
  readonly shared: ReadonlyMap<string, readonly string[]>;
  /** Maps a published port (the host's `address:port` or `name:port`) to the node behind it. */
  readonly published: ReadonlyMap<string, string>;
  /** The keys of `published` that lead to the TLS port of a node that also has a plain one. */
  readonly publishedTls?: readonly string[];
  /**
   * Maps each port that Compose publishes on `localhost` to a container's name and port. Only code outside the
   * simulation uses these.
   */
  readonly localhostPorts?: ReadonlyMap<number, { readonly host: string; readonly port: number }>;
  /**
   * The network's gateway, which is the source address of connections that arrive through a published port.
   */
  readonly gateway: string;
  /**
   * Maps a node to its Docker networks; `HOST_NETWORK` stands for the host's own. Nodes without a common
   * network cannot connect. An unlisted node is on all networks.
   */
  readonly networks: ReadonlyMap<string, readonly string[]>;
  /**
   * Maps a Docker network to the nodes that get its lowest free address at each start, in the order of their first
   * start. Those of one inner list started together.
   */
  readonly dynamicAddresses?: ReadonlyMap<string, readonly (readonly string[])[]>;
  /**
   * Maps each address or name that sentinelsim chose to what advice says in its place. One that the files happen to
   * contain stands for itself. Never stored.
   */
  readonly invented?: ReadonlyMap<string, string>;
}

/** How a node runs if only its config file is known. systemd waits 90 s for a service to stop. */
export const RUN_BY_SYSTEMD = { configFile: 'writable', stopGraceMs: 90_000 } as const;

/** The default topology: one flat network with one node per machine. */
export const FLAT_NETWORK: Wiring = {
  shared: new Map(),
  published: new Map(),
  gateway: '172.18.0.1',
  networks: new Map(),
};

/** A client library that a service of the same project uses. */
export interface UsedLibrary {
  readonly library: string;
  /** Absent if the project's files do not say. For a range, the newest modelled version in it. */
  readonly version?: string;
  /** The framework that creates the client, such as `spring-boot`. */
  readonly framework?: string;
  /** The options that `x-sentinelsim.clientOptions` declares. */
  readonly options?: Readonly<Record<string, unknown>>;
  readonly service: string;
}

/** Maps the name of a host or site to its nodes. */
export type NodeGroups = ReadonlyMap<string, readonly string[]>;

/** The write traffic of clients that are not simulated one by one, and what the data costs to save and load. */
export interface DataWorkload {
  /** In bytes of the replication stream, for each master. */
  readonly loadBytesPerSecond?: number;
  /** How many replicas must confirm each write of a generic client. */
  readonly waitReplicas?: number;
  /** The size of each value of `data`. */
  readonly valueBytes?: number;
  /** The measured `used_memory` of a key with its value, in place of the estimate. */
  readonly keyMemoryBytes?: number;
  /** The share of the keys of `data` that have an expiry. */
  readonly expiringPercent?: number;
  /** The size of a value, divided by its size in a snapshot. */
  readonly compressionRatio?: number;
  /** Both in bytes of the snapshot. */
  readonly savingBytesPerSecond?: number;
  readonly loadingBytesPerSecond?: number;
}

/** The settings of `--change` that no config file states. They apply to every scenario of the deployment. */
export interface RunConditions extends DataWorkload {
  readonly bandwidthBytesPerSecond?: number;
  readonly latencyUs?: number;
  readonly jitterUs?: number;
  readonly lossPerMillion?: number;
  readonly dataBytes?: number;
  readonly library?: { readonly like: string; readonly options: Readonly<Record<string, unknown>> };
}

export interface DeploymentReference {
  readonly path: string;
  /** With all changes that have been applied. */
  readonly reading: LoadOptions;
  /** The git commit that has the files, if they are not those of the working tree. */
  readonly commit?: string;
}

export interface OmittedScripts {
  /** The files that define the containers. */
  readonly files: readonly string[];
  /** The nodes that run without their script until they start again. Null if no run does without the scripts. */
  readonly nodes: readonly string[] | null;
}

export interface Deployment {
  /** Its settings were drawn at random. No verdict depends on this. */
  readonly isRandom?: true;
  readonly name: string;
  readonly redis: readonly RedisNode[];
  readonly sentinels: readonly SentinelNode[];
  /** The declared hosts. An entry that contains another one is a site. */
  readonly boxes: NodeGroups;
  /** Data centres or availability zones. */
  readonly sites?: NodeGroups;
  /** The one-way delay between nodes of different sites. Default: the latency of the network. */
  readonly siteLatencyUs?: number;
  readonly conditions?: RunConditions;
  /** It was read from running nodes, so what they do at a restart is unknown. */
  readonly isSnapshot?: true;
  /** Set if a Helm chart turns on TLS, without which its nodes are simulated. */
  readonly hasChartTls?: true;
  /**
   * Maps additional hostnames (container names, network aliases) and addresses on additional networks to
   * their node.
   */
  readonly aliases: ReadonlyMap<string, string>;
  /** Maps a node to its IPv4 address, if that is fixed. */
  readonly addresses: ReadonlyMap<string, string>;
  /** True if the nodes are containers, whose hostnames do not resolve while they are stopped. */
  readonly containers: boolean;
  /**
   * Set for Kubernetes pods, whose hostnames resolve even while their servers are down
   * (`publishNotReadyAddresses`).
   */
  readonly keepsNames?: true;
  /** Set only in the replays that look for the cause of a failure. */
  readonly ideal?: {
    /** A new pod has the address of the one that it replaces. */
    readonly addresses?: true;
    /** A hostname always resolves to the latest address of its node. */
    readonly names?: true;
    /** No node has a password, so no client sends one. */
    readonly logins?: true;
    /** The links carry any load. */
    readonly bandwidth?: true;
    readonly withoutWait?: true;
    /** By the name of a client: the index of the change of `clientFixesOf` that it has, or the generic client in its place. */
    readonly clients?: Readonly<Record<string, number | 'generic'>>;
  };
  /** Set if container commands run during the simulation. The nodes show the result of their first start. */
  readonly containerSetup?: ContainerSetup;
  readonly kubernetes?: Kubernetes;
  readonly proxies?: readonly ProxyFrontend[];
  /** How the topology differs from one flat network with one node per machine. */
  readonly wiring: Wiring;
  /** Client libraries detected in the project. Omitted if there are none. */
  readonly libraries?: readonly UsedLibrary[];
  readonly pinned?: readonly PinnedApplication[];
  /** The users as which its applications can write, each with the position of the password among that user's. */
  readonly applicationLogins?: readonly { readonly user: string; readonly passwordIndex: number }[];
  /** The ids of the rules of `check` that the user allows. Omitted if there are none. */
  readonly allow?: readonly string[];
  /** The thresholds of `x-sentinelsim.require`. Omitted if there are none. */
  readonly require?: readonly { readonly text: string; readonly at: Position }[];
  /** The names of the `--change` options that have altered the config of a node, so that reports cite them. Never stored. */
  readonly changedSettings?: readonly string[];
  /** What loads it again. A copy that a program has changed still has that of its original. */
  readonly source?: DeploymentReference;
  /** Set in a stored deployment, in place of `containerSetup` and `kubernetes`. */
  readonly omittedScripts?: OmittedScripts;
  /** Those of its reader. `guessesOf` adds the versions. */
  readonly guesses?: readonly Guess[];
  /** Set if the files do not work with one of our guesses: the choice with which they do. */
  readonly workingChoice?: StatedChoice;
  /** Warnings and notes from loading, such as unmodelled directives and skipped services. */
  readonly notes: readonly Diagnostic[];
}

/**
 * Of loaded deployments, only a topology has no config lines. Serialized clusters and the deployment of a lint
 * context lack them too; for the latter, ask its draft.
 */
export const isTopology = ({ redis }: Pick<Deployment, 'redis'>): boolean =>
  redis.every(({ lines }) => lines === undefined);

export const nodeIn = ({ redis, sentinels }: Deployment, node: string): DeploymentNode | undefined =>
  [...redis, ...sentinels].find(({ name }) => name === node);

export const nodeNamesOf = ({ redis, sentinels }: Deployment): string[] =>
  [...redis, ...sentinels].map(({ name }) => name);

/** The maximum of a setting over all masters of all Sentinels, in ms; 0 if no master is monitored. */
export function maxMasterSetting(
  { sentinels }: Deployment,
  setting: 'downAfterMs' | 'failoverTimeoutMs',
): number {
  const values = sentinels.flatMap(({ config }) => config.masters.map((master) => master[setting]));
  return Math.max(0, ...values);
}

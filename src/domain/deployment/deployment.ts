/** A deployment: the machines, what runs on them, and with which configuration. The readers in this folder make it. */
import type { RedisConfig } from '../../../models/redis/config.ts';
import type { Told } from '../../../models/redis/spec.ts';
import type { SentinelConfig } from '../../../models/sentinel/config.ts';
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import type { ServerVersion } from './serverVersion.ts';

/** How a process's own configuration file can be rewritten. */
export type FileMount =
  /** Rewriting works. */
  | 'writable'
  /** A single-file mount: can be opened for writing, cannot be replaced by a rename. */
  | 'not-replaceable'
  /** Mounted read-only. */
  | 'read-only'
  /** Everything stands on the command line. */
  | 'none';

/** Docker's time between SIGTERM and SIGKILL. */
export const DEFAULT_STOP_GRACE_MS = 10_000;

/** A directive, or the name of a master that is monitored → the line that sets it. */
export type Lines = ReadonlyMap<string, Position>;

export interface RedisNode {
  readonly kind: 'redis';
  /** Host name: the compose service, or the name in the scenario. */
  readonly name: string;
  readonly config: RedisConfig;
  readonly configFile: FileMount;
  /** A script says `replicaof` once it runs, and its files do not. */
  readonly told?: Told;
  /** What runs there; 7.0.15 unless it is known. */
  readonly server?: ServerVersion;
  /** Time from SIGTERM to SIGKILL of a graceful stop (compose `stop_grace_period`), in ms. */
  readonly stopGraceMs: number;
  /** Where the node is described. */
  readonly at: Position;
  readonly lines?: Lines;
}

export interface SentinelNode {
  readonly kind: 'sentinel';
  readonly name: string;
  readonly config: SentinelConfig;
  readonly configFile: FileMount;
  readonly server?: ServerVersion;
  readonly stopGraceMs: number;
  readonly at: Position;
  readonly lines?: Lines;
}

/** An application that asks no Sentinel. */
export interface PinnedApplication {
  readonly service: string;
  /** The only server that it knows. */
  readonly node: string;
  /** As it is written. */
  readonly address: string;
  readonly at: Position;
}

/** How nodes reach each other. */
export interface Wiring {
  /**
   * Machine → its nodes, which share one address and one loopback device, each with a port of its own: several in one container, or
   * on the host's network. The machine's name is a host name, theirs are not; an alias or an address of any of them is the machine's.
   */
  readonly shared: ReadonlyMap<string, readonly string[]>;
  /** `address:port` of the host, or `name:port` → the node that the port is published for. */
  readonly published: ReadonlyMap<string, string>;
  /** As what a node is seen that comes by way of such a port: the network's gateway. */
  readonly gateway: string;
  /** Node → its networks (`host`: see HOST_NETWORK); nodes without a common one cannot meet. A node that is not named is on all. */
  readonly networks: ReadonlyMap<string, readonly string[]>;
}

/** One flat net. */
export const FLAT: Wiring = {
  shared: new Map(),
  published: new Map(),
  gateway: '172.18.0.1',
  networks: new Map(),
};

/** A client library that a service of the same project is built with. */
export interface UsedLibrary {
  readonly library: string;
  readonly service: string;
}

export interface Deployment {
  readonly name: string;
  readonly redis: readonly RedisNode[];
  readonly sentinels: readonly SentinelNode[];
  /** Names of groups of nodes (hosts, racks, data centres). */
  readonly boxes: ReadonlyMap<string, readonly string[]>;
  /** Further host names (container names, network aliases), and addresses on further networks → the node they lead to. */
  readonly aliases: ReadonlyMap<string, string>;
  /** Node → its IPv4 address, where one is fixed. */
  readonly addresses: ReadonlyMap<string, string>;
  /** Nodes are containers: the name of one that does not run is gone. */
  readonly containers: boolean;
  /** But for pods, whose names Kubernetes knows while their servers are down (`publishNotReadyAddresses`). */
  readonly keepsNames?: true;
  /** Where the network is more than one flat net of machines with one node each. */
  readonly wiring: Wiring;
  /** Left out where none is known. */
  readonly libraries?: readonly UsedLibrary[];
  readonly pinned?: readonly PinnedApplication[];
  /** Warnings and notes: directives that are not modelled, services passed over, and the like. */
  readonly notes: readonly Diagnostic[];
}

/** The greatest of a setting over all masters of all Sentinels, in ms; 0 without any. */
export function greatest({ sentinels }: Deployment, setting: 'downAfterMs' | 'failoverTimeoutMs'): number {
  const values = sentinels.flatMap(({ config }) => config.masters.map((master) => master[setting]));
  return Math.max(0, ...values);
}

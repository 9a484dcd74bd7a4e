/**
 * The fault catalogue: for each kind of fault, the timeline actions that begin and end it. Each analysis
 * builds its faults from these, but names and describes them itself.
 */
import { populatedKeyMemory } from '../../../models/redis/memory/keyMemory.ts';
import type { Action, Target } from '../../domain/scenario/scenario.ts';

export interface Fault {
  readonly begin: readonly Action[];
  /** Empty if the fault cannot be undone, or needs no undoing. */
  readonly end: readonly Action[];
}

type LinkEnds = readonly [Target, Target];

const start = (target: Target): Action => ({ do: 'start', target });

function commands(target: Target, ...lines: readonly (readonly string[])[]): Fault {
  return { begin: lines.map((words) => ({ do: 'command', target, words })), end: [] };
}

/** The time in which Docker or a service manager restarts a crashed process. */
export const RESTART_MS = 500;

/** SIGKILL: connections are reset. */
export function crash(target: Target): Fault {
  return { begin: [{ do: 'kill', target }], end: [start(target)] };
}

/** SIGTERM. */
export function shutdown(target: Target): Fault {
  return { begin: [{ do: 'stop', target }], end: [start(target)] };
}

/**
 * The machines of `target` lose power: peers get no reset, and unsynced data is lost. Ending the fault starts
 * `nodes`.
 */
export function powerOff(target: Target, nodes: Target = target): Fault {
  return { begin: [{ do: 'power-off', target }], end: [start(nodes)] };
}

/** Pods only. SIGKILL for the containers of `target`, which the kubelet restarts. */
export function containerCrash(target: Target): Fault {
  return { begin: [{ do: 'crash-container', target }], end: [] };
}

/** Pods only. A graceful termination, and a replacement at once. For a late one, see `crash` and `shutdown`. */
export function podDeletion(target: Target): Fault {
  return { begin: [{ do: 'delete-pod', target }], end: [] };
}

/** Pods only. Evicts the pods on the Kubernetes node of `target`. Ending the fault uncordons that node. */
export function drain(target: Target): Fault {
  return { begin: [{ do: 'drain', target }], end: [start(target)] };
}

/** Pods only. Replaces the pods of the workload of `target`. */
export function rollingUpdate(target: Target): Fault {
  return { begin: [{ do: 'rollout', target }], end: [] };
}

/** SIGSTOP: connections stay open, and nothing is answered. */
export function pause(target: Target): Fault {
  return { begin: [{ do: 'pause', target, forUs: null }], end: [{ do: 'resume', target }] };
}

/** The hosts of `target` lose their network link. */
export function isolate(target: Target): Fault {
  return { begin: [{ do: 'isolate', target, forUs: null }], end: [{ do: 'rejoin', target }] };
}

/** All packets between two groups are dropped. */
export function partition(groups: LinkEnds): Fault {
  return { begin: [{ do: 'cut', groups, forUs: null }], end: [{ do: 'heal', groups }] };
}

/** Packet loss on the links between two groups of nodes, or on all links if `between` is null. */
export function packetLoss(between: LinkEnds | null, lossPerMillion: number): Fault {
  const setLoss = (loss: number): Action => ({
    do: 'network',
    conditions: { lossPerMillion: loss },
    between,
    forUs: null,
  });
  return { begin: [setLoss(lossPerMillion)], end: [setLoss(0)] };
}

export function diskFull(target: Target): Fault {
  const setDisk = (full: boolean): Action => ({ do: 'disk', target, full, forUs: null });
  return { begin: [setDisk(true)], end: [setDisk(false)] };
}

/** The hostnames of `target` do not resolve, and each lookup takes `lookupUs` to fail. */
export function dnsFailure(target: Target, lookupUs: number): Fault {
  const setLookup = (afterUs: number | null): Action => ({ do: 'names', target, afterUs, forUs: null });
  return { begin: [setLookup(lookupUs)], end: [setLookup(null)] };
}

export function plannedFailover(sentinel: Target, masterName: string): Fault {
  return commands(sentinel, ['SENTINEL', 'FAILOVER', masterName]);
}

/** Ending the fault also rewrites the config file, in which a failover stores the temporary value. */
export function replicaPriority(server: Target, temporary: number, original: number): Fault {
  const set = (priority: number) => ['CONFIG', 'SET', 'replica-priority', String(priority)];
  return {
    ...commands(server, set(temporary)),
    end: commands(server, set(original), ['CONFIG', 'REWRITE']).begin,
  };
}

export function removeMaster(sentinels: Target, masterName: string): Fault {
  return commands(sentinels, ['SENTINEL', 'REMOVE', masterName]);
}

export function flushAll(target: Target): Fault {
  return commands(target, ['FLUSHALL']);
}

export function slowCommand(target: Target, seconds: number): Fault {
  return commands(target, ['DEBUG', 'SLEEP', String(seconds)]);
}

const FILLER_VALUE_BYTES = 100_000;

export function fillMemory(target: Target, bytes: number): Fault {
  const keys = Math.floor(bytes / populatedKeyMemory(FILLER_VALUE_BYTES));
  return commands(target, ['DEBUG', 'POPULATE', String(keys), 'key', String(FILLER_VALUE_BYTES)]);
}

/**
 * Gives a replica a wrong `masterauth`. Also drops the replication link, because an established link does not
 * authenticate again.
 */
export function wrongMasterauth(replica: Target): Fault {
  return commands(replica, ['CONFIG', 'SET', 'masterauth', 'changeme'], ['CLIENT', 'KILL', 'TYPE', 'master']);
}

/** The configuration file is the saved state (S-PERSIST-*). */
import type { Host } from '../process.ts';
import { drawFrom } from '../random.ts';
import { announced } from './address.ts';
import {
  DEFAULT_DOWN_AFTER_MS,
  DEFAULT_FAILOVER_TIMEOUT_MS,
  type KnownReplica,
  type KnownSentinel,
  type MonitoredMaster,
  type SentinelConfig,
} from './config.ts';
import { logLine } from './logLine.ts';
import { currentMasterAddress, promotedMaster } from './masterAddress.ts';
import type { Instance, LastFlush, SentinelState } from './state.ts';

/** `known-slave` lines of the file stay beside the lines that a rewrite adds for the same replicas (S-CONF-5). */
function aliasLinesByMaster(state: SentinelState): ReadonlyMap<string, readonly KnownReplica[]> {
  const lines = new Map<string, readonly KnownReplica[]>();
  for (const { name, knownReplicas: known } of (state.disk.saved ?? state.spec.config).masters)
    if (known.some(isAliasLine)) lines.set(name, known.filter(isAliasLine));
  return lines;
}

const isAliasLine = ({ isAlias }: KnownReplica) => isAlias === true;

/** A promoted replica's line carries the old master's address (S-PERSIST-4). */
function knownReplicas(state: SentinelState, master: Instance): KnownReplica[] {
  const promoted = promotedMaster(state, master);
  return master.replicaIds.map((id) => {
    const replica = state.instances[id]!;
    const address = replica === promoted ? master.address : replica.address;
    return { host: announced(state, address), port: address.port };
  });
}

function knownSentinels(state: SentinelState, master: Instance): KnownSentinel[] {
  const known: KnownSentinel[] = [];
  for (const id of master.sentinelIds) {
    const { address, runId } = state.instances[id]!;
    if (runId !== '') known.push({ host: announced(state, address), port: address.port, runId });
  }
  return known;
}

/**
 * The value that a restart reads. One that equals the current default is not written, so it comes back as the
 * built-in default (S-PERSIST-4).
 */
function valueAfterRestart(value: number, defaultInForce: number, builtIn: number): number {
  return value === defaultInForce ? builtIn : value;
}

/**
 * The lines of one master. They have the current master address, so a restarted leader knows whom it promoted
 * (S-PERSIST-7).
 */
function savedMaster(
  state: SentinelState,
  master: Instance,
  aliasLines: readonly KnownReplica[] = [],
): Required<MonitoredMaster> {
  const address = currentMasterAddress(state, master);
  const { defaultDownAfterMs, defaultFailoverTimeoutMs } = state.periods;
  return {
    name: master.name,
    host: announced(state, address),
    port: address.port,
    quorum: master.quorum,
    downAfterMs: valueAfterRestart(master.downAfterMs, defaultDownAfterMs, DEFAULT_DOWN_AFTER_MS),
    failoverTimeoutMs: valueAfterRestart(
      master.failoverTimeoutMs,
      defaultFailoverTimeoutMs,
      DEFAULT_FAILOVER_TIMEOUT_MS,
    ),
    parallelSyncs: master.parallelSyncs,
    masterRebootDownAfterMs: master.masterRebootDownAfterMs,
    authPass: master.authPass,
    authUser: master.authUser,
    notificationScript: master.notificationScript,
    clientReconfigScript: master.clientReconfigScript,
    renamedCommands: { ...master.renamedCommands },
    configEpoch: master.configEpoch,
    leaderEpoch: master.leaderEpoch,
    knownReplicas: [...aliasLines, ...knownReplicas(state, master)],
    knownSentinels: knownSentinels(state, master),
  };
}

function blankFlush(state: SentinelState): LastFlush {
  return { config: null, aliasLines: aliasLinesByMaster(state), masters: new Map() };
}

/**
 * The content of a rewrite (S-PERSIST-4). `last` caches the lines of each master; those that it lacks are
 * built and added.
 */
export function savedConfig(state: SentinelState, last = blankFlush(state)): SentinelConfig {
  const { users, aclFile } = state.disk.saved ?? state.spec.config;
  const linesOf = (id: number): MonitoredMaster => {
    const master = state.instances[id]!;
    const lines = savedMaster(state, master, last.aliasLines.get(master.name));
    last.masters.set(id, lines);
    return lines;
  };
  return {
    port: state.port,
    ...(state.tls && { tls: state.tls }),
    requirepass: state.requirepass,
    // With an ACL file, only ACL SAVE saves the users (R-ACL-3).
    ...(aclFile === undefined ? { users: state.users } : { users, aclFile }),
    bind: state.spec.config.bind,
    protectedMode: state.spec.config.protectedMode,
    myId: state.myId,
    currentEpoch: state.currentEpoch,
    announceIp: state.announceIp,
    announcePort: state.announcePort,
    resolveHostnames: state.resolveHostnames,
    announceHostnames: state.announceHostnames,
    denyScriptsReconfig: state.denyScriptsReconfig,
    sentinelUser: state.sentinelUser,
    sentinelPass: state.sentinelPass,
    masters: state.masterIds.map((id) => last.masters.get(id) ?? linesOf(id)),
  };
}

/** The text of the error that a flush would meet, or empty. */
function saveError(state: SentinelState, host: Host): string {
  if (!host.diskWritable()) return 'No space left on device';
  switch (state.spec.configFile) {
    case 'writable':
      return '';
    case 'not-replaceable':
      return 'Device or resource busy';
    case 'read-only':
    case 'none':
      return 'Read-only file system';
  }
}

/**
 * Rewrites the file and waits for the disk; a failure is only logged (S-PERSIST-1). Its callers are those of
 * S-PERSIST-3.
 */
export function flushConfig(state: SentinelState, host: Host): boolean {
  if (state.exited) return false;
  state.dueStale = true;
  const error = saveError(state, host);
  if (error !== '') {
    logLine(state, host, 'config-not-saved', error);
    return false;
  }
  host.stall(drawFrom(state.diskStream, state.spec.machine.fsyncUs));
  const last = state.lastFlush?.config === state.disk.saved ? state.lastFlush : blankFlush(state);
  last.config = savedConfig(state, last);
  state.lastFlush = last;
  state.disk.saved = last.config;
  host.log('1:X * Sentinel new configuration saved on disk');
  return true;
}

/** Which commands are refused, in Redis's order (R-ROLE-1). */
import { needsNoAuth, refuseByLimits } from '../acl/access.ts';
import type { Permissions } from '../acl/user.ts';
import { notWhileSubscribed, unknownCommand } from '../commandErrors.ts';
import { errorReply, type Reply, type Request } from '../commands.ts';
import { isInSubscribedMode } from '../connection/session.ts';
import { requestWords } from '../requestWords.ts';
import { takesMemory } from './memory/memory.ts';
import { type Client, isReplica, type RedisState } from './state.ts';
import { refuseByVersion, refuseWords, refuseWordsByLimits } from './syntax/commandChecks.ts';
import type { CommandFlags } from './syntax/commandTable.ts';
import { flagsOf } from './syntax/requestFlags.ts';

export const NOAUTH = errorReply('NOAUTH Authentication required.');
export const NOREPLICAS = errorReply('NOREPLICAS Not enough good replicas to write.');
export const READONLY = errorReply("READONLY You can't write against a read only replica.");
export const LOADING = errorReply('LOADING Redis is loading the dataset in memory');
export const MASTERDOWN = errorReply(
  "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
);
export const OOM = errorReply("OOM command not allowed when used memory > 'maxmemory'.");
const MISCONF_RDB = errorReply(
  "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error.",
);
const MISCONF_AOF = errorReply('MISCONF Errors writing to the AOF file: No space left on device');

/** Returns the error with which the server refuses this command, or null if it executes it. */
export function refuse(
  state: RedisState,
  client: Client,
  request: Request,
  flags: CommandFlags,
): Reply | null {
  const kind = request.kind;
  const misfit = kind === 'UNKNOWN' ? refuseWords(request.words, state.traits) : null;
  if (misfit !== null) return misfit;
  if (flags.unknown) return unknownCommand(request);
  if (flags.versioned && 'isVersioned' in request) {
    const tooNew = refuseByVersion(requestWords(request), state.traits);
    if (tooNew !== null) return tooNew;
  }
  if (!client.authenticated && !flags.noAuth && !needsNoAuth(state.config)) return NOAUTH;
  const denial = client.limits === null ? null : refuseByUser(client.limits, request);
  if (denial !== null) return denial;
  if (state.isFull && takesMemory(state, client, request)) return OOM;
  const writes = flags.write || (kind === 'EXEC' && queueHasWrite(client));
  const refusal = writes ? refuseWrite(state) : kind === 'PING' ? writeDenial(state) : null;
  if (refusal !== null) return refusal;
  if (isInSubscribedMode(client) && !flags.pubsub) return notWhileSubscribed(request);
  if (!flags.stale && refusesStaleData(state)) return MASTERDOWN;
  if (state.load === null || flags.loading) return null;
  return state.load.oldData === 'served' && !flags.noAsyncLoading ? null : LOADING;
}

/**
 * Checks the user's ACL. Key patterns apply only to requests with real keys, since the built-in clients make
 * theirs up.
 */
export function refuseByUser(limits: readonly Permissions[], request: Request): Reply | null {
  const hasRealKeys = request.kind === 'UNKNOWN' || 'exactKeys' in request;
  return hasRealKeys ? refuseWordsByLimits(limits, requestWords(request)) : refuseByLimits(limits, request);
}

export function refuseWrite(state: RedisState): Reply | null {
  const denial = writeDenial(state);
  if (denial !== null) return denial;
  if (isReplica(state)) return state.config.replicaReadOnly ? READONLY : null;
  return lacksGoodReplicas(state) ? NOREPLICAS : null;
}

/** Why a server refuses writes, by the first word of its reply, with what decides it. */
export type WriteRefusal =
  | { readonly kind: 'MISCONF'; readonly failed: 'save' | 'aof' }
  | { readonly kind: 'OOM'; readonly maxmemoryBytes: number }
  | { readonly kind: 'READONLY'; readonly master: { readonly host: string; readonly port: number } }
  | {
      readonly kind: 'NOREPLICAS';
      readonly good: number;
      readonly needed: number;
      readonly maxLagSec: number;
    }
  | { readonly kind: 'LOADING'; readonly sinceUs: number };

/** The reason for a refusal, for explanations. Null if the server accepts writes. */
export function whyWritesRefused(state: RedisState): WriteRefusal | null {
  const { config, goodReplicas, load } = state;
  if (state.isFull) return { kind: 'OOM', maxmemoryBytes: config.maxmemoryBytes };
  switch (refuseWrite(state)) {
    case MISCONF_RDB:
      return { kind: 'MISCONF', failed: 'save' };
    case MISCONF_AOF:
      return { kind: 'MISCONF', failed: 'aof' };
    case READONLY:
      return { kind: 'READONLY', master: config.replicaof! };
    case NOREPLICAS: {
      const { minReplicasToWrite: needed, minReplicasMaxLagSec: maxLagSec } = config;
      return { kind: 'NOREPLICAS', good: goodReplicas, needed, maxLagSec };
    }
    default:
      return load === null ? null : { kind: 'LOADING', sinceUs: load.startedUs };
  }
}

/** Returns the MISCONF error if the last RDB save or AOF write has failed (R-RDB-3, R-AOF-5). */
export function writeDenial(state: RedisState): Reply | null {
  const { config, persistence } = state;
  if (!persistence.lastSaveOk && config.stopWritesOnBgsaveError && config.save.length > 0) return MISCONF_RDB;
  return persistence.aofWriteOk || persistence.aof === 'off' ? null : MISCONF_AOF;
}

/**
 * True if min-replicas-to-write refuses a write (R-MINREP-3). The check precedes the write (R-MINREP-5), and uses the
 * last count of good replicas and this server's own options (R-MINREP-9).
 */
function lacksGoodReplicas(state: RedisState): boolean {
  const { minReplicasToWrite, minReplicasMaxLagSec } = state.config;
  return minReplicasToWrite > 0 && minReplicasMaxLagSec > 0 && state.goodReplicas < minReplicasToWrite;
}

/** True for a replica that has lost its master and must not serve stale data (R-ROLE-4). */
export function refusesStaleData(state: RedisState): boolean {
  return !state.config.replicaServeStaleData && isReplica(state) && state.link.phase !== 'connected';
}

function queueHasWrite(client: Client): boolean {
  return client.queued?.some((request) => flagsOf(request).write) ?? false;
}

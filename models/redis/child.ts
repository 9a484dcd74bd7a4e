/** The child process that writes an RDB or rewrites the AOF: one at a time (R-FULL-3). */

import type { Snapshot } from '../commands.ts';
import type { Host } from '../process.ts';
import { savedRdbFormat } from '../serverTraits.ts';
import { durationUs, stall, unixSeconds } from './clock.ts';
import { tellCopied } from './copyOnWrite.ts';
import { takeSnapshot } from './keyspace.ts';
import { childPid, log, logChild } from './log.ts';
import { memoryBytes } from './memory/keyMemory.ts';
import { dropBufferedWrites, installRewrite, waitForRewrite } from './persistence/aof.ts';
import { fitsOnDisk } from './persistence/diskAccount.ts';
import type { Child } from './persistence/persistenceState.ts';
import { createTransfer } from './replication/rdbTransfer.ts';
import { writeRdb } from './spec.ts';
import { isReplica, type RedisState } from './state.ts';

const GIB = 1_073_741_824;
/** After this many failures in a row a rewrite waits before it is tried again. */
const REWRITE_TRIES = 3;
const REWRITE_PAUSE_US = 60_000_000;

/** Starts a child on the data set of this instant; the fork itself stops the server for a moment. */
export function forkChild(state: RedisState, host: Host, kind: Child['kind'], forSync: boolean): Child {
  const { machine, keyspace } = state;
  const snapshot = takeSnapshot(keyspace);
  const forkUs = Math.round((machine.forkUsPerGiB * memoryBytes(keyspace, state.limits?.keyLayout)) / GIB);
  stall(state, host, Math.max(forkUs, machine.forkMinUs));
  const startUs = host.nowUs + childOverheadUs(state, kind);
  const child: Child = {
    kind,
    forSync,
    snapshot,
    repl: replicationInfo(state),
    doneUs: startUs + durationUs(snapshot.rdbBytes, machine.rdbBytesPerSecond),
    killed: false,
    sent: false,
    dirtyAtFork: state.persistence.dirty,
    aofCommandsAtFork: state.disk.aof?.commands.length ?? 0,
  };
  if (kind === 'rdb-socket')
    child.transfer = createTransfer(snapshot.rdbBytes, machine.rdbBytesPerSecond, startUs);
  state.forks++;
  state.child = child;
  state.rescheduleNeeded = true;
  return child;
}

/** The time that a child needs besides writing: for its start, or the fsync of its file. */
function childOverheadUs(state: RedisState, kind: Child['kind']): number {
  return kind === 'rdb-socket' ? 2 * state.machine.forkMinUs : state.machine.fsyncUs.max;
}

/** The replication ID and offset to store in an RDB. Null if the server has no valid ones (R-RST-1). */
export function replicationInfo(state: RedisState): { replId: string; offset: number } | null {
  const known = isReplica(state)
    ? state.link.phase === 'connected' || state.link.cached !== null
    : state.backlog !== null;
  return known ? { replId: state.replId, offset: state.offset } : null;
}

/** BGSAVE. */
export function startBackgroundSave(state: RedisState, host: Host): void {
  state.persistence.lastSaveTrySec = unixSeconds(host);
  forkChild(state, host, 'rdb-disk', false);
  log(state, host, `* Background saving started by pid ${childPid(state)}`);
}

/** BGREWRITEAOF, also the one after a full sync (R-AOF-6). */
export function startRewrite(state: RedisState, host: Host): void {
  state.persistence.rewriteScheduled = false;
  forkChild(state, host, 'aof', false);
  log(state, host, `* Background append only file rewriting started by pid ${childPid(state)}`);
}

/** Takes the result of a child that has exited. True when it succeeded. */
export function reapChild(state: RedisState, host: Host, child: Child): boolean {
  state.child = null;
  state.rescheduleNeeded = true;
  if (child.killed) return false;
  if (child.kind === 'rdb-socket') {
    log(state, host, '* Background RDB transfer terminated with success');
    return true;
  }
  if (!fitsOnDisk(state, host, child.snapshot.rdbBytes)) {
    childFailed(state, host, child);
    return false;
  }
  if (child.kind === 'aof') {
    if (host.isLogRead) tellCopied(state, host, child);
    state.persistence.rewriteFailures = 0;
    state.persistence.rewriteNotBeforeUs = 0;
    state.counts.rewrites++;
    installRewrite(state, child.snapshot, child.aofCommandsAtFork);
    log(state, host, '* Background AOF rewrite terminated with success');
    log(state, host, '* Background AOF rewrite finished successfully');
  } else {
    logChild(state, host, '* DB saved on disk');
    if (host.isLogRead) tellCopied(state, host, child);
    log(state, host, '* Background saving terminated with success');
    recordSave(state, host, child.snapshot, child.repl, child.dirtyAtFork);
    state.counts.saves++;
  }
  return true;
}

function childFailed(state: RedisState, host: Host, child: Child): void {
  const persistence = state.persistence;
  if (child.kind === 'rdb-disk') {
    persistence.lastSaveOk = false;
  } else {
    persistence.rewriteFailures++;
    if (persistence.rewriteFailures >= REWRITE_TRIES)
      persistence.rewriteNotBeforeUs = host.nowUs + REWRITE_PAUSE_US;
    if (persistence.aof === 'wait-rewrite') {
      persistence.rewriteScheduled = true;
      dropBufferedWrites(state);
    }
  }
  const isAof = child.kind === 'aof';
  if (!isAof) logChild(state, host, '# Write error saving DB on disk: No space left on device');
  log(state, host, isAof ? '# Background AOF rewrite terminated with error' : '# Background saving error');
  host.announce('disk-error', isAof ? 'AOF rewrite failed' : 'Background saving error');
}

/** Completes a save: the snapshot replaces `dump.rdb`. */
export function recordSave(
  state: RedisState,
  host: Host,
  snapshot: Snapshot,
  repl: { replId: string; offset: number } | null,
  dirtyAtFork: number,
): void {
  const persistence = state.persistence;
  writeRdb(state.disk, { snapshot, repl, format: savedRdbFormat(state.traits) });
  persistence.dirty -= dirtyAtFork;
  persistence.lastSaveSec = unixSeconds(host);
  persistence.lastSaveOk = true;
  host.announce('saved-rdb', '');
}

/**
 * Kills the child with SIGUSR1. The next serverCron reaps an RDB child, and drops the replicas that wait for
 * it (R-FULL-6).
 */
export function killChild(state: RedisState, host: Host): void {
  const { child } = state;
  if (child === null) return;
  if (child.kind === 'aof') {
    state.child = null;
    return;
  }
  child.killed = true;
  child.doneUs = Math.min(child.doneUs, host.nowUs);
  child.sent = true;
  state.rescheduleNeeded = true;
}

/**
 * Starts or schedules the rewrite that turns the AOF on. The old AOF stays the durable one until it is done
 * (R-AOF-6).
 */
export function beginInitialRewrite(state: RedisState, host: Host): void {
  waitForRewrite(state);
  if (state.child === null) startRewrite(state, host);
  else state.persistence.rewriteScheduled = true;
}

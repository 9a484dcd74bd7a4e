/** The master side of a full synchronisation (R-FULL-1 to R-FULL-9). */

import type { Host } from '../../process.ts';
import { forkChild, killChild, reapChild } from '../child.ts';
import { unixSeconds } from '../clock.ts';
import { tellCopied } from '../copyOnWrite.ts';
import { childPid, log, replicaName } from '../log.ts';
import type { Child } from '../persistence/persistenceState.ts';
import type { RedisState, Replica } from '../state.ts';
import { beginStep, createTransfer, endStep, isStalled } from './rdbTransfer.ts';
import { dropReplica, putOnline } from './replicas.ts';
import { flushBehindRdb } from './streamFlow.ts';

/**
 * Starts a replica's full resync: it joins a running fork, starts one, or waits for replicationCron
 * (R-FULL-3).
 */
export function requestFullSync(state: RedisState, host: Host, replica: Replica): void {
  const child = state.child;
  if (child !== null) {
    if (child.kind === 'rdb-disk' && child.forSync) joinFork(state, host, replica);
    return;
  }
  const { replDisklessSync, replDisklessSyncDelaySec } = state.config;
  if (!replDisklessSync || replDisklessSyncDelaySec === 0) startSync(state, host);
  else log(state, host, '* Delay next BGSAVE for diskless SYNC');
}

/** A disk fork that another replica waits for serves this one too, from the same offset. */
function joinFork(state: RedisState, host: Host, replica: Replica): void {
  const other = state.replicas.find((candidate) => candidate.phase === 'wait-end');
  if (other === undefined) return;
  replica.buffer = other.buffer.slice();
  replica.bufferBytes = other.bufferBytes;
  enterFork(state, host, replica, other.syncOffset);
}

function enterFork(state: RedisState, host: Host, replica: Replica, offset: number): void {
  replica.phase = 'wait-end';
  replica.syncOffset = offset;
  state.selectNext = true;
  // R-DUAL-4: Valkey's first connection continues from the offset of the fork.
  if (replica.secondConnection === 'dual-channel') state.syncPartialOk++;
  host.send(replica.connection, { kind: 'fullresync', replId: state.replId, offset });
}

/**
 * Starts the fork for the waiting replicas, if it is due. The diskless delay counts from the last input of
 * the one that has waited longest.
 */
export function startPendingSync(state: RedisState, host: Host): void {
  if (state.child !== null) return;
  const { replDisklessSync, replDisklessSyncDelaySec, replDisklessSyncMaxReplicas } = state.config;
  const now = unixSeconds(host);
  let waiting = 0;
  let longestSec = -1;
  for (const replica of state.replicas) {
    if (replica.phase !== 'wait-start') continue;
    waiting++;
    longestSec = Math.max(longestSec, now - replica.lastInputSec);
  }
  if (waiting === 0) return;
  const full = replDisklessSyncMaxReplicas > 0 && waiting >= replDisklessSyncMaxReplicas;
  if (!replDisklessSync || full || longestSec >= replDisklessSyncDelaySec) startSync(state, host);
}

/**
 * The fork, to sockets or to disk (R-FULL-2): every waiting replica takes part, from the offset of this instant
 * (R-FULL-4).
 */
function startSync(state: RedisState, host: Host): void {
  const diskless = state.config.replDisklessSync;
  const offset = state.offset;
  log(state, host, `* Starting BGSAVE for SYNC with target: ${diskless ? 'replicas sockets' : 'disk'}`);
  host.announce('bgsave-for-sync', '');
  const child = forkChild(state, host, diskless ? 'rdb-socket' : 'rdb-disk', true);
  const begun = diskless ? 'Background RDB transfer' : 'Background saving';
  log(state, host, `* ${begun} started by pid ${childPid(state)}`);
  for (const replica of state.replicas) {
    if (replica.phase !== 'wait-start') continue;
    enterFork(state, host, replica, offset);
    if (diskless) beginRdb(state, host, replica, child);
  }
  if (diskless) child.doneUs = beginStep(state, host, child.transfer!, replicasInFork(state));
}

function beginRdb(state: RedisState, host: Host, replica: Replica, { kind, snapshot }: Child): void {
  const eofMarked = kind === 'rdb-socket';
  const totalBytes = eofMarked ? 0 : snapshot.rdbBytes;
  host.send(replica.connection, {
    kind: 'rdb-begin',
    eofMarked,
    totalBytes,
    snapshot,
    format: state.traits.rdb?.sends,
  });
}

/**
 * Sends a newline in place of the bytes of a transfer step. The model sends the content with the last byte.
 */
function signalProgress(host: Host, replica: Replica): void {
  host.send(replica.connection, { kind: 'newline' });
}

function replicasInFork({ replicas }: RedisState): Replica[] {
  return replicas.filter(({ phase }) => phase === 'wait-end');
}

/** A step of a socket child's transfer is over (R-FULL-12). */
export function continueSocketTransfer(state: RedisState, host: Host, child: Child): void {
  const receivers = replicasInFork(state);
  if (endStep(state, host, child.transfer!, receivers)) endSocketTransfer(state, host, child);
  else if (receivers.length > 0) {
    child.doneUs = beginStep(state, host, child.transfer!, receivers);
    if (!isStalled(child.transfer)) for (const replica of receivers) signalProgress(host, replica);
  } else {
    log(state, host, '# Diskless rdb transfer, last replica dropped, killing fork child.');
    killChild(state, host);
  }
}

function endSocketTransfer(state: RedisState, host: Host, child: Child): void {
  child.sent = true;
  if (host.isLogRead) tellCopied(state, host, child);
  const message = { kind: 'rdb-end', snapshot: child.snapshot, format: state.traits.rdb?.sends } as const;
  for (const replica of replicasInFork(state)) host.send(replica.connection, message);
}

/** The child is reaped: at a tick, or at the first ACK after a socket transfer (R-FULL-9). */
export function finishChild(state: RedisState, host: Host, child: Child): void {
  const ok = reapChild(state, host, child);
  if (child.forSync) {
    for (const replica of state.replicas.slice()) {
      if (replica.phase === 'wait-end') finishReplica(state, host, child, replica, ok);
    }
  }
  startPendingSync(state, host);
}

/**
 * Continues a replica's resync after its child has exited. If the child failed, the replica is disconnected
 * (R-FULL-6).
 */
function finishReplica(state: RedisState, host: Host, child: Child, replica: Replica, ok: boolean): void {
  if (!ok) {
    dropReplica(state, host, replica, 'save-failed');
  } else if (child.kind === 'rdb-socket') {
    const name = replicaName(replica);
    log(
      state,
      host,
      `* Streamed RDB transfer with replica ${name} succeeded (socket). Waiting for REPLCONF ACK from slave to enable streaming`,
    );
    replica.heldUntilAck = true;
    if (replica.secondConnection === 'dual-channel') {
      replica.phase = 'wait-load';
      return;
    }
    log(state, host, `* Synchronization with replica ${name} succeeded`);
    putOnline(state, host, replica);
  } else {
    replica.phase = 'send-bulk';
    replica.transfer = createTransfer(child.snapshot.rdbBytes, state.machine.linkBytesPerSecond, host.nowUs);
    replica.bulkEndUs = beginStep(state, host, replica.transfer, [replica]);
    replica.bulk = child.snapshot;
    beginRdb(state, host, replica, child);
  }
}

/** Disk-based transfers. With the last byte the replica is online, before it has loaded (R-FULL-9). */
export function continueDiskTransfers(state: RedisState, host: Host): void {
  for (const replica of state.replicas) {
    if (replica.phase !== 'send-bulk' || replica.bulkEndUs > host.nowUs) continue;
    if (!endStep(state, host, replica.transfer!, [replica])) {
      replica.bulkEndUs = beginStep(state, host, replica.transfer!, [replica]);
      if (!isStalled(replica.transfer)) signalProgress(host, replica);
      continue;
    }
    host.send(replica.connection, {
      kind: 'rdb-end',
      snapshot: replica.bulk!,
      format: state.traits.rdb?.sends,
    });
    replica.bulk = null;
    replica.transfer = undefined;
    replica.bulkEndUs = Number.POSITIVE_INFINITY;
    putOnline(state, host, replica);
    flushBehindRdb(state, host, replica);
    log(state, host, `* Synchronization with replica ${replicaName(replica)} succeeded`);
  }
}

/** The append-only file: what is written when, and the rewrite that follows a full sync (R-AOF-2 to R-AOF-10). */

import type { Snapshot, StreamCommand } from '../../commands.ts';
import { objectList } from '../../objectList.ts';
import type { Host } from '../../process.ts';
import { savedRdbFormat } from '../../serverTraits.ts';
import { commandBytes } from '../bytes.ts';
import { fsync } from '../clock.ts';
import { log } from '../log.ts';
import type { AofFiles } from '../spec.ts';
import type { RedisState } from '../state.ts';
import { aofRewriteSize, fitsOnDisk } from './diskAccount.ts';

/** An AOF that holds nothing but a base. */
export function createAof({ config, traits }: RedisState, base: Snapshot): AofFiles {
  const format = config.unmodelled['aof-use-rdb-preamble'] === 'no' ? undefined : savedRdbFormat(traits);
  return { base, format, commands: objectList(), writtenWallUs: [], commandBytes: 0 };
}

/** True until the first rewrite (R-AOF-6), and after the files were deleted (R-AOF-10). Only the writes during a rewrite are then kept. */
const needsRewrite = ({ persistence, disk }: RedisState): boolean =>
  persistence.aof === 'wait-rewrite' || (persistence.aof === 'on' && disk.aof === null);

/** Writes one command before its reply leaves (R-AOF-2). */
export function appendToAof(state: RedisState, host: Host, command: StreamCommand, bytes: number): void {
  const persistence = state.persistence;
  if (persistence.aof === 'off' || (needsRewrite(state) && state.child?.kind !== 'aof')) return;
  if (!persistence.aofWriteOk || !fitsOnDisk(state, host, bytes)) {
    refuseAofWrite(state, host, command);
    return;
  }
  writeCommand(state, host, command, bytes);
  // A transaction is synced once, at its end.
  if (state.config.appendfsync === 'always' && state.batch === null) fsync(state, host);
}

function writeCommand(state: RedisState, host: Host, command: StreamCommand, bytes: number): void {
  const { persistence, disk } = state;
  disk.wallOffsetUs = host.wallUs - host.nowUs;
  disk.appendfsync = state.config.appendfsync;
  if (needsRewrite(state)) {
    persistence.aofPending.push(command);
    persistence.aofPendingWallUs.push(host.wallUs);
    return;
  }
  const aof = disk.aof!;
  aof.commands.push(command);
  aof.writtenWallUs.push(host.wallUs);
  aof.commandBytes += bytes;
  if (aof.commandBytes >= persistence.aofRewriteAtBytes) state.rescheduleNeeded = true;
}

/**
 * Handles a failed AOF write: keeps the command for a retry, and exits with `appendfsync always` (R-AOF-5).
 */
function refuseAofWrite(state: RedisState, host: Host, command: StreamCommand): void {
  const persistence = state.persistence;
  if (persistence.aofWriteOk) {
    log(state, host, '# Error writing to the AOF file: No space left on device');
    host.announce('disk-error', 'Error writing to the AOF file: No space left on device');
  }
  persistence.aofWriteOk = false;
  state.rescheduleNeeded = true;
  persistence.aofUnwritten.push(command);
  if (state.config.appendfsync === 'always') {
    state.exited = true;
    host.exit(1);
  }
}

/**
 * Retries the failed AOF writes. With nothing to write, the error state stays, as in `flushAppendOnlyFile`.
 */
export function retryAofWrite(state: RedisState, host: Host): void {
  const persistence = state.persistence;
  const [next] = persistence.aofUnwritten;
  if (next === undefined || !fitsOnDisk(state, host, commandBytes(next))) return;
  persistence.aofWriteOk = true;
  for (const command of persistence.aofUnwritten) writeCommand(state, host, command, commandBytes(command));
  persistence.aofUnwritten = [];
}

/** Flush and fsync at shutdown: everything written is safe. */
export function syncAof(state: RedisState, host: Host): void {
  if (state.persistence.aof === 'off') return;
  retryAofWrite(state, host);
  fsync(state, host);
  state.disk.aof?.writtenWallUs.fill(Number.NEGATIVE_INFINITY);
}

/** The AOF is flushed, synced and closed, and its rewrite ended; its files stay (R-FULL-8, R-AOF-6). */
export function stopAof(state: RedisState, host: Host): void {
  const { persistence } = state;
  if (persistence.aof === 'off') return;
  syncAof(state, host);
  persistence.aof = 'off';
  persistence.rewriteScheduled = false;
  dropRewrite(state);
}

/**
 * Turns the AOF on, pending a rewrite. Until that is done, commands go to a file that the manifest does not
 * list (R-AOF-6).
 */
export function waitForRewrite(state: RedisState): void {
  state.persistence.aof = 'wait-rewrite';
  state.persistence.aofWriteOk = true;
  // A rewrite that is already running has not buffered the writes since its fork, so it cannot be used.
  dropRewrite(state);
}

function dropRewrite(state: RedisState): void {
  if (state.child?.kind === 'aof') state.child = null;
  dropBufferedWrites(state);
}

/** Discards the writes that were buffered for a rewrite that has failed or was cancelled. */
export function dropBufferedWrites({ persistence }: RedisState): void {
  persistence.aofPending = [];
  persistence.aofPendingWallUs = [];
  persistence.aofUnwritten = [];
}

/** A rewrite is done: its base replaces the old one, followed by the commands since the fork. */
export function installRewrite(state: RedisState, base: Snapshot, commandsAtFork: number): void {
  const { persistence, disk } = state;
  if (needsRewrite(state)) {
    disk.aof = createAof(state, base);
    disk.aof.commands = persistence.aofPending;
    disk.aof.writtenWallUs = persistence.aofPendingWallUs;
    persistence.aofPending = [];
    persistence.aofPendingWallUs = [];
    persistence.aof = 'on';
  } else if (persistence.aof === 'on' && disk.aof !== null) {
    const since = disk.aof;
    disk.aof = createAof(state, base);
    disk.aof.commands = since.commands.slice(commandsAtFork);
    disk.aof.writtenWallUs = since.writtenWallUs.slice(commandsAtFork);
  }
  countCommandBytes(state);
  setRewriteMark(state);
}

function countCommandBytes(state: RedisState): void {
  const aof = state.disk.aof;
  if (aof === null) return;
  aof.commandBytes = 0;
  for (const command of aof.commands) aof.commandBytes += commandBytes(command);
}

/** Computes the size of the AOF's tail at which an automatic rewrite starts (R-AOF-9). */
export function setRewriteMark(state: RedisState): void {
  const { config, persistence, disk } = state;
  persistence.aofRewriteAtBytes = Number.POSITIVE_INFINITY;
  if (disk.aof === null) return;
  const base = Math.max(disk.aof.base.rdbBytes, 1);
  persistence.aofRewriteAtBytes = Math.max(aofRewriteSize(config, base) - base, 1);
}

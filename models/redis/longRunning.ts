/** Constructs what days of uptime leave behind on a server: complete files, and under a load a full backlog. */

import type { Snapshot } from '../commands.ts';
import type { Host } from '../process.ts';
import { savedRdbFormat } from '../serverTraits.ts';
import { bulkItem } from './bytes.ts';
import { replicationInfo } from './child.ts';
import { unixSeconds } from './clock.ts';
import { defaultRedisConfig, type RedisConfig } from './config/config.ts';
import { applyBulk, rdbBytes, takeSnapshot, writesIn } from './keyspace.ts';
import { installRewrite } from './persistence/aof.ts';
import { aofRewriteSize, fitsOnDisk } from './persistence/diskAccount.ts';
import { appendToBacklog, createBacklog } from './replication/backlog.ts';
import type { RedisState } from './state.ts';

/** From the end of one automatic save to the start of the next, with a write every `writeMs` (R-RDB-1). */
export function snapshotIntervalMs({ save }: Pick<RedisConfig, 'save'>, writeMs: number, saveMs = 0): number {
  return Math.min(
    ...save.map(({ seconds, changes }) => Math.max(1000 * seconds, changes * writeMs - saveMs)),
  );
}

/**
 * The most bytes behind an AOF's base before it is rewritten. Without automatic rewrites, an operator is
 * assumed to rewrite it as often as the defaults would.
 */
export function maxAofTailBytes(config: RedisConfig, baseBytes: number): number {
  const rule = config.autoAofRewritePercentage === 0 ? defaultRedisConfig() : config;
  return aofRewriteSize(rule, baseBytes) - baseBytes;
}

/** Ends the first AOF rewrite, and writes the snapshot that the save points ask for. A file that does not fit is left out. */
export function completeFiles(state: RedisState, host: Host): void {
  const { config, persistence, disk } = state;
  const snapshot = takeSnapshot(state.keyspace);
  if (persistence.aof === 'wait-rewrite' && fitsOnDisk(state, host, snapshot.rdbBytes)) {
    if (state.child?.kind === 'aof') state.child = null;
    persistence.rewriteScheduled = false;
    installRewrite(state, snapshot, 0);
  }
  if (config.save.length > 0 && (disk.rdb !== null || fitsOnDisk(state, host, snapshot.rdbBytes)))
    disk.rdb = { snapshot, repl: replicationInfo(state), format: savedRdbFormat(state.traits) };
  persistence.lastSaveSec = unixSeconds(host);
}

export interface FileAges {
  readonly sinceSaveSec: number;
  /** The writes since the fork of the last snapshot. */
  readonly unsavedBytes: number;
  readonly aofTailBytes: number;
}

/**
 * Draws the ages of a server's files. `draw` returns a number in [0, 1): how much of the time until the next
 * save or rewrite has passed. Neither is due within `leadSec`.
 */
export function fileAgesOf(
  { config, keyspace, machine }: RedisState,
  loadBytesPerSecond: number,
  leadSec: number,
  draw: (file: 'rdb' | 'aof') => number,
): FileAges {
  const baseBytes = rdbBytes(keyspace);
  const saveSec = baseBytes / machine.rdbBytesPerSecond;
  const writeMs = 1_000_000 / writesIn({ kind: 'BULK', bytes: 1000 * loadBytesPerSecond }, keyspace);
  const saves = config.save.length > 0;
  const intervalSec = snapshotIntervalMs(config, writeMs, 1000 * saveSec) / 1000;
  const sinceSaveSec = saves ? draw('rdb') * Math.max(0, intervalSec - leadSec) : 0;
  // What is written during a rewrite is in the new tail from the start.
  const minTailBytes = saveSec * loadBytesPerSecond;
  const spanBytes = Math.max(
    0,
    maxAofTailBytes(config, baseBytes) - minTailBytes - leadSec * loadBytesPerSecond,
  );
  return {
    sinceSaveSec,
    unsavedBytes: saves ? Math.floor((saveSec + sinceSaveSec) * loadBytesPerSecond) : 0,
    aofTailBytes: config.appendonly ? Math.floor(minTailBytes + draw('aof') * spanBytes) : 0,
  };
}

/**
 * Advances the replication offset by `streamBytes` of earlier writes, which fill the backlog. `losableBytes` of them
 * count towards the lost load. Both must be the same for a master and its replicas.
 */
export function addEarlierWrites(state: RedisState, streamBytes: number, losableBytes: number): void {
  applyBulk(state.keyspace, losableBytes);
  if (state.backlog === null) return;
  const sizeBytes = state.config.replBacklogSizeBytes;
  state.offset += streamBytes;
  for (const replica of state.replicas) replica.ackOffset += streamBytes;
  state.backlog = createBacklog(state.offset - sizeBytes + 1);
  appendToBacklog(state.backlog, bulkItem(sizeBytes));
}

function snapshotBefore({ keyspace }: RedisState, writtenBytes: number): Snapshot {
  applyBulk(keyspace, -writtenBytes);
  const snapshot = takeSnapshot(keyspace);
  applyBulk(keyspace, writtenBytes);
  return snapshot;
}

/** Replaces complete files by older ones. They have these ages when the load starts, after `idleSec`. */
export function ageFiles(state: RedisState, host: Host, ages: FileAges, idleSec: number): void {
  const { config, disk, persistence, keyspace } = state;
  const { sinceSaveSec, unsavedBytes, aofTailBytes } = ages;
  if (config.save.length > 0 && disk.rdb !== null) {
    const repl = replicationInfo(state);
    disk.rdb = {
      ...disk.rdb,
      snapshot: snapshotBefore(state, unsavedBytes),
      repl: repl && { replId: repl.replId, offset: repl.offset - unsavedBytes },
    };
    persistence.dirty = writesIn({ kind: 'BULK', bytes: unsavedBytes }, keyspace);
    persistence.lastSaveSec = unixSeconds(host) + Math.ceil(idleSec - sinceSaveSec);
  }
  if (persistence.aof !== 'on') return;
  const tailBytes = fitsOnDisk(state, host, aofTailBytes) ? aofTailBytes : 0;
  disk.aof = {
    format: disk.aof?.format,
    base: snapshotBefore(state, tailBytes),
    commands: [{ kind: 'BULK', bytes: tailBytes }],
    writtenWallUs: [Number.NEGATIVE_INFINITY],
    commandBytes: tailBytes,
  };
}

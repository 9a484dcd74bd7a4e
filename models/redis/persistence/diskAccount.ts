/** The files in a server's data folder, and whether more fits. */
import type { Host } from '../../process.ts';
import type { RedisConfig } from '../config/config.ts';
import type { RedisState } from '../state.ts';

/** In bytes. */
export interface DiskAccount {
  readonly snapshot: number;
  readonly aof: number;
  /** A new snapshot or AOF base, which replaces the old one only when it is complete. */
  readonly temporary: number;
}

export function diskBytes({ snapshot, aof, temporary }: DiskAccount): number {
  return snapshot + aof + temporary;
}

function diskAccountOf({ disk: { rdb, aof } }: RedisState, temporary: number): DiskAccount {
  return {
    snapshot: rdb?.snapshot.rdbBytes ?? 0,
    aof: aof === null ? 0 : aof.base.rdbBytes + aof.commandBytes,
    temporary,
  };
}

/** The disk space in use, counting the file that a child is writing at its full size. */
export function usedDiskBytes(state: RedisState): number {
  const { child } = state;
  return diskBytes(
    diskAccountOf(state, child === null || child.kind === 'rdb-socket' ? 0 : child.snapshot.rdbBytes),
  );
}

/** Whether so many bytes can be written beside the complete files. */
export function fitsOnDisk(state: RedisState, host: Host, bytes: number): boolean {
  const limitBytes = state.limits?.diskBytes;
  return (
    host.diskWritable() && (limitBytes === undefined || diskBytes(diskAccountOf(state, bytes)) <= limitBytes)
  );
}

/** The size at which an AOF with this base is rewritten (R-AOF-9). */
export function aofRewriteSize(config: RedisConfig, baseBytes: number): number {
  if (config.autoAofRewritePercentage === 0) return Number.POSITIVE_INFINITY;
  return Math.max(
    config.autoAofRewriteMinSizeBytes + 1,
    Math.ceil(baseBytes + (baseBytes * config.autoAofRewritePercentage) / 100),
  );
}

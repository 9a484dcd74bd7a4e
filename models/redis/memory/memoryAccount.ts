/** The memory of a server, by part. INFO, the container's limit and the forecasts of `check` add up the same parts. */
import type { Host } from '../../process.ts';
import type { ServerTraits } from '../../serverTraits.ts';
import { copiedBytes } from '../copyOnWrite.ts';
import { usedDiskBytes } from '../persistence/diskAccount.ts';
import { outputBufferBytes } from '../replication/streamFlow.ts';
import type { RedisState } from '../state.ts';
import { dataMemory } from './keyMemory.ts';
import { backlogMemory } from './memory.ts';

/** In bytes. Only `data` and `backlog` count towards `maxmemory`. */
export interface MemoryAccount {
  readonly data: number;
  readonly backlog: number;
  /** The stream that waits for replicas, or on a replica for the end of its full resync. */
  readonly buffers?: number;
  /** The new data, which `swapdb` loads beside the old. */
  readonly secondCopy?: number;
  readonly copyOnWrite?: number;
  /** The data files, if their folder is in memory. */
  readonly files?: number;
}

/** The resident memory beyond `used_memory`, of an empty Redis 7.0.15. */
export const RSS_OVERHEAD_BYTES = 6_046_400;
const KILLED_STATUS = 137;

/** `used_memory`. */
export function usedMemory({ data, backlog, buffers = 0, secondCopy = 0 }: MemoryAccount): number {
  return data + backlog + buffers + secondCopy;
}

/** What the kernel charges to the container, and cannot reclaim. */
export function chargedMemory(account: MemoryAccount): number {
  return usedMemory(account) + RSS_OVERHEAD_BYTES + (account.copyOnWrite ?? 0) + (account.files ?? 0);
}

/**
 * The memory of the replicas' output buffers. Since 7.0, they and the backlog share one copy of the stream.
 */
export function outputMemory(
  traits: ServerTraits,
  unsentBytes: readonly number[],
  backlogBytes: number,
): number {
  return traits.copiesStreamPerReplica
    ? unsentBytes.reduce((sum, bytes) => sum + bytes, 0)
    : Math.max(backlogBytes, ...unsentBytes) - backlogBytes;
}

function unreadBytes({ link }: RedisState): number {
  let bytes = 0;
  for (const message of link.unread)
    if (message.kind === 'stream') for (const item of message.items) bytes += item.bytes;
  return bytes;
}

/** The server's memory by part. The data of a load in progress counts in full. */
export function memoryAccountOf(state: RedisState): Required<MemoryAccount> {
  const { keyspace, traits, replicas, load, child, limits } = state;
  const backlog = backlogMemory(state);
  return {
    data: dataMemory(
      load === null || load.oldData !== undefined ? keyspace : load.snapshot,
      limits?.keyLayout,
    ),
    backlog,
    buffers: outputMemory(traits, replicas.map(outputBufferBytes), backlog) + unreadBytes(state),
    secondCopy: load?.oldData === undefined ? 0 : dataMemory(load.snapshot, limits?.keyLayout),
    copyOnWrite: child === null ? 0 : copiedBytes(state, child),
    files: limits?.dataFolder === undefined ? 0 : usedDiskBytes(state),
  };
}

export function containerMemory(state: RedisState): number {
  return chargedMemory(memoryAccountOf(state));
}

/** Returns true if the kernel has killed the server. */
export function killIfOverLimit(state: RedisState, host: Host, limitBytes: number): boolean {
  const bytes = containerMemory(state);
  if (bytes <= limitBytes) return false;
  host.announce('oom-killed', `${bytes} bytes`);
  state.exited = true;
  host.exit(KILLED_STATUS);
  return true;
}

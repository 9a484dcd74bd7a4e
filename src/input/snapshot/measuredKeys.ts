/** What the INFO of a running cluster says about its keys. */
import { EMPTY_SERVER_BYTES } from '../../../models/redis/memory/keyMemory.ts';
import type { DataWorkload } from '../../domain/deployment/deployment.ts';
import { type Fields, type NodeState, numberedLines, numberIn } from '../../domain/liveState/liveState.ts';

export const keyCountIn = (info: Fields, field: 'keys' | 'expires' = 'keys'): number =>
  numberedLines(info, 'db').reduce((sum, db) => sum + (numberIn(db, field) ?? 0), 0);

export const datasetBytesIn = (info: Fields): number | null =>
  numberIn(info, 'used_memory_dataset') ?? numberIn(info, 'used_memory');

/** The INFO of the master with the most data, or of any server if there is no master. Undefined without keys. */
export function largestInfoOf(nodes: readonly NodeState[]): Fields | undefined {
  const servers = nodes.map(({ info }) => info).filter(({ role }) => role !== undefined);
  const masters = servers.filter(({ role }) => role === 'master');
  return (masters.length > 0 ? masters : servers)
    .filter((info) => keyCountIn(info) > 0 && datasetBytesIn(info) !== null)
    .sort((a, b) => datasetBytesIn(b)! - datasetBytesIn(a)!)[0];
}

/** The simulation adds these itself. */
const BUFFER_FIELDS = ['mem_replication_backlog', 'mem_clients_slaves', 'mem_aof_buffer'];
/** Below this, the memory of an idle server outweighs that of its keys. */
const MIN_MEASURED_BYTES = 4 * EMPTY_SERVER_BYTES;

export function measuredKeysOf(
  nodes: readonly NodeState[],
): Pick<DataWorkload, 'keyMemoryBytes' | 'expiringPercent'> {
  const info = largestInfoOf(nodes);
  if (info === undefined) return {};
  const keys = keyCountIn(info);
  const buffers = BUFFER_FIELDS.reduce((sum, field) => sum + (numberIn(info, field) ?? 0), 0);
  const bytes = (numberIn(info, 'used_memory') ?? 0) - buffers - EMPTY_SERVER_BYTES;
  return {
    expiringPercent: Math.min(100, Math.round((1000 * keyCountIn(info, 'expires')) / keys) / 10),
    ...(bytes >= MIN_MEASURED_BYTES && { keyMemoryBytes: Math.max(1, Math.round(bytes / keys)) }),
  };
}

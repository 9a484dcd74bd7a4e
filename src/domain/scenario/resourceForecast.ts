/** Computes a server's accounts of memory and disk for the time when its backlog and its AOF are full, which can take days. */

import { copiedBytesAfter } from '../../../models/redis/copyOnWrite.ts';
import { writesIn } from '../../../models/redis/keyspace.ts';
import { dataMemory } from '../../../models/redis/memory/keyMemory.ts';
import { backlogMemory } from '../../../models/redis/memory/memory.ts';
import { type MemoryAccount, outputMemory } from '../../../models/redis/memory/memoryAccount.ts';
import {
  aofRewriteSize,
  type DiskAccount,
  diskBytes,
} from '../../../models/redis/persistence/diskAccount.ts';
import { createBacklog } from '../../../models/redis/replication/backlog.ts';
import { replicaOutputLimit } from '../../../models/redis/replication/replicas.ts';
import { SECOND_US } from '../../util/time.ts';
import type { RedisNode } from '../deployment/deployment.ts';
import { replicationRootsOf } from '../deployment/replicationRoots.ts';
import { serverTraitsOf } from '../deployment/versions/versions.ts';
import { keyLayoutOf, keyMemoryOf } from './keyLayout.ts';
import type { Scenario } from './scenario.ts';
import { fullSyncPhasesOf, initialSnapshotOf, serverMachineOf } from './snapshotCosts.ts';

export type MemoryPhase = 'steady' | 'saving' | 'fork' | 'resync' | 'swapdb' | 'stalled';

export interface ResourceForecast {
  /** Only the phases that the server can be in. */
  readonly memory: { readonly steady: MemoryAccount } & Partial<Record<MemoryPhase, MemoryAccount>>;
  /** At its peak. */
  readonly disk: DiskAccount;
}

/** The other servers of its group. */
export function peersOf({ deployment }: Scenario, { name }: RedisNode): RedisNode[] {
  const roots = replicationRootsOf(deployment);
  return deployment.redis.filter((each) => each.name !== name && roots.get(each.name) === roots.get(name));
}

export const mayBeMaster = ({ config }: RedisNode): boolean =>
  config.replicaof === null || config.replicaPriority > 0;

export function forecastResources(scenario: Scenario, node: RedisNode): ResourceForecast {
  const { config } = node;
  const traits = serverTraitsOf(node);
  const peers = peersOf(scenario, node);
  const isReplicated = peers.length > 0;
  const snapshot = initialSnapshotOf(scenario, config);
  const { forkUs, transferUs, loadUs } = fullSyncPhasesOf(scenario, config);
  const saveUs = (SECOND_US * snapshot.rdbBytes) / serverMachineOf(scenario).rdbBytesPerSecond;
  const writtenIn = (us: number) => ((scenario.workload?.loadBytesPerSecond ?? 0) * us) / SECOND_US;

  const swaps = isReplicated && config.replDisklessLoad === 'swapdb';
  const hasRdbFile = config.save.length > 0 || (isReplicated && !(swaps && config.replDisklessSync));
  const persists = config.appendonly || config.save.length > 0;
  const disk = {
    snapshot: hasRdbFile && (persists || !config.rdbDelSyncFiles) ? snapshot.rdbBytes : 0,
    aof: config.appendonly ? aofRewriteSize(config, snapshot.rdbBytes) + writtenIn(saveUs) : 0,
    temporary: hasRdbFile || persists ? snapshot.rdbBytes : 0,
  };

  const data = dataMemory(snapshot, keyLayoutOf(scenario, node));
  const full = isReplicated ? { ...createBacklog(0), histlen: config.replBacklogSizeBytes } : null;
  const backlog = backlogMemory({ config, traits, backlog: full });
  const steady = { data, backlog, files: node.dataFolder && Number.isFinite(disk.aof) ? diskBytes(disk) : 0 };
  const copiedIn = (us: number) =>
    copiedBytesAfter(writesIn({ kind: 'BULK', bytes: writtenIn(us) }, snapshot), snapshot, data, traits);
  const { hardBytes, softBytes, softSeconds } = replicaOutputLimit({ config, traits });
  const maxUnsentBytes = Math.min(
    hardBytes || Infinity,
    (softBytes || Infinity) + writtenIn(softSeconds * SECOND_US),
  );
  const bufferedIn = (us: number) =>
    outputMemory(
      traits,
      peers.map(() => Math.min(maxUnsentBytes, writtenIn(us))),
      backlog,
    );
  const memory = {
    steady,
    ...(persists && { saving: { ...steady, copyOnWrite: copiedIn(saveUs) } }),
    ...(swaps && { swapdb: { ...steady, secondCopy: data } }),
    ...(isReplicated &&
      mayBeMaster(node) && {
        fork: { ...steady, copyOnWrite: copiedIn(forkUs), buffers: bufferedIn(forkUs) },
        resync: { ...steady, buffers: bufferedIn(transferUs + loadUs) },
        stalled: { ...steady, buffers: bufferedIn(config.replTimeoutSec * SECOND_US) },
      }),
  };
  return { memory, disk };
}

export const withKeys = (scenario: Scenario, keys: number): Scenario => ({
  ...scenario,
  dataset: { ...scenario.dataset, keys },
});

/** The number of keys that `maxmemory` has room for beside a full backlog. */
export function capacityOf(scenario: Scenario, node: RedisNode): number {
  if (node.config.maxmemoryBytes === 0) return Infinity;
  const { data, backlog } = forecastResources(withKeys(scenario, 0), node).memory.steady;
  const roomBytes = node.config.maxmemoryBytes - data - backlog;
  return Math.max(0, Math.floor(roomBytes / keyMemoryOf(scenario, node)));
}

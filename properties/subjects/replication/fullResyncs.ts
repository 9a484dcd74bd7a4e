/** Property: a replica gets a full resync only when a partial resync is impossible. */

import type { RedisDisk } from '../../../models/redis/spec.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { traitsOf } from '../../../src/domain/deployment/versions/versions.ts';
import type { SimulationEvent } from '../../../src/engine/world.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { runningServers } from '../../world/clusterQueries.ts';

/**
 * The replication id that a master inherited at its promotion or restart, and the last offset under that id.
 */
interface PreviousHistory {
  readonly replId: string;
  readonly offset: number;
}

/** The checker's own record of a server's replication state since its last start. */
interface ReplicationRecord {
  isMaster: boolean;
  /**
   * True if its replication id and offset are valid for PSYNC: it was a master, was in sync with one, or
   * restored them at startup (R-RST-2).
   */
  hasPosition: boolean;
  former: PreviousHistory | null;
}

/**
 * Replication state after a start: restored from the RDB file (R-RST-2). With an AOF, neither id nor offset
 * is restored (R-AOF-7).
 */
function recordAtStart(isMaster: boolean, ignoresRdb: boolean, { rdb }: RedisDisk): ReplicationRecord {
  const repl = ignoresRdb ? null : (rdb?.repl ?? null);
  return { isMaster, hasPosition: isMaster || repl !== null, former: isMaster ? repl : null };
}

/** The reason why a partial resync is impossible (R-PSYNC-1). Null if it is possible. */
function fullResyncReason(
  replica: RedisState,
  master: RedisState,
  former: PreviousHistory | null,
): string | null {
  const isCurrentHistory = replica.replId === master.replId;
  const isPreviousHistory = replica.replId === former?.replId && replica.offset <= former.offset;
  if (!isCurrentHistory && !isPreviousHistory) return 'replication ID mismatch';
  // R-BKLG-1: only the bytes actually held in the backlog count.
  const backlogBytes = master.backlog === null ? Number.NEGATIVE_INFINITY : master.backlog.histlen;
  return replica.offset < master.offset - backlogBytes ? 'not in the backlog' : null;
}

function checkFullSync(scope: PropertyScope): void {
  const { cluster } = scope;
  const { processes } = cluster.world.state;
  const { redis } = cluster.scenario.deployment;
  const records: (ReplicationRecord | undefined)[] = [];
  for (const { process, state } of runningServers(cluster)) {
    const isMaster = state.config.replicaof === null;
    // The first sync may have ended before the checks begin.
    const hasPosition = isMaster || state.link.phase === 'connected';
    records[cluster.processByName.get(process.name)!] = { isMaster, hasPosition, former: null };
  }
  // R-BKLG-2: a master whose backlog has expired begins a new history.
  scope.on('full-resync-needed', (_, { process }) => {
    const record = records[process];
    if (record && (processes[process]!.state as RedisState).backlog === null) record.former = null;
  });
  const checkFullResync = ({ process, node }: SimulationEvent) => {
    const replica = processes[process]!.state as RedisState;
    const { connection, syncSent } = replica.link;
    const end = connection === null ? null : processes[process]!.ends[connection];
    const masterIndex = end?.peer.process ?? -1;
    const master = (processes[masterIndex]?.state ?? null) as RedisState | null;
    const masterRecord = records[masterIndex];
    // SYNC always requests a full resync (R-RSM-5).
    if (!records[process]?.hasPosition || syncSent || master === null || !masterRecord?.isMaster) return;
    if (master.load !== null || master.backlog === null) return;
    scope.markExercised();
    if (fullResyncReason(replica, master, masterRecord.former) !== null) return;
    scope.fail(
      `${node} started a full resync at ${replica.replId} ${replica.offset}, although ${processes[masterIndex]!.name} could serve a partial resync`,
    );
  };
  scope.on(
    ['ready', 'role-changed', 'partial-resync', 'full-resync-done', 'full-resync-started'],
    (_, raw) => {
      const { event, process, message } = raw;
      if (process >= redis.length) return;
      const { disk, state } = processes[process]!;
      if (event === 'ready') {
        const config = (disk as RedisDisk).config ?? redis[process]!.config;
        const isMaster = config.replicaof === null;
        const isForgetful = isMaster && traitsOf(redis[process]!.server).forgetsHistoryOnRestart === true;
        records[process] = recordAtStart(isMaster, config.appendonly || isForgetful, disk as RedisDisk);
        return;
      }
      const record = records[process];
      if (record === undefined) return;
      if (event === 'full-resync-started') {
        checkFullResync(raw);
        record.hasPosition = false;
      } else if (event !== 'role-changed') {
        record.hasPosition = true;
        record.former = null;
      } else if (message === 'master') {
        const { replId2: replId, offset, backlog } = state as RedisState;
        // R-BKLG-2: a master without a backlog discards the previous id and offset when its first replica
        // connects.
        const former = backlog === null ? null : { replId, offset };
        records[process] = { isMaster: true, hasPosition: true, former };
      } else {
        record.isMaster = false;
      }
    },
  );
}

export const fullSyncForAReason = defineProperty({
  name: 'full-sync-for-a-reason',
  statement:
    'A replica that knows its offset gets a full resync only if the master’s replication IDs or backlog do not cover it.',
  parameters: ['repl-backlog-size', 'appendonly'],
  formula:
    'a partial resync needs the master’s replication ID (or its previous ID, with offset ≤ offset at promotion), and replica offset ≥ master offset − bytes in the backlog',
  exercisedWhen:
    'a replica started a full resync from a master, and knew its offset from a lost link, a demotion or an RDB file',
  rules: [
    'R-PSYNC-1',
    'R-BKLG-1',
    'R-BKLG-2',
    'R-RSM-3',
    'R-CACHE-1',
    'R-DEMOTE-1',
    'R-PROMOTE-1',
    'R-RST-2',
    'R-RST-3',
  ],
  check: checkFullSync,
});

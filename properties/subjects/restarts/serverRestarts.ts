/** Properties of Redis server restarts: a server keeps its role and its persisted data. */

import type { RedisState } from '../../../models/redis/index.ts';
import type { Keyspace } from '../../../models/redis/keyspace.ts';
import type { ActionName } from '../../../src/domain/scenario/actionTable.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import type { Precondition } from '../../definition/precondition.ts';
import { noStartScript } from '../../records/preconditions.ts';
import { serverRecordsOf } from '../../records/serverRecord.ts';
import { forEachServer } from '../../world/clusterQueries.ts';
import { createRestartDetector, type Restart, targetMatcher } from './restartTracking.ts';

type ReplicaOf = RedisState['config']['replicaof'];

const formatRole = (replicaof: ReplicaOf) =>
  replicaof === null ? 'a master' : `a replica of ${replicaof.host}`;

function isSameRole(one: ReplicaOf, other: ReplicaOf): boolean {
  return one?.host === other?.host && one?.port === other?.port;
}

const sameFiles: Precondition<[PropertyScope, node: string, replacedBy: readonly ActionName[]]> = {
  name: 'same-files',
  text: 'No restored backup or re-created container replaces the server’s files.',
  holds(scope, node, replacedBy) {
    const { timeline } = scope.cluster.scenario;
    const targets = timeline.flatMap(({ verb }) =>
      replacedBy.includes(verb.do) && 'target' in verb ? [verb.target] : [],
    );
    return !targetMatcher(scope, targets)(node);
  },
};

const savedRole: Precondition<[isUnsaved: boolean]> = {
  name: 'saved-role',
  text: 'A Sentinel made the last change of the role, and the disk had room. An operator’s REPLICAOF is not saved.',
  holds: (isUnsaved) => !isUnsaved,
};

function checkRole(scope: PropertyScope): void {
  const { scenario } = scope.cluster;
  const servers = serverRecordsOf(scope);
  const withUnsavedRole = new Set<string>();
  scope.on('role-changed', ({ node }, { process }) => {
    if (servers[process]!.isSavingRole) withUnsavedRole.delete(node);
    else withUnsavedRole.add(node);
  });
  const checkRestart = ({ process, node, before, after }: Restart) => {
    const isWritable = before.configFile === 'writable';
    if (
      !noStartScript.holds(scenario.deployment, node) ||
      !sameFiles.holds(scope, node, ['recreate']) ||
      (isWritable && !savedRole.holds(withUnsavedRole.delete(node)))
    )
      return;
    scope.markExercised();
    const expectedRole = isWritable
      ? before.config.replicaof
      : scenario.deployment.redis[process]!.config.replicaof;
    const role = after.config.replicaof;
    if (!isSameRole(role, expectedRole))
      scope.fail(`${node} restarted as ${formatRole(role)} instead of ${formatRole(expectedRole)}`);
  };
  const onReady = createRestartDetector(scope, checkRestart);
  scope.on('ready', (_, raw) => onReady(raw));
}

export const restartKeepsTheRole = defineProperty({
  name: 'restart-keeps-the-role',
  statement:
    'A server restarts in its last role, or in its configured role if it cannot rewrite its config file.',
  preconditions: [noStartScript, sameFiles, savedRole],
  exercisedWhen: 'a server restarted',
  rules: ['R-ROLE-6', 'R-LOSS-5', 'R-LOSS-14'],
  check: checkRole,
});

/** Size of a data set. Writes are sequential, so a smaller data set is a prefix of a larger one. */
interface DataSize {
  readonly keys: number;
  readonly populated: number;
}

const EMPTY: DataSize = { keys: 0, populated: 0 };

const sizeOf = ({ map, populatedKeys }: Keyspace): DataSize => ({ keys: map.size, populated: populatedKeys });

/** Minimum age of a write at a power loss for it to be certainly fsynced (R-AOF-3). */
const FSYNC_DELAY_SEC = 2;

/**
 * Tracks a lower bound on the data in a server's RDB and AOF files, by sampling the server once per simulated
 * second (a probe).
 */
class PersistedData {
  /** Size of the last RDB file. */
  #rdbSize: DataSize = EMPTY;
  /** Size at the last probe at which no child process was writing. */
  #idleSize: DataSize = EMPTY;
  /**
   * True if the server had a replication id and offset at the last probe without a child process. Its next
   * RDB must then contain them (R-RST-1).
   */
  #hasPosition = false;
  /** Sizes at the latest probes of this incarnation, one second apart, newest first. */
  #recentSizes: DataSize[] = [];
  hasLostPower = false;
  wasClockSetBack = false;

  probe(state: RedisState): void {
    if (state.load !== null) return;
    if (deletesRdb(state)) this.#rdbSize = EMPTY;
    const size = sizeOf(state.keyspace);
    if (state.child === null) {
      this.#idleSize = size;
      this.#hasPosition = hasReplicationPosition(state);
    }
    // After a failed AOF write the data reaches the disk only later, so the earlier samples no longer show
    // what is on disk.
    if (!state.persistence.aofWriteOk) this.#recentSizes = [];
    else if (this.#recentSizes.unshift(size) > FSYNC_DELAY_SEC + 1) this.#recentSizes.pop();
  }

  /**
   * Records an RDB save, which began after the last probe without a child process. Returns false if the file
   * lacks a replication id and offset that it should have.
   */
  recordSave(state: RedisState): boolean {
    this.#rdbSize = this.#idleSize;
    return !this.#hasPosition || !hasReplicationPosition(state) || Boolean(state.disk.rdb?.repl);
  }

  /** Records a full resync. R-RDB-2: the received file becomes the RDB file. */
  recordFullResync({ keyspace, config }: RedisState, diskWritable: boolean): void {
    this.#idleSize = sizeOf(keyspace);
    this.#rdbSize = diskWritable && config.replDisklessLoad === 'disabled' ? this.#idleSize : EMPTY;
    this.#recentSizes = [];
  }

  /**
   * Records a restart. The RDB file still holds `restoredSize`; the server may hold more, written by clients
   * during the load.
   */
  recordRestart({ keyspace, config }: RedisState, restoredSize: DataSize): void {
    this.#idleSize = sizeOf(keyspace);
    if (!config.appendonly) this.#rdbSize = restoredSize;
    this.#recentSizes = [];
    this.#hasPosition = false;
    this.hasLostPower = false;
    this.wasClockSetBack = false;
  }

  /** The minimum data that the server must have after the restart. */
  guaranteedSize(before: RedisState, after: RedisState): DataSize {
    // During the load of a full resync the files are in an intermediate state (R-AOF-6, R-FULL-8).
    if (before.load !== null) return EMPTY;
    if (after.config.appendonly) return this.#guaranteedByAof(before);
    if (savedOnShutdown(before)) return sizeOf(before.keyspace);
    return deletesRdb(before) || hasEvicted(before) ? EMPTY : this.#rdbSize;
  }

  #guaranteedByAof(before: RedisState): DataSize {
    const { config, persistence, keyspace } = before;
    const { aof, aofWriteOk } = persistence;
    if (!config.appendonly || aof === 'wait-rewrite' || !aofWriteOk) return EMPTY;
    if (!this.hasLostPower || config.appendfsync === 'always') return sizeOf(keyspace);
    return config.appendfsync === 'everysec' && !this.wasClockSetBack && !hasEvicted(before)
      ? (this.#recentSizes[FSYNC_DELAY_SEC] ?? EMPTY)
      : EMPTY;
  }
}

/** True if the server has evicted keys, so that an earlier data set is no prefix of the last one. */
const hasEvicted = ({ keyspace, counts }: RedisState): boolean =>
  Boolean(keyspace.evictedKeys) || counts.evicted > 0;

/** True if the server deletes the RDB file of a full resync after use (R-RDB-2). */
const deletesRdb = ({ config }: RedisState): boolean => config.rdbDelSyncFiles && config.save.length === 0;

/** True for a master with a backlog, or a replica with a backlog that is or was connected (R-RST-1). */
function hasReplicationPosition({ config, link, backlog }: RedisState): boolean {
  if (backlog === null || config.replicaof === null) return backlog !== null;
  return link.phase === 'connected' || link.cached !== null;
}

/** True if the server shut down gracefully with a final save (R-SHUT-3). */
function savedOnShutdown({ exited, shutdown, config, persistence }: RedisState): boolean {
  const { lastSaveOk, aofWriteOk } = persistence;
  return (
    exited &&
    lastSaveOk &&
    aofWriteOk &&
    shutdown.phase !== 'none' &&
    (shutdown.save ?? config.save.length > 0)
  );
}

/** Counts how many of the first keys of `expected`, up to the given size, are missing. */
function countMissingKeys(
  { map, populatedKeys }: Keyspace,
  expected: Keyspace,
  { keys, populated }: DataSize,
): number {
  let count = Math.max(0, populated - populatedKeys);
  let remaining = keys;
  for (const key of expected.map.keys()) {
    if (remaining-- <= 0) break;
    if (!map.has(key)) count++;
  }
  return count;
}

function checkData(scope: PropertyScope): void {
  const { cluster } = scope;
  const { network, machines, processes } = cluster.world.state;
  const { redis } = cluster.scenario.deployment;
  const persisted = redis.map(() => new PersistedData());
  const clockOffsetsUs = machines.map(({ clockOffsetUs }) => clockOffsetUs);
  const checkRestart = ({ process, node, before, after }: Restart) => {
    const data = persisted[process]!;
    const size = data.guaranteedSize(before, after);
    data.recordRestart(after, size);
    if (
      !sameFiles.holds(scope, node, ['recreate', 'restore']) ||
      !noStartScript.holds(cluster.scenario.deployment, node) ||
      size.keys + size.populated === 0
    )
      return;
    scope.markExercised();
    const missingCount = countMissingKeys(after.keyspace, before.keyspace, size);
    if (missingCount > 0) scope.fail(`${node} restarted without ${missingCount} of the keys on its disk`);
  };
  const onReady = createRestartDetector(scope, checkRestart);
  scope.on(['ready', 'saved-rdb', 'full-resync-done'], (_, raw) => {
    const { event, process, node } = raw;
    if (event === 'ready') {
      onReady(raw);
      return;
    }
    const { state, machine } = processes[process]!;
    const data = persisted[process]!;
    if (event === 'full-resync-done') {
      const { child, config } = state as RedisState;
      // Without appendonly, Redis lets an operator's BGREWRITEAOF go on.
      if (child !== null && child.kind !== 'rdb-socket' && (child.kind === 'rdb-disk' || config.appendonly))
        scope.fail(`${node} still saves the data that its full resync has replaced`);
      data.recordFullResync(state as RedisState, machines[machine]!.diskWritable);
    } else if (!data.recordSave(state as RedisState)) {
      scope.fail(`${node} saved its data without its replication ID and offset`);
    }
  });
  scope.everySecond(() => {
    forEachServer(cluster, (state, { name }, index) => {
      persisted[index]!.probe(state);
      const { config, persistence, load, link } = state;
      const isServing = load === null && (config.replicaof === null || link.phase === 'connected');
      if (!isServing || !config.appendonly || persistence.aof !== 'off') return;
      const why =
        config.replDisklessLoad === 'swapdb' ? ', as after a failed load with repl-diskless-load swapdb' : '';
      scope.fail(`${name} writes no AOF, despite appendonly yes${why}`);
    });
  });
  scope.afterAction(() => {
    for (let process = 0; process < redis.length; process++) {
      const { machine } = processes[process]!;
      if (network.off[machine] === true) persisted[process]!.hasLostPower = true;
      if (machines[machine]!.clockOffsetUs < clockOffsetsUs[machine]!)
        persisted[process]!.wasClockSetBack = true;
    }
    machines.forEach(({ clockOffsetUs }, machine) => {
      clockOffsetsUs[machine] = clockOffsetUs;
    });
  });
}

export const restartKeepsTheData = defineProperty({
  name: 'restart-keeps-the-data',
  dependsOnSettings: true,
  statement:
    'A restarted server has every key in its AOF (after power loss, every fsynced key) or last RDB file. RDB files include the replication ID and offset.',
  preconditions: [noStartScript, sameFiles],
  parameters: ['appendonly', 'appendfsync', 'save'],
  formula:
    'power loss may lose the last 2 s of writes with appendfsync everysec, and none with always; an RDB file (save, full resync or shutdown) may lack the last 1 s before it; no key is certain from the load of a full resync until the first AOF (R-AOF-6), after a failed AOF write, in a file from before an eviction, or with everysec after the clock was set back (R-AOF-3)',
  exercisedWhen: 'a server restarted with data on its disk',
  rules: ['R-AOF-2', 'R-AOF-3', 'R-AOF-6', 'R-AOF-7', 'R-AOF-9', 'R-RDB-1', 'R-RDB-2', 'R-RST-1', 'R-SHUT-3'],
  check: checkData,
});

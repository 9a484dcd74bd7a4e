/** Property: a master with a full disk stops accepting writes. */
import type { RedisState } from '../../../models/redis/index.ts';
import type { Scenario } from '../../../src/domain/scenario/scenario.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { runningServers } from '../../world/clusterQueries.ts';

function hasFullDiskAction({ timeline }: Scenario): boolean {
  return timeline.some(({ verb }) => verb.do === 'disk' && verb.full);
}

/**
 * True if writes must be refused because the last RDB save failed (R-RDB-3) or the AOF could not be written
 * (R-AOF-5).
 */
function hasPersistenceError({ config, persistence }: RedisState): boolean {
  const { lastSaveOk, aof, aofWriteOk } = persistence;
  const wantsSaves = config.stopWritesOnBgsaveError && config.save.length > 0;
  return (wantsSaves && !lastSaveOk) || (aof !== 'off' && !aofWriteOk);
}

function checkDisk(scope: PropertyScope): void {
  const { cluster } = scope;
  if (!hasFullDiskAction(cluster.scenario)) return;
  const { machines } = cluster.world.state;
  /**
   * Key count, at the previous once-a-second check, of each master with a persistence error. Keyed by the
   * config object, so CONFIG SET, which replaces that object, resets the entry.
   */
  let previousKeyCounts = new Map<RedisState['config'], number>();
  scope.everySecond(() => {
    const keyCounts = new Map<RedisState['config'], number>();
    for (const { process, state } of runningServers(cluster)) {
      const { config, keyspace } = state;
      if (config.replicaof !== null || machines[process.machine]!.diskWritable || !hasPersistenceError(state))
        continue;
      keyCounts.set(config, keyspace.map.size);
      const before = previousKeyCounts.get(config);
      if (before === undefined) continue;
      scope.markExercised();
      const acceptedWrites = keyspace.map.size - before;
      if (acceptedWrites > 0)
        scope.fail(`${process.name} accepted writes with a full disk (${acceptedWrites} in all)`);
    }
    previousKeyCounts = keyCounts;
  });
  // A timeline action may free disk space between two checks, so forget the previous key counts.
  scope.afterAction(() => {
    previousKeyCounts.clear();
  });
}

export const fullDiskTakesNoWrites = defineProperty({
  name: 'full-disk-takes-no-writes',
  statement:
    'After a failed save or AOF write, a master accepts no writes while its disk is full, unless stop-writes-on-bgsave-error is off or it has no save point.',
  parameters: ['save', 'stop-writes-on-bgsave-error', 'appendonly'],
  exercisedWhen: 'a master’s disk was still full 1 s after a failed save or AOF write',
  rules: ['R-RDB-3', 'R-AOF-5'],
  check: checkDisk,
});

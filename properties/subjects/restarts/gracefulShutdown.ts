/** Property: a server that is asked to shut down first waits for its replicas to catch up. */
import type { RedisState } from '../../../models/redis/index.ts';
import type { SimulationEvent } from '../../../src/engine/world.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { eventWallUs } from '../../world/clusterQueries.ts';

/** A shutdown in progress. */
interface PendingShutdown {
  /** Start of the shutdown or of its wait, by the server's wall clock. */
  readonly wallUs: number;
  /**
   * Key count of a master when it stopped accepting writes. Null if the server is a replica or is not
   * waiting.
   */
  readonly keys: number | null;
}

function checkShutdown(scope: PropertyScope): void {
  const { cluster } = scope;
  const { processes } = cluster.world.state;
  const { redis } = cluster.scenario.deployment;
  const pendingShutdowns = new Map<number, PendingShutdown>();
  const checkNoNewWrites = (process: number, { keys }: PendingShutdown) => {
    const { name, state } = processes[process]!;
    if (keys === null || state === null) return;
    const acceptedWrites = (state as RedisState).keyspace.map.size - keys;
    if (acceptedWrites > 0)
      scope.fail(`${name} accepted writes during its shutdown (${acceptedWrites} in all)`);
  };
  const checkExit = (raw: SimulationEvent, pending: PendingShutdown) => {
    const { process, node } = raw;
    const { shutdown, config, load, replicas, offset } = processes[process]!.state as RedisState;
    checkNoNewWrites(process, pending);
    if (shutdown.now || load !== null || replicas.length === 0) return;
    scope.markExercised();
    const laggingCount = replicas.filter(({ ackOffset }) => ackOffset !== offset).length;
    if (
      laggingCount > 0 &&
      eventWallUs(cluster, raw) - pending.wallUs < config.shutdownTimeoutSec * 1_000_000
    ) {
      scope.fail(`${node} exited before ${laggingCount} of its replicas had caught up`);
    }
  };
  scope.on(
    ['shutdown-requested', 'shutdown-waits', 'shutdown-refused', 'exited', 'ready', 'role-changed'],
    (_, raw) => {
      const { event, process, message } = raw;
      // Skip Sentinels, which emit shutdown events too.
      if (process >= redis.length) return;
      const pending = pendingShutdowns.get(process);
      const wallUs = eventWallUs(cluster, raw);
      if (event === 'shutdown-requested') {
        pendingShutdowns.set(process, { wallUs, keys: null });
      } else if (event === 'shutdown-waits') {
        const { config, keyspace } = processes[process]!.state as RedisState;
        pendingShutdowns.set(process, { wallUs, keys: config.replicaof === null ? keyspace.map.size : null });
      } else {
        // A non-zero exit status is not a graceful shutdown: a replica that cannot write to disk aborts
        // (R-RDB-3).
        if (event === 'exited' && message === '0' && pending !== undefined) checkExit(raw, pending);
        pendingShutdowns.delete(process);
      }
    },
  );
  scope.everySecond(() => {
    for (const [process, pending] of pendingShutdowns) {
      const state = processes[process]!.state as RedisState | null;
      // SHUTDOWN ABORT emits no event, so detect it from the server's state.
      if (state?.shutdown.phase === 'none') pendingShutdowns.delete(process);
      else checkNoNewWrites(process, pending);
    }
  });
}

export const shutdownWaits = defineProperty({
  name: 'shutdown-waits',
  statement:
    'On shutdown without NOW, a server that is not loading waits up to shutdown-timeout for its replicas to catch up. A waiting master accepts no writes.',
  parameters: ['shutdown-timeout'],
  formula:
    'every replica has acknowledged the server’s offset, or shutdown-timeout has passed on the server’s wall clock',
  exercisedWhen: 'a server with replicas shut down',
  rules: ['R-SHUT-1', 'R-SHUT-2', 'R-SHUT-7'],
  check: checkShutdown,
});

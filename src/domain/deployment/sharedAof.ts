import { machineOf } from './addressResolution.ts';
import type { Deployment, RedisNode } from './deployment.ts';

/** The name of the AOF cannot be changed on a running server. */
export const SEPARATE_AOF =
  'First give each server its own appendfilename and restart it, because they share a folder.';

/** Whether servers that keep their snapshots apart in one folder would append to one AOF. `storeOf` names a mounted folder. */
export function wouldShareAof(
  { redis, wiring }: Pick<Deployment, 'redis' | 'wiring'>,
  storeOf: (name: string) => string | null = () => null,
): boolean {
  const aofOf = ({ name, config: { unmodelled } }: RedisNode): string =>
    JSON.stringify([
      storeOf(name) ?? [machineOf(name, wiring), unmodelled.dir],
      unmodelled.appenddirname,
      unmodelled.appendfilename,
    ]);
  const snapshots = new Map<string, string | undefined>();
  return redis.some((node) => {
    const [aof, snapshot] = [aofOf(node), node.config.unmodelled.dbfilename];
    if (!snapshots.has(aof)) snapshots.set(aof, snapshot);
    return snapshots.get(aof) !== snapshot;
  });
}

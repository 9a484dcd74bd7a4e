/** Replication groups (a master and its direct and chained replicas), and which of them Sentinels monitor. */
import type { DeploymentDraft, RedisDraft } from '../deploymentDraft.ts';

/** Maps a replica's name to the name of the node that its `replicaof` points to. */
export type MasterByReplica = ReadonlyMap<string, string>;

/**
 * The nodes of the replication cycle that is reached by following masters from `start`. Empty if there is no
 * cycle.
 */
export function findReplicaofCycle(start: string, masterByReplica: MasterByReplica): readonly string[] {
  const path: string[] = [];
  for (let node: string | undefined = start; node !== undefined; node = masterByReplica.get(node)) {
    if (path.includes(node)) return path.slice(path.indexOf(node));
    path.push(node);
  }
  return [];
}

/** The master at the top of a node's replication chain. Null if the chain runs into a cycle. */
function rootOf(node: string, masterByReplica: MasterByReplica): string | null {
  if (findReplicaofCycle(node, masterByReplica).length > 0) return null;
  const master = masterByReplica.get(node);
  return master === undefined ? node : rootOf(master, masterByReplica);
}

/**
 * The groups to leave out of the simulation because no Sentinel monitors them, each with its master first. If
 * no group is monitored, the largest is kept, so that the deployment still has servers.
 */
export function unmonitoredGroups(
  { redis }: DeploymentDraft,
  masterByReplica: MasterByReplica,
  monitored: ReadonlySet<string>,
): readonly (readonly RedisDraft[])[] {
  const groups = redis
    .filter(({ node }) => node.config.replicaof === null)
    .map((master) => [
      master,
      ...redis.filter(
        (each) => each !== master && rootOf(each.node.name, masterByReplica) === master.node.name,
      ),
    ]);
  const unmonitored = groups.filter((group) => !group.some(({ node }) => monitored.has(node.name)));
  if (unmonitored.length < groups.length) return unmonitored;
  const maxSize = Math.max(...groups.map(({ length }) => length));
  const largest = groups.find(({ length }) => length === maxSize);
  return groups.filter((group) => group !== largest);
}

/** Checks whether clients can read from replicas. */
import { isOpen } from '../../../models/network/conditions.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { processOf, runningRedis } from '../../simulation/run/nodeRoles.ts';

/** True if the client can reach a replica that serves reads, even if its data is stale. */
export function isReplicaReadable(cluster: Cluster, client: string): boolean {
  const { network } = cluster.world.state;
  const { machine } = processOf(cluster, client);
  return runningRedis(cluster).some(
    ({ name, state: { config, load, link } }) =>
      config.replicaof !== null &&
      load === null &&
      (config.replicaServeStaleData || link.phase === 'connected') &&
      isOpen(network, machine, processOf(cluster, name).machine),
  );
}

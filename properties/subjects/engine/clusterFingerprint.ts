/** Reduces the state of a cluster to a list of numbers that is the same for identical runs. */
import type { ClientState } from '../../../models/client/state.ts';
import type { RedisState } from '../../../models/redis/index.ts';
import type { SentinelState } from '../../../models/sentinel/index.ts';
import type { Cluster } from '../../../src/simulation/run/cluster.ts';
import { runningSentinels, runningServers } from '../../world/clusterQueries.ts';

function clientNumbers(cluster: Cluster): number[] {
  return cluster.scenario.clients.flatMap(({ name }) => {
    const process = cluster.processByName.get(name);
    const state = process === undefined ? null : cluster.world.state.processes[process]!.state;
    if (state === null) return [];
    const { ackedAtUs, sequence } = state as ClientState;
    return [sequence, ackedAtUs.length, ackedAtUs.at(-1) ?? 0];
  });
}

function serverNumbers({ idRandom, offset, keyspace, replicas, link }: RedisState): number[] {
  return [...idRandom, offset, keyspace.map.size, replicas.length, link.offset];
}

function sentinelNumbers({ currentEpoch, masterIds, instances, previousTimeUs }: SentinelState): number[] {
  const masters = masterIds.map((id) => instances[id]!);
  return [
    currentEpoch,
    previousTimeUs,
    ...masters.flatMap(({ flags, configEpoch, replicaIds }) => [flags, configEpoch, replicaIds.length]),
  ];
}

/**
 * Fingerprint of the state that accumulates during a run: random streams, incarnations, offsets, epochs and
 * acknowledgements.
 */
export function clusterFingerprint(cluster: Cluster): number[] {
  const { processes } = cluster.world.state;
  return [
    ...processes.flatMap(({ incarnation, wakeAtUs }) => [incarnation, wakeAtUs]),
    ...runningServers(cluster).flatMap(({ state }) => serverNumbers(state)),
    ...runningSentinels(cluster).flatMap(({ state }) => sentinelNumbers(state)),
    ...clientNumbers(cluster),
  ];
}

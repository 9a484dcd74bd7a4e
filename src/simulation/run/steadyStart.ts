/** Turns servers that have just synchronized into servers that have run for days. */

import type { Host } from '../../../models/process.ts';
import { below, bitsOf } from '../../../models/random.ts';
import { reschedule } from '../../../models/redis/cron.ts';
import type { RedisState } from '../../../models/redis/index.ts';
import { addEarlierWrites, ageFiles, completeFiles, fileAgesOf } from '../../../models/redis/longRunning.ts';
import { hasDataOrLoad } from '../../domain/scenario/snapshotCosts.ts';
import { groupBy } from '../../util/sorted.ts';
import { SECOND_US } from '../../util/time.ts';
import type { Cluster } from './cluster.ts';
import { isLoadingOrSyncing, namesOutOfSync } from './clusterStartup.ts';
import { runningRedis } from './nodeRoles.ts';
import type { SimulationContext } from './simulationContext.ts';
import { loadStartUs } from './writeLoad.ts';

const AGE_STEPS = 1_000_000;

type NamedServerState = { readonly name: string; readonly state: RedisState };

function change(
  cluster: Cluster,
  { name }: NamedServerState,
  act: (state: RedisState, host: Host) => void,
): void {
  cluster.world.interact<RedisState>(cluster.processByName.get(name)!, (state, host) => {
    act(state, host);
    reschedule(state, host);
  });
}

/** Call it before any Sentinel or observer has seen an offset. A scenario with `settle: 0s` is about the first start. */
export function constructSteadyState(context: SimulationContext): void {
  const { cluster } = context;
  const { scenario } = cluster;
  if (!hasDataOrLoad(scenario) || scenario.settleUs.max === 0) return;
  const outOfSync = namesOutOfSync(cluster);
  const servers = runningRedis(cluster).filter(({ name }) => !outOfSync.includes(name));
  for (const server of servers) change(cluster, server, completeFiles);
  const loadBytesPerSecond = scenario.workload?.loadBytesPerSecond;
  // A snapshot in transfer carries an offset that cannot be moved.
  if (!loadBytesPerSecond || isLoadingOrSyncing(cluster)) return;
  for (const group of groupBy(servers, ({ state }) => state.replId).values())
    ageGroup(context, group, loadBytesPerSecond);
}

function ageGroup(
  context: SimulationContext,
  group: readonly NamedServerState[],
  loadBytesPerSecond: number,
): void {
  const { cluster, seed, zeroUs } = context;
  const leadSec = (zeroUs - loadStartUs(context)) / SECOND_US;
  const servers = group.map((server) => {
    const draw = (file: string): number =>
      below(bitsOf(seed, `${server.name}/${file}-age`), AGE_STEPS) / AGE_STEPS;
    return { ...server, ...fileAgesOf(server.state, loadBytesPerSecond, leadSec, draw) };
  });
  const streamBytes = Math.max(
    ...servers.map(({ state, unsavedBytes }) =>
      Math.max(state.config.replBacklogSizeBytes + 1, unsavedBytes),
    ),
  );
  const losableBytes = Math.max(
    ...servers.map(({ state, unsavedBytes }) => (state.config.appendonly ? 0 : unsavedBytes)),
  );
  const idleSec = (loadStartUs(context) - cluster.world.nowUs) / SECOND_US;
  for (const server of servers)
    change(cluster, server, (state, host) => {
      addEarlierWrites(state, streamBytes, losableBytes);
      ageFiles(state, host, server, idleSec);
    });
}

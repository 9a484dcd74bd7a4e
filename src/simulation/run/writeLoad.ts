/** The `load` setting: ten times a second, each master gets the writes of that interval at once (R-FLOW-3). */

import { writeInBulk } from '../../../models/redis/commands/bulkWrites.ts';
import type { RedisState } from '../../../models/redis/index.ts';
import { FLOW_STEP_US } from '../../../models/redis/replication/streamFlow.ts';
import { announced } from '../../../models/sentinel/address.ts';
import { currentMasterAddress } from '../../../models/sentinel/masterAddress.ts';
import type { RunLoad } from '../../domain/runResult/runDocument.ts';
import { DEFAULT_CLIENT } from '../../domain/scenario/defaults.ts';
import { SECOND_US, toMs } from '../../util/time.ts';
import { reportedNodeAt } from './addressResolution.ts';
import type { Cluster } from './cluster.ts';
import { configuredMastersOf, masterGroupsOf } from './masterGroups.ts';
import { processOf, rootsByServer, runningRedis, runningSentinels, singleMaster } from './nodeRoles.ts';
import type { SimulationContext } from './simulationContext.ts';

/** The name of its controller. */
export const WRITE_LOAD = 'write-load';

/** The load of one master and its replicas. */
interface GroupLoad {
  readonly firstMaster: string;
  /** Null if no Sentinel monitors it. */
  readonly masterName: string | null;
  target: string | null;
  steps: number;
  /** Written before the run, and missing from a snapshot. */
  readonly earlierBytes: number;
  acceptedBytes: number;
  refusedBytes: number;
  laggedUntilUs?: number;
}

const rateOf = ({ scenario }: Cluster): number => scenario.workload?.loadBytesPerSecond ?? 0;

function writersOf(cluster: Cluster): GroupLoad[] {
  const { deployment } = cluster.scenario;
  return cluster.world.controllerState(WRITE_LOAD, () =>
    configuredMastersOf(deployment).map((firstMaster) => ({
      firstMaster,
      masterName:
        masterGroupsOf(deployment).find(({ servers }) => servers.includes(firstMaster))?.name ?? null,
      target: firstMaster,
      steps: 0,
      earlierBytes: (processOf(cluster, firstMaster).state as RedisState | null)?.keyspace.bulkBytes ?? 0,
      acceptedBytes: 0,
      refusedBytes: 0,
    })),
  );
}

/** The load begins when clients do by default. */
export function loadStartUs({ zeroUs, sentinelsStartUs }: SimulationContext): number {
  return Math.max(sentinelsStartUs, zeroUs + DEFAULT_CLIENT.fromUs);
}

export function startWriteLoad(context: SimulationContext): void {
  const { cluster } = context;
  if (rateOf(cluster) === 0) return;
  const startUs = loadStartUs(context);
  cluster.world.addController(WRITE_LOAD, (world) => {
    const own = { ...cluster, world };
    return {
      onTimer: (index) =>
        world.setTimer(WRITE_LOAD, step(own, writersOf(own)[index as number]!, startUs), index),
    };
  });
  // In the middle of each interval, so that a fault at a round time does not meet a step in flight.
  for (const index of writersOf(cluster).keys())
    cluster.world.setTimer(WRITE_LOAD, startUs + FLOW_STEP_US / 2, index);
}

/** Returns the time of the next step. */
function step(cluster: Cluster, writer: GroupLoad, startUs: number): number {
  const nextUs = startUs + (writer.steps + 1.5) * FLOW_STEP_US;
  const target = targetOf(cluster, writer);
  const busyUntilUs = target === null ? 0 : processOf(cluster, target).busyUntilUs;
  const isBusy = busyUntilUs > cluster.world.nowUs;
  if (isBusy && busyUntilUs < nextUs) return busyUntilUs;
  const offeredBytes = Math.floor((++writer.steps * rateOf(cluster)) / (SECOND_US / FLOW_STEP_US));
  const bytes = offeredBytes - writer.acceptedBytes - writer.refusedBytes;
  let isAccepted = false;
  // A new master gets no writes from before it was reported.
  if (target !== null && target === writer.target && !isBusy && bytes > 0) {
    cluster.world.interact<RedisState>(cluster.processByName.get(target)!, (state, host) => {
      isAccepted = writeInBulk(state, host, bytes);
    });
  }
  writer[isAccepted ? 'acceptedBytes' : 'refusedBytes'] += bytes;
  writer.target = target;
  if (target !== null && laggingReplicasOf(cluster, target).length > 0)
    writer.laggedUntilUs = cluster.world.nowUs;
  return nextUs;
}

/** The server that most running Sentinels report. Without any, clients keep their connections. */
function targetOf(cluster: Cluster, { firstMaster, masterName, target }: GroupLoad): string | null {
  if (masterName === null) return singleMaster(cluster, firstMaster) ?? target;
  const votes = new Map<string | null, number>([[target, 0]]);
  const roots = rootsByServer(cluster);
  for (const { name, state } of runningSentinels(cluster)) {
    const id = state.masterIds.find((each) => state.instances[each]!.name === masterName);
    if (id === undefined) continue;
    const address = currentMasterAddress(state, state.instances[id]!);
    const node = reportedNodeAt(
      cluster,
      { host: announced(state, address), ip: address.ip, port: address.port },
      name,
    );
    const server = node !== undefined && roots.get(node) === firstMaster ? node : null;
    votes.set(server, (votes.get(server) ?? 0) + 1);
  }
  return [...votes].reduce((most, each) => (each[1] > most[1] ? each : most))[0];
}

/** Less than this can be in flight for clients and Sentinels alone. */
const MIN_LAG_BYTES = 65_536;

/** The servers that seem connected, but are more than a second of the load behind `master`. Empty without a load. */
export function laggingReplicasOf(cluster: Cluster, master: string): string[] {
  const upstream = processOf(cluster, master).state as RedisState | null;
  if (upstream === null || rateOf(cluster) === 0) return [];
  const minOffset = upstream.offset - Math.max(MIN_LAG_BYTES, rateOf(cluster));
  return runningRedis(cluster)
    .filter(
      ({ state }) =>
        state.offset < minOffset && state.link.phase === 'connected' && state.replId === upstream.replId,
    )
    .map(({ name }) => name);
}

/** Undefined without a load. */
export function measureWriteLoad({ cluster, zeroUs }: SimulationContext): RunLoad[] | undefined {
  const bytesPerSecond = rateOf(cluster);
  if (bytesPerSecond === 0) return undefined;
  return writersOf(cluster).map((writer) => {
    const { firstMaster, masterName, earlierBytes, acceptedBytes, refusedBytes, laggedUntilUs } = writer;
    const master = singleMaster(cluster, firstMaster);
    const data = master === null ? null : (processOf(cluster, master).state as RedisState).keyspace;
    const lostBytes = data && Math.max(0, earlierBytes + acceptedBytes - (data.bulkBytes ?? 0));
    const lostSeconds = lostBytes && Math.round((1000 * lostBytes) / bytesPerSecond) / 1000;
    return {
      master: masterName ?? firstMaster,
      bytesPerSecond,
      acceptedBytes,
      refusedBytes,
      lostBytes,
      lostSeconds,
      ...(laggedUntilUs !== undefined && { laggedUntilMs: toMs(laggedUntilUs - zeroUs) }),
    };
  });
}

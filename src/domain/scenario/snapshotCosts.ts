/** The sizes and speeds that follow from a scenario's data and workload. */

import type { Snapshot } from '../../../models/commands.ts';
import { DEFAULT_MACHINE, MACHINE_WITH_DATA, type Machine } from '../../../models/machine.ts';
import { bandwidthOf, tcpBytesPerSecond } from '../../../models/network/throughput.ts';
import { durationUs } from '../../../models/redis/clock.ts';
import type { RedisConfig } from '../../../models/redis/config/config.ts';
import { createKeyspace, populate, takeSnapshot } from '../../../models/redis/keyspace.ts';
import { maxAofTailBytes } from '../../../models/redis/longRunning.ts';
import { compressedBytes } from '../../../models/redis/persistence/compression.ts';
import { flushDurationUs, timeLoad } from '../../../models/redis/persistence/loadTiming.ts';
import { groupBy } from '../../util/sorted.ts';
import { SECOND_US } from '../../util/time.ts';
import type { DataWorkload } from '../deployment/deployment.ts';
import { replicationRootsOf } from '../deployment/replicationRoots.ts';
import { DEFAULT_CONDITIONS } from './defaults.ts';
import type { LinkConditions, Scenario } from './scenario.ts';

/** All conditions that a link can have during the run. */
function linksOf({ network, timeline, deployment }: Scenario): LinkConditions[] {
  const changes = timeline.flatMap(({ verb }) => (verb.do === 'network' ? [verb.conditions] : []));
  const sites = deployment.siteLatencyUs === undefined ? [] : [{ latencyUs: deployment.siteLatencyUs }];
  return [{}, ...sites, ...network.overrides, ...changes].map((link) => ({ ...network, ...link }));
}

export function hasDataOrLoad({ dataset, workload }: Scenario): boolean {
  return dataset.keys > 0 || Boolean(workload?.loadBytesPerSecond);
}

export function serverMachineOf(scenario: Scenario): Machine {
  const { workload = {} } = scenario;
  const base = hasDataOrLoad(scenario) ? MACHINE_WITH_DATA : DEFAULT_MACHINE;
  return {
    ...base,
    rdbBytesPerSecond: workload.savingBytesPerSecond ?? base.rdbBytesPerSecond,
    loadBytesPerSecond: workload.loadingBytesPerSecond ?? base.loadBytesPerSecond,
    linkBytesPerSecond: Math.max(base.linkBytesPerSecond, ...linksOf(scenario).map(bandwidthOf)),
  };
}

/** The size of one value of the initial data in a snapshot of this server. */
export function storedValueBytesOf({ dataset, workload }: Scenario, config: RedisConfig): number {
  const isOff = config.unmodelled.rdbcompression?.toLowerCase() === 'no';
  return compressedBytes(dataset.valueBytes, isOff ? 1 : workload?.compressionRatio);
}

/** Each setting as stated, or else its default. */
export function effectiveWorkloadOf(
  scenario: Scenario,
): DataWorkload &
  Record<
    | Exclude<keyof DataWorkload, 'keyMemoryBytes' | 'expiringPercent'>
    | 'dataBytes'
    | 'bandwidthBytesPerSecond',
    number
  > {
  const { keys, valueBytes } = scenario.dataset;
  const machine = serverMachineOf(scenario);
  return {
    dataBytes: keys * valueBytes,
    bandwidthBytesPerSecond: bandwidthOf(scenario.network),
    loadBytesPerSecond: 0,
    waitReplicas: 0,
    valueBytes,
    compressionRatio: Math.round((10 * valueBytes) / compressedBytes(valueBytes)) / 10 || 1,
    savingBytesPerSecond: machine.rdbBytesPerSecond,
    loadingBytesPerSecond: machine.loadBytesPerSecond,
    ...scenario.workload,
  };
}

/** The initial data, as this server saves it. */
export function initialSnapshotOf(scenario: Scenario, config: RedisConfig): Snapshot {
  const keyspace = createKeyspace();
  populate(
    keyspace,
    scenario.dataset.keys,
    scenario.dataset.valueBytes,
    storedValueBytesOf(scenario, config),
  );
  return takeSnapshot(keyspace);
}

export function saveDurationUs(scenario: Scenario, config: RedisConfig): number {
  return durationUs(
    initialSnapshotOf(scenario, config).rdbBytes,
    serverMachineOf(scenario).rdbBytesPerSecond,
  );
}

/** The phases of a full resync over the slowest link. The fork lasts for the first part of the transfer, or all of it. */
export function fullSyncPhasesOf(
  scenario: Scenario,
  config: RedisConfig,
): Record<'delayUs' | 'forkUs' | 'transferUs' | 'loadUs', number> {
  const { rdbBytes: bytes, populatedKeys: keys } = initialSnapshotOf(scenario, config);
  const server = { config, machine: serverMachineOf(scenario) };
  const saveUs = saveDurationUs(scenario, config);
  const sendUs = durationUs(bytes, slowestLinkOf(scenario));
  const loadUs = timeLoad(server, { bytes, keys }, null, flushDurationUs(server, keys)).lastingUs;
  if (!config.replDisklessSync) return { delayUs: 0, forkUs: saveUs, transferUs: saveUs + sendUs, loadUs };
  const forkUs = Math.max(saveUs, sendUs);
  return { delayUs: config.replDisklessSyncDelaySec * SECOND_US, forkUs, transferUs: forkUs, loadUs };
}

/** From PSYNC to the end of the load, for the slowest server and link. Catching up with `load` comes after it. */
export function estimateFullSyncUs(scenario: Scenario): number {
  const phases = scenario.deployment.redis.map(({ config }) => fullSyncPhasesOf(scenario, config));
  return Math.max(...phases.map(({ delayUs, transferUs, loadUs }) => delayUs + transferUs + loadUs));
}

function slowestLinkOf(scenario: Scenario): number {
  return Math.min(...linksOf(scenario).map((link) => tcpBytesPerSecond({ ...DEFAULT_CONDITIONS, ...link })));
}

/** The longest time that the commands at the end of an AOF add to a restart. */
function aofTailLoadUs(scenario: Scenario): number {
  const tailsBytes = scenario.deployment.redis.map(({ config }) =>
    config.appendonly ? maxAofTailBytes(config, initialSnapshotOf(scenario, config).rdbBytes) : 0,
  );
  return durationUs(Math.max(...tailsBytes), serverMachineOf(scenario).loadBytesPerSecond);
}

/** Enough full resyncs to tell one that starts over from one that is slow. */
const RESYNC_ATTEMPTS = 3;
const MAX_CATCH_UP_MS = 3_600_000;

/**
 * What data and load add to the wait for recovery after a fault of `faultMs`: the servers load and resync one after
 * another, and then catch up with what the link has to spare. 0 for an empty, idle cluster.
 */
export function resyncWaitMs(scenario: Scenario, faultMs: number): number {
  const load = scenario.workload?.loadBytesPerSecond ?? 0;
  if (!hasDataOrLoad(scenario)) return 0;
  const groups = groupBy([...replicationRootsOf(scenario.deployment).values()], String);
  const servers = Math.max(...[...groups.values()].map(({ length }) => length));
  const syncMs = estimateFullSyncUs(scenario) / 1000;
  const restartMs = load === 0 ? 0 : (servers * aofTailLoadUs(scenario)) / 1000;
  const spare = slowestLinkOf(scenario) - load;
  const catchUpMs = spare > 0 ? Math.min(MAX_CATCH_UP_MS, ((faultMs + syncMs) * load) / spare) : 0;
  return 1000 * Math.ceil(((servers + RESYNC_ATTEMPTS) * syncMs + restartMs + 2 * catchUpMs) / 1000);
}

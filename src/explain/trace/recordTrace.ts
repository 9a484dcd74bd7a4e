/**
 * Records a trace of a run: the state of every node over time, and every message. Times are in ms after time
 * zero.
 */

import type { RedisState } from '../../../models/redis/index.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { assertFitsInLab } from '../../domain/scenario/scenarioLimits.ts';
import { createEndpointResolver, nodeAt } from '../../simulation/run/addressResolution.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';
import { withActualDuration } from '../../simulation/run/simulate.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { toMs } from '../../util/time.ts';
import { ExchangeLog } from './exchangeLog.ts';
import { type LossPeriod, lossPeriodsOf } from './lossPeriods.ts';
import { buildMessageTable, type MessageTable } from './messageTable.ts';
import {
  type ClientSnapshot,
  clientSnapshot,
  type SentinelSnapshot,
  type ServerSnapshot,
  sentinelSnapshots,
  serverSnapshot,
} from './nodeSnapshots.ts';
import { type PartitionSnapshot, partitionSnapshot } from './partitionSnapshot.ts';
import { type ReplicationSnapshot, replicationSnapshot } from './replicationSnapshot.ts';
import { type DataSnapshot, ServerData, WriteLog } from './serverData.ts';

/** A time series of snapshots. Each one is valid from `t` until the next entry. */
export type Track<Snapshot> = { readonly t: number; readonly snapshot: Snapshot }[];

export interface MonitorHistory {
  readonly track: Track<SentinelSnapshot | null>;
  /** Intervals in which the master gave no valid reply. The last one may extend to the end of the run. */
  readonly silences: (readonly [number, number])[];
}

export interface Trace {
  readonly document: RunDocument;
  readonly startMs: number;
  /** A null snapshot means that the server is down. */
  readonly replication: Readonly<Record<string, Track<ReplicationSnapshot | null>>>;
  readonly servers: Readonly<Record<string, Track<ServerSnapshot>>>;
  readonly data: Readonly<Record<string, Track<DataSnapshot>>>;
  /** State history by Sentinel name, then by master name. A null snapshot means that the Sentinel is down. */
  readonly sentinels: Readonly<Record<string, Readonly<Record<string, MonitorHistory>>>>;
  readonly clients: Readonly<Record<string, Track<ClientSnapshot>>>;
  readonly partitions: Track<PartitionSnapshot>;
  readonly losses: readonly LossPeriod[];
  readonly messages: MessageTable;
}

/** A trace starts at least this long before time zero, so that it shows the cluster before the first fault. */
export const TRACE_LEAD_MS = 2000;
const FIRST_ACTION_LEAD_US = 1_000_000;
/** Minimum sampling interval. State changes that emit no event are only detected by sampling. */
export const MIN_SAMPLE_INTERVAL_US = 200_000;
const MAX_SAMPLES = 600;
/** Shorter gaps between replies are just the normal PING interval. */
const MIN_SILENCE_MS = 1200;

export function appendIfChanged<Snapshot>(track: Track<Snapshot>, t: number, snapshot: Snapshot): void {
  const last = track.at(-1);
  if (last !== undefined && isSame(last.snapshot, snapshot)) return;
  if (last?.t === t) track.pop();
  track.push({ t, snapshot });
}

function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const [one, other] = [a, b] as [Record<string, unknown>, Record<string, unknown>];
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, index) => isSame(item, b[index]));
  let keyCount = 0;
  for (const key in one) {
    if (!isSame(one[key], other[key])) return false;
    keyCount++;
  }
  return keyCount === Object.keys(other).length;
}

/** Logs the messages from shortly before time zero, or before the first action if that is earlier. */
export function logMessages(simulation: Simulation): { readonly log: ExchangeLog; readonly startUs: number } {
  const wantedUs = simulation.prepared.scenario.timeline.reduce(
    (us, { atUs }) => Math.min(us, Math.max(simulation.nowUs, atUs - FIRST_ACTION_LEAD_US)),
    0,
  );
  const startUs = Math.min(wantedUs, -TRACE_LEAD_MS * 1000);
  const log = new ExchangeLog(simulation.zeroUs + startUs);
  simulation.cluster.world.traffic = log;
  return { log, startUs };
}

/** Runs a scenario exactly as `simulate` does, and records its trace. */
export function recordTrace(prepared: PreparedRun, seed: number): Trace {
  assertFitsInLab(prepared);
  const simulation = new Simulation(withActualDuration(prepared, seed), seed);
  const { log, startUs } = logMessages(simulation);
  return recordFrom(simulation, log, startUs);
}

interface RecordOptions {
  readonly followsWrites?: boolean;
  /** Called with each sample. The first counts as one after an event. */
  onSample?(isAfterEvent: boolean): void;
}

/** Runs a simulation to its end, and records the part from `startUs` on. `log` must be observing its traffic. */
export function recordFrom(
  simulation: Simulation,
  log: ExchangeLog,
  startUs: number,
  { followsWrites = true, onSample }: RecordOptions = {},
): Trace {
  const recorder = new SnapshotRecorder(simulation, followsWrites);
  const sample = (isAfterEvent = false): void => {
    recorder.sample();
    onSample?.(isAfterEvent);
  };
  simulation.runTo(startUs);
  sample(true);
  const lengthUs = simulation.endUs - Math.max(0, startUs);
  const intervalUs = Math.max(MIN_SAMPLE_INTERVAL_US, Math.ceil(lengthUs / MAX_SAMPLES));
  for (let us = startUs + intervalUs; us < simulation.endUs; us += intervalUs) simulation.at(us, sample);
  let hasNewEvent = false;
  const onEvent = () => {
    hasNewEvent = true;
  };
  simulation.bus.on('announce', onEvent);
  simulation.bus.on('acted', onEvent);
  while (simulation.step()) {
    if (hasNewEvent) sample(true);
    hasNewEvent = false;
  }
  simulation.bus.off('announce', onEvent);
  simulation.bus.off('acted', onEvent);
  sample();
  const tracks = recorder.finish();
  const names = simulation.cluster.world.state.processes.map(({ name }) => name);
  const nameOf = (host: string, port: number, from: string) =>
    nodeAt(simulation.cluster, { host, port }, from) ?? host;
  const messages = buildMessageTable(log.exchanges, names, simulation.zeroUs, nameOf);
  const document = simulation.document();
  return {
    document,
    losses: lossPeriodsOf(simulation, document),
    startMs: toMs(startUs),
    ...tracks,
    messages,
  };
}

class SnapshotRecorder {
  readonly #simulation: Simulation;
  readonly #servers: Record<string, Track<ServerSnapshot>> = {};
  readonly #data: Record<string, Track<DataSnapshot>> = {};
  readonly #replication: Record<string, Track<ReplicationSnapshot | null>> = {};
  readonly #serverData = new Map<string, ServerData>();
  readonly #partitions: Track<PartitionSnapshot> = [];
  /** If false, the data of a server is only its number of keys. */
  readonly #followsWrites: boolean;
  readonly #writeLog = new WriteLog();
  readonly #sentinels: Record<string, Record<string, MonitorHistory>> = {};
  readonly #clients: Record<string, Track<ClientSnapshot>> = {};
  /** Start time of the ongoing silence, for each pair of Sentinel and master. */
  readonly #silenceStarts = new Map<MonitorHistory, number>();
  readonly #serverOf: ReturnType<typeof createEndpointResolver>;

  constructor(simulation: Simulation, followsWrites: boolean) {
    this.#followsWrites = followsWrites;
    this.#simulation = simulation;
    this.#serverOf = createEndpointResolver(simulation.cluster);
    const { deployment, clients } = simulation.cluster.scenario;
    for (const { name } of deployment.redis) {
      this.#servers[name] = [];
      this.#data[name] = [];
      this.#replication[name] = [];
      this.#serverData.set(name, new ServerData());
    }
    for (const { name, config } of deployment.sentinels)
      this.#sentinels[name] = Object.fromEntries(
        config.masters.map((master) => [master.name, emptyHistory()]),
      );
    for (const { name } of clients) if (simulation.cluster.processByName.has(name)) this.#clients[name] = [];
  }

  sample(): void {
    const { cluster, zeroUs, nowUs } = this.#simulation;
    const t = toMs(nowUs);
    for (const [name, track] of Object.entries(this.#servers))
      appendIfChanged(track, t, serverSnapshot(cluster, name, processOf(cluster, name)));
    appendIfChanged(this.#partitions, t, partitionSnapshot(cluster, Object.keys(this.#clients)));
    if (this.#followsWrites) this.#writeLog.update(cluster, zeroUs);
    for (const [name, data] of this.#serverData) {
      const { status, state } = processOf(cluster, name);
      const live = status === 'down' || status === 'booting' ? null : (state as RedisState | null);
      appendIfChanged(this.#data[name]!, t, data.sample(name, live, this.#writeLog));
      appendIfChanged(this.#replication[name]!, t, live && replicationSnapshot(cluster, name, live));
    }
    for (const [name, track] of Object.entries(this.#clients))
      appendIfChanged(track, t, clientSnapshot(cluster, name, processOf(cluster, name), this.#serverOf));
    for (const [name, histories] of Object.entries(this.#sentinels)) {
      const snapshots = sentinelSnapshots(cluster, name, processOf(cluster, name), zeroUs);
      for (const master of snapshots.keys()) histories[master] ??= emptyHistory();
      for (const [master, history] of Object.entries(histories)) {
        const current = snapshots.get(master);
        appendIfChanged(history.track, t, current?.snapshot ?? null);
        this.#trackSilence(history, current?.silentSince ?? null, t);
      }
    }
  }

  #trackSilence(history: MonitorHistory, since: number | null, t: number): void {
    const before = this.#silenceStarts.get(history);
    if (before === since) return;
    const isLong = before !== undefined && t - before >= minSilenceMs(history);
    if (isLong) history.silences.push([before, t]);
    if (since === null) this.#silenceStarts.delete(history);
    else this.#silenceStarts.set(history, since);
  }

  finish(): Omit<Trace, 'document' | 'losses' | 'startMs' | 'messages'> {
    const t = toMs(this.#simulation.nowUs);
    for (const histories of Object.values(this.#sentinels))
      for (const history of Object.values(histories)) this.#trackSilence(history, null, t);
    return {
      servers: this.#servers,
      data: this.#data,
      replication: this.#replication,
      sentinels: this.#sentinels,
      clients: this.#clients,
      partitions: this.#partitions,
    };
  }
}

function minSilenceMs({ track }: MonitorHistory): number {
  return Math.min(
    MIN_SILENCE_MS,
    track.findLast(({ snapshot }) => snapshot !== null)?.snapshot?.downAfterMs ?? 0,
  );
}

function emptyHistory(): MonitorHistory {
  return { track: [], silences: [] };
}

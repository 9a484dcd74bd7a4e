/** Records the idle time of clients that write rarely: when they had nothing to send, and a write would have succeeded. */

import type { WriteRecord } from '../../../models/client/state.ts';
import {
  gapsOf,
  IDLE_SAMPLE_US,
  type IdleSpan,
  withoutIdleTime,
  writesRarely,
} from '../../domain/runResult/measureClient.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { type Cluster, oncePerCluster } from './cluster.ts';
import { clientProcessNames } from './machineLayout.ts';
import { processOf } from './nodeRoles.ts';
import { clientStartUs, type SimulationContext } from './simulationContext.ts';
import { type Writer, wouldWriteSucceed } from './wouldWriteSucceed.ts';

/** Of one process of a client. */
interface IdleRecord {
  readonly spans: IdleSpan[];
  /** The idle time up to now, or up to the pending write. The result of that write can still refute it. */
  current: IdleSpan | null;
  /** A write has failed although it should have succeeded. Until one succeeds, the state proves nothing. */
  isRefuted: boolean;
  acked: number;
  failed: number;
  /** The number of spans before the first write that failed. */
  spansBeforeFailure: number;
}

const idleRecordsOf = oncePerCluster(() => new Map<string, IdleRecord>());

function closeSpan(record: IdleRecord): void {
  if (record.current !== null && !record.isRefuted) record.spans.push(record.current);
  record.current = null;
}

function hasPendingWrite(writer: Writer): boolean {
  return 'spec' in writer ? writer.isWriting : writer.startedUs >= 0;
}

function sample(cluster: Cluster, plan: ClientPlan, name: string, record: IdleRecord): void {
  const process = processOf(cluster, name);
  const writer = process.state as Writer | null;
  const wouldSucceed = wouldWriteSucceed(cluster, plan, process);
  if (writer === null) {
    closeSpan(record);
    return;
  }
  const acked = writer.ackedAtUs.length;
  const failed = writer.sequence - acked;
  if (failed > record.failed && wouldSucceed && record.current !== null) {
    record.isRefuted = true;
    record.current = null;
  }
  if (acked > record.acked) record.isRefuted = false;
  if (acked > record.acked || !wouldSucceed) closeSpan(record);
  if (record.failed === 0) record.spansBeforeFailure = record.spans.length;
  record.acked = acked;
  record.failed = failed;
  if (!wouldSucceed || hasPendingWrite(writer)) return;
  const { nowUs } = cluster.world;
  record.current = { fromUs: record.current?.fromUs ?? nowUs, toUs: nowUs };
}

/** False if the client only holds the place of another program, such as an exporter of `alerts`. */
function runsClientModel({ world, processByName }: Cluster, name: string): boolean {
  return 'task' in (world.plan.programs[processByName.get(name)!]!.spec as object);
}

interface IdleTimeContext extends SimulationContext {
  every(fromUs: number, intervalUs: number, act: () => void): void;
}

export function recordIdleTime(simulation: IdleTimeContext): void {
  const { cluster, zeroUs } = simulation;
  const { world, scenario } = cluster;
  for (const plan of scenario.clients.filter(({ writeUs }) => writesRarely(writeUs))) {
    for (const name of clientProcessNames(plan, scenario.deployment)) {
      if (!runsClientModel(cluster, name)) continue;
      const record = world.rewindable<IdleRecord>({
        spans: [],
        current: null,
        isRefuted: false,
        acked: 0,
        failed: 0,
        spansBeforeFailure: 0,
      });
      idleRecordsOf(cluster).set(name, record);
      simulation.every(clientStartUs(simulation, plan) - zeroUs, IDLE_SAMPLE_US, () =>
        sample(cluster, plan, name, record),
      );
      // Any action may be the repair, so the next success says nothing about the time before it.
      world.bus.on('acted', () => {
        if (record.isRefuted) record.current = null;
      });
    }
  }
}

/** Undefined for a client that writes often, and for one that fails for no visible reason and has never written. */
function idleRecordOf(cluster: Cluster, { name, sequence, ackedAtUs }: WriteRecord): IdleRecord | undefined {
  const record = idleRecordsOf(cluster).get(name);
  if (record === undefined || sequence === 0 || ackedAtUs.length > 0) return record;
  if (record.isRefuted) return undefined;
  // A fault explains the failures, so the outage begins with it. Only a success can end it.
  return { ...record, spans: record.spans.slice(0, record.spansBeforeFailure), current: null };
}

export function idleSpansOf(cluster: Cluster, writer: WriteRecord): readonly IdleSpan[] {
  const record = idleRecordOf(cluster, writer);
  if (record === undefined) return [];
  if (record.current === null || record.isRefuted) return record.spans;
  return [...record.spans, record.current];
}

/** When a write last succeeded, or would have. */
export function lastWritableUs(cluster: Cluster, writer: WriteRecord): number {
  const ackedUs = writer.ackedAtUs.at(-1) ?? -Infinity;
  const record = idleRecordOf(cluster, writer);
  if (record === undefined || record.isRefuted) return ackedUs;
  return Math.max(ackedUs, (record.current ?? record.spans.at(-1))?.toUs ?? -Infinity);
}

/** The gaps of one process up to now. The wait for its first write counts from time zero. */
export function gapsSoFar(cluster: Cluster, writer: WriteRecord, zeroUs: number): [number, number][] {
  const gaps = gapsOf(writer.ackedAtUs, zeroUs, zeroUs, cluster.world.nowUs);
  return withoutIdleTime(gaps, idleSpansOf(cluster, writer), zeroUs);
}

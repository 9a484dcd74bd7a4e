/** Reads the clients' write records from a simulation and finds the writes that are lost at the end. */

import { type ClientDisk, type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { hasKey, type RedisState } from '../../../models/redis/index.ts';
import { findLostWrites, type LostWrite } from '../../domain/runResult/lostWrites.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import type { Cluster } from './cluster.ts';
import { lossContextOf } from './lossContext.ts';
import { clientProcessNames } from './machineLayout.ts';
import { masterForClient, processOf } from './nodeRoles.ts';

/** Returns one write record for each running connection of a client, and for each place that it has left. */
export function writeRecordsOf(cluster: Cluster, client: ClientPlan): WriteRecord[] {
  return clientProcessNames(client, cluster.scenario.deployment)
    .filter((name) => cluster.processByName.has(name))
    .map((name) => {
      const { state, disk } = processOf(cluster, name);
      const kept = disk as ClientDisk | null;
      return (state as WriteRecord | null) ?? (kept?.isCountedWhileDown ? kept.record : null);
    })
    .filter((record) => record !== null);
}

/** Returns a client's lost writes. Null unless there is exactly one live master to compare with. */
export function findClientLostWrites(
  cluster: Cluster,
  zeroUs: number,
  document: Pick<RunDocument, 'events' | 'actions'>,
  client: ClientPlan,
  master = masterForClient(cluster, client),
): LostWrite[] | null {
  if (master === null) return null;
  const state = processOf(cluster, master).state as RedisState;
  const context = lossContextOf(cluster, zeroUs, document, master);
  const lost = writeRecordsOf(cluster, client).flatMap((record) => {
    const isKept = createSurvivalCheck(cluster, state, record);
    const lostWrites = findLostWrites(record, isKept, context);
    return record.task.command === 'RPUSH'
      ? lostWrites.map((each) => classifyLostJob(each, record, zeroUs, isKept))
      : lostWrites;
  });
  return lost.sort((a, b) => a.t - b.t);
}

/** When the writes that `findClientLostWrites` finds were acknowledged, in the world's time. It only reads the state. */
export function lostAckTimesUs(cluster: Cluster, client: ClientPlan, master: RedisState): number[] {
  return writeRecordsOf(cluster, client).flatMap((record) => {
    const isKept = createSurvivalCheck(cluster, master, record);
    return record.ackedAtUs.filter(
      (_, index) => !isKept(writeKey(record.name, record.ackedSequences[index]!)),
    );
  });
}

/**
 * A queue job (an RPUSH) acknowledged this close to the end of the run may still be on its way to a consumer,
 * so it does not count as lost.
 */
const IN_FLIGHT_US = 100_000;

/**
 * Returns a predicate for writes that survived. A key must be on the master. A queue job (an RPUSH) must be
 * in the queue or have reached a consumer. Published messages are not stored, so they never count as lost.
 */
function createSurvivalCheck(
  cluster: Cluster,
  master: RedisState,
  record: WriteRecord,
): (key: string) => boolean {
  const { command, name } = record.task;
  if (command === 'SET') return (key) => hasKey(master, key);
  if (command !== 'RPUSH') return () => true;
  const value = master.keyspace.map.get(name) ?? [];
  const queue = Array.isArray(value) ? value : [];
  const arrived = cluster.scenario.clients.flatMap((client) =>
    writeRecordsOf(cluster, client).flatMap(({ received }) => received?.texts ?? []),
  );
  const lastUs = cluster.world.nowUs - IN_FLIGHT_US;
  const inFlight = record.ackedSequences.filter((_, index) => record.ackedAtUs[index]! > lastUs);
  const kept = new Set([
    ...queue,
    ...arrived,
    ...inFlight.map((sequence) => writeKey(record.name, sequence)),
  ]);
  return (key) => kept.has(key);
}

/**
 * Reclassifies a lost queue job if it was popped for a consumer that never received it. Replication keeps the
 * order, so if a later job acknowledged by the same server survived, this job was replicated too and must
 * have been popped.
 */
function classifyLostJob(
  lost: LostWrite,
  { name, ackedSequences, ackedAtUs, ackedBy }: WriteRecord,
  zeroUs: number,
  isKept: (key: string) => boolean,
): LostWrite {
  const lostIndex = ackedAtUs.findIndex((atUs) => atUs - zeroUs >= lost.t * 1000 - 10);
  const wasTaken =
    lost.reason === 'unexplained' ||
    ackedSequences.some(
      (sequence, index) =>
        index > lostIndex && ackedBy[index] === ackedBy[lostIndex] && isKept(writeKey(name, sequence)),
    );
  return wasTaken ? { ...lost, reason: 'handed-to-nobody' } : lost;
}

/** What clients keep of their writes, and which of these are gone at the end. */
import { type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { hasKey, type RedisState } from '../../../models/redis/index.ts';
import { eachLostWrite, type LostWrite } from '../../domain/document/lostWrites.ts';
import type { RunDocument } from '../../domain/document/runDocument.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { type Cluster, processesOf } from './cluster.ts';
import { historyOf } from './history.ts';
import { masterOf, processOf } from './roles.ts';

/** One for each connection of a client that is running. */
export function recordsOf(cluster: Cluster, client: ClientPlan): WriteRecord[] {
  return processesOf(client)
    .filter((name) => cluster.processByName.has(name))
    .map((name) => processOf(cluster, name).state as WriteRecord | null)
    .filter((record) => record !== null);
}

/** Null without one live master to compare with. */
export function lossesOf(
  cluster: Cluster,
  zeroUs: number,
  said: Pick<RunDocument, 'events' | 'actions'>,
  client: ClientPlan,
): LostWrite[] | null {
  const master = masterOf(cluster, client);
  if (master === null) return null;
  const state = processOf(cluster, master).state as RedisState;
  const history = historyOf(cluster, zeroUs, said, master);
  const lost = recordsOf(cluster, client).flatMap((record) => {
    const isKept = keeperOf(cluster, state, record);
    const gone = eachLostWrite(record, isKept, history);
    return record.task.command === 'RPUSH' ? gone.map((each) => jobLost(each, record, zeroUs, isKept)) : gone;
  });
  return lost.sort((a, b) => a.t - b.t);
}

/** What was sent so shortly before the end may still be on its way. */
const UNDER_WAY_US = 100_000;

/** A key is kept by the master; a job by whoever got it, too; nobody keeps a message. */
function keeperOf(cluster: Cluster, master: RedisState, record: WriteRecord): (key: string) => boolean {
  const { command, name } = record.task;
  if (command === 'SET') return (key) => hasKey(master, key);
  if (command !== 'RPUSH') return () => true;
  const value = master.keyspace.map.get(name) ?? [];
  const queue = Array.isArray(value) ? value : [];
  const arrived = cluster.scenario.clients.flatMap((client) =>
    recordsOf(cluster, client).flatMap(({ received }) => received?.texts ?? []),
  );
  const lastUs = cluster.world.nowUs - UNDER_WAY_US;
  const late = record.ackedSequences.filter((_, index) => record.ackedAtUs[index]! > lastUs);
  const kept = new Set([...queue, ...arrived, ...late.map((sequence) => writeKey(record.name, sequence))]);
  return (key) => kept.has(key);
}

/** Replicas get jobs in their order: where a later one of the same node is left, this one had been there, and was taken. */
function jobLost(
  lost: LostWrite,
  { name, ackedSequences, ackedAtUs, ackedBy }: WriteRecord,
  zeroUs: number,
  isKept: (key: string) => boolean,
): LostWrite {
  const place = ackedAtUs.findIndex((atUs) => atUs - zeroUs >= lost.t * 1000 - 10);
  const wasTaken =
    lost.reason === 'unexplained' ||
    ackedSequences.some(
      (sequence, index) =>
        index > place && ackedBy[index] === ackedBy[place] && isKept(writeKey(name, sequence)),
    );
  return wasTaken ? { ...lost, reason: 'handed-to-nobody' } : lost;
}

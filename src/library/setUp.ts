/** Leaves the set-up of a test out of the figures of its run. */

import { type LostWrite, summarizeLostWrites } from '../domain/runResult/lostWrites.ts';
import type { RunClient, RunDocument, RunFailover } from '../domain/runResult/runDocument.ts';
import type { ClientPlan } from '../domain/scenario/scenario.ts';
import { findClientLostWrites } from '../simulation/run/clientLostWrites.ts';
import type { Cluster } from '../simulation/run/cluster.ts';
import { masterGroupsOf, replicationRootOf } from '../simulation/run/masterGroups.ts';
import { currentMaster, masterForClient, runningRedis } from '../simulation/run/nodeRoles.ts';
import type { Simulation } from '../simulation/run/simulation.ts';

export interface SetUp {
  /** Between the last microsecond of the set-up and the first that counts. */
  readonly endMs: number;
  readonly clients: readonly RunClient[];
  /** By client, when the writes that were already lost had been acknowledged. */
  readonly lostAtMs: ReadonlyMap<string, ReadonlySet<number>>;
}

function lostWritesOfClient(
  { cluster, zeroUs }: Simulation,
  document: RunDocument,
  { name, lost }: RunClient,
): LostWrite[] {
  if (!lost?.count) return [];
  const plan = cluster.scenario.clients.find((each) => each.name === name)!;
  return findClientLostWrites(cluster, zeroUs, document, plan)!;
}

/** Of several masters, the one that most Sentinels report, because they will demote the others. */
function prevailingMasterOf(cluster: Cluster, plan: ClientPlan): string | null {
  const single = masterForClient(cluster, plan);
  if (single !== null) return single;
  const root = replicationRootOf(cluster.scenario, plan);
  const group = masterGroupsOf(cluster.scenario.deployment).find(({ master }) => master === root);
  if (group === undefined) return null;
  const reported = currentMaster(cluster, group.name);
  const server = runningRedis(cluster).find(({ name }) => name === reported && group.servers.includes(name));
  if (server === undefined || server.state.config.replicaof !== null || server.state.load !== null)
    return null;
  return server.name;
}

/** All that has happened so far. */
export function setUpOf(simulation: Simulation): SetUp {
  const { said, cluster, zeroUs } = simulation;
  const timesOf = (plan: ClientPlan) =>
    findClientLostWrites(cluster, zeroUs, said, plan, prevailingMasterOf(cluster, plan))?.map(({ t }) => t);
  return {
    // An event that follows a disk write is later than the step that emits it.
    endMs: Math.max(said.durationMs, said.events.at(-1)?.t ?? 0) + 0.0005,
    clients: said.clients,
    lostAtMs: new Map(cluster.scenario.clients.map((plan) => [plan.name, new Set(timesOf(plan))])),
  };
}

/** A write of the set-up counts if it is lost later. */
export function lostAfter(
  setUp: SetUp,
  simulation: Simulation,
  document: RunDocument,
  client: RunClient,
): LostWrite[] {
  const earlier = setUp.lostAtMs.get(client.name);
  return lostWritesOfClient(simulation, document, client).filter(({ t }) => !earlier?.has(t));
}

/** `acked` keeps the writes of the set-up: they can still be lost, and they mark the client as a writer. */
function clientAfter({ endMs, clients }: SetUp, client: RunClient, lost: readonly LostWrite[]): RunClient {
  const before = clients.find(({ name }) => name === client.name)?.refused;
  const refused = Object.entries(client.refused).map(([kind, count]) => [
    kind,
    count - (before?.[kind] ?? 0),
  ]);
  return {
    ...client,
    refused: Object.fromEntries(refused),
    gaps: client.gaps.filter(([, to]) => to > endMs).map(([from, to]) => [Math.max(from, endMs), to]),
    lost: client.lost && summarizeLostWrites(lost),
  };
}

function attemptAfter({ endMs }: SetUp, attempt: RunFailover): RunFailover | [] {
  const { tryAt, electedAt, promotedAt } = attempt;
  if ((electedAt ?? tryAt) >= endMs) return attempt;
  if (promotedAt === null || promotedAt < endMs) return [];
  // Its ODOWN and election belong to the set-up, so it counts like a failover by command.
  return { ...attempt, odownAt: null };
}

/**
 * The run result up to now. Read it before the simulation advances. It keeps all events and actions, because the
 * state of the nodes follows from them.
 */
export function documentAfter(setUp: SetUp | null, simulation: Simulation): RunDocument {
  if (setUp === null) return simulation.said;
  const document = simulation.document();
  return {
    ...document,
    failovers: document.failovers.flatMap((each) => attemptAfter(setUp, each)),
    clients: document.clients.map((each) =>
      clientAfter(setUp, each, lostAfter(setUp, simulation, document, each)),
    ),
    fullResyncs: document.fullResyncs?.filter(({ t }) => t >= setUp.endMs),
  };
}

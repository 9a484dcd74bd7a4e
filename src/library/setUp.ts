/** Leaves the set-up of a test out of the figures of its run. */

import { type LostWrite, summarizeLostWrites } from '../domain/runResult/lostWrites.ts';
import type { RunClient, RunDocument, RunFailover } from '../domain/runResult/runDocument.ts';
import { findClientLostWrites } from '../simulation/run/clientLostWrites.ts';
import type { Simulation } from '../simulation/run/simulation.ts';

export interface SetUp {
  /** The first instant that counts. */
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

/** All that has happened so far. */
export function setUpOf(simulation: Simulation): SetUp {
  const { said } = simulation;
  const timesOf = (client: RunClient) => lostWritesOfClient(simulation, said, client).map(({ t }) => t);
  return {
    // An event that follows a disk write is later than the step that emits it.
    endMs: Math.max(said.durationMs, said.events.at(-1)?.t ?? 0) + 0.001,
    clients: said.clients,
    lostAtMs: new Map(said.clients.map((client) => [client.name, new Set(timesOf(client))])),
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

/** The run result up to now. It keeps all events and actions, because the state of the nodes follows from them. */
export function documentAfter(setUp: SetUp | null, simulation: Simulation): RunDocument {
  const document = simulation.document();
  if (setUp === null) return document;
  return {
    ...document,
    failovers: document.failovers.flatMap((each) => attemptAfter(setUp, each)),
    clients: document.clients.map((each) =>
      clientAfter(setUp, each, lostAfter(setUp, simulation, document, each)),
    ),
    fullResyncs: document.fullResyncs?.filter(({ t }) => t >= setUp.endMs),
  };
}

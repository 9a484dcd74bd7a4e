/** How far the data that replicas serve falls behind the acknowledged writes. */

import { type ClientState, type WriteRecord, writeKey } from '../../../models/client/state.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { hasKey, redisView } from '../../../models/redis/view.ts';
import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { writeRecordsOf } from '../../simulation/run/clientLostWrites.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { replicationRootOf } from '../../simulation/run/masterGroups.ts';
import { processOf, rootsByServer, runningRedis } from '../../simulation/run/nodeRoles.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { formatDowntime, formatMs } from '../../util/text/format.ts';

export interface StaleReads {
  /** The age of the oldest of the latest acknowledged writes that the replica lacked. */
  readonly maxStaleMs: number;
  readonly node: string;
  readonly atMs: number;
  /** The generic client that read there. Null if none reads, so that the figure is that of any read. */
  readonly client: string | null;
  /** A stale replica that the client happened not to read from. */
  readonly elsewhere?: StaleReads;
}

const MIN_STEP_US = 100_000;
const MIN_STALE_MS = 1000;
const MAX_SAMPLES = 3000;

function servesReads(state: RedisState): boolean {
  const { role, link, loading } = redisView(state);
  return role === 'replica' && !loading && (link === 'up' || state.config.replicaServeStaleData);
}

/** When the first of the latest writes that the server lacks was acknowledged. */
function lacksSinceUs(server: RedisState, { name, ackedSequences, ackedAtUs }: WriteRecord): number {
  return (
    ackedAtUs[ackedSequences.findLastIndex((each) => hasKey(server, writeKey(name, each))) + 1] ?? Infinity
  );
}

/** True if the server has answered a read of the client since then. */
function hasRead(cluster: Cluster, client: string, server: string, sinceUs: number): boolean {
  const { state, ends } = processOf(cluster, client);
  const { reader, received } = (state ?? {}) as Partial<ClientState>;
  const peer = reader && ends[reader.connection]?.peer.process;
  return peer === cluster.processByName.get(server) && (received?.atUs.at(-1) ?? -Infinity) > sinceUs;
}

/** Simulates the run again, and samples it. Null if no replica served reads beside acknowledged writes. */
export function staleReadsOf(prepared: PreparedRun, { seed, durationMs }: RunDocument): StaleReads | null {
  const simulation = new Simulation(prepared, seed);
  const { cluster } = simulation;
  const { scenario, world } = cluster;
  const writers = scenario.clients.filter(({ task, measuresLossOnly }) => !task && !measuresLossOnly);
  const readers = scenario.clients.filter(({ readsUs, library }) => readsUs !== null && !library);
  const stepUs = Math.max(MIN_STEP_US, Math.ceil((1000 * durationMs) / MAX_SAMPLES));
  const worst = new Map<boolean, StaleReads>();
  simulation.endAt(1000 * durationMs);
  for (let atUs = 0; atUs <= simulation.endUs; atUs += stepUs) {
    simulation.runTo(atUs);
    for (const { name: node, state } of runningRedis(cluster).filter((each) => servesReads(each.state))) {
      const client =
        readers.find(({ name }) => hasRead(cluster, name, node, world.nowUs - stepUs))?.name ?? null;
      const records = writers
        .filter((writer) => replicationRootOf(scenario, writer) === rootsByServer(cluster).get(node))
        .flatMap((writer) => writeRecordsOf(cluster, writer))
        .filter(({ ackedAtUs }) => ackedAtUs.length > 0);
      if (records.length === 0) continue;
      const sinceUs = Math.min(world.nowUs, ...records.map((record) => lacksSinceUs(state, record)));
      const maxStaleMs = Math.round((world.nowUs - sinceUs) / 1000);
      if (maxStaleMs > (worst.get(client !== null)?.maxStaleMs ?? -1))
        worst.set(client !== null, { maxStaleMs, node, atMs: atUs / 1000, client });
    }
  }
  const [read, unread] = [worst.get(true), worst.get(false)];
  // The seed decides which replica a client of Sentinel reads from.
  const wasLucky =
    read &&
    unread &&
    read.maxStaleMs < MIN_STALE_MS &&
    unread.maxStaleMs >= MIN_STALE_MS &&
    readers.some(({ connect }) => connect === null);
  return wasLucky ? { ...read, elsewhere: unread } : (read ?? unread ?? null);
}

/** Null if no client reads, and only a former master is stale, as it always is until its resync. */
export function staleReadsText(stale: StaleReads | null, document: RunDocument): string | null {
  if (stale === null) return null;
  const { maxStaleMs, node, atMs, client, elsewhere = null } = stale;
  if (
    client === null &&
    (maxStaleMs < MIN_STALE_MS || promotionsOf(document).some(({ from }) => from === node))
  )
    return null;
  const reader = client === null ? `a read from ${node}` : `${client} on ${node}`;
  const own =
    maxStaleMs === 0
      ? `none for ${reader}`
      : `up to ${formatMs(maxStaleMs)} behind, for ${reader} at ${formatDowntime(atMs)}`;
  return [own, staleReadsText(elsewhere, document)].filter(Boolean).join('; ');
}

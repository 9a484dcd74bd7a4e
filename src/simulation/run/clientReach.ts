/** Records when no writing client could reach a server, so that a run shows none of the writes that it would lose. */

import { isOpen, pathOf } from '../../../models/network/conditions.ts';
import { serverBehind } from '../../domain/deployment/platforms/proxy.ts';
import { MIN_SPLIT_BRAIN_MS } from '../../domain/metrics/splitBrain.ts';
import type { ServerSpan } from '../../domain/runResult/runDocument.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { toMs } from '../../util/time.ts';
import { createEndpointResolver } from './addressResolution.ts';
import { writeRecordsOf } from './clientLostWrites.ts';
import { type Cluster, oncePerCluster } from './cluster.ts';
import { clientProcessNames } from './machineLayout.ts';
import { firstMaster } from './masterGroups.ts';
import { processOf, rootsByServer } from './nodeRoles.ts';

export const TOTAL_LOSS_PER_MILLION = 1_000_000;
/** A connected client's next write can be this late, as after a retransmission. */
const WRITE_DELAY_US = 500_000;

/** The clients that would write to the server if it were the master. */
function writersOf(cluster: Cluster, server: string): ClientPlan[] {
  const { clients, deployment } = cluster.scenario;
  const roots = rootsByServer(cluster);
  return clients.filter(({ writeUs, connect, master }) => {
    if (writeUs === null) return false;
    if (connect !== null && roots.has(connect)) return connect === server;
    return (
      roots.get(serverBehind(deployment, connect) ?? firstMaster(deployment, master)) === roots.get(server)
    );
  });
}

export function canReach(cluster: Cluster, client: string, server: string): boolean {
  const { network } = cluster.world;
  const delivers = (from: number, to: number): boolean =>
    isOpen(network, from, to) && pathOf(network, from, to).lossPerMillion < TOTAL_LOSS_PER_MILLION;
  const [{ status, machine }, other] = [processOf(cluster, client), processOf(cluster, server).machine];
  return status !== 'down' && delivers(machine, other) && delivers(other, machine);
}

/** True if the client could open a new connection to the server. */
function canConnect(cluster: Cluster, client: ClientPlan, server: string): boolean {
  const { deployment, workload } = cluster.scenario;
  const sentinels =
    client.discover === 'sentinel' ? deployment.sentinels.map(({ name }) => name) : client.discover;
  return clientProcessNames(client, deployment).some((name) => {
    if (!canReach(cluster, name, server)) return false;
    // With WAIT, an old master acknowledges nothing even on an open connection.
    if (sentinels === null || (workload?.waitReplicas && !client.library)) return true;
    return sentinels.some(
      (each) => processOf(cluster, each).status === 'running' && canReach(cluster, name, each),
    );
  });
}

/** The parts of a span in which its server acknowledged no writes. An open connection needs no Sentinel. */
export function withoutWrites(cluster: Cluster, zeroUs: number, span: ServerSpan): ServerSpan[] {
  const nodeAt = createEndpointResolver(cluster);
  const writes = writersOf(cluster, span.node)
    .flatMap((client) => writeRecordsOf(cluster, client))
    .flatMap(({ name, writeUs, ackedAtUs, ackedBy }) => {
      const marginUs = (writeUs ?? 0) + WRITE_DELAY_US;
      return ackedAtUs
        .filter((atUs, index) => nodeAt(ackedBy[index]!, name, atUs) === span.node)
        .map((atUs) => ({ from: toMs(atUs - marginUs - zeroUs), until: toMs(atUs + marginUs - zeroUs) }));
    })
    .filter(({ from }) => from < span.until)
    .sort((a, b) => a.from - b.from);
  const gaps: ServerSpan[] = [];
  let { from } = span;
  for (const write of [...writes, { from: span.until, until: span.until }]) {
    if (write.from - from >= MIN_SPLIT_BRAIN_MS) gaps.push({ ...span, from, until: write.from });
    from = Math.max(from, write.until);
  }
  return gaps;
}

class ClientReach {
  readonly #cluster: Cluster;
  /** For each server, the times at which it lost and regained its last writer, in turn. */
  readonly #servers: readonly { node: string; writers: readonly ClientPlan[]; changesUs: number[] }[];

  constructor(cluster: Cluster) {
    const { world, scenario } = cluster;
    const hasWriter = scenario.clients.some(({ writeUs }) => writeUs !== null);
    this.#cluster = cluster;
    this.#servers = world.rewindable(
      (hasWriter ? scenario.deployment.redis : []).map(({ name }) => ({
        node: name,
        writers: writersOf(cluster, name),
        changesUs: [0],
      })),
    );
    world.bus.on('acted', () => this.update());
    // Kubernetes powers the machine of a pod on without an action.
    world.bus.on('announce', ({ event }) => event === 'ready' && this.update());
  }

  update(): void {
    for (const { node, writers, changesUs } of this.#servers) {
      const isReached = writers.some((writer) => canConnect(this.#cluster, writer, node));
      if (isReached !== (changesUs.length % 2 === 0)) changesUs.push(this.#cluster.world.nowUs);
    }
  }

  /** When no writer could connect to a server. Only spans that end after time zero. */
  unreachedSpans(zeroUs: number): ServerSpan[] {
    return this.#servers.flatMap(({ node, changesUs }) =>
      changesUs.flatMap((fromUs, index) => {
        const until = toMs((changesUs[index + 1] ?? this.#cluster.world.nowUs) - zeroUs);
        return index % 2 === 0 && until > 0 ? { node, from: toMs(fromUs - zeroUs), until } : [];
      }),
    );
  }
}

/** The record begins with the first call. */
export const clientReachOf = oncePerCluster((cluster) => new ClientReach(cluster));

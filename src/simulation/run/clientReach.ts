/** Records when no writing client could reach a server, so that a run shows none of the writes that it would lose. */

import { isOpen, pathOf } from '../../../models/network/conditions.ts';
import { serverBehind } from '../../domain/deployment/platforms/proxy.ts';
import type { ServerSpan } from '../../domain/runResult/runDocument.ts';
import { memoize } from '../../util/memoize.ts';
import { toMs } from '../../util/time.ts';
import type { Cluster } from './cluster.ts';
import { clientProcessNames } from './machineLayout.ts';
import { firstMaster } from './masterGroups.ts';
import { processOf, rootsByServer } from './nodeRoles.ts';

const TOTAL_LOSS_PER_MILLION = 1_000_000;

/** The processes of the clients that would write to the server if it were the master. */
function writersOf(cluster: Cluster, server: string): string[] {
  const { clients, deployment } = cluster.scenario;
  const roots = rootsByServer(cluster);
  return clients
    .filter(({ writeUs, connect, master }) => {
      if (writeUs === null) return false;
      if (connect !== null && roots.has(connect)) return connect === server;
      return (
        roots.get(serverBehind(deployment, connect) ?? firstMaster(deployment, master)) === roots.get(server)
      );
    })
    .flatMap((client) => clientProcessNames(client, deployment));
}

function canReach(cluster: Cluster, client: string, server: string): boolean {
  const { network } = cluster.world;
  const delivers = (from: number, to: number): boolean =>
    isOpen(network, from, to) && pathOf(network, from, to).lossPerMillion < TOTAL_LOSS_PER_MILLION;
  const [{ status, machine }, other] = [processOf(cluster, client), processOf(cluster, server).machine];
  return status !== 'down' && delivers(machine, other) && delivers(other, machine);
}

class ClientReach {
  readonly #cluster: Cluster;
  /** For each server, the times at which it lost and regained its last writer, in turn. */
  readonly #servers: readonly { node: string; writers: readonly string[]; changesUs: number[] }[];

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
      const isReached = writers.some((writer) => canReach(this.#cluster, writer, node));
      if (isReached !== (changesUs.length % 2 === 0)) changesUs.push(this.#cluster.world.nowUs);
    }
  }

  /** Those that end after time zero. */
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
export const clientReachOf = memoize((cluster: Cluster) => new ClientReach(cluster));

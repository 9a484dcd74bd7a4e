/** Collects the facts that are needed to classify the lost writes of a simulated run. */

import { parseInstance } from '../../domain/runResult/eventPayloads.ts';
import type { LossContext } from '../../domain/runResult/lostWrites.ts';
import type { RunDocument, RunEvent } from '../../domain/runResult/runDocument.ts';
import { createEndpointResolver } from './addressResolution.ts';
import type { Cluster } from './cluster.ts';
import { dataHistoryOf } from './dataHistory.ts';
import { rootsByServer, runningRedis } from './nodeRoles.ts';

export function lossContextOf(
  cluster: Cluster,
  zeroUs: number,
  { events, actions }: Pick<RunDocument, 'events' | 'actions'>,
  master: string,
): LossContext {
  const groups = rootsByServer(cluster);
  const servers = [...groups.keys()].filter((name) => groups.get(name) === groups.get(master));
  // Ignore promotions in other master groups.
  const groupEvents =
    servers.length === groups.size ? events : events.filter((event) => concerns(event, servers));
  const evicted = runningRedis(cluster)
    .map(({ state }) => state.evicted)
    .filter((keys) => keys.size > 0);
  const isEvicted = (key: string) => evicted.some((keys) => keys.has(key));
  const history = dataHistoryOf(cluster);
  history.update();
  return {
    events: groupEvents,
    actions,
    zeroUs,
    nodeAtEndpoint: createEndpointResolver(cluster),
    isEvicted,
    traceOf: (key, ackedUs) => history.trace(key, ackedUs, master, zeroUs),
    servers,
    nodes: cluster.scenario.deployment.redis,
    master,
  };
}

function concerns({ node, message }: RunEvent, servers: readonly string[]): boolean {
  return servers.includes(node) || servers.includes(parseInstance(message).host);
}

/** What a client needs to connect to a simulated cluster. */

import { LOOPBACK } from '../../../../models/network/address.ts';
import { applicationCredentials, sentinelClientCredentials } from '../../../domain/deployment/credentials.ts';
import type { RedisNode, SentinelNode } from '../../../domain/deployment/deployment.ts';
import { inClusterEndpoint } from '../../../domain/deployment/platforms/pods.ts';
import type { Cluster } from '../../../simulation/run/cluster.ts';
import { firstMaster, masterGroupsOf } from '../../../simulation/run/masterGroups.ts';
import { processOf } from '../../../simulation/run/nodeRoles.ts';
import type { ExternalHost } from '../external/externalHost.ts';

export interface Endpoint {
  host: string;
  port: number;
}

/** A credential is undefined if the deployment needs none. */
export interface MasterSettings {
  readonly masterName: string;
  /** The Sentinels that monitor this master. */
  readonly sentinels: Endpoint[];
  readonly username: string | undefined;
  readonly password: string | undefined;
  readonly sentinelUsername: string | undefined;
  readonly sentinelPassword: string | undefined;
}

const nodesOf = ({ scenario: { deployment } }: Cluster) => [...deployment.redis, ...deployment.sentinels];

/** Addresses instead of hostnames, because Sentinels report each other by address, and clients would count them twice. */
function endpointOf(
  cluster: Cluster,
  { name, config }: RedisNode | SentinelNode,
  from: ExternalHost,
): Endpoint {
  const { machine } = processOf(cluster, name);
  const host = machine === from.machine ? LOOPBACK : cluster.world.state.machines[machine]!.address;
  return { host, port: config.port };
}

export function nodeEndpoints(cluster: Cluster, from: ExternalHost): Record<string, Endpoint> {
  return Object.fromEntries(nodesOf(cluster).map((node) => [node.name, endpointOf(cluster, node, from)]));
}

/** One entry for each monitored master. A deployment without Sentinels has one without a name. */
export function masterSettings(cluster: Cluster, from: ExternalHost): MasterSettings[] {
  const { deployment } = cluster.scenario;
  const groups = masterGroupsOf(deployment);
  const unmonitored = { name: '', master: firstMaster(deployment), sentinels: [] as readonly string[] };
  return (groups.length > 0 ? groups : [unmonitored]).map((group) => {
    const sentinels = deployment.sentinels.filter(({ name }) => group.sentinels.includes(name));
    const server = applicationCredentials(deployment.redis.find(({ name }) => name === group.master)!.config);
    const sentinel = sentinels[0] && sentinelClientCredentials(sentinels[0].config);
    return {
      masterName: group.name,
      sentinels: sentinels.map(
        (node) => inClusterEndpoint(deployment, node) ?? endpointOf(cluster, node, from),
      ),
      username: server.user ?? undefined,
      password: server.password ?? undefined,
      sentinelUsername: sentinel?.user ?? undefined,
      sentinelPassword: sentinel?.password ?? undefined,
    };
  });
}

/** The `address:port` of each node whose address the deployment does not state. */
export function inventedEndpoints(cluster: Cluster, from: ExternalHost): string[] {
  const stated = new Set(cluster.scenario.deployment.addresses.values());
  return Object.values(nodeEndpoints(cluster, from))
    .filter(({ host }) => host.startsWith('10.77.') && !stated.has(host))
    .map(({ host, port }) => `${host}:${port}`);
}

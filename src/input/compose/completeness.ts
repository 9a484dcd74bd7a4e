/** Tests which parts of a Sentinel deployment a Compose project has. */
import { findRedisDraft, type RedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { ComposeDeployment } from './readNodes.ts';
import { looksLikeSentinel } from './serverHeuristics.ts';

export function isComplete({ nodes: { redis, sentinels } }: ComposeDeployment): boolean {
  return redis.length > 0 && sentinels.length > 0;
}

/** The servers that `sentinel monitor` lines name. Redis Cluster nodes do not count. */
function monitoredServers({ nodes }: ComposeDeployment): readonly RedisDraft[] {
  return nodes.sentinels
    .flatMap(({ node }) =>
      node.config.masters.flatMap((each) => findRedisDraft(nodes, each, node.name) ?? []),
    )
    .filter(({ node }) => node.config.unmodelled['cluster-enabled'] !== 'yes');
}

export function monitorsAnyServer(deployment: ComposeDeployment): boolean {
  return monitoredServers(deployment).length > 0;
}

export function hasMonitoredReplica(deployment: ComposeDeployment): boolean {
  const monitored = monitoredServers(deployment);
  return deployment.nodes.redis.some(({ node: { name, config } }) => {
    const master = config.replicaof && findRedisDraft(deployment.nodes, config.replicaof, name);
    return monitored.some((server) => server === master);
  });
}

/** Whether the project has Sentinels, including those that do not start. */
export function definesSentinels({ project, nodes }: ComposeDeployment): boolean {
  return (
    nodes.sentinels.length > 0 ||
    project.services.some((service) => nodes.failed.includes(service.name) && looksLikeSentinel(service))
  );
}

/** Converts between a layout and a scenario. */
import { Document, visit } from 'yaml';
import { placementOf } from '../../domain/deployment/placement.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { sentinelsimCommand } from '../../util/text/shellCommand.ts';
import {
  type ClusterLayout,
  membersOf,
  NODE_KINDS,
  type NodeKind,
  nodesOf,
  usedHostsOf,
  usedSitesOf,
} from './clusterLayout.ts';

export const LAYOUT_FILE = 'layout.yaml';

/** The file that the editor both tests and saves. It has no timeline, so `test` tries every single fault. */
export function layoutScenarioText(layout: ClusterLayout): string {
  const { quorum, downAfterMs, failoverTimeoutMs, minReplicasToWrite } = layout.settings;
  const servers = nodesOf(layout, 'server');
  const [hosts, sites] = [usedHostsOf(layout), usedSitesOf(layout)];
  const byName = (names: readonly string[], listOf: (name: string) => readonly string[]) =>
    new Map(names.map((name) => [name, listOf(name)]));
  const topology = {
    redis: byName(servers, (name) => [
      'appendonly yes',
      `min-replicas-to-write ${minReplicasToWrite}`,
      ...(name === servers[0] ? [] : [`replicaof ${servers[0]} 6379`]),
    ]),
    sentinels: byName(nodesOf(layout, 'sentinel'), () => [
      'sentinel resolve-hostnames yes',
      `sentinel monitor mymaster ${servers[0]} 6379 ${quorum}`,
      `sentinel down-after-milliseconds mymaster ${downAfterMs}`,
      `sentinel failover-timeout mymaster ${failoverTimeoutMs}`,
    ]),
    hosts: new Map(hosts.map((host) => [host.name, membersOf(host)])),
    ...(sites.length > 1 && {
      sites: byName(sites, (name) => hosts.filter(({ site }) => site === name).map((host) => host.name)),
    }),
  };
  const clients = hosts.flatMap((host) =>
    nodesOf({ hosts: [host] }, 'client').map((name) => ({
      name,
      at: membersOf(host)[0],
      discover: 'sentinel',
      write: '100ms',
    })),
  );
  const document = new Document({ name: 'layout', topology, ...(clients.length > 0 && { clients }) });
  document.commentBefore = ` ${sentinelsimCommand('test', [LAYOUT_FILE])}`;
  visit(document, {
    Seq(_, list) {
      list.flow = list.toJSON().every((item) => typeof item === 'string' && !item.includes(' '));
    },
  });
  return document.toString({ flowCollectionPadding: false });
}

/**
 * The placement of a scenario and the settings that a layout has, with the nodes renamed. All other configuration
 * is left out. Null unless the scenario has exactly one master, and a Sentinel for it.
 */
export function layoutOfScenario({ deployment, clients }: Scenario): ClusterLayout | null {
  const [master, ...otherMasters] = deployment.redis.filter(({ config }) => config.replicaof === null);
  const monitor = deployment.sentinels[0]?.config.masters[0];
  if (master === undefined || otherMasters.length > 0 || monitor === undefined) return null;
  const renamed = (kind: NodeKind, originals: readonly string[]) =>
    originals.map((original, index) => ({ original, name: `${NODE_KINDS[kind].prefix}${index + 1}` }));
  const all = [
    ...renamed(
      'server',
      [...new Set([master, ...deployment.redis])].map(({ name }) => name),
    ),
    ...renamed(
      'sentinel',
      deployment.sentinels.map(({ name }) => name),
    ),
    ...renamed(
      'client',
      clients.flatMap(({ at, isAdded }) => (at === null || isAdded ? [] : at)),
    ),
  ];
  const hosts = placementOf(deployment).hosts.map(({ name, site, nodes }) => ({
    name,
    site: site ?? 'site-1',
    nodes: all.filter(({ original }) => nodes.includes(original)).map((node) => node.name),
  }));
  const { quorum, downAfterMs, failoverTimeoutMs } = monitor;
  const settings = {
    quorum,
    downAfterMs,
    failoverTimeoutMs,
    minReplicasToWrite: master.config.minReplicasToWrite,
  };
  return { sites: [...new Set(hosts.map(({ site }) => site))], hosts, settings };
}

/** The edits of a layout. Each returns a new layout, which may be impossible. */
import { numberedNames } from '../../domain/deployment/placement.ts';
import {
  type ClusterLayout,
  type LayoutHost,
  NODE_KINDS,
  type NodeKind,
  nodesOf,
  numberOf,
} from './clusterLayout.ts';

function changeHost(
  layout: ClusterLayout,
  name: string,
  change: (host: LayoutHost) => Partial<LayoutHost>,
): ClusterLayout {
  return {
    ...layout,
    hosts: layout.hosts.map((host) => (host.name === name ? { ...host, ...change(host) } : host)),
  };
}

function freeName({ sites, hosts }: ClusterLayout, stem: string): string {
  return numberedNames(stem, 1, [...sites, ...hosts.map(({ name }) => name)])[0]!;
}

/** The new node gets the highest number, so a new server never displaces the master. */
export function addNode(layout: ClusterLayout, kind: NodeKind, host: string): ClusterLayout {
  const number = Math.max(0, ...nodesOf(layout, kind).map(numberOf)) + 1;
  return moveNode(layout, `${NODE_KINDS[kind].prefix}${number}`, host);
}

export function removeNode(layout: ClusterLayout, node: string): ClusterLayout {
  return {
    ...layout,
    hosts: layout.hosts.map((host) => ({ ...host, nodes: host.nodes.filter((each) => each !== node) })),
  };
}

export function moveNode(layout: ClusterLayout, node: string, host: string): ClusterLayout {
  return changeHost(removeNode(layout, node), host, ({ nodes }) => ({ nodes: [...nodes, node] }));
}

export function addHost(layout: ClusterLayout, site: string): ClusterLayout {
  return { ...layout, hosts: [...layout.hosts, { name: freeName(layout, 'host'), site, nodes: [] }] };
}

export function removeHost(layout: ClusterLayout, host: string): ClusterLayout {
  return { ...layout, hosts: layout.hosts.filter(({ name }) => name !== host) };
}

export function moveHost(layout: ClusterLayout, host: string, site: string): ClusterLayout {
  return changeHost(layout, host, () => ({ site }));
}

/** The new site has one empty host. */
export function addSite(layout: ClusterLayout): ClusterLayout {
  const site = freeName(layout, 'site');
  return addHost({ ...layout, sites: [...layout.sites, site] }, site);
}

export function removeSite(layout: ClusterLayout, name: string): ClusterLayout {
  return {
    ...layout,
    sites: layout.sites.filter((site) => site !== name),
    hosts: layout.hosts.filter(({ site }) => site !== name),
  };
}

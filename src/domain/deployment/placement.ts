/** Says on which host and in which site each node runs, for all commands and the lab. */

import { spellCount } from '../../util/text/format.ts';
import { isOnSharedMachine, machineOf } from './addressResolution.ts';
import type { Deployment, NodeGroups } from './deployment.ts';
import type { Zones } from './platforms/kubernetes.ts';

/** Nodes that fail together. */
interface FailureDomain {
  readonly name: string;
  readonly nodes: readonly string[];
  /** The target of a fault: the name if the deployment declares it, otherwise the nodes. */
  readonly target: readonly string[];
}

interface PlacedHost extends FailureDomain {
  readonly site: string | null;
}

export interface Placement {
  readonly hosts: readonly PlacedHost[];
  readonly sites: readonly FailureDomain[];
  /** True if the input does not say where some nodes run. */
  readonly isAssumed: boolean;
}

/** The declared hosts and sites by name. These names are valid targets. */
export function groupsOf({ boxes, sites }: Pick<Deployment, 'boxes' | 'sites'>): NodeGroups {
  return sites === undefined ? boxes : new Map([...boxes, ...sites]);
}

/** The first `count` of `stem-1`, `stem-2` … that are not taken. */
export function numberedNames(stem: string, count: number, taken: readonly string[]): string[] {
  const names: string[] = [];
  for (let number = 1; names.length < count; number++)
    if (!taken.includes(`${stem}-${number}`)) names.push(`${stem}-${number}`);
  return names;
}

/** The names of all nodes, and of the declared hosts and sites. */
export function namesInUse(deployment: Deployment): string[] {
  const nodes = [...deployment.redis, ...deployment.sentinels];
  return [...nodes.map(({ name }) => name), ...groupsOf(deployment).keys()];
}

/** An entry of `boxes` that contains another one is a site. */
function declaredDomains(deployment: Deployment): Record<'hosts' | 'sites', FailureDomain[]> {
  const domainsOf = (groups: NodeGroups = new Map()) =>
    [...groups].flatMap(([name, nodes]) => (nodes.length === 0 ? [] : { name, nodes, target: [name] }));
  const boxes = domainsOf(deployment.boxes);
  const isSite = ({ nodes }: FailureDomain) =>
    boxes.some(
      (inner) => inner.nodes.length < nodes.length && inner.nodes.every((name) => nodes.includes(name)),
    );
  return {
    hosts: boxes.filter((box) => !isSite(box)),
    sites: [...boxes.filter(isSite), ...domainsOf(deployment.sites)],
  };
}

/**
 * Nodes without a declared host share one if they share a container. The rest are paired within their site, one
 * server and one Sentinel on each host.
 */
export function placementOf(deployment: Deployment): Placement {
  const { redis, sentinels, wiring, kubernetes } = deployment;
  const { hosts: declared, sites } = declaredDomains(deployment);
  const siteOf = (node: string) => sites.find(({ nodes }) => nodes.includes(node))?.name ?? null;
  const assigned = new Set(declared.flatMap(({ nodes }) => nodes));
  const shared = new Map<string, string[]>();
  const unassigned = (nodes: readonly { readonly name: string }[]) =>
    nodes.flatMap(({ name }) => {
      if (assigned.has(name)) return [];
      if (!isOnSharedMachine(name, wiring)) return [name];
      const machine = machineOf(name, wiring);
      shared.set(machine, [...(shared.get(machine) ?? []), name]);
      return [];
    });
  const [servers, unpaired] = [unassigned(redis), unassigned(sentinels)];
  const pairs = servers.map((server) => {
    const index = unpaired.findIndex((sentinel) => siteOf(sentinel) === siteOf(server));
    return index === -1 ? [server] : [server, ...unpaired.splice(index, 1)];
  });
  const undeclared = [...shared.values(), ...pairs, ...unpaired.map((sentinel) => [sentinel])];
  const names = numberedNames('host', undeclared.length, namesInUse(deployment));
  const hosts = [
    ...declared,
    ...undeclared.map((nodes, index) => ({ name: names[index]!, nodes, target: nodes })),
  ];
  return {
    hosts: hosts.map((host) => ({ ...host, site: siteOf(host.nodes[0]!) })),
    sites,
    // No manifest says which Kubernetes node the scheduler picks.
    isAssumed: undeclared.length > shared.size || kubernetes !== undefined,
  };
}

/** Undefined unless the sites are the zones of Kubernetes pods. */
export const zonesOf = ({ kubernetes }: Pick<Deployment, 'kubernetes'>): Zones | undefined =>
  kubernetes?.zones;

/** The same deployment, with zones that must be survived like declared sites. */
export function withCertainZones(deployment: Deployment): Deployment {
  const { restsOn: _, ...zones } = zonesOf(deployment)!;
  return { ...deployment, kubernetes: { ...deployment.kubernetes!, zones } };
}

/** Unless they come from Kubernetes, the sites are called sites. */
export const siteNounOf = ({ kubernetes }: Pick<Deployment, 'kubernetes'>): 'zone' | 'site' =>
  kubernetes?.zones === undefined ? 'site' : 'zone';

/** The sites whose loss the deployment must survive. Other zones only give a WARN. */
export function certainSitesOf(deployment: Deployment): readonly FailureDomain[] {
  return deployment.kubernetes?.zones?.restsOn === undefined ? placementOf(deployment).sites : [];
}

/** A clause that can end a sentence about the loss of a zone, with its comma. Empty if that rests on nothing. */
export function zoneConditionOf({ kubernetes }: Pick<Deployment, 'kubernetes'>): string {
  const zones = kubernetes?.zones;
  if (zones?.restsOn === undefined) return '';
  const count = `the cluster has ${spellCount(zones.count)} zones`;
  if (zones.restsOn === 'count') return `, assuming that ${count}`;
  return `, assuming that ${zones.isCountAssumed ? `${count} and ` : ''}the pods are spread as they prefer`;
}

/**
 * `machine-2` is the earlier name of the second host. On Kubernetes, whose nodes have names of their own, `host-2`
 * means it too.
 */
export function hostNamed(deployment: Deployment, wanted: string): PlacedHost | undefined {
  const { hosts } = placementOf(deployment);
  const [, stem = '', number] = /^(machine-|host-)(\d+)$/.exec(wanted) ?? [];
  const isPosition =
    (stem === 'machine-' || deployment.kubernetes !== undefined) &&
    !hosts.some(({ name }) => name.startsWith(stem)) &&
    !namesInUse(deployment).includes(wanted);
  return isPosition ? hosts[Number(number) - 1] : hosts.find(({ name }) => name === wanted);
}

export const NUMBERED_HOST = /^host-\d+$/;

/** Clients could be named `host-1` before hosts were. If one is, the hosts get their earlier names. */
export function withHostNamesFreeFor(clients: readonly string[], deployment: Deployment): Deployment {
  if (!clients.some((name) => NUMBERED_HOST.test(name) && deployment.boxes.has(name))) return deployment;
  const earlierName = (name: string) => (NUMBERED_HOST.test(name) ? name.replace('host', 'machine') : name);
  return {
    ...deployment,
    boxes: new Map([...deployment.boxes].map(([name, nodes]) => [earlierName(name), nodes])),
  };
}

/** The site fields of a deployment or draft, without those that are unset. */
export function siteFieldsOf({
  sites,
  siteLatencyUs,
}: Pick<Deployment, 'sites' | 'siteLatencyUs'>): Pick<Deployment, 'sites' | 'siteLatencyUs'> {
  return { ...(sites && { sites }), ...(siteLatencyUs !== undefined && { siteLatencyUs }) };
}

/**
 * The groups of nodes that take each other's addresses, as in `Wiring.dynamicAddresses`. A node on a declared host
 * keeps its address, unless that host runs the whole network. Assumed hosts only group faults.
 */
export function addressPoolsOf(deployment: Deployment): string[][][] {
  const { redis, sentinels, wiring } = deployment;
  const exists = (node: string) => [...redis, ...sentinels].some(({ name }) => name === node);
  return [...(wiring.dynamicAddresses?.values() ?? [])].flatMap((order) => {
    const all = order.flat().filter(exists);
    const apart = [...groupsOf(deployment).values()]
      .filter((nodes) => !all.every((node) => nodes.includes(node)))
      .flat();
    const pool = order.map((nodes) => nodes.filter((node) => exists(node) && !apart.includes(node)));
    return new Set(pool.flat().map((node) => machineOf(node, wiring))).size > 1 ? [pool] : [];
  });
}

/** The nodes whose address the files choose, and neither Docker nor Kubernetes. */
export function chosenAddressesOf({ addresses, wiring, kubernetes }: Deployment): Map<string, string> {
  const dynamic = [...(wiring.dynamicAddresses?.values() ?? [])].flat(2);
  return new Map([...addresses].filter(([node]) => kubernetes === undefined && !dynamic.includes(node)));
}

/** Changes where the nodes of a deployment run: the settings `hosts`, `sites` and `site-latency`. */

import { lookUp } from '../../../../models/lookUp.ts';
import { pluralize } from '../../../util/text/format.ts';
import type { Deployment } from '../deployment.ts';
import { kubernetesHosts, parseSiteLatency } from '../hostGroups.ts';
import { namesInUse, numberedNames, placementOf } from '../placement.ts';
import type { Kubernetes } from '../platforms/kubernetes.ts';
import { type ChangeResult, refuseChange } from './changeResult.ts';
import { spreadPods, withPods } from './podChanges.ts';

export const SITE_LATENCY = 'site-latency';

/** A stated number of sites or hosts replaces the zones of the manifests. */
function withoutZones(deployment: Deployment): Deployment {
  if (deployment.kubernetes?.zones === undefined) return deployment;
  const { zones, ...kubernetes } = deployment.kubernetes;
  const moved = withPods(kubernetes, (pods) =>
    pods.map((pod) => ({ ...pod, host: lookUp(zones.formerHosts, pod.name) ?? pod.host })),
  );
  return withKubernetes(withoutSites(deployment), moved);
}

function withKubernetes(deployment: Deployment, kubernetes: Kubernetes): Deployment {
  const changed = { ...deployment, kubernetes };
  return { ...changed, boxes: kubernetesHosts(changed, [...deployment.boxes.values()].flat()) };
}

function withoutSites(deployment: Deployment): Deployment {
  const { sites: _, ...rest } = deployment;
  const names = placementOf(deployment).sites.map(({ name }) => name);
  return { ...rest, boxes: new Map([...rest.boxes].filter(([name]) => !names.includes(name))) };
}

/** Spreads the hosts of a deployment without sites round-robin over the named sites. */
function withSites(deployment: Deployment, names: readonly string[]): ChangeResult {
  const { hosts } = placementOf(deployment);
  if (hosts.length < names.length)
    return refuseChange(
      `${pluralize(hosts.length, 'host')} cannot be spread over ${names.length} sites`,
      'at least one host for each site: lower sites, or raise hosts, sentinels or replicas',
    );
  const nodesIn = (site: number) =>
    hosts.flatMap(({ nodes }, host) => (host % names.length === site ? nodes : []));
  return { deployment: { ...deployment, sites: new Map(names.map((name, site) => [name, nodesIn(site)])) } };
}

export function spreadOverSites(zoned: Deployment, count: number): ChangeResult {
  const deployment = withoutZones(zoned);
  const flat = withoutSites(deployment);
  // The sites keep their names, because a timeline may refer to them.
  const kept = placementOf(deployment)
    .sites.slice(0, count)
    .map(({ name }) => name);
  return withSites(flat, [...kept, ...numberedNames('site', count - kept.length, namesInUse(deployment))]);
}

function withHosts(deployment: Deployment, count: number): Deployment {
  const { redis, sentinels, kubernetes } = deployment;
  if (kubernetes !== undefined) return withKubernetes(deployment, spreadPods(kubernetes, count));
  const hosts = Array.from({ length: count }, (): string[] => []);
  // Sentinels start at a later host if the last hosts would otherwise stay empty.
  const firstSentinelHost = count > redis.length ? Math.max(0, count - sentinels.length) : 0;
  for (const [index, { name }] of redis.entries()) hosts[index % count]!.push(name);
  for (const [index, { name }] of sentinels.entries()) hosts[(firstSentinelHost + index) % count]!.push(name);
  const used = hosts.filter((nodes) => nodes.length > 0);
  const names = numberedNames('host', used.length, namesInUse({ ...deployment, boxes: new Map() }));
  return { ...deployment, boxes: new Map(used.map((nodes, index) => [names[index]!, nodes])) };
}

/** Spreads servers and Sentinels round-robin over the hosts, and these over the deployment's sites. */
export function spreadOverHosts(zoned: Deployment, count: number): ChangeResult {
  const deployment = withoutZones(zoned);
  const spread = withHosts(withoutSites(deployment), count);
  return deployment.sites === undefined
    ? { deployment: spread }
    : withSites(spread, [...deployment.sites.keys()]);
}

/** Puts each added node in the site with the fewest of its kind. Outside all sites, it would survive the loss of any. */
export function withAddedNodesInSites(deployment: Deployment, before: Deployment): Deployment {
  const sites = new Map(placementOf(deployment).sites.map(({ name, nodes }) => [name, [...nodes]]));
  if (sites.size === 0) return deployment;
  const known = namesInUse(before);
  for (const kind of [deployment.redis, deployment.sentinels]) {
    const countIn = (nodes: readonly string[]) => kind.filter(({ name }) => nodes.includes(name)).length;
    for (const { name } of kind.filter((node) => !known.includes(node.name)))
      [...sites.values()].sort((a, b) => countIn(a) - countIn(b))[0]!.push(name);
  }
  const updated = (groups: Deployment['boxes']) =>
    new Map([...groups].map(([name, nodes]) => [name, sites.get(name) ?? nodes]));
  return {
    ...deployment,
    boxes: updated(deployment.boxes),
    ...(deployment.sites && { sites: updated(deployment.sites) }),
  };
}

export function withSiteLatency(deployment: Deployment, text: string): ChangeResult {
  const parsed = parseSiteLatency(text);
  if (typeof parsed !== 'number') return { refusal: parsed };
  return placementOf(deployment).sites.length === 0
    ? refuseChange('the deployment has no sites', 'a number of sites as well, such as sites=2')
    : { deployment: { ...deployment, siteLatencyUs: parsed } };
}

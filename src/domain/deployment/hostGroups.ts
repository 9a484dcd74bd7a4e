/** Parses the keys that place nodes: `hosts`, `sites`, `siteLatency` and `boxes`. */

import { LIMITS } from '../../util/limits.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { child, entriesOf, itemsOf, type YamlEntry, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { describeInvalidDuration, durationText, parseDuration } from '../../util/text/durations.ts';
import { formatList } from '../../util/text/format.ts';
import type { ChangeRefusal } from './changes/changeResult.ts';
import type { Deployment, NodeGroups } from './deployment.ts';
import type { DeploymentDraft } from './deploymentDraft.ts';

/** Reads a YAML list of node names, or a single name. Reports unknown names. */
export function readNodeNames(
  node: YamlNode,
  names: readonly string[],
  problems: Problems,
  acceptsHosts = false,
): readonly string[] {
  return itemsOf(node).flatMap((item) => {
    const text = item.kind === 'scalar' ? item.text : '';
    if (names.includes(text)) return [text];
    addError(problems, item.at, `unknown ${acceptsHosts ? 'host or node' : 'node'} ${text}`, {
      shown: text,
      expected: `${acceptsHosts ? 'a name from hosts, ' : ''}a Redis node or a Sentinel`,
      hint: typoSuggestion(text, names),
    });
    return [];
  });
}

export function reportDuplicateName(entry: YamlEntry, name: string, problems: Problems): void {
  addError(problems, entry.keyAt, `the name ${name} is already in use`, {
    shown: name,
    expected: 'a unique name for every node, host and site',
  });
}

/** Returns microseconds, or why the text is no latency. */
export function parseSiteLatency(text: string): number | ChangeRefusal {
  const latencyUs = text === '0' ? 0 : parseDuration(text);
  const expected = `a one-way delay of at most ${LIMITS.siteLatencyMs}ms, such as 20ms`;
  if (latencyUs === null || latencyUs < 0) return { message: describeInvalidDuration(text), expected };
  return latencyUs > LIMITS.siteLatencyMs * 1000
    ? { message: `a latency of ${text} between sites is too long`, expected }
    : latencyUs;
}

interface GroupContext {
  readonly nodes: readonly string[];
  /** The groups that other keys have declared. */
  readonly declared: NodeGroups;
  readonly problems: Problems;
}

function readGroups(
  owner: YamlNode | undefined,
  key: 'boxes' | 'hosts' | 'sites',
  { nodes, declared, problems }: GroupContext,
): NodeGroups {
  const node = child(owner, key);
  const taken = [...nodes, ...declared.keys()];
  if (node !== undefined && node.kind !== 'mapping' && key !== 'boxes')
    addError(problems, node.at, `${key} is not a mapping`, {
      expected: `names with their nodes, such as { a: [${nodes[0] ?? 'redis-1'}] }`,
      hint: `for a number of ${key}, use --change ${key}=N`,
    });
  const groups = new Map<string, readonly string[]>();
  for (const [name, entry] of entriesOf(node)) {
    if (taken.includes(name)) reportDuplicateName(entry, name, problems);
    const listed = readNodeNames(entry.value, key === 'sites' ? taken : nodes, problems, key === 'sites');
    const members = [...new Set(listed.flatMap((member) => declared.get(member) ?? member))];
    // Entries of `boxes` may overlap: that is how they describe a site.
    for (const [other, others] of key === 'boxes' ? [] : groups) {
      const twice = members.find((member) => others.includes(member));
      if (twice !== undefined)
        addError(problems, entry.keyAt, `${twice} is in two ${key}, ${other} and ${name}`, {
          hint: 'remove it from one of them',
        });
    }
    groups.set(name, members);
  }
  return groups;
}

/** Every node needs a site, and the nodes of one host need the same. */
function checkSites(sites: NodeGroups, { at }: YamlNode, { nodes, declared, problems }: GroupContext): void {
  const siteOf = (node: string) => [...sites].find(([, members]) => members.includes(node))?.[0];
  const outside = nodes.filter((node) => siteOf(node) === undefined);
  if (outside.length > 0)
    addError(problems, at, `no site has ${formatList(outside)}`, {
      hint: 'list every node, or its host, in one site',
    });
  for (const [host, members] of declared) {
    const spanned = [...new Set(members.flatMap((node) => siteOf(node) ?? []))];
    if (spanned.length > 1)
      addError(problems, at, `the host ${host} is split between the sites ${formatList(spanned)}`, {
        hint: 'put all its nodes in one site',
      });
  }
}

function readSiteLatency(
  node: YamlNode | undefined,
  hasSites: boolean,
  problems: Problems,
): Pick<Deployment, 'siteLatencyUs'> {
  if (node === undefined) return {};
  const found = node.kind === 'scalar' ? node.text : '';
  const parsed = parseSiteLatency(found);
  if (typeof parsed !== 'number')
    addError(problems, node.at, parsed.message, { found, expected: parsed.expected });
  else if (hasSites) return { siteLatencyUs: parsed };
  else
    addError(problems, node.at, 'siteLatency is set, but there are no sites', {
      hint: 'add sites, or remove siteLatency',
    });
  return {};
}

/** Reads the hosts and sites of `nodes`. `owner` is a scenario's `topology`, or `x-sentinelsim`. */
export function readPlacement(
  owner: YamlNode | undefined,
  nodes: readonly string[],
  draft: Pick<DeploymentDraft, 'kubernetes' | 'containerSetup' | 'problems'>,
): Pick<Deployment, 'boxes' | 'sites' | 'siteLatencyUs'> {
  const { problems } = draft;
  const known = problems.length;
  const groups = readGroups(owner, 'boxes', { nodes, declared: new Map(), problems });
  const hosts = readGroups(owner, 'hosts', { nodes, declared: groups, problems });
  const boxes = new Map([...kubernetesHosts(draft, nodes), ...groups, ...hosts]);
  const declared = readGroups(owner, 'sites', { nodes, declared: boxes, problems });
  if (declared.size > 0 && problems.length === known)
    checkSites(declared, child(owner, 'sites')!, { nodes, declared: boxes, problems });
  const sites = declared.size > 0 ? declared : kubernetesZones(draft, nodes);
  return {
    boxes,
    ...(sites.size > 0 && { sites }),
    ...readSiteLatency(child(owner, 'siteLatency'), sites.size > 0 || hasOverlap(boxes), problems),
  };
}

function hasOverlap(groups: NodeGroups): boolean {
  const nodes = [...groups.values()].flat();
  return new Set(nodes).size < nodes.length;
}

export interface PlacementValue {
  readonly hosts?: Readonly<Record<string, readonly string[]>>;
  readonly boxes?: Readonly<Record<string, readonly string[]>>;
  readonly sites?: Readonly<Record<string, readonly string[]>>;
  readonly siteLatency?: string;
}

/** The keys that {@link readPlacement} reads. */
export function placementValue({ boxes, sites, siteLatencyUs }: Deployment): PlacementValue {
  return {
    ...(boxes.size > 0 && { [hasOverlap(boxes) ? 'boxes' : 'hosts']: Object.fromEntries(boxes) }),
    ...(sites && { sites: Object.fromEntries(sites) }),
    ...(siteLatencyUs !== undefined && { siteLatency: durationText(siteLatencyUs) }),
  };
}

export type PodSetup = Pick<Deployment, 'kubernetes' | 'containerSetup'>;

/** `podGroups` has the name of a group and of a pod. Each group gets those of `names` that run in its pods. */
function groupsOfPods(
  podGroups: readonly (readonly [string, string])[],
  { containerSetup }: PodSetup,
  names: readonly string[],
): NodeGroups {
  const groups = new Map<string, readonly string[]>();
  for (const [group, pod] of podGroups) {
    const containers = containerSetup?.containers.filter(({ machine }) => machine === pod) ?? [];
    const nodes = containers.flatMap((container) => container.nodes).filter((node) => names.includes(node));
    if (nodes.length > 0) groups.set(group, [...(groups.get(group) ?? []), ...nodes]);
  }
  return groups;
}

/** Each Kubernetes node is a host group. */
export function kubernetesHosts(deployment: PodSetup, names: readonly string[]): NodeGroups {
  const pods = deployment.kubernetes?.workloads.flatMap((workload) => workload.pods) ?? [];
  return groupsOfPods(
    pods.map(({ name, host }) => [host, name]),
    deployment,
    names,
  );
}

function kubernetesZones(deployment: PodSetup, names: readonly string[]): NodeGroups {
  const zones = Object.entries(deployment.kubernetes?.zones?.pods ?? {});
  const pairs = zones.flatMap(([zone, pods]) => pods.map((pod) => [zone, pod] as const));
  return groupsOfPods(pairs, deployment, names);
}

/**
 * Changes the nodes of a deployment: sets the number of replicas, Sentinels, hosts or sites, or removes a node.
 */

import { LIMITS } from '../../../util/limits.ts';
import type { Deployment, NodeGroups, RedisNode, SentinelNode } from '../deployment.ts';
import { namesInUse, numberedNames } from '../placement.ts';
import { type ChangeResult, refuseChange } from './changeResult.ts';
import { countedNodes, isNodeCount } from './nodeCounts.ts';
import { spreadOverHosts, spreadOverSites, withAddedNodesInSites } from './placementChanges.ts';

/** Names `count` copies of the node `template`. */
type Naming = (template: string, count: number, taken: readonly string[]) => string[];

/** `s-1` after `s3`. Users' scenarios and options refer to these names. */
const hyphenatedNames: Naming = (template, count, taken) =>
  numberedNames(template.replace(/-?\d+$/, ''), count, taken);

/** `s4` after `s3`. */
export const continuedNames: Naming = (template, count, taken) => {
  const [, stem, digits] = /^(.*?)(\d{1,9})$/.exec(template) ?? [];
  if (digits === undefined) return hyphenatedNames(template, count, taken);
  const names: string[] = [];
  for (let number = Number(digits) + 1; names.length < count; number++) {
    const name = stem + String(number).padStart(digits.length, '0');
    if (!taken.includes(name)) names.push(name);
  }
  return names;
};

type CountSetter = (deployment: Deployment, count: number, naming: Naming) => ChangeResult;

function padWithCopies<Node extends RedisNode | SentinelNode>(
  nodes: readonly Node[],
  template: Node,
  count: number,
  taken: readonly string[],
  naming: Naming,
): Node[] {
  const names = naming(template.name, count - nodes.length, taken);
  return [...nodes, ...names.map((name) => ({ ...template, name }))];
}

/** Replaces the deployment's nodes and drops the removed ones from its hosts and sites. */
export function withOnlyNodes(
  deployment: Deployment,
  nodes: Pick<Deployment, 'redis' | 'sentinels'>,
): Deployment {
  const names = new Set([...nodes.redis, ...nodes.sentinels].map(({ name }) => name));
  const remaining = (groups: NodeGroups) =>
    filterMap(
      new Map([...groups].map(([group, members]) => [group, members.filter((name) => names.has(name))])),
      (members) => members.length > 0,
    );
  const { boxes, sites } = deployment;
  return { ...deployment, ...nodes, boxes: remaining(boxes), ...(sites && { sites: remaining(sites) }) };
}

const filterMap = <Value>(map: ReadonlyMap<string, Value>, keep: (value: Value, key: string) => boolean) =>
  new Map([...map].filter(([key, value]) => keep(value, key)));

/**
 * Removes a node with its aliases, addresses and ports. The configurations of other nodes may still refer to
 * it.
 */
export function withoutNode(deployment: Deployment, name: string): Deployment {
  const { aliases, addresses, wiring } = deployment;
  const isOther = (each: string) => each !== name;
  const shared = new Map([...wiring.shared].map(([machine, nodes]) => [machine, nodes.filter(isOther)]));
  const rest = withOnlyNodes(deployment, {
    redis: deployment.redis.filter((node) => isOther(node.name)),
    sentinels: deployment.sentinels.filter((node) => isOther(node.name)),
  });
  return {
    ...rest,
    aliases: filterMap(aliases, isOther),
    addresses: filterMap(addresses, (_, node) => isOther(node)),
    wiring: {
      ...wiring,
      shared: filterMap(shared, (nodes) => nodes.length > 0),
      published: filterMap(wiring.published, isOther),
      networks: filterMap(wiring.networks, (_, node) => isOther(node)),
    },
  };
}

function withReplicas(deployment: Deployment, count: number, naming: Naming): ChangeResult {
  const { redis, sentinels } = deployment;
  const masters = redis.filter(({ config }) => config.replicaof === null);
  const replicas = redis.filter(({ config }) => config.replicaof !== null);
  const [template] = replicas.slice(-1);
  if (masters.length !== 1)
    return refuseChange(`the deployment has ${masters.length} masters`, 'exactly one master');
  if (template === undefined && count > 0)
    return refuseChange('the deployment has no replica to copy', 'at least one replica');
  const kept = replicas.slice(0, count);
  const copied = template && {
    ...template,
    config: { ...template.config, replicaAnnounceIp: '', replicaAnnouncePort: 0 },
  };
  const all = copied === undefined ? [] : padWithCopies(kept, copied, count, namesInUse(deployment), naming);
  return {
    deployment: withAddedNodesInSites(
      withOnlyNodes(deployment, { redis: [...masters, ...all], sentinels }),
      deployment,
    ),
  };
}

function withSentinels(deployment: Deployment, count: number, naming: Naming): ChangeResult {
  const { redis, sentinels } = deployment;
  const [template] = sentinels.slice(-1);
  if (template === undefined && count > 0)
    return refuseChange('the deployment has no Sentinel to copy', 'at least one Sentinel');
  const kept = sentinels.slice(0, count);
  // Copies must not share `myid` or an announced address: such Sentinels count as one.
  const copied =
    template === undefined
      ? undefined
      : { ...template, config: { ...template.config, myId: '', announceIp: null, announcePort: 0 } };
  const all = copied === undefined ? [] : padWithCopies(kept, copied, count, namesInUse(deployment), naming);
  return {
    deployment: withAddedNodesInSites(withOnlyNodes(deployment, { redis, sentinels: all }), deployment),
  };
}

const COUNT_SETTERS = {
  replicas: withReplicas,
  sentinels: withSentinels,
  hosts: spreadOverHosts,
  /** The older name of `hosts`. */
  machines: spreadOverHosts,
  sites: spreadOverSites,
} as const satisfies Record<string, CountSetter>;

/** The things whose number can be changed. */
export type CountName = keyof typeof COUNT_SETTERS;
export const COUNT_NAMES = Object.keys(COUNT_SETTERS) as CountName[];

export function changeCount(
  deployment: Deployment,
  name: CountName,
  count: number,
  naming: Naming = hyphenatedNames,
): ChangeResult {
  const countsNodes = isNodeCount(name);
  if (count === 0 && !countsNodes)
    return refuseChange(`the number of ${name === 'sites' ? name : 'hosts'} cannot be 0`, 'at least 1');
  const isValid = count <= LIMITS.changedNodes;
  // A pod's scripts, its other containers and its Services all depend on the number of pods, so only a reader scales them.
  if (isValid && deployment.kubernetes !== undefined && countsNodes) {
    const { length } = countedNodes(deployment, name);
    if (count === length) return { deployment };
    return refuseChange(
      `these pods are already loaded, so their number of ${name} is fixed`,
      `${length}; for another number, give the path of the manifests, or a chart's values with -f`,
    );
  }
  return isValid
    ? COUNT_SETTERS[name](deployment, count, naming)
    : refuseChange(`invalid number of ${name}`, `${countsNodes ? 0 : 1} to ${LIMITS.changedNodes}`);
}

/**
 * Changes the nodes of a deployment: sets the number of replicas, Sentinels or machines, or removes a node.
 */

import { LIMITS } from '../../util/limits.ts';
import type { Deployment, RedisNode, SentinelNode } from './deployment.ts';
import { kubernetesHosts } from './hostGroups.ts';
import { spreadPods } from './podChanges.ts';

/** Why a change is rejected. Quotes Redis's error message if Redis would reject it. */
export interface ChangeRefusal {
  readonly message: string;
  readonly expected: string;
}

export type ChangeResult = { readonly deployment: Deployment } | { readonly refusal: ChangeRefusal };

type CountSetter = (deployment: Deployment, count: number) => ChangeResult;

export function refuseChange(message: string, expected: string): ChangeResult {
  return { refusal: { message, expected } };
}

/** The first unused numbered name with the same stem: `redis-replica-2` → `redis-replica-3`. */
function nextFreeName(template: string, taken: readonly string[]): string {
  const stem = template.replace(/-?\d+$/, '');
  for (let number = 1; ; number++) if (!taken.includes(`${stem}-${number}`)) return `${stem}-${number}`;
}

function padWithCopies<Node extends RedisNode | SentinelNode>(
  nodes: readonly Node[],
  template: Node,
  count: number,
  taken: readonly string[],
): Node[] {
  const all = [...nodes];
  const names = [...taken];
  while (all.length < count) {
    const name = nextFreeName(template.name, names);
    names.push(name);
    all.push({ ...template, name });
  }
  return all;
}

const namesOf = ({ redis, sentinels, boxes }: Deployment) => [
  ...[...redis, ...sentinels].map(({ name }) => name),
  ...boxes.keys(),
];

/** Replaces the deployment's nodes and drops the removed ones from the host groups. */
export function withOnlyNodes(
  deployment: Deployment,
  nodes: Pick<Deployment, 'redis' | 'sentinels'>,
): Deployment {
  const names = new Set([...nodes.redis, ...nodes.sentinels].map(({ name }) => name));
  const boxes = [...deployment.boxes].map(
    ([group, members]) => [group, members.filter((name) => names.has(name))] as const,
  );
  return { ...deployment, ...nodes, boxes: new Map(boxes.filter(([, members]) => members.length > 0)) };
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

function withReplicas(deployment: Deployment, count: number): ChangeResult {
  const { redis, sentinels } = deployment;
  const masters = redis.filter(({ config }) => config.replicaof === null);
  const replicas = redis.filter(({ config }) => config.replicaof !== null);
  const [template] = replicas.slice(-1);
  if (masters.length !== 1)
    return refuseChange(`the deployment has ${masters.length} masters`, 'exactly one master');
  if (template === undefined && count > 0)
    return refuseChange('the deployment has no replica to copy', 'at least one replica');
  const kept = replicas.slice(0, count);
  const all = template === undefined ? [] : padWithCopies(kept, template, count, namesOf(deployment));
  return { deployment: withOnlyNodes(deployment, { redis: [...masters, ...all], sentinels }) };
}

function withSentinels(deployment: Deployment, count: number): ChangeResult {
  const { redis, sentinels } = deployment;
  const [template] = sentinels.slice(-1);
  if (template === undefined && count > 0)
    return refuseChange('the deployment has no Sentinel to copy', 'at least one Sentinel');
  const kept = sentinels.slice(0, count);
  // Copies must not share `myid`: Sentinels with the same id count as one and do not discover each other.
  const copied =
    template === undefined ? undefined : { ...template, config: { ...template.config, myId: '' } };
  const all = copied === undefined ? [] : padWithCopies(kept, copied, count, namesOf(deployment));
  return { deployment: withOnlyNodes(deployment, { redis, sentinels: all }) };
}

/** Spreads servers and Sentinels round-robin over the machines, starting each kind at the first machine. */
function spreadOverMachines(deployment: Deployment, count: number): ChangeResult {
  if (count === 0) return refuseChange('the number of hosts cannot be 0', 'at least 1');
  if (deployment.kubernetes !== undefined) {
    const spread = { ...deployment, kubernetes: spreadPods(deployment.kubernetes, count) };
    return {
      deployment: { ...spread, boxes: kubernetesHosts(spread, [...deployment.boxes.values()].flat()) },
    };
  }
  const machines = Array.from({ length: count }, (): string[] => []);
  for (const nodes of [deployment.redis, deployment.sentinels])
    for (const [index, { name }] of nodes.entries()) machines[index % count]!.push(name);
  const boxes = machines.filter((nodes) => nodes.length > 0);
  return {
    deployment: {
      ...deployment,
      boxes: new Map(boxes.map((nodes, index) => [`machine-${index + 1}`, nodes])),
    },
  };
}

const COUNT_SETTERS = {
  replicas: withReplicas,
  sentinels: withSentinels,
  hosts: spreadOverMachines,
  /** The older name of `hosts`. */
  machines: spreadOverMachines,
} as const satisfies Record<string, CountSetter>;

/** The things whose number can be changed. */
export type CountName = keyof typeof COUNT_SETTERS;
export const COUNT_NAMES = Object.keys(COUNT_SETTERS) as CountName[];

export function changeCount(deployment: Deployment, name: CountName, count: number): ChangeResult {
  const isValid = count <= LIMITS.changedNodes;
  // A pod's scripts, its other containers and its Services all depend on the number of pods.
  if (isValid && deployment.kubernetes !== undefined && (name === 'replicas' || name === 'sentinels')) {
    const nodes =
      name === 'sentinels'
        ? deployment.sentinels
        : deployment.redis.filter(({ config }) => config.replicaof !== null);
    return count === nodes.length
      ? { deployment }
      : refuseChange(
          `the manifests decide the number of ${name}`,
          `${nodes.length}; for another number, change replicas in the manifests`,
        );
  }
  return isValid
    ? COUNT_SETTERS[name](deployment, count)
    : refuseChange(`invalid number of ${name}`, `0 to ${LIMITS.changedNodes}`);
}

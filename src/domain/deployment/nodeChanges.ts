/** A deployment with other nodes: more or fewer of a kind, without one, or on other machines. */
import type { Deployment, RedisNode, SentinelNode } from './deployment.ts';

/** Why a change cannot be made: in Redis's words where it is Redis that refuses. */
export interface ChangeRefusal {
  readonly message: string;
  readonly expected: string;
}

export type Changed = { readonly deployment: Deployment } | { readonly refusal: ChangeRefusal };

type Counter = (deployment: Deployment, count: number) => Changed;

export function refuse(message: string, expected: string): Changed {
  return { refusal: { message, expected } };
}

/** `redis-replica-2` → `redis-replica-3`, if nobody is called so. */
function freeName(like: string, taken: readonly string[]): string {
  const stem = like.replace(/-?\d+$/, '');
  for (let number = 1; ; number++) if (!taken.includes(`${stem}-${number}`)) return `${stem}-${number}`;
}

function more<Node extends RedisNode | SentinelNode>(
  nodes: readonly Node[],
  like: Node,
  count: number,
  taken: readonly string[],
): Node[] {
  const all = [...nodes];
  const names = [...taken];
  while (all.length < count) {
    const name = freeName(like.name, names);
    names.push(name);
    all.push({ ...like, name });
  }
  return all;
}

const namesOf = ({ redis, sentinels, boxes }: Deployment) => [
  ...[...redis, ...sentinels].map(({ name }) => name),
  ...boxes.keys(),
];

/** Without the nodes that are gone. */
export function onlyWith(deployment: Deployment, nodes: Pick<Deployment, 'redis' | 'sentinels'>): Deployment {
  const names = new Set([...nodes.redis, ...nodes.sentinels].map(({ name }) => name));
  const boxes = [...deployment.boxes].map(
    ([box, members]) => [box, members.filter((name) => names.has(name))] as const,
  );
  return { ...deployment, ...nodes, boxes: new Map(boxes.filter(([, members]) => members.length > 0)) };
}

const withValues = <Value>(map: ReadonlyMap<string, Value>, keep: (value: Value, key: string) => boolean) =>
  new Map([...map].filter(([key, value]) => keep(value, key)));

/** As if this node had never been there. Others may still name it in their configurations. */
export function withoutNode(deployment: Deployment, name: string): Deployment {
  const { aliases, addresses, wiring } = deployment;
  const isOther = (each: string) => each !== name;
  const shared = new Map([...wiring.shared].map(([machine, nodes]) => [machine, nodes.filter(isOther)]));
  const rest = onlyWith(deployment, {
    redis: deployment.redis.filter((node) => isOther(node.name)),
    sentinels: deployment.sentinels.filter((node) => isOther(node.name)),
  });
  return {
    ...rest,
    aliases: withValues(aliases, isOther),
    addresses: withValues(addresses, (_, node) => isOther(node)),
    wiring: {
      ...wiring,
      shared: withValues(shared, (nodes) => nodes.length > 0),
      published: withValues(wiring.published, isOther),
      networks: withValues(wiring.networks, (_, node) => isOther(node)),
    },
  };
}

function withReplicas(deployment: Deployment, count: number): Changed {
  const { redis, sentinels } = deployment;
  const masters = redis.filter(({ config }) => config.replicaof === null);
  const replicas = redis.filter(({ config }) => config.replicaof !== null);
  const [like] = replicas.slice(-1);
  if (masters.length !== 1) return refuse(`there are ${masters.length} masters`, 'a deployment with one');
  if (like === undefined && count > 0) return refuse('there is no replica to copy', 'at least one replica');
  const kept = replicas.slice(0, count);
  const all = like === undefined ? [] : more(kept, like, count, namesOf(deployment));
  return { deployment: onlyWith(deployment, { redis: [...masters, ...all], sentinels }) };
}

function withSentinels(deployment: Deployment, count: number): Changed {
  const { redis, sentinels } = deployment;
  const [like] = sentinels.slice(-1);
  if (like === undefined && count > 0) return refuse('there is no Sentinel to copy', 'at least one Sentinel');
  const kept = sentinels.slice(0, count);
  // Who copied a file with `myid` would have one Sentinel, known to nobody.
  const copied = like === undefined ? undefined : { ...like, config: { ...like.config, myId: '' } };
  const all = copied === undefined ? [] : more(kept, copied, count, namesOf(deployment));
  return { deployment: onlyWith(deployment, { redis, sentinels: all }) };
}

/** Servers and Sentinels go round the machines, each kind from the first one on. */
function overMachines(deployment: Deployment, count: number): Changed {
  if (count === 0) return refuse('nothing runs on no machine', 'at least 1');
  const machines = Array.from({ length: count }, (): string[] => []);
  for (const nodes of [deployment.redis, deployment.sentinels])
    for (const [place, { name }] of nodes.entries()) machines[place % count]!.push(name);
  const boxes = machines.filter((nodes) => nodes.length > 0);
  return {
    deployment: {
      ...deployment,
      boxes: new Map(boxes.map((nodes, place) => [`machine-${place + 1}`, nodes])),
    },
  };
}

const COUNTERS = {
  replicas: withReplicas,
  sentinels: withSentinels,
  machines: overMachines,
} as const satisfies Record<string, Counter>;

/** What there can be more or fewer of. */
export type Counted = keyof typeof COUNTERS;
export const COUNTED = Object.keys(COUNTERS) as Counted[];

const MOST_NODES = 20;

export function changeCount(deployment: Deployment, name: Counted, count: number): Changed {
  const isCount = count <= MOST_NODES;
  return isCount ? COUNTERS[name](deployment, count) : refuse(`${name} is a number`, `0 to ${MOST_NODES}`);
}

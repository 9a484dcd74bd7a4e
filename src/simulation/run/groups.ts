/** Which servers and Sentinels of a deployment belong together: a master, whoever follows it, whoever watches it. */
import type { Deployment, RedisNode } from '../../domain/deployment/deployment.ts';
import { nodeAt, type Place } from '../../domain/deployment/whereabouts.ts';
import { memoize } from '../../util/memoize.ts';

export interface Group {
  /** As its Sentinels call it. */
  readonly name: string;
  /** The server that is its master at first. */
  readonly master: string;
  /** All its servers, in the order of the deployment. */
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  /** The greatest of its Sentinels' settings. */
  readonly downAfterMs: number;
}

/** The server that a host and a port of a configuration mean. */
function serverAt(deployment: Deployment, place: Place, from: string): string | undefined {
  const { redis, sentinels } = deployment;
  const name = nodeAt(place, from, [...redis, ...sentinels], deployment);
  return redis.find((node) => node.name === name)?.name;
}

/** Server → the master of the Sentinel that was told that it is a replica, and soon makes it one. */
function mastersByKnownReplica(deployment: Deployment): ReadonlyMap<string | undefined, string | undefined> {
  return new Map(
    deployment.sentinels.flatMap(({ name: from, config }) =>
      config.masters.flatMap((master) =>
        master.knownReplicas.map((known) => [
          serverAt(deployment, known, from),
          serverAt(deployment, master, from),
        ]),
      ),
    ),
  );
}

/** Server → the server at the end of its chain of masters. */
export const rootsOf = memoize((deployment: Deployment): ReadonlyMap<string, string> => {
  const known = mastersByKnownReplica(deployment);
  const above = new Map(
    deployment.redis.map(({ name, config }) => [
      name,
      config.replicaof === null ? known.get(name) : serverAt(deployment, config.replicaof, name),
    ]),
  );
  return new Map(
    [...above.keys()].map((name) => {
      let root = name;
      for (let steps = 0; steps < above.size; steps++) root = above.get(root) ?? root;
      return [name, root];
    }),
  );
});

/** Whoever follows nobody, and is not told to. */
export function mastersOf(deployment: Deployment): readonly string[] {
  const roots = rootsOf(deployment);
  return deployment.redis
    .filter(({ name, config }) => config.replicaof === null && roots.get(name) === name)
    .map(({ name }) => name);
}

/** Servers that look for a master where none is. */
export function astrayOf(deployment: Deployment): readonly RedisNode[] {
  const roots = rootsOf(deployment);
  return deployment.redis.filter(({ name, config }) => config.replicaof !== null && roots.get(name) === name);
}

/** In the order of the `sentinel monitor` lines. Servers that nobody watches are in none. */
export const groupsOf = memoize((deployment: Deployment): readonly Group[] => {
  const { redis, sentinels } = deployment;
  const roots = rootsOf(deployment);
  // Who is not found where the Sentinels look is still the one that they mean.
  const meant = redis.find(({ config }) => config.replicaof === null) ?? redis[0]!;
  const groups: Group[] = [];
  const lines = sentinels.flatMap(({ name: from, config }) =>
    config.masters.map((master) => ({ ...master, from })),
  );
  for (const { name, from, ...place } of lines) {
    if (groups.some((group) => group.name === name)) continue;
    const master = serverAt(deployment, place, from) ?? meant.name;
    const root = roots.get(master);
    const records = sentinels.flatMap(({ config }) => config.masters.filter((each) => each.name === name));
    groups.push({
      name,
      master,
      servers: [...roots.keys()].filter((server) => roots.get(server) === root),
      sentinels: sentinels
        .filter(({ config }) => config.masters.some((each) => each.name === name))
        .map((node) => node.name),
      downAfterMs: Math.max(...records.map(({ downAfterMs }) => downAfterMs)),
    });
  }
  return groups;
});

/** Names by which Sentinels mean masters that have nothing to do with each other: who asks for one gets any of them. */
const ambiguousNames = memoize((deployment: Deployment): ReadonlySet<string> => {
  const roots = rootsOf(deployment);
  const meant = new Map<string, string>();
  const ambiguous = new Set<string>();
  for (const { name: from, config } of deployment.sentinels) {
    for (const master of config.masters) {
      const root = roots.get(serverAt(deployment, master, from) ?? '');
      if (root === undefined) continue;
      if ((meant.get(master.name) ?? root) !== root) ambiguous.add(master.name);
      meant.set(master.name, root);
    }
  }
  return ambiguous;
});

export function isAmbiguous(deployment: Deployment, called?: string): boolean {
  const name = called ?? groupsOf(deployment)[0]?.name;
  return name !== undefined && ambiguousNames(deployment).has(name);
}

/** The server that is the first master at first, or the master that Sentinels call so. */
export function firstMaster(deployment: Deployment, called?: string): string {
  const groups = groupsOf(deployment);
  const group = groups.find(({ name }) => name === (called ?? name));
  return group?.master ?? mastersOf(deployment)[0] ?? deployment.redis[0]!.name;
}

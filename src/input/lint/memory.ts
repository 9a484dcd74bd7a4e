/** Where memory ends in another way than planned. */
import { memoryLimit } from '../compose/reading/memoryLimit.ts';
import type { PlayedHit } from './rule.ts';
import { type Group, type LintContext, lineOf, nameOf, serversOf } from './site.ts';

/** What a cache or a store of sessions is called: there a key that is gone is no loss. */
const MAY_BE_LOST = /cache|session/i;
/** A fork, and what replicas have still to get, need room beside the data. */
const MOST_OF_LIMIT = 0.85;

function megabytes(bytes: number): string {
  return `${Math.round(bytes / 1_048_576)} MB`;
}

/** Keys that are saved are meant to stay. */
export function evicted({ master, watchers }: Group): readonly PlayedHit[] {
  const { maxmemoryPolicy, maxmemoryBytes, appendonly } = master.node.config;
  const names = [nameOf(master), ...watchers.map((watcher) => watcher.master.name)];
  const isMeant = appendonly && !names.some((name) => MAY_BE_LOST.test(name));
  if (!maxmemoryPolicy.startsWith('allkeys') || maxmemoryBytes === 0 || !isMeant) return [];
  const message = `With ${megabytes(maxmemoryBytes)} full, ${nameOf(master)} deletes keys that nobody has read for long, whatever they are: right for a cache, not for queues and orders.`;
  return [
    { at: lineOf(master, 'maxmemory-policy'), message, mend: 'maxmemory-policy noeviction', fault: null },
  ];
}

/** The kernel ends a process that takes more than its container may have. */
export function killed({ compose }: LintContext, group: Group): readonly PlayedHit[] {
  const tight = serversOf(group).flatMap((server) => {
    const service = compose?.origins.get(nameOf(server))?.place.service;
    const limit = service === undefined ? null : memoryLimit(service);
    const { maxmemoryBytes } = server.node.config;
    const isSafe = limit === null || (maxmemoryBytes > 0 && maxmemoryBytes <= MOST_OF_LIMIT * limit.bytes);
    return isSafe ? [] : [{ name: nameOf(server), limit, maxmemoryBytes }];
  });
  const [first] = tight;
  if (first === undefined) return [];
  const { limit, maxmemoryBytes } = first;
  // All have the same data.
  const nodes = tight.filter((each) => each.limit.bytes <= limit.bytes).map(({ name }) => name);
  const own = maxmemoryBytes === 0 ? 'no maxmemory' : `maxmemory ${megabytes(maxmemoryBytes)}`;
  const message = `${megabytes(limit.bytes)} for the container and ${own}: the kernel kills Redis, and the others at the same size.`;
  return [
    {
      at: limit.at,
      message,
      mend: `maxmemory ${Math.round((limit.bytes * 0.6) / 1_048_576)}mb`,
      fault: { outage: 'death', group, nodes },
    },
  ];
}

export function smaller({ master, replicas }: Group): readonly PlayedHit[] {
  const { maxmemoryBytes: most } = master.node.config;
  const small = replicas.find(
    ({ node: { config } }) => config.maxmemoryBytes > 0 && config.maxmemoryBytes < most,
  );
  if (small === undefined) return [];
  const message = `${nameOf(small)} has less memory than ${nameOf(master)}: once it is the master, it refuses writes or deletes keys.`;
  return [{ at: lineOf(small, 'maxmemory'), message, mend: 'the same maxmemory on all nodes', fault: null }];
}

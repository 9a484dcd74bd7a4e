/** Groups of servers, a master and all that follow it, and which of them Sentinels watch. */
import type { DeploymentDraft, RedisDraft } from './draft.ts';

/** Redis node → the node that its `replicaof` leads to. */
export type Follows = ReadonlyMap<string, string>;

/** The nodes of the circle that a walk along `follows` from `start` runs into; empty if it ends. */
export function circleFrom(start: string, follows: Follows): readonly string[] {
  const path: string[] = [];
  for (let node: string | undefined = start; node !== undefined; node = follows.get(node)) {
    if (path.includes(node)) return path.slice(path.indexOf(node));
    path.push(node);
  }
  return [];
}

/** Null: it is in a circle, or follows one. */
function rootOf(node: string, follows: Follows): string | null {
  if (circleFrom(node, follows).length > 0) return null;
  const master = follows.get(node);
  return master === undefined ? node : rootOf(master, follows);
}

/** The groups that no Sentinel watches, the master first; where none is watched, all but the largest. */
export function unwatchedGroups(
  { redis }: DeploymentDraft,
  follows: Follows,
  monitored: ReadonlySet<string>,
): readonly (readonly RedisDraft[])[] {
  const groups = redis
    .filter(({ node }) => node.config.replicaof === null)
    .map((master) => [
      master,
      ...redis.filter((each) => each !== master && rootOf(each.node.name, follows) === master.node.name),
    ]);
  const unwatched = groups.filter((group) => !group.some(({ node }) => monitored.has(node.name)));
  if (unwatched.length < groups.length) return unwatched;
  const most = Math.max(...groups.map(({ length }) => length));
  const largest = groups.find(({ length }) => length === most);
  return groups.filter((group) => group !== largest);
}

/** Which servers replicate from which, according to their configuration. */

import type { HostPort } from '../../../models/network/address.ts';
import { memoize } from '../../util/memoize.ts';
import { resolveNode } from './addressResolution.ts';
import type { Deployment } from './deployment.ts';

/** Returns the server that a host and port in the configuration of node `from` lead to. */
export function serverAt(
  deployment: Deployment,
  endpoint: HostPort,
  from: string,
  needsPort = false,
): string | undefined {
  const { redis, sentinels } = deployment;
  const name = resolveNode(endpoint, from, [...redis, ...sentinels], deployment, needsPort);
  return redis.find((node) => node.name === name)?.name;
}

/**
 * Maps each server in a `known-replica` line to that line's master. The Sentinel soon makes the server a
 * replica of that master.
 */
function mastersByKnownReplica(deployment: Deployment): ReadonlyMap<string | undefined, string | undefined> {
  return new Map(
    deployment.sentinels.flatMap(({ name: from, config }) =>
      config.masters.flatMap((master) =>
        master.knownReplicas.map((known) => [
          serverAt(deployment, known, from, true),
          serverAt(deployment, master, from),
        ]),
      ),
    ),
  );
}

/** Maps each server to the server at the top of its replication chain. */
export const replicationRootsOf = memoize((deployment: Deployment): ReadonlyMap<string, string> => {
  const known = mastersByKnownReplica(deployment);
  const upstream = new Map(
    deployment.redis.map(({ name, config }) => [
      name,
      config.replicaof === null ? known.get(name) : serverAt(deployment, config.replicaof, name),
    ]),
  );
  return new Map(
    [...upstream.keys()].map((name) => {
      let root = name;
      for (let steps = 0; steps < upstream.size; steps++) root = upstream.get(root) ?? root;
      return [name, root];
    }),
  );
});

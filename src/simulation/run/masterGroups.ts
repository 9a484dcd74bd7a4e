/** Derives the replication topology of a deployment: which servers and Sentinels belong to which master. */
/** A master, its replicas and the Sentinels that monitor it. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { serverBehind } from '../../domain/deployment/platforms/proxy.ts';
import { replicationRootsOf, serverAt } from '../../domain/deployment/replicationRoots.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { memoize } from '../../util/memoize.ts';

export interface MasterGroup {
  /** The master name in the Sentinels' configuration. */
  readonly name: string;
  /** The server that is the initial master. */
  readonly master: string;
  /** All servers of the group, in deployment order. */
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  /** The largest down-after-milliseconds among the group's Sentinels. */
  readonly downAfterMs: number;
}

/** Returns the servers that have no `replicaof` and that no Sentinel knows as a replica. */
export function configuredMastersOf(deployment: Deployment): readonly string[] {
  const roots = replicationRootsOf(deployment);
  return deployment.redis
    .filter(({ name, config }) => config.replicaof === null && roots.get(name) === name)
    .map(({ name }) => name);
}

/** True if the server's configuration makes it the replica of a replica. */
export function isChainedReplica(deployment: Deployment, server: string): boolean {
  const { replicaof } = deployment.redis.find(({ name }) => name === server)!.config;
  const upstream = replicaof === null ? undefined : serverAt(deployment, replicaof, server);
  return upstream !== undefined && upstream !== replicationRootsOf(deployment).get(server);
}

/**
 * Returns the groups in the order of the `sentinel monitor` lines. Unmonitored servers belong to no group.
 */
export const masterGroupsOf = memoize((deployment: Deployment): readonly MasterGroup[] => {
  const { redis, sentinels } = deployment;
  const roots = replicationRootsOf(deployment);
  // If the monitored address leads to no server, assume that the first master was intended.
  const fallbackMaster = redis.find(({ config }) => config.replicaof === null) ?? redis[0]!;
  const groups: MasterGroup[] = [];
  const lines = sentinels.flatMap(({ name: from, config }) =>
    config.masters.map((master) => ({ ...master, from })),
  );
  for (const { name, from, ...endpoint } of lines) {
    if (groups.some((group) => group.name === name)) continue;
    const master = serverAt(deployment, endpoint, from) ?? fallbackMaster.name;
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

/**
 * Returns the master names that different Sentinels use for unrelated masters, so that a client may be sent
 * to any of them.
 */
const ambiguousNames = /* @__PURE__ */ memoize((deployment: Deployment): ReadonlySet<string> => {
  const roots = replicationRootsOf(deployment);
  const rootByName = new Map<string, string>();
  const ambiguous = new Set<string>();
  for (const { name: from, config } of deployment.sentinels) {
    for (const master of config.masters) {
      const root = roots.get(serverAt(deployment, master, from) ?? '');
      if (root === undefined) continue;
      if ((rootByName.get(master.name) ?? root) !== root) ambiguous.add(master.name);
      rootByName.set(master.name, root);
    }
  }
  return ambiguous;
});

export function isAmbiguousMasterName(deployment: Deployment, masterName?: string): boolean {
  const name = masterName ?? masterGroupsOf(deployment)[0]?.name;
  return name !== undefined && ambiguousNames(deployment).has(name);
}

/** The group with this master name, or else the first. */
export function masterGroupOf(deployment: Deployment, masterName?: string): MasterGroup | undefined {
  return masterGroupsOf(deployment).find(({ name }) => name === (masterName ?? name));
}

/** Returns the initial master of the group with this master name, or of the first group. */
export function firstMaster(deployment: Deployment, masterName?: string): string {
  const group = masterGroupOf(deployment, masterName);
  return group?.master ?? configuredMastersOf(deployment)[0] ?? deployment.redis[0]!.name;
}

/** The configured master of the servers that a client writes to. */
export function replicationRootOf(
  { deployment }: Scenario,
  { connect, master }: ClientPlan,
): string | undefined {
  return replicationRootsOf(deployment).get(
    serverBehind(deployment, connect) ?? firstMaster(deployment, master),
  );
}

/** Layouts to start from. The first four are the examples of Redis's Sentinel documentation. */
import type { ClusterLayout } from './clusterLayout.ts';

/** Each site is a list of hosts, and each host the names of its nodes. */
function preset(quorum: number, ...hostsBySite: readonly (readonly string[])[]): ClusterLayout {
  const sites = hostsBySite.map((_, index) => `site-${index + 1}`);
  const hosts = hostsBySite
    .flatMap((each, index) =>
      each.map((names) => ({ site: sites[index]!, nodes: names.match(/\w+/g) ?? [] })),
    )
    .map((host, index) => ({ name: `host-${index + 1}`, ...host }));
  return {
    sites,
    hosts,
    settings: { quorum, downAfterMs: 5000, failoverTimeoutMs: 10_000, minReplicasToWrite: 0 },
  };
}

export const PRESETS = {
  'Two hosts': preset(1, ['r1 s1', 'r2 s2']),
  'Three hosts': preset(2, ['r1 s1', 'r2 s2', 'r3 s3']),
  'Sentinels beside the clients': preset(2, ['r1', 'r2', 's1 c1', 's2 c2', 's3 c3']),
  'Four Sentinels, quorum 3': preset(3, ['r1 s1', 'r2 s2', 's3 c1', 's4 c2']),
  'Three sites': preset(2, ['r1 s1'], ['r2 s2'], ['r3 s3']),
  'One empty host': preset(2, ['']),
} as const;

/** Finds the changes whose rollout cannot be simulated, because a world has fixed nodes, ports and clients. */

import { tlsOf } from '../../../models/tls.ts';
import { stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import { operatorCredentials } from '../deployment/credentials.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { platformOf } from './operations.ts';

/** JSON without the places in the files. */
export const contentJson = (value: unknown): string =>
  JSON.stringify(JSON.parse(stringifyWithMaps([value])), (key, each) =>
    key === 'at' || key === 'lines' ? undefined : each,
  );

const nodesOf = ({ redis, sentinels }: Deployment) =>
  [...redis, ...sentinels].sort((a, b) => (a.name < b.name ? -1 : 1));

/** Each is a clause, and what must be equal for it not to apply. */
const OBSTACLES: readonly (readonly [string, (deployment: Deployment) => unknown])[] = [
  ['the platform changes', platformOf],
  ['nodes are added, removed or renamed', (each) => nodesOf(each).map(({ name, kind }) => [name, kind])],
  ['a node does not start in one version', (each) => nodesOf(each).map(({ neverStarts }) => neverStarts)],
  ['ports or TLS change', (each) => nodesOf(each).map(({ config }) => [config.port, tlsOf(config)])],
  [
    'a password changes, and the files do not say when the applications get it',
    (each) => nodesOf(each).map(operatorCredentials),
  ],
  [
    'the master name changes, and the files do not say when the applications get it',
    ({ sentinels }) => [
      ...new Set(sentinels.flatMap(({ config }) => config.masters.map(({ name }) => name))),
    ],
  ],
  [
    'networks, addresses or Services change',
    ({ wiring, addresses, kubernetes }) => [
      [wiring.shared, wiring.published, wiring.networks, addresses].map((map) => [...map].sort()),
      kubernetes?.services,
      kubernetes?.blockedTraffic,
    ],
  ],
  ['a proxy changes', ({ proxies }) => proxies],
  [
    'the name, Service, pod management or claims of a workload change',
    ({ kubernetes, containerSetup }) =>
      kubernetes && [
        kubernetes.workloads.map(({ kind, name, subdomain, podManagement }) => [
          kind,
          name,
          subdomain,
          podManagement,
        ]),
        containerSetup!.volumes.flatMap(({ name, kind }) => (kind === 'persistent' ? name : [])).sort(),
      ],
  ],
  [
    'containers or start scripts are added or removed',
    ({ containerSetup }) => (containerSetup?.containers ?? []).map(({ name }) => name).sort(),
  ],
];

/** Whether a config of `one` names a host that `other` lacks. */
function usesOwnHostname(one: Deployment, other: Deployment): boolean {
  const words = new Set(contentJson(nodesOf(one).map(({ config }) => config)).match(/[\w.-]+/g));
  const used = [...one.aliases].filter(([alias]) => words.has(alias));
  return used.some(([alias, node]) => other.aliases.get(alias) !== node);
}

/** Returns a clause that says why, or null if the rollout can be simulated. */
export function rolloutObstacleOf(old: Deployment, next: Deployment): string | null {
  const found = OBSTACLES.find(([, partOf]) => contentJson(partOf(old)) !== contentJson(partOf(next)));
  if (found !== undefined) return found[0];
  return usesOwnHostname(old, next) || usesOwnHostname(next, old) ? 'a hostname changes' : null;
}

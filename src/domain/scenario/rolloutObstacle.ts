/** Finds the changes whose rollout cannot be simulated, because a world has fixed machines, ports and routes. */

import { listensOn, tlsOf } from '../../../models/tls.ts';
import { stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { chosenAddressesOf } from '../deployment/placement.ts';
import { platformOf } from './operations.ts';

/** JSON without the places in the files. */
export const contentJson = (value: unknown): string =>
  JSON.stringify(JSON.parse(stringifyWithMaps([value])), (key, each) =>
    key === 'at' || key === 'lines' ? undefined : each,
  );

const nodesOf = ({ redis, sentinels }: Deployment) =>
  [...redis, ...sentinels].sort((a, b) => (a.name < b.name ? -1 : 1));

export interface RolloutObstacle {
  /** A clause. */
  readonly text: string;
  /** Matches the lines of the files that can cause it. Default: any. */
  readonly lines?: RegExp;
}

interface ObstacleRule extends RolloutObstacle {
  applies(old: Deployment, next: Deployment): boolean;
}

const unlessEqual = (
  text: string,
  lines: RegExp,
  partOf: (deployment: Deployment) => unknown,
): ObstacleRule => ({
  text,
  lines,
  applies: (old, next) => contentJson(partOf(old)) !== contentJson(partOf(next)),
});

const sorted = (items: Iterable<unknown> = []): string[] => [...items].map(contentJson).sort();

/** Whether a config of `one` names a host that `other` lacks. */
function usesOwnHostname(one: Deployment, other: Deployment): boolean {
  const words = new Set(contentJson(nodesOf(one).map(({ config }) => config)).match(/[\w.-]+/g));
  const used = [...one.aliases].filter(([alias]) => words.has(alias));
  return used.some(([alias, node]) => other.aliases.get(alias) !== node);
}

/** Only a container can move, and only to an address that the files state. */
function losesAddress(old: Deployment, next: Deployment): boolean {
  const addresses = chosenAddressesOf(next);
  return [...chosenAddressesOf(old)].some(([node, address]) =>
    platformOf(old) === 'containers' ? !addresses.has(node) : addresses.get(node) !== address,
  );
}

/** A further Service matters only if a pod uses it, and a further port only if a node listens there. */
function changesServices(old: Deployment, next: Deployment): boolean {
  const words = new Set(contentJson(next.containerSetup).match(/[\w-]+/g));
  for (const { name } of old.kubernetes?.services ?? []) words.add(name);
  const servicesOf = ({ kubernetes }: Deployment): string[] =>
    sorted(
      kubernetes?.services
        .filter(({ name }) => words.has(name))
        .map(({ clusterIp, ports, pods, ...service }) => [
          service,
          clusterIp === null,
          sorted(pods),
          sorted(
            ports.filter(({ targetPort }) =>
              nodesOf(old).some(({ config }) => listensOn(config, targetPort)),
            ),
          ),
        ]),
    );
  return String(servicesOf(old)) !== String(servicesOf(next));
}

const PLATFORM = [unlessEqual('the platform changes', /./, platformOf)];
const NODES = [
  unlessEqual('the nodes differ', /./, (each) => nodesOf(each).map(({ name, kind }) => [name, kind])),
  unlessEqual('a node does not start in one version', /./, (each) =>
    nodesOf(each).map(({ neverStarts }) => neverStarts),
  ),
  unlessEqual('ports or TLS change', /port|tls/i, (each) =>
    nodesOf(each).map(({ config }) => [config.port, tlsOf(config)]),
  ),
];
/** It describes the surroundings or the test, and deploys nothing. Each version is tested with its own. */
const NOT_DEPLOYED: readonly ObstacleRule[] = [];

/** Has every field, so a new one does not compile until it is judged here. */
const RULES: Readonly<Record<keyof Deployment, readonly ObstacleRule[]>> = {
  containers: PLATFORM,
  keepsNames: PLATFORM,
  redis: NODES,
  sentinels: NODES,
  hasChartTls: [unlessEqual('TLS changes', /tls|enabled/, ({ hasChartTls }) => hasChartTls)],
  wiring: [
    unlessEqual('published ports change', /ports|\d:\d/, ({ wiring }) => sorted(wiring.published)),
    unlessEqual('networks change', /network/, ({ wiring }) =>
      [wiring.shared, wiring.networks].map((map) =>
        sorted([...map].map(([key, names]) => [key, sorted(names)])),
      ),
    ),
  ],
  addresses: [{ text: 'a node gives up its address', lines: /\d\.\d+\.\d+\.\d/, applies: losesAddress }],
  proxies: [unlessEqual('a proxy changes', /./, ({ proxies }) => proxies)],
  kubernetes: [
    unlessEqual('a workload is added, removed or replaced', /name|kind|podManagement/i, ({ kubernetes }) =>
      sorted(
        kubernetes?.workloads.map(({ kind, name, subdomain, podManagement }) => [
          kind,
          name,
          subdomain,
          podManagement,
        ]),
      ),
    ),
    { text: 'a Service changes', applies: changesServices },
    unlessEqual('a NetworkPolicy blocks other traffic', /./, ({ kubernetes }) =>
      sorted(kubernetes?.blockedTraffic),
    ),
  ],
  containerSetup: [
    unlessEqual(
      'the claims of a workload change',
      /name|claim|enabled/i,
      ({ kubernetes, containerSetup }) =>
        kubernetes &&
        sorted(containerSetup!.volumes.flatMap(({ name, kind }) => (kind === 'persistent' ? name : []))),
    ),
    unlessEqual(
      'containers or start scripts are added or removed',
      /command|entrypoint|image/i,
      ({ containerSetup }) => sorted(containerSetup?.containers.map(({ name }) => name)),
    ),
  ],
  aliases: [
    {
      text: 'a hostname changes',
      lines: /name|alias/,
      applies: (old, next) => usesOwnHostname(old, next) || usesOwnHostname(next, old),
    },
  ],
  name: NOT_DEPLOYED,
  isRandom: NOT_DEPLOYED,
  isSnapshot: NOT_DEPLOYED,
  boxes: NOT_DEPLOYED,
  sites: NOT_DEPLOYED,
  siteLatencyUs: NOT_DEPLOYED,
  conditions: NOT_DEPLOYED,
  ideal: NOT_DEPLOYED,
  libraries: NOT_DEPLOYED,
  pinned: NOT_DEPLOYED,
  applicationLogins: NOT_DEPLOYED,
  allow: NOT_DEPLOYED,
  changedSettings: NOT_DEPLOYED,
  source: NOT_DEPLOYED,
  omittedScripts: NOT_DEPLOYED,
  require: NOT_DEPLOYED,
  guesses: NOT_DEPLOYED,
  workingChoice: NOT_DEPLOYED,
  notes: NOT_DEPLOYED,
};

/** Null if the rollout can be simulated. Both versions must declare the nodes that only one of them runs. */
export function rolloutObstacleOf(old: Deployment, next: Deployment): RolloutObstacle | null {
  return (
    Object.values(RULES)
      .flat()
      .find((rule) => rule.applies(old, next)) ?? null
  );
}

/**
 * Applies and checks `extra_hosts`. Docker writes these entries to the container's /etc/hosts, so they take
 * precedence over Docker's DNS.
 */

import { isLoopback } from '../../../models/network/address.ts';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';
import type { ComposeService } from './composeProject.ts';
import type { ServiceInstance } from './serviceInstances.ts';

/** The host's address as seen from containers: the gateway of Docker's default bridge. */
export const HOST_GATEWAY = '172.17.0.1';

type ExtraHosts = ComposeService['extraHosts'];

function resolveExtraHost<Endpoint extends { readonly host: string }>(
  endpoint: Endpoint,
  hosts: ExtraHosts,
): Endpoint {
  const address = hosts.get(endpoint.host);
  if (address === undefined) return endpoint;
  return { ...endpoint, host: address === 'host-gateway' ? HOST_GATEWAY : address };
}

/** Warns if an `extra_hosts` entry shadows the hostname of a container with a different address. */
export function warnOfShadowedHostnames(
  { name, at, extraHosts }: ComposeService,
  instances: readonly ServiceInstance[],
  problems: Problems,
): void {
  for (const [host, address] of extraHosts) {
    const shadowed = instances.find(({ names }) => names.includes(host));
    if (shadowed === undefined) continue;
    const isItself = shadowed.service.name === name && isLoopback(address);
    if (isItself || [...shadowed.addresses.values()].some((each) => each.address === address)) continue;
    addWarning(
      problems,
      at,
      `${name} cannot reach ${shadowed.name} as ${host}, because extra_hosts maps that name to another address`,
      {
        shown: `${host}:${address}`,
        hint: `remove ${host} from extra_hosts`,
      },
    );
  }
}

/** Hostnames that resolve on Docker Desktop but not on Docker for Linux. */
const DOCKER_DESKTOP_HOST = /^(?:host|gateway)\.docker\.internal$/i;

/**
 * Warns of Sentinels that monitor a Docker Desktop hostname: on Linux they exit because it does not resolve.
 * Expects `extra_hosts` to be applied to `sentinels` already.
 */
export function warnOfDesktopHostnames(sentinels: readonly SentinelDraft[], problems: Problems): void {
  const affected = sentinels.flatMap(({ node }) => {
    const master = node.config.masters.find(({ host }) => DOCKER_DESKTOP_HOST.test(host));
    return master === undefined ? [] : [{ node, host: master.host }];
  });
  const [first] = affected;
  if (first === undefined) return;
  const names = formatList(affected.map(({ node }) => node.name));
  const verb = affected.length === 1 ? 'does' : 'do';
  const message = `${names} ${verb} not start on Linux, because only Docker Desktop resolves ${first.host} by default`;
  addWarning(problems, first.node.at, message, {
    hint: `add extra_hosts: ["${first.host}:host-gateway"] to each affected service`,
    rule: 'does-not-start',
  });
}

export function redisWithExtraHosts(draft: RedisDraft, hosts: ExtraHosts): RedisDraft {
  const { config } = draft.node;
  if (config.replicaof === null || !hosts.has(config.replicaof.host)) return draft;
  return {
    ...draft,
    node: { ...draft.node, config: { ...config, replicaof: resolveExtraHost(config.replicaof, hosts) } },
  };
}

export function sentinelWithExtraHosts(draft: SentinelDraft, hosts: ExtraHosts): SentinelDraft {
  if (hosts.size === 0) return draft;
  const { config } = draft.node;
  const masters = config.masters.map((master) => ({
    ...resolveExtraHost(master, hosts),
    knownReplicas: master.knownReplicas.map((known) => resolveExtraHost(known, hosts)),
    knownSentinels: master.knownSentinels.map((known) => resolveExtraHost(known, hosts)),
  }));
  return { ...draft, node: { ...draft.node, config: { ...config, masters } } };
}

/**
 * A hostname that was replaced in every `sentinel monitor` line is also replaced where a server announces it.
 * Otherwise Sentinel would list that server twice after a failover, by address and by name.
 */
export function announcedAsMonitored(name: string, sentinels: readonly SentinelDraft[]): string {
  const [address, other] = new Set(
    sentinels.map(({ node: { config }, places }) => {
      const master = config.masters.find((each) => places.get(each.name)?.words[3]?.text === name);
      return config.resolveHostnames && config.announceHostnames ? (master?.host ?? name) : name;
    }),
  );
  return other === undefined ? (address ?? name) : name;
}

export function redisAsMonitored(draft: RedisDraft, sentinels: readonly SentinelDraft[]): RedisDraft {
  const { config } = draft.node;
  const replicaAnnounceIp = announcedAsMonitored(config.replicaAnnounceIp, sentinels);
  return { ...draft, node: { ...draft.node, config: { ...config, replicaAnnounceIp } } };
}

/** With `announce-hostnames`, Sentinel names the new master to each server, which has its own /etc/hosts. */
export function noteUnmappedHostnames(
  { redis, sentinels }: Pick<DeploymentDraft, 'redis' | 'sentinels'>,
  origins: ReadonlyMap<string, { readonly instance: ServiceInstance }>,
  problems: Problems,
): void {
  const addressOn = ({ node }: RedisDraft | SentinelDraft, name: string): string | undefined =>
    origins.get(node.name)!.instance.service.extraHosts.get(name);
  for (const [name, owners] of groupBy(redis, ({ node }) => node.config.replicaAnnounceIp)) {
    const sentinel = sentinels.find((each) => each.node.config.announceHostnames && addressOn(each, name));
    const isContainer = [...origins.values()].some(({ instance }) => instance.names.includes(name));
    if (sentinel === undefined || isContainer) continue;
    const server = redis.find(
      (each) => owners.some((owner) => owner !== each) && addressOn(each, name) !== addressOn(sentinel, name),
    );
    if (server === undefined) continue;
    const message = `${server.node.name} lacks the extra_hosts entry of ${sentinel.node.name} for ${name}, so it may not reach a new master by that name`;
    addNotChecked(problems, server.node.at, 'extra_hosts', message);
  }
}

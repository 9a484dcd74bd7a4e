/** `extra_hosts` stand in the file /etc/hosts of a container, which counts before the names that Docker knows. */
import { isLoopback } from '../../../models/network/address.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { list } from '../../util/text/numbers.ts';
import type { Place } from './placing.ts';
import type { ComposeService } from './project.ts';

/** The host as containers see it: the gateway of Docker's default bridge. */
export const HOST_GATEWAY = '172.17.0.1';

type Hosts = ComposeService['extraHosts'];

function located<Place extends { readonly host: string }>(place: Place, hosts: Hosts): Place {
  const address = hosts.get(place.host);
  if (address === undefined) return place;
  return { ...place, host: address === 'host-gateway' ? HOST_GATEWAY : address };
}

/** A service that nobody finds any more by its name. */
export function warnOfHiddenNames(
  { name, at, extraHosts }: ComposeService,
  places: readonly Place[],
  problems: Problems,
): void {
  for (const [host, address] of extraHosts) {
    const hidden = places.find(({ names }) => names.includes(host));
    if (hidden === undefined) continue;
    const isItself = hidden.service.name === name && isLoopback(address);
    if (isItself || [...hidden.addresses.values()].some((each) => each.address === address)) continue;
    addWarning(problems, at, `${name} does not find ${hidden.name} as ${host}: extra_hosts leads elsewhere`, {
      found: `${host}:${address}`,
      hint: `remove ${host} from extra_hosts`,
    });
  }
}

/** Names that Docker Desktop has, and Docker on Linux has not. */
const OF_DESKTOP = /^(?:host|gateway)\.docker\.internal$/i;

/** Sentinels end at a name that nobody knows; `extra_hosts` have been put in place of theirs. */
export function warnOfDesktopNames(sentinels: readonly SentinelDraft[], problems: Problems): void {
  const found = sentinels.flatMap(({ node }) => {
    const master = node.config.masters.find(({ host }) => OF_DESKTOP.test(host));
    return master === undefined ? [] : [{ node, host: master.host }];
  });
  const [first] = found;
  if (first === undefined) return;
  const names = list(found.map(({ node }) => node.name));
  const verb = found.length === 1 ? 'does' : 'do';
  const message = `On Linux ${names} ${verb} not start: only Docker Desktop knows the name ${first.host} by itself`;
  addWarning(problems, first.node.at, message, {
    hint: `extra_hosts: ["${first.host}:host-gateway"], for each of the services`,
    rule: 'does-not-start',
  });
}

export function redisWithHosts(draft: RedisDraft, hosts: Hosts): RedisDraft {
  const { config } = draft.node;
  if (config.replicaof === null || !hosts.has(config.replicaof.host)) return draft;
  return {
    ...draft,
    node: { ...draft.node, config: { ...config, replicaof: located(config.replicaof, hosts) } },
  };
}

export function sentinelWithHosts(draft: SentinelDraft, hosts: Hosts): SentinelDraft {
  if (hosts.size === 0) return draft;
  const { config } = draft.node;
  const masters = config.masters.map((master) => ({
    ...located(master, hosts),
    knownReplicas: master.knownReplicas.map((known) => located(known, hosts)),
    knownSentinels: master.knownSentinels.map((known) => located(known, hosts)),
  }));
  return { ...draft, node: { ...draft.node, config: { ...config, masters } } };
}

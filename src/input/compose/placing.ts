/** Where Docker puts the containers of a project: their names, networks and addresses. */
import { sha256 } from '../../../models/acl/sha256.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import type { ComposeNetwork, ComposeProject, ComposeService } from './project.ts';
import { toAddress, toNumber } from './reading/subnets.ts';

/** One container of a service. */
export interface Place {
  readonly service: ComposeService;
  /** `sentinel`, or `sentinel-2` where the service has several containers. */
  readonly name: string;
  readonly hostname: string;
  /** All names that lead to it from its networks. */
  readonly names: readonly string[];
  /** Network → its address there; empty on the host's network. */
  readonly addresses: ReadonlyMap<string, Address>;
  /** The container whose network it uses, or `host`; null: one of its own. */
  readonly sharesWith: string | null;
  /** Where each machine has a compose file of its own. */
  readonly machine?: string;
}

export interface Address {
  readonly address: string;
  /** False where Docker starts containers side by side, so that either may get it. */
  readonly isCertain: boolean;
  readonly isFixed: boolean;
}

export const HOST = 'host';

/** Docker's own networks come after 172.17.0.0/16, which is the default bridge. */
const FIRST_SUBNET = 18;

/** Services in the order in which Docker starts them; those in one group start side by side. */
function startOrder(services: readonly ComposeService[]): readonly (readonly ComposeService[])[] {
  const groups: ComposeService[][] = [];
  let left = [...services];
  while (left.length > 0) {
    const waiting = new Set(left.map(({ name }) => name));
    const next = left.filter(({ dependsOn }) => !dependsOn.some((name) => waiting.has(name)));
    groups.push(next.length > 0 ? next : left);
    left = next.length > 0 ? left.filter((service) => !next.includes(service)) : [];
  }
  return groups;
}

/** The addresses of one network, in the order in which they are given away. */
function addressesOn(
  network: ComposeNetwork,
  subnet: string,
  groups: readonly (readonly ComposeService[])[],
): ReadonlyMap<string, Address> {
  const result = new Map<string, Address>();
  const attached = groups.map((group) =>
    group.flatMap((service) => {
      const attachment = service.networks.find((each) => each.network === network.name);
      return attachment === undefined
        ? []
        : containerNames(service).map((name) => ({ name, fixed: attachment.address }));
    }),
  );
  const taken = new Set(attached.flat().flatMap(({ fixed }) => (fixed === null ? [] : [fixed])));
  let next = toNumber(subnet.split('/')[0]!) + 1;
  taken.add(network.gateway ?? toAddress(next));
  for (const group of attached) {
    const free = group.filter(({ fixed }) => fixed === null);
    for (const { name, fixed } of group) {
      if (fixed !== null) {
        result.set(name, { address: fixed, isCertain: true, isFixed: true });
        continue;
      }
      while (taken.has(toAddress(next))) next++;
      result.set(name, { address: toAddress(next++), isCertain: free.length === 1, isFixed: false });
    }
  }
  return result;
}

function containerNames({ name, count }: ComposeService): readonly string[] {
  return count === 1 ? [name] : Array.from({ length: count }, (_, index) => `${name}-${index + 1}`);
}

/** As Docker shortens the id of a container. */
function shortId(project: string, name: string): string {
  return sha256(`${project}/${name}`).slice(0, 12);
}

function sharedNetwork({ networkMode }: ComposeService, services: readonly ComposeService[]): string | null {
  if (networkMode === HOST) return HOST;
  const [kind, other] = networkMode?.split(':') ?? [];
  if (kind === 'service') return other ?? null;
  return kind === 'container'
    ? (services.find(({ containerName }) => containerName === other)?.name ?? null)
    : null;
}

/** The first network of a machine is 172.18.0.0/16, the next 172.19.0.0/16; of a swarm, 10.0.1.0/24 and 10.0.2.0/24. */
export function subnetsOf({ networks }: ComposeProject): ReadonlyMap<string, string> {
  let next = FIRST_SUBNET;
  let nextOfSwarm = 1;
  const picked = (isOverlay: boolean) => (isOverlay ? `10.0.${nextOfSwarm++}.0/24` : `172.${next++}.0.0/16`);
  return new Map(
    [...networks.values()].map(({ name, subnet, isOverlay }) => [name, subnet ?? picked(isOverlay)] as const),
  );
}

/** What a swarm calls a service beside its own name: that of the stack comes before it. */
function namesInSwarm({ name, yaml }: ComposeService, stacks: readonly string[]): readonly string[] {
  return child(yaml, 'deploy') === undefined
    ? []
    : [`tasks.${name}`, ...stacks.map((stack) => `${stack}_${name}`)];
}

/** All containers of the project, in the order of the file; `stacks`: the names that it has on a swarm. */
export function placeContainers(project: ComposeProject, stacks: readonly string[] = []): readonly Place[] {
  const { services, networks } = project;
  const groups = startOrder(services);
  const subnets = subnetsOf(project);
  const onHost = (name: string) => networks.get(name)?.isHost === true;
  const given = new Map(
    [...networks.values()].map((network) => [
      network.name,
      addressesOn(network, subnets.get(network.name)!, groups),
    ]),
  );
  return services.flatMap((service) =>
    containerNames(service).map((name, index): Place => {
      const id = shortId(project.name, name);
      const attached = service.networks.filter(({ network }) => !onHost(network));
      const own = service.containerName ?? `${project.name}-${service.name}-${index + 1}`;
      const aliases = attached.flatMap((each) => each.aliases);
      const inSwarm = namesInSwarm(service, stacks);
      const names = [service.name, own, id, service.hostname, ...aliases, ...inSwarm];
      const withNetwork = attached.map(({ network }) => `${own}.${network}`);
      const sharesWith =
        sharedNetwork(service, services) ??
        (service.networks.some(({ network }) => onHost(network)) ? HOST : null);
      return {
        service,
        name,
        hostname: service.hostname ?? id,
        names: [...new Set([...names, ...withNetwork].filter((text) => text !== null))],
        addresses: new Map(
          sharesWith !== null || service.networkMode === 'none'
            ? []
            : attached.flatMap(({ network }) => {
                const address = given.get(network)?.get(name);
                return address === undefined ? [] : [[network, address] as const];
              }),
        ),
        sharesWith,
      };
    }),
  );
}

/** What a container finds under a name: the addresses of others on a network of both. */
export function hostsOf(place: Place, places: readonly Place[]): ReadonlyMap<string, readonly string[]> {
  const hosts = new Map<string, readonly string[]>();
  for (const other of places) {
    const network = [...other.addresses.keys()].find((name) => place.addresses.has(name));
    if (network === undefined) continue;
    for (const name of other.names) {
      hosts.set(name, [...(hosts.get(name) ?? []), other.addresses.get(network)!.address]);
    }
  }
  for (const [name, service] of place.service.links) {
    const addresses = hosts.get(service);
    if (addresses !== undefined) hosts.set(name, addresses);
  }
  return hosts;
}

/** Expands compose services into containers and assigns names, networks and addresses as Docker does. */

import { sha256 } from '../../../models/acl/sha256.ts';
import { memoize } from '../../util/memoize.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import type { ComposeNetwork, ComposeProject, ComposeService } from './composeProject.ts';
import { ipToNumber, numberToIp } from './parser/subnets.ts';

/** One container of a service. */
export interface ServiceInstance {
  readonly service: ComposeService;
  /** The service name (`sentinel`), numbered if the service has several containers (`sentinel-2`). */
  readonly name: string;
  readonly hostname: string;
  /** All hostnames that resolve to this container on its networks. */
  readonly names: readonly string[];
  /** The container's address by network name. Empty with host networking. */
  readonly addresses: ReadonlyMap<string, ContainerAddress>;
  /** The container whose network stack this one shares, or `host`. Null if it has its own. */
  readonly sharesWith: string | null;
  /**
   * The machine that runs the container, named after its folder. Set only if the deployment has one folder
   * with a compose file per machine.
   */
  readonly machine?: string;
}

export interface ContainerAddress {
  readonly address: string;
  /** False if the address depends on the order of containers that start concurrently. */
  readonly isCertain: boolean;
  readonly isFixed: boolean;
}

export const HOST_NETWORK = 'host';

/** Second octet of the first subnet that Docker assigns; 172.17.0.0/16 is the default bridge. */
const FIRST_SUBNET = 18;

/** Groups services in Docker's start order. Services in one group start concurrently. */
export function startOrder(services: readonly ComposeService[]): readonly (readonly ComposeService[])[] {
  const groups: ComposeService[][] = [];
  let remaining = [...services];
  while (remaining.length > 0) {
    const waiting = new Set(remaining.map(({ name }) => name));
    const next = remaining.filter(({ dependsOn }) => !dependsOn.some((name) => waiting.has(name)));
    groups.push(next.length > 0 ? next : remaining);
    remaining = next.length > 0 ? remaining.filter((service) => !next.includes(service)) : [];
  }
  return groups;
}

/** Assigns the addresses of one network in start order, keyed by container name. */
function assignAddresses(
  network: ComposeNetwork,
  subnet: string,
  groups: readonly (readonly ComposeService[])[],
): ReadonlyMap<string, ContainerAddress> {
  const result = new Map<string, ContainerAddress>();
  const attached = groups.map((group) =>
    group.flatMap((service) => {
      const attachment = service.networks.find((each) => each.network === network.name);
      return attachment === undefined
        ? []
        : containerNames(service).map((name) => ({ name, fixed: attachment.address }));
    }),
  );
  const taken = new Set(attached.flat().flatMap(({ fixed }) => (fixed === null ? [] : [fixed])));
  let next = ipToNumber(subnet.split('/')[0]!) + 1;
  taken.add(network.gateway ?? numberToIp(next));
  for (const group of attached) {
    const free = group.filter(({ fixed }) => fixed === null);
    for (const { name, fixed } of group) {
      if (fixed !== null) {
        result.set(name, { address: fixed, isCertain: true, isFixed: true });
        continue;
      }
      while (taken.has(numberToIp(next))) next++;
      result.set(name, { address: numberToIp(next++), isCertain: free.length === 1, isFixed: false });
    }
  }
  return result;
}

function containerNames({ name, count }: ComposeService): readonly string[] {
  return count === 1 ? [name] : Array.from({ length: count }, (_, index) => `${name}-${index + 1}`);
}

/** A deterministic container id with 12 hex digits, like Docker's short ids. */
function shortId(project: string, name: string): string {
  return sha256(`${project}/${name}`).slice(0, 12);
}

function sharedNetwork({ networkMode }: ComposeService, services: readonly ComposeService[]): string | null {
  if (networkMode === HOST_NETWORK) return HOST_NETWORK;
  const [kind, other] = networkMode?.split(':') ?? [];
  if (kind === 'service') return other ?? null;
  return kind === 'container'
    ? (services.find(({ containerName }) => containerName === other)?.name ?? null)
    : null;
}

/**
 * The subnet of each network. Defaults are 172.18.0.0/16, 172.19.0.0/16 and so on; for overlay networks
 * 10.0.1.0/24, 10.0.2.0/24 and so on.
 */
export function subnetsOf({ networks }: ComposeProject): ReadonlyMap<string, string> {
  let next = FIRST_SUBNET;
  let nextOverlay = 1;
  const nextSubnet = (isOverlay: boolean) =>
    isOverlay ? `10.0.${nextOverlay++}.0/24` : `172.${next++}.0.0/16`;
  return new Map(
    [...networks.values()].map(
      ({ name, subnet, isOverlay }) => [name, subnet ?? nextSubnet(isOverlay)] as const,
    ),
  );
}

/** The additional hostnames of a swarm service: `tasks.<service>` and `<stack>_<service>`. */
function namesInSwarm({ name, yaml }: ComposeService, stacks: readonly string[]): readonly string[] {
  return child(yaml, 'deploy') === undefined
    ? []
    : [`tasks.${name}`, ...stacks.map((stack) => `${stack}_${name}`)];
}

/** Lists all containers of the project in file order. `stacks` holds the project's swarm stack names. */
export function createInstances(
  project: ComposeProject,
  stacks: readonly string[] = [],
): readonly ServiceInstance[] {
  const { services, networks } = project;
  const groups = startOrder(services);
  const subnets = subnetsOf(project);
  const onHost = (name: string) => networks.get(name)?.isHost === true;
  const addressesByNetwork = new Map(
    [...networks.values()].map((network) => [
      network.name,
      assignAddresses(network, subnets.get(network.name)!, groups),
    ]),
  );
  return services.flatMap((service) =>
    containerNames(service).map((name, index): ServiceInstance => {
      const id = shortId(project.name, name);
      const attached = service.networks.filter(({ network }) => !onHost(network));
      const dockerName = service.containerName ?? `${project.name}-${service.name}-${index + 1}`;
      const aliases = attached.flatMap((each) => each.aliases);
      const inSwarm = namesInSwarm(service, stacks);
      const names = [service.name, dockerName, id, service.hostname, ...aliases, ...inSwarm];
      const withNetwork = attached.map(({ network }) => `${dockerName}.${network}`);
      const sharesWith =
        sharedNetwork(service, services) ??
        (service.networks.some(({ network }) => onHost(network)) ? HOST_NETWORK : null);
      return {
        service,
        name,
        hostname: service.hostname ?? id,
        names: [...new Set([...names, ...withNetwork].filter((text) => text !== null))],
        addresses: new Map(
          sharesWith !== null || service.networkMode === 'none'
            ? []
            : attached.flatMap(({ network }) => {
                const address = addressesByNetwork.get(network)?.get(name);
                return address === undefined ? [] : [[network, address] as const];
              }),
        ),
        sharesWith,
      };
    }),
  );
}

/** The DNS view of a container: maps each hostname to the addresses of the containers on a shared network. */
export function resolvableHosts(instance: ServiceInstance, instances: readonly ServiceInstance[]): HostTable {
  const tables = hostTablesOf(instances);
  const key = JSON.stringify([[...instance.addresses.keys()], [...instance.service.links]]);
  if (!tables.has(key)) tables.set(key, buildHostTable(instance, instances));
  return tables.get(key)!;
}

type HostTable = ReadonlyMap<string, readonly string[]>;

/** Containers with the same networks and links share one table, because it lists every container of the project. */
const hostTablesOf = memoize((_: readonly ServiceInstance[]) => new Map<string, HostTable>());

function buildHostTable(instance: ServiceInstance, instances: readonly ServiceInstance[]): HostTable {
  const hosts = new Map<string, string[]>();
  for (const other of instances) {
    const network = [...other.addresses.keys()].find((name) => instance.addresses.has(name));
    if (network === undefined) continue;
    for (const name of other.names) {
      if (!hosts.has(name)) hosts.set(name, []);
      hosts.get(name)!.push(other.addresses.get(network)!.address);
    }
  }
  for (const [name, service] of instance.service.links) {
    const addresses = hosts.get(service);
    if (addresses !== undefined) hosts.set(name, addresses);
  }
  return hosts;
}

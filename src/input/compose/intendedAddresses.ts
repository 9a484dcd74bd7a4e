/**
 * The addresses that Docker assigns vary between machines. If Redis or Sentinel configurations hard-code such
 * addresses, the simulated containers get the ones that the author evidently had.
 */
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import type { ComposeProject } from './composeProject.ts';
import type { NetworkedNode } from './networkWiring.ts';
import { type ContainerAddress, type ServiceInstance, subnetsOf } from './serviceInstances.ts';

/**
 * Matches an address in the subnets that Docker assigns first. Captures the prefix: `172.19.0` of 172.19.0.2.
 */
const PRIMARY_POOL_ADDRESS = /^(172\.(?:1[89]|2\d|3[01])\.0)\.\d+$/;

/**
 * Matches an address in the subnets that Docker assigns once the 172.x subnets are taken. Captures
 * `192.168.80` and `2` of 192.168.80.2.
 */
const FALLBACK_POOL_ADDRESS =
  /^(192\.168\.(?:16|32|48|64|80|96|112|128|144|160|176|192|208|224|240))\.(\d+)$/;

/**
 * The /24 prefixes of the 192.168.x.y addresses in `hosts`, if they look assigned by Docker: there are at
 * least three, and all lie at the start of a subnet, where Docker numbers containers from .2 up. LAN machines
 * use 192.168 too, but rarely with that pattern.
 */
function fallbackPoolPrefixes(hosts: ReadonlySet<string>, containers: number): readonly string[] {
  const matches = [...hosts].flatMap((host) => {
    const match = FALLBACK_POOL_ADDRESS.exec(host);
    return match === null ? [] : [{ prefix: match[1]!, number: Number(match[2]) }];
  });
  const areLowest = matches.every(({ number }) => number > 1 && number <= containers + 1);
  return matches.length >= 3 && areLowest ? matches.map(({ prefix }) => prefix) : [];
}

function prefixOf(address: string): string {
  return address.replace(/\.\d+(?:\/\d+)?$/, '');
}

type AddressMapping = (address: ContainerAddress) => ContainerAddress;

function withAddresses(
  placed: readonly NetworkedNode[],
  mapAddress: AddressMapping,
): readonly NetworkedNode[] {
  const changed = new Map<ServiceInstance, ServiceInstance>();
  return placed.map((each) => {
    const instance = changed.get(each.instance) ?? {
      ...each.instance,
      addresses: new Map(
        [...each.instance.addresses].map(([network, address]) => [network, mapAddress(address)]),
      ),
    };
    changed.set(each.instance, instance);
    return { ...each, instance };
  });
}

/**
 * Returns a mapping that moves addresses to the subnet that the configurations imply, and warns of the
 * assumption. Applies only to a project with a single network and no explicit subnet.
 */
function intendedSubnetMapping(
  project: ComposeProject,
  placed: readonly NetworkedNode[],
  hosts: ReadonlySet<string>,
  problems: Problems,
): AddressMapping {
  const identity: AddressMapping = (each) => each;
  const [network, ...others] = [...project.networks.values()].filter(({ isHost }) => !isHost);
  if (network === undefined || network.subnet !== null || others.length > 0) return identity;
  const defaultSubnet = subnetsOf(project).get(network.name)!;
  const defaultPrefix = prefixOf(defaultSubnet);
  const containers = project.services.reduce((sum, { count }) => sum + count, 0);
  const primaryPrefixes = [...hosts].flatMap((host) => PRIMARY_POOL_ADDRESS.exec(host)?.[1] ?? []);
  const prefixes = new Set([...primaryPrefixes, ...fallbackPoolPrefixes(hosts, containers)]);
  const [intended] = prefixes;
  if (intended === undefined || prefixes.size > 1 || intended === defaultPrefix) return identity;
  const toIntended: AddressMapping = (each) => ({
    ...each,
    address: each.address.replace(defaultPrefix, intended),
  });
  // No warning is needed: Docker allows static addresses only on a user-configured subnet, so the external
  // network must have a fixed one.
  const hasStaticAddress = placed.some(
    ({ instance }) => instance.addresses.get(network.name)?.isFixed === true,
  );
  if (network.isExternal && hasStaticAddress) return toIntended;
  const subnet = `${intended}.0/${primaryPrefixes.length > 0 ? 16 : 20}`;
  addWarning(
    problems,
    placed[0]!.instance.service.at,
    `the configured IP addresses work only if the ${network.name} network gets the subnet ${subnet}, which the simulation assumes. On a host without other networks, Docker assigns ${defaultSubnet} and the addresses are unreachable`,
    {
      hint: network.isExternal
        ? `create the network with docker network create --subnet ${subnet} ${project.networkNames.get(network.name)}`
        : `pin the subnet with networks: { ${network.name}: { ipam: { config: [{ subnet: ${subnet} }] } } }`,
      rule: 'address-not-fixed',
    },
  );
  return toIntended;
}

/**
 * Swaps addresses so that the master gets the one that the Sentinels monitor. Applies only if both addresses
 * depend on the order of a concurrent start.
 */
function withIntendedMasterAddress(
  placed: readonly NetworkedNode[],
  assigned: readonly ContainerAddress[],
  redis: readonly RedisDraft[],
  sentinels: readonly SentinelDraft[],
): readonly NetworkedNode[] {
  const masters = redis.filter(({ node }) => node.config.replicaof === null).map(({ node }) => node.name);
  const addressOf = (instance: ServiceInstance | undefined) => [...(instance?.addresses.values() ?? [])][0];
  const master = addressOf(placed.find(({ node }) => node === masters[0])?.instance);
  const monitored = new Set(sentinels.flatMap(({ node }) => node.config.masters.map(({ host }) => host)));
  const intended = [...placed.map(({ instance }) => addressOf(instance)), ...assigned].find(
    (each) => each !== undefined && monitored.has(each.address),
  );
  const announced = new Set(redis.map(({ node }) => node.config.replicaAnnounceIp));
  const isSwappable = (each: ContainerAddress | undefined) =>
    each !== undefined && !each.isCertain && !announced.has(each.address);
  if (masters.length !== 1 || !isSwappable(master) || !isSwappable(intended) || master === intended)
    return placed;
  return withAddresses(placed, (each) => {
    if (each.address === master!.address) return intended!;
    return each.address === intended!.address ? master! : each;
  });
}

/**
 * Returns `placed` with the intended addresses. `instances` lists all containers, including those without a
 * node.
 */
export function withIntendedAddresses(
  project: ComposeProject,
  placed: readonly NetworkedNode[],
  instances: readonly ServiceInstance[],
  { redis, sentinels }: { redis: readonly RedisDraft[]; sentinels: readonly SentinelDraft[] },
  hosts: ReadonlySet<string>,
  problems: Problems,
): readonly NetworkedNode[] {
  const mapAddress = intendedSubnetMapping(project, placed, hosts, problems);
  const assigned = instances.flatMap(({ addresses }) => [...addresses.values()].slice(0, 1)).map(mapAddress);
  return withIntendedMasterAddress(withAddresses(placed, mapAddress), assigned, redis, sentinels);
}

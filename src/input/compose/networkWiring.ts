/** Derives how the nodes of a compose project reach each other: by hostname, address and published port. */

import { leadsBack } from '../../../models/network/address.ts';
import { type Listener, listensOn, portsOf } from '../../../models/tls.ts';
import type { Wiring } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { addressPlaceholder } from '../../domain/deployment/inventedValues.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { readText } from '../../util/parsing/readFiles.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';
import type { ComposeNetwork, ComposeProject } from './composeProject.ts';
import { ipToNumber, isInSubnet, numberToIp } from './parser/subnets.ts';
import { HOST_NETWORK, type ServiceInstance, startOrder, subnetsOf } from './serviceInstances.ts';

/** A node and the container that it runs in. */
export interface NetworkedNode extends Listener {
  readonly node: string;
  readonly instance: ServiceInstance;
  /** The address that the node announces. Null if none is configured. */
  readonly announced: string | null;
}

function sharedMachines(placed: readonly NetworkedNode[]): Wiring['shared'] {
  const machines = new Map<string, string[]>();
  for (const { node, instance } of placed) {
    const machine = instance.sharesWith ?? instance.name;
    machines.set(machine, [...(machines.get(machine) ?? []), node]);
  }
  return new Map([...machines].filter(([machine, nodes]) => nodes.length > 1 || machine === HOST_NETWORK));
}

/**
 * Maps `host:port` to the node that publishes that port or listens on it with host networking. `hosts` are
 * the names and addresses of the Docker host.
 */
function publishedEndpoints(
  hosts: readonly string[],
  placed: readonly NetworkedNode[],
): Pick<Wiring, 'published' | 'publishedTls'> {
  const publishedTls: string[] = [];
  const published = new Map<string, string>();
  // The first node to claim a port keeps it.
  const claim = (endpoint: string, { node, port }: NetworkedNode, target: number) => {
    if (published.has(endpoint)) return;
    published.set(endpoint, node);
    if (target !== port) publishedTls.push(endpoint);
  };
  const claimPorts = (node: NetworkedNode, candidates: readonly string[]) => {
    const { instance } = node;
    if (instance.sharesWith === HOST_NETWORK)
      for (const port of portsOf(node)) for (const host of candidates) claim(`${host}:${port}`, node, port);
    for (const each of instance.service.ports) {
      if (!listensOn(node, each.target) || each.published === null) continue;
      const isPublishedOn = (host: string) =>
        each.address === null || each.address === '0.0.0.0' || each.address === host;
      for (const host of candidates.filter(isPublishedOn))
        claim(`${host}:${each.published}`, node, each.target);
    }
  };
  // If the nodes are spread over several Docker hosts, each is assumed to run on the host whose address it
  // announces. So nodes claim their ports on that address first.
  for (const each of placed)
    claimPorts(
      each,
      hosts.filter((host) => host === each.announced),
    );
  for (const each of placed) claimPorts(each, hosts);
  return { published, ...(publishedTls.length > 0 && { publishedTls }) };
}

/** Services without a node count too, because one may be a proxy. */
function localhostPortsOf(
  project: ComposeProject,
  placed: readonly NetworkedNode[],
): Pick<Wiring, 'localhostPorts'> {
  const localhostPorts = new Map<number, { host: string; port: number }>();
  const claim = (published: number, host: string, port: number) => {
    if (!localhostPorts.has(published)) localhostPorts.set(published, { host, port });
  };
  for (const { name, ports } of project.services) {
    const host = placed.find(({ instance }) => instance.service.name === name)?.instance.name ?? name;
    for (const { address, published, target } of ports)
      if (published !== null && (address === null || leadsBack(address))) claim(published, host, target);
  }
  return localhostPorts.size === 0 ? {} : { localhostPorts };
}

/**
 * The container's network names. A project network named `host` is renamed, because it is not the host
 * network.
 */
function networkNamesOf({ addresses }: ServiceInstance): readonly string[] {
  return [...addresses.keys()].map((name) => (name === HOST_NETWORK ? `project_${name}` : name));
}

function networksOf(placed: readonly NetworkedNode[]): Wiring['networks'] {
  const byNode = placed.map(
    ({ node, instance }) =>
      [node, instance.sharesWith === HOST_NETWORK ? [HOST_NETWORK] : networkNamesOf(instance)] as const,
  );
  const kinds = new Set(byNode.map(([, networks]) => [...networks].sort().join(' ')));
  return kinds.size <= 1 ? new Map() : new Map(byNode);
}

/**
 * Maps hostnames to nodes. A hostname shared by two services resolves to the first, although Docker's DNS has
 * no fixed order.
 */
function aliasesOf(placed: readonly NetworkedNode[], problems: Problems): Map<string, string> {
  const aliases = new Map<string, string>();
  const nodes = new Set(placed.map(({ node }) => node));
  for (const { node, instance } of placed) {
    for (const name of instance.names) {
      const other = aliases.get(name);
      if (other === undefined && !nodes.has(name)) aliases.set(name, node);
      else if (
        other !== undefined &&
        placed.find((each) => each.node === other)?.instance.service !== instance.service
      ) {
        addWarning(problems, instance.service.at, `the name ${name} already refers to ${other}`, {
          shown: name,
        });
      }
    }
  }
  for (const { instance } of placed) {
    for (const [name, service] of instance.service.links) {
      const linked = placed.find((each) => each.instance.service.name === service)?.node;
      if (linked !== undefined && !nodes.has(name) && !aliases.has(name)) aliases.set(name, linked);
    }
  }
  return aliases;
}

/** Whether the address is hard-coded in a file, as opposed to looked up by a script at startup. */
function isHardCoded(address: string, files: readonly string[]): boolean {
  return [...new Set(files)].some((file) => {
    const opened = readText(file);
    return 'text' in opened && opened.text.includes(address);
  });
}

/**
 * Maps each node to its container's address, if that is static or a configuration refers to it. Warns of
 * hard-coded addresses that depend on start order.
 */
function addressesOf(
  placed: readonly NetworkedNode[],
  hosts: ReadonlySet<string>,
  aliases: Map<string, string>,
  files: readonly string[],
  problems: Problems,
): Map<string, string> {
  const addresses = new Map<string, string>();
  const orderDependent: {
    readonly node: string;
    readonly instance: ServiceInstance;
    readonly address: string;
  }[] = [];
  for (const { node, instance } of placed) {
    for (const { address, isCertain, isFixed } of instance.addresses.values()) {
      if (!isFixed && !hosts.has(address)) continue;
      if (addresses.has(node)) aliases.set(address, node);
      else addresses.set(node, address);
      if (!isCertain && isHardCoded(address, files)) orderDependent.push({ node, instance, address });
    }
  }
  const [first] = orderDependent;
  if (first !== undefined) {
    const network = [...first.instance.addresses.keys()][0];
    const which = formatList(orderDependent.map(({ node, address }) => `${address} is ${node}`));
    const text = `${which} only if the containers start in the expected order, since Docker assigns IP addresses in start order`;
    addWarning(problems, first.instance.service.at, text, {
      hint: `pin the address with networks: { ${network}: { ipv4_address: ${first.address} } }${orderDependent.length === 1 ? '' : ', and do the same for the others'}`,
      rule: 'address-not-fixed',
    });
  }
  return addresses;
}

function inventedAddressesOf(
  placed: readonly NetworkedNode[],
  written: readonly string[],
): Map<string, string> {
  return new Map(
    placed.flatMap(({ instance: { name, addresses } }) =>
      [...addresses.values()]
        .filter(({ isFixed }) => !isFixed)
        .map(
          ({ address }) => [address, written.includes(address) ? address : addressPlaceholder(name)] as const,
        ),
    ),
  );
}

/**
 * A simulated container has one address: that on the network with the most nodes. A swarm does not hand out the
 * lowest free address, so overlay networks are left out.
 */
function dynamicAddressesOf(
  project: ComposeProject,
  placed: readonly NetworkedNode[],
  known: ReadonlyMap<string, string>,
): Pick<Wiring, 'dynamicAddresses'> {
  const sizeOf = (network: string) => placed.filter(({ instance }) => instance.addresses.has(network)).length;
  const byNetwork = groupBy(
    placed.filter(({ instance }) => ![...instance.addresses.values()].some(({ isFixed }) => isFixed)),
    ({ instance }) => [...instance.addresses.keys()].sort((a, b) => sizeOf(b) - sizeOf(a))[0],
  );
  const dynamicAddresses = new Map<string, string[][]>();
  for (const [network, members] of byNetwork) {
    if (network === undefined || project.networks.get(network)?.isOverlay) continue;
    const numberOf = ({ instance }: NetworkedNode) => ipToNumber(instance.addresses.get(network)!.address);
    const order = startOrder(project.services).flatMap((services) => {
      const nodes = members
        .filter(({ instance }) => services.some(({ name }) => name === instance.service.name))
        .sort((a, b) => numberOf(a) - numberOf(b))
        .map(({ node }) => node);
      // An address in a configuration shows in which order they started.
      return nodes.length > 0 && !nodes.some((node) => known.has(node))
        ? [nodes]
        : nodes.map((node) => [node]);
    });
    dynamicAddresses.set(network, order);
  }
  return dynamicAddresses.size === 0 ? {} : { dynamicAddresses };
}

/**
 * Whether an unknown hostname without dots contains a service name or is part of one. It then counts as a
 * typo; other unknown names may be taken for the Docker host.
 */
function isMistypedService(host: string, serviceNames: ReadonlySet<string>): boolean {
  return (
    !host.includes('.') &&
    [...serviceNames].some(
      (name) => name !== '' && (host.includes(name) || name.split(/[-_]/).includes(host)),
    )
  );
}

/**
 * Whether `host` is an unassigned address on a project network. Only containers and the gateway (the Docker
 * host) have addresses there, except on networks shared with physical machines.
 */
function isUnassignedAddress(
  host: string,
  { networks }: ComposeProject,
  placed: readonly NetworkedNode[],
  gateway: string,
): boolean {
  const prefix = /^\d+\.\d+\.\d+\.(?=\d+$)/.exec(host)?.[0];
  if (prefix === undefined || host === gateway) return false;
  const isShared = (network: string) => networks.get(network)?.isPhysical === true;
  const isInContainerRange = placed.some(({ instance }) =>
    [...instance.addresses].some(
      ([network, { address }]) => !isShared(network) && address.startsWith(prefix),
    ),
  );
  return isInContainerRange || [...networks.values()].some((network) => isInExplicitSubnet(host, network));
}

/** Whether `host` is a non-gateway address in an explicit subnet that only this project uses. */
function isInExplicitSubnet(
  host: string,
  { subnet, gateway, isExternal, isPhysical }: ComposeNetwork,
): boolean {
  if (subnet === null || isExternal || isPhysical || !isInSubnet(host, subnet)) return false;
  return host !== (gateway ?? numberToIp(ipToNumber(subnet.split('/')[0]!) + 1));
}

/**
 * Computes the aliases, addresses and wiring. `hosts` are the hosts that configurations refer to; `files` are
 * searched for hard-coded addresses.
 */
export function wiringOf(
  project: ComposeProject,
  placed: readonly NetworkedNode[],
  hosts: ReadonlySet<string>,
  files: readonly string[],
  problems: Problems,
): Pick<DeploymentDraft, 'aliases' | 'addresses' | 'wiring'> {
  const aliases = aliasesOf(placed, problems);
  const addresses = addressesOf(placed, hosts, aliases, files, problems);
  const known = new Set([
    ...placed.flatMap(({ node, instance }) => [node, ...instance.names]),
    ...addresses.values(),
    ...aliases.keys(),
  ]);
  const services = new Set(project.services.map(({ name }) => name));
  const [subnet = '172.18.0.0/16'] = subnetsOf(project).values();
  const gateway = subnet.replace(/\d+\/\d+$/, '1');
  const dockerHostNames = [...hosts].filter(
    (host) =>
      !known.has(host) &&
      !leadsBack(host) &&
      !isMistypedService(host, services) &&
      !isUnassignedAddress(host, project, placed, gateway),
  );
  // Connections through the Docker host appear to come from the gateway, so published ports are reachable at
  // that address too.
  const dockerHostAddresses = dockerHostNames.length === 0 ? [] : [...new Set([...dockerHostNames, gateway])];
  const invented = inventedAddressesOf(
    placed,
    [...known].filter((host) => hosts.has(host) && isHardCoded(host, files)),
  );
  if (dockerHostNames.length > 0 && !hosts.has(gateway))
    invented.set(gateway, addressPlaceholder('the Docker host'));
  return {
    aliases,
    addresses,
    wiring: {
      ...(invented.size > 0 && { invented }),
      shared: sharedMachines(placed),
      ...publishedEndpoints(dockerHostAddresses, placed),
      ...localhostPortsOf(project, placed),
      gateway,
      networks: networksOf(placed),
      ...dynamicAddressesOf(project, placed, addresses),
    },
  };
}

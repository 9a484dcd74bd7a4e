/** Reads networks and a service's network settings: attachments, extra hosts, links and published ports. */
import { addError } from '../../../util/parsing/problems.ts';
import { child, itemsOf, type YamlMapping, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import type { ComposeNetwork, NetworkAttachment, PublishedPort } from '../composeProject.ts';
import { PORTS_MAX, type ServiceContext } from './serviceContext.ts';
import { ipamOf, isInSubnet } from './subnets.ts';
import { isTrue, textOf, textOrNull } from './yamlNodes.ts';

const DEFAULT_NETWORK = 'default';

function nameOf(key: string, node: YamlNode | undefined): string {
  const external = child(node, 'external');
  return (
    textOrNull(child(node, 'name')) ?? textOrNull(child(external, 'name')) ?? (isTrue(external) ? key : '')
  );
}

function isPhysicalNetwork(network: YamlNode | undefined): boolean {
  return /^(?:macvlan|ipvlan)$/.test(textOf(child(network, 'driver')));
}

export function readNetwork(key: string, model: YamlMapping): ComposeNetwork {
  const node = child(child(model, 'networks'), key);
  const ipam = ipamOf(node);
  const driver = textOf(child(node, 'driver'));
  return {
    name: key,
    subnet: textOrNull(child(ipam, 'subnet')),
    gateway: textOrNull(child(ipam, 'gateway')),
    range: textOrNull(child(ipam, 'ip_range')),
    isExternal: child(node, 'external') !== undefined && textOf(child(node, 'external')) !== 'false',
    isHost: driver === 'host' || nameOf(key, node) === 'host',
    isPhysical: isPhysicalNetwork(node),
    isOverlay: driver === 'overlay',
  };
}

/** Reports a static address outside the network's subnet, which Docker rejects. */
function checkAddress(
  node: YamlNode | undefined,
  name: string,
  { model, serviceProblems }: ServiceContext,
): void {
  const address = textOf(node);
  const network = child(child(model, 'networks'), name);
  if (address === '' || child(network, 'external') !== undefined) return;
  const { subnet } = readNetwork(name, model);
  if (subnet !== null && isInSubnet(address, subnet)) return;
  addError(serviceProblems, node!.at, `the address is not in a subnet of the network ${name}`, {
    found: address,
    expected:
      subnet === null ? `a subnet in the ipam section of the network ${name}` : `an address in ${subnet}`,
  });
}

const BUILT_IN_MODE = /^(?:|host|none|bridge|(?:service|container):.*)$/;

export function readAttachments(service: YamlMapping, context: ServiceContext): readonly NetworkAttachment[] {
  const { model, problems } = context;
  const networks = child(service, 'networks');
  const mode = child(service, 'network_mode');
  const entries = networks?.kind === 'mapping' ? [...networks.entries] : [];
  if (mode !== undefined) {
    if (entries.length > 0) {
      addError(problems, mode.at, 'a service cannot have both network_mode and networks', {
        found: textOf(mode),
      });
    }
    const name = textOf(mode);
    // A `network_mode` that is not one of Docker's built-in modes is the name of a network.
    return BUILT_IN_MODE.test(name) ? [] : [{ network: name, aliases: [], address: null }];
  }
  if (entries.length === 0) return [{ network: DEFAULT_NETWORK, aliases: [], address: null }];
  return entries.map(([network, { keyAt, value }]) => {
    const message = `the network ${network} is not defined in the top-level networks section`;
    const isReported = problems.some((problem) => problem.message === message);
    if (
      network !== DEFAULT_NETWORK &&
      !isReported &&
      child(child(model, 'networks'), network) === undefined
    ) {
      addError(problems, keyAt, message, {
        code: 'undefined-reference',
        shown: network,
        hint: `add ${network}: to the top-level networks section, or pass the file that defines it before this one`,
      });
    }
    const aliases = itemsOf(child(value, 'aliases')).map(textOf);
    checkAddress(child(value, 'ipv4_address'), network, context);
    return { network, aliases, address: textOrNull(child(value, 'ipv4_address')) };
  });
}

/** Reads `extra_hosts` entries, written as `name=address` or `name:address`. */
export function readExtraHosts(
  service: YamlMapping,
  { problems }: ServiceContext,
): ReadonlyMap<string, string> {
  const hosts = new Map<string, string>();
  for (const item of itemsOf(child(service, 'extra_hosts'))) {
    const text = textOf(item);
    const match = /^([^=]*)=(.*)$/.exec(text) ?? /^([^:]*):(.*)$/.exec(text);
    if (match === null) {
      addError(problems, item.at, 'the extra_hosts entry has no address', {
        found: text,
        expected: 'name=address',
      });
    } else if (!hosts.has(match[1]!.trim())) {
      hosts.set(match[1]!.trim(), match[2]!.trim().replace(/^\[(.*)\]$/, '$1'));
    }
  }
  return hosts;
}

/** Reads `links` entries (`service` or `service:alias`) into a map from hostname to service. */
export function readLinks(service: YamlMapping): ReadonlyMap<string, string> {
  return new Map(
    itemsOf(child(service, 'links')).map((item) => {
      const [target = '', name = target] = textOf(item).split(':');
      return [name, target] as const;
    }),
  );
}

function rangeOf(text: string): { readonly first: number; readonly length: number } {
  const [first = 0, last = first] = text.split('-').map(Number);
  return { first, length: Math.max(1, last - first + 1) };
}

const PORT_MAX = 65_535;

function readPort(node: YamlNode, { problems, budget }: ServiceContext): readonly PublishedPort[] {
  const protocol = textOf(child(node, 'protocol')).toLowerCase();
  if (protocol !== '' && protocol !== 'tcp') return [];
  const target = rangeOf(textOf(child(node, 'target')));
  const text = textOrNull(child(node, 'published'));
  const published = text === null || text === '0' ? null : rangeOf(text);
  const address = textOrNull(child(node, 'host_ip'));
  if (!(target.first + target.length - 1 <= PORT_MAX)) {
    addError(problems, node.at, 'invalid port', { expected: `1 to ${PORT_MAX}` });
    return [];
  }
  if (published !== null && target.length > 1 && target.length !== published.length) {
    addError(problems, node.at, 'the two port ranges have different lengths');
  }
  budget.ports -= target.length;
  if (budget.ports < 0) {
    if (budget.ports + target.length >= 0) {
      addError(problems, node.at, `the services publish more than ${PORTS_MAX} ports`);
    }
    return [];
  }
  return Array.from({ length: target.length }, (_, i) => ({
    address,
    published: published === null ? null : published.first + i,
    target: target.first + i,
    isOneOfRange: published !== null && published.length > target.length,
  }));
}

/** Whether a network has no bridge to the host, so that ports cannot be published through it. */
function isUnbridged(name: string, model: YamlMapping): boolean {
  const network = child(child(model, 'networks'), name);
  return isTrue(child(network, 'internal')) || isPhysicalNetwork(network);
}

/**
 * Reads the published TCP ports. Docker publishes none with host networking, or if all of the service's
 * networks are unbridged.
 */
export function readPorts(service: YamlMapping, context: ServiceContext): readonly PublishedPort[] {
  const mode = child(service, 'network_mode');
  if (textOf(mode) === 'host') return [];
  const networks = child(service, 'networks');
  const names =
    networks?.kind === 'mapping' && networks.entries.size > 0 ? networks.entries.keys() : [DEFAULT_NETWORK];
  if (mode === undefined && [...names].every((name) => isUnbridged(name, context.model))) return [];
  return itemsOf(child(service, 'ports')).flatMap((node) => readPort(node, context));
}

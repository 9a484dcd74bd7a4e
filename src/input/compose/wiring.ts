/** How the nodes of a project reach each other: what leads to whom, by name, address and published port. */
import { leadsBack } from '../../../models/network/address.ts';
import type { Wiring } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../../domain/deployment/draft.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { readText } from '../../util/parsing/source.ts';
import { list } from '../../util/text/numbers.ts';
import { HOST, type Place, subnetsOf } from './placing.ts';
import type { ComposeNetwork, ComposeProject } from './project.ts';
import { isInside, toAddress, toNumber } from './reading/subnets.ts';

/** A node and the container that it runs in. */
export interface Placed {
  readonly node: string;
  readonly port: number;
  readonly place: Place;
  /** Where it says that it is, if it says so. */
  readonly announced: string | null;
}

function sharedBy(placed: readonly Placed[]): Wiring['shared'] {
  const machines = new Map<string, string[]>();
  for (const { node, place } of placed) {
    const machine = place.sharesWith ?? place.name;
    machines.set(machine, [...(machines.get(machine) ?? []), node]);
  }
  return new Map([...machines].filter(([machine, nodes]) => nodes.length > 1 || machine === HOST));
}

/** A host that is no container's is Docker's own: it leads to whoever listens there, or publishes the port. */
function publishedAt(hosts: readonly string[], placed: readonly Placed[]): Wiring['published'] {
  const published = new Map<string, string>();
  // Who comes second to a port does not get it.
  const take = (place: string, node: string) => {
    if (!published.has(place)) published.set(place, node);
  };
  const takeAt = ({ node, port, place }: Placed, at: readonly string[]) => {
    if (place.sharesWith === HOST) for (const host of at) take(`${host}:${port}`, node);
    for (const each of place.service.ports) {
      if (each.target !== port || each.published === null) continue;
      const leads = (host: string) =>
        each.address === null || each.address === '0.0.0.0' || each.address === host;
      for (const host of at.filter(leads)) take(`${host}:${each.published}`, node);
    }
  };
  // Of several machines, each node is on the one whose address it announces.
  for (const each of placed)
    takeAt(
      each,
      hosts.filter((host) => host === each.announced),
    );
  for (const each of placed) takeAt(each, hosts);
  return published;
}

/** A network of the project may be called `host`, and is not the host's for that. */
function ownNetworks({ addresses }: Place): readonly string[] {
  return [...addresses.keys()].map((name) => (name === HOST ? `project_${name}` : name));
}

function networksOf(placed: readonly Placed[]): Wiring['networks'] {
  const own = placed.map(
    ({ node, place }) => [node, place.sharesWith === HOST ? [HOST] : ownNetworks(place)] as const,
  );
  const kinds = new Set(own.map(([, networks]) => [...networks].sort().join(' ')));
  return kinds.size <= 1 ? new Map() : new Map(own);
}

/** A name that two services share stands for the first: what Docker's name server answers is no fixed order. */
function aliasesOf(placed: readonly Placed[], problems: Problems): Map<string, string> {
  const aliases = new Map<string, string>();
  const nodes = new Set(placed.map(({ node }) => node));
  for (const { node, place } of placed) {
    for (const name of place.names) {
      const other = aliases.get(name);
      if (other === undefined && !nodes.has(name)) aliases.set(name, node);
      else if (
        other !== undefined &&
        placed.find((each) => each.node === other)?.place.service !== place.service
      ) {
        addWarning(problems, place.service.at, `the name ${name} stands for ${other} already`, {
          found: name,
        });
      }
    }
  }
  for (const { place } of placed) {
    for (const [name, service] of place.service.links) {
      const linked = placed.find((each) => each.place.service.name === service)?.node;
      if (linked !== undefined && !nodes.has(name) && !aliases.has(name)) aliases.set(name, linked);
    }
  }
  return aliases;
}

/** Whether somebody wrote the address down, and no script found it out at the start. */
function isWritten(address: string, files: readonly string[]): boolean {
  return [...new Set(files)].some((file) => {
    const opened = readText(file);
    return 'text' in opened && opened.text.includes(address);
  });
}

/** Fixed addresses, and those that somebody relies on. */
function addressesOf(
  placed: readonly Placed[],
  hosts: ReadonlySet<string>,
  aliases: Map<string, string>,
  files: readonly string[],
  problems: Problems,
): Map<string, string> {
  const addresses = new Map<string, string>();
  const byChance: { readonly node: string; readonly place: Place; readonly address: string }[] = [];
  for (const { node, place } of placed) {
    for (const { address, isCertain, isFixed } of place.addresses.values()) {
      if (!isFixed && !hosts.has(address)) continue;
      if (addresses.has(node)) aliases.set(address, node);
      else addresses.set(node, address);
      if (!isCertain && isWritten(address, files)) byChance.push({ node, place, address });
    }
  }
  const [first] = byChance;
  if (first !== undefined) {
    const network = [...first.place.addresses.keys()][0];
    const which = list(byChance.map(({ node, address }) => `${address} is ${node}`));
    const text = `${which} only by chance: Docker numbers containers in the order in which they start`;
    addWarning(problems, first.place.service.at, text, {
      hint: `networks: { ${network}: { ipv4_address: ${first.address} } }${byChance.length === 1 ? '' : ', and so for the others'}`,
      rule: 'address-not-fixed',
    });
  }
  return addresses;
}

/** A name that is nearly that of a container, or a part of it, is a mistake, and no name of the host. */
function isMistaken(host: string, places: ReadonlySet<string>): boolean {
  return (
    !host.includes('.') &&
    [...places].some((name) => name !== '' && (host.includes(name) || name.split(/[-_]/).includes(host)))
  );
}

/**
 * Containers alone have addresses on a network of the project, but for the gateway, which is the host: nobody has one that is left. Others
 * may be on one that machines share.
 */
function isVacant(
  host: string,
  { networks }: ComposeProject,
  placed: readonly Placed[],
  gateway: string,
): boolean {
  const prefix = /^\d+\.\d+\.\d+\.(?=\d+$)/.exec(host)?.[0];
  if (prefix === undefined || host === gateway) return false;
  const isShared = (network: string) => networks.get(network)?.isOfMachines === true;
  const isBesideContainers = placed.some(({ place }) =>
    [...place.addresses].some(([network, { address }]) => !isShared(network) && address.startsWith(prefix)),
  );
  return isBesideContainers || [...networks.values()].some((network) => isOnChosen(host, network));
}

/** Of a subnet that the file chooses. */
function isOnChosen(host: string, { subnet, gateway, isExternal, isOfMachines }: ComposeNetwork): boolean {
  if (subnet === null || isExternal || isOfMachines || !isInside(host, subnet)) return false;
  return host !== (gateway ?? toAddress(toNumber(subnet.split('/')[0]!) + 1));
}

/** `hosts`: what the configurations name; `files`: those in which people wrote that. */
export function wiringOf(
  project: ComposeProject,
  placed: readonly Placed[],
  hosts: ReadonlySet<string>,
  files: readonly string[],
  problems: Problems,
): Pick<DeploymentDraft, 'aliases' | 'addresses' | 'wiring'> {
  const aliases = aliasesOf(placed, problems);
  const addresses = addressesOf(placed, hosts, aliases, files, problems);
  const known = new Set([
    ...placed.flatMap(({ node, place }) => [node, ...place.names]),
    ...addresses.values(),
    ...aliases.keys(),
  ]);
  const services = new Set(project.services.map(({ name }) => name));
  const [subnet = '172.18.0.0/16'] = subnetsOf(project).values();
  const gateway = subnet.replace(/\d+\/\d+$/, '1');
  const ofHost = [...hosts].filter(
    (host) =>
      !known.has(host) &&
      !leadsBack(host) &&
      !isMistaken(host, services) &&
      !isVacant(host, project, placed, gateway),
  );
  // Who comes by way of the host is seen at the gateway, which is the host: its ports lead on from there, too.
  const byHost = ofHost.length === 0 ? [] : [...new Set([...ofHost, gateway])];
  return {
    aliases,
    addresses,
    wiring: {
      shared: sharedBy(placed),
      published: publishedAt(byHost, placed),
      gateway,
      networks: networksOf(placed),
    },
  };
}

/**
 * Builds a deployment draft from nodes whose machines are unknown, by inferring where each runs and how they
 * reach each other.
 */

import { isIP } from 'node:net';
import { isNumeric, leadsBack } from '../../../models/network/address.ts';
import { tlsOf } from '../../../models/tls.ts';
import { bindAddressOf } from '../../domain/deployment/config/bindDirective.ts';
import type { ConfLine } from '../../domain/deployment/config/confFile.ts';
import { shownConfLine } from '../../domain/deployment/config/shownConfLine.ts';
import { FLAT_NETWORK, type Wiring } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { Hosts } from '../../domain/deployment/loadOptions.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { locate, type StatedAddresses } from './announcedAddresses.ts';
import { type ConfMachine, type ConfNode, type HostReference, placeNodes } from './nodePlacement.ts';

/** A node and its folder. Nodes in the same folder run on the same machine. */
export interface UnplacedNode {
  readonly draft: RedisDraft | SentinelDraft;
  readonly folder: string;
  /** Server addresses from outside the node's configuration, such as an application's environment. */
  readonly mentions?: readonly HostReference[];
}

type DescribedNode = (RedisDraft | SentinelDraft) & { readonly place: ConfNode };

function referenceTo(
  { host, port }: { readonly host: string; readonly port: number },
  isMaster: boolean,
  line: ConfLine,
): HostReference {
  const word = line.words.find(({ text }) => text === host) ?? line.words[0]!;
  return { host, port, isMaster, at: { ...line.at, column: word.column }, line: shownConfLine(line) };
}

function describeNode({ draft, folder, mentions: others = [] }: UnplacedNode): DescribedNode {
  const { node, places } = draft;
  const { name, at } = node;
  if (node.kind === 'redis') {
    const { port, replicaof, replicaAnnounceIp } = node.config;
    const fromConfig = replicaof === null ? [] : [referenceTo(replicaof, true, places.get('replicaof')!)];
    const role = replicaof === null ? 'master' : 'replica';
    const address = replicaAnnounceIp || null;
    const mentions = [...fromConfig, ...others];
    return {
      node,
      places,
      place: { name, folder, file: at.file, port, tls: tlsOf(node.config), role, address, mentions },
    };
  }
  const { port, announceIp, masters } = node.config;
  const fromConfig = masters.flatMap((master) => {
    const line = places.get(master.name)!;
    return [
      referenceTo(master, true, line),
      ...master.knownReplicas.map((each) => referenceTo(each, false, line)),
    ];
  });
  const address = announceIp || null;
  const mentions = [...fromConfig, ...others];
  return {
    node,
    places,
    place: {
      name,
      folder,
      file: at.file,
      port,
      tls: tlsOf(node.config),
      role: 'sentinel',
      address,
      mentions,
    },
  };
}

function statedAddressesOf({ place, places }: DescribedNode): StatedAddresses {
  const line = places.get('bind');
  const announced = place.address;
  const bindsIt = line?.words.some(
    ({ text }) => text.replace(/^-/, '') === announced && !leadsBack(announced),
  );
  return { ...place, announced, bound: bindsIt ? announced : bindAddressOf(line) };
}

function addressInName(name: string): string | null {
  return isIP(name) === 0 ? (/(?<![\d.])\d{1,3}(?:\.\d{1,3}){3}(?!\.?\d)/.exec(name)?.[0] ?? null) : name;
}

/** The names of the folders give the addresses that no `bind` states, unless the files use none of them. */
function withFolderAddresses(stated: readonly StatedAddresses[]): readonly StatedAddresses[] {
  const used = stated.flatMap(({ mentions }) => mentions.map(({ host }) => host.toLowerCase()));
  if (!stated.some(({ folder }) => used.includes(addressInName(folder.toLowerCase()) ?? ' '))) return stated;
  return stated.map((node) => {
    const isBound = stated.some(({ folder, bound }) => folder === node.folder && bound !== null);
    return isBound ? node : { ...node, bound: addressInName(node.folder) };
  });
}

function withOwnAddresses(nodes: readonly DescribedNode[], hosts: Hosts): DescribedNode[] {
  const inFiles = nodes.map((node) => {
    const host = hosts.get(node.place.name) ?? hosts.get(node.place.folder);
    return host === undefined ? statedAddressesOf(node) : { ...node.place, bound: host, announced: null };
  });
  const stated = withFolderAddresses(inFiles);
  return nodes.map((node, index) => ({
    ...node,
    place: { ...node.place, ...locate(stated[index]!, stated) },
  }));
}

/** Fills in a Sentinel's unknown address from the `known-sentinel` line that a peer has for its id. */
function withAddressFromPeers(each: DescribedNode, all: readonly DescribedNode[]): DescribedNode {
  const { node, place } = each;
  if (node.kind !== 'sentinel' || node.config.myId === '' || place.address !== null) return each;
  const peers = all.flatMap((other) =>
    other.node.kind === 'sentinel'
      ? other.node.config.masters.flatMap((master) => master.knownSentinels)
      : [],
  );
  const self = peers.find(({ runId }) => runId === node.config.myId);
  return self === undefined ? each : { ...each, place: { ...place, address: self.host } };
}

/**
 * Groups the nodes that share a machine. The machine is named after their common folder, or else its host.
 */
function sharedMachines(machines: readonly ConfMachine[]): Wiring['shared'] {
  const shared = new Map<string, string[]>();
  for (const { host, nodes } of machines.filter(({ nodes }) => nodes.length > 1)) {
    const [{ folder }] = nodes as [ConfNode];
    const label = nodes.every((node) => node.folder === folder) ? folder : (host ?? 'machine');
    shared.set(
      shared.has(label) ? `${label}-${shared.size + 1}` : label,
      nodes.map(({ name }) => name),
    );
  }
  return shared;
}

/** The files cannot show whether an announced address that the node does not listen on is NAT or a mistake. */
function warnOfAssumedNat(nodes: readonly DescribedNode[], hosts: Hosts, problems: Problems): void {
  const forwarded = nodes.flatMap(({ places, place }) => {
    const { name, folder } = place;
    const address = place.alias ?? place.address;
    const line = places.get('bind');
    const bound = bindAddressOf(line);
    if (line === undefined || bound === null || address === null || hosts.has(name) || hosts.has(folder))
      return [];
    const listens = line.words.some(({ text }) => [address, '0.0.0.0', '*'].includes(text.replace(/^-/, '')));
    return listens || !isNumeric(address) || !isNumeric(bound) ? [] : { name, address, bound, at: line.at };
  });
  if (forwarded[0] === undefined) return;
  const { name, address, bound, at } = forwarded[0];
  addWarning(
    problems,
    at,
    `${name} announces ${address} but listens on ${bound}; NAT between them is assumed`,
    {
      notChecked: 'nat',
      hint: `without NAT, add --hosts ${forwarded.map((each) => `${each.name}=${each.bound}`).join(',')}`,
    },
  );
}

/** Places the nodes on machines and builds the draft. `root` is the folder in which they were found. */
export function draftFromNodes(
  root: string,
  unplaced: readonly UnplacedNode[],
  hosts: Hosts,
  problems: Problems,
): DeploymentDraft {
  const described = withOwnAddresses(unplaced.map(describeNode), hosts);
  warnOfAssumedNat(described, hosts, problems);
  const nodes = described.map((node) => withAddressFromPeers(node, described));
  const { machines, aliases, guesses } = placeNodes(
    nodes.map(({ place }) => place),
    hosts,
    root,
    problems,
  );
  const placed = machines.flatMap(({ host, nodes }) =>
    host === null ? [] : [[nodes[0]!.name, host] as const],
  );
  const isAddress = (host: string) => /^[\d.]+$/.test(host);
  return {
    file: root,
    redis: nodes.filter((node): node is RedisDraft & DescribedNode => node.node.kind === 'redis'),
    sentinels: nodes.filter((node): node is SentinelDraft & DescribedNode => node.node.kind === 'sentinel'),
    aliases: new Map([
      ...aliases,
      ...placed.filter(([, host]) => !isAddress(host)).map(([name, host]) => [host, name] as const),
    ]),
    addresses: new Map(placed.filter(([, host]) => isAddress(host))),
    wiring: { ...FLAT_NETWORK, shared: sharedMachines(machines) },
    ...(guesses.length > 0 && { guesses }),
    problems,
  };
}

/**
 * Assigns the nodes of a configuration folder to machines, using `--hosts` if given and otherwise the
 * addresses in the files.
 */

import { isIP } from 'node:net';
import { LOOPBACK, leadsBack } from '../../../models/network/address.ts';
import { type Listener, listensOn } from '../../../models/tls.ts';
import type { Guess, Hosts } from '../../domain/deployment/loadOptions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  addNote,
  fileStart,
  type Problems,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { pluralize } from '../../util/text/format.ts';

/** A reference to a host and port in a configuration line. */
export interface HostReference {
  readonly host: string;
  readonly port: number;
  readonly isMaster: boolean;
  readonly at: Position;
  readonly line: string;
}

export interface ConfNode extends Listener {
  readonly name: string;
  /**
   * The subfolder of the node's file; nodes in one subfolder share a machine. For a file in the root folder,
   * the node's name.
   */
  readonly folder: string;
  readonly file: string;
  readonly role: 'master' | 'replica' | 'sentinel';
  /** The address that the node binds, or else announces. Null if unknown. */
  readonly address: string | null;
  /** An announced address that is assumed to reach it too. */
  readonly alias?: string;
  readonly mentions: readonly HostReference[];
}

export interface ConfMachine {
  host: string | null;
  readonly nodes: ConfNode[];
}

export interface ConfPlacement {
  readonly machines: readonly ConfMachine[];
  /** Maps additional hostnames and addresses to node names. */
  readonly aliases: ReadonlyMap<string, string>;
  readonly guesses: readonly Guess[];
}

interface PlacementState {
  readonly machines: ConfMachine[];
  readonly aliases: Map<string, string>;
  readonly problems: Problems;
  /** The masters (`host:port`) already reported as missing or ambiguous. */
  readonly reported: Set<string>;
}

/** Merges `other` into `one`, unless they have different hosts. */
function mergeMachines({ machines }: PlacementState, one: ConfMachine, other: ConfMachine): void {
  if (one === other || (one.host !== null && other.host !== null && one.host !== other.host)) return;
  one.host ??= other.host;
  one.nodes.push(...other.nodes);
  machines.splice(machines.indexOf(other), 1);
}

function mergeMatching(
  state: PlacementState,
  isMatch: (one: ConfMachine, other: ConfMachine) => boolean,
): void {
  for (const one of [...state.machines]) {
    const match = state.machines.find((other) => isMatch(other, one));
    if (match !== undefined && state.machines.includes(one)) mergeMachines(state, match, one);
  }
}

/**
 * The machines that have a server on the referenced port. For a reference to a master, servers configured as
 * masters are preferred, and a server that itself replicates from that address is excluded.
 */
function serversFor(
  machines: readonly ConfMachine[],
  { host, port, isMaster }: HostReference,
): readonly ConfMachine[] {
  const replicatesFromTarget = ({ mentions }: ConfNode) =>
    mentions.some((reference) => reference.host === host && reference.port === port);
  const machinesWithRole = (role: ConfNode['role']) =>
    machines.filter(({ nodes }) =>
      nodes.some(
        (node) => listensOn(node, port) && node.role === role && !(isMaster && replicatesFromTarget(node)),
      ),
    );
  const masters = machinesWithRole('master');
  return isMaster && masters.length > 0 ? masters : machinesWithRole('replica');
}

function nodeAt({ nodes }: ConfMachine, port: number): ConfNode | undefined {
  return nodes.find((node) => listensOn(node, port) && node.role !== 'sentinel');
}

function formatNodes(machines: readonly ConfMachine[]): string {
  return machines
    .flatMap(({ nodes }) => nodes)
    .map(({ name, port }) => `${name} (port ${port})`)
    .join(', ');
}

/** Reports a master that matches no file or several (`candidates`), once per address. */
function reportUnresolvedMaster(
  state: PlacementState,
  reference: HostReference,
  candidates: readonly ConfMachine[],
): void {
  const { host, port, at, line } = reference;
  const endpoint = `${host}:${port}`;
  if (state.reported.has(endpoint)) return;
  state.reported.add(endpoint);
  const expected = `exactly one config file for the server at ${endpoint}`;
  if (candidates.length === 0) {
    const message = `no config file matches the master ${endpoint}. The folder has ${formatNodes(state.machines)}`;
    addError(state.problems, at, message, {
      shown: line,
      expected,
      hint: `add the files of the master to the folder, or name its host with --hosts NAME=${leadsBack(host) ? 'ADDRESS' : host}`,
      rule: UNSUPPORTED_RULE,
    });
    return;
  }
  const address = leadsBack(host) ? 'ADDRESS' : host;
  addError(state.problems, at, `the master ${endpoint} could be any of ${formatNodes(candidates)}`, {
    shown: line,
    expected,
    hint: `select one with --hosts ${nodeAt(candidates[0]!, port)!.name}=${address}`,
    rule: UNSUPPORTED_RULE,
  });
}

/** Whether a reference already resolves to a node. */
function isKnown({ machines, aliases }: PlacementState, { host, port }: HostReference): boolean {
  return (
    aliases.has(host) ||
    machines.some(
      (machine) =>
        (isIP(host) === 0 && machine.nodes.some(({ name, folder }) => name === host || folder === host)) ||
        (machine.host === host && nodeAt(machine, port) !== undefined),
    )
  );
}

/** Assigns an unknown host to the only server that it can refer to. */
function placeReferencedHost(state: PlacementState, reference: HostReference): void {
  if (isKnown(state, reference)) return;
  const { host, port, isMaster } = reference;
  const all = serversFor(state.machines, reference);
  const free = all.filter((machine) => machine.host === null);
  // If several replicas fit, nothing in the files tells them apart, so take the first.
  if (free.length === 1 || (free.length > 0 && !isMaster)) {
    free[0]!.host = host;
    return;
  }
  const [only] = all;
  const isAlias =
    all.length === 1 &&
    [only!.host ?? '', ...only!.nodes.flatMap(({ alias }) => alias ?? [])].some(
      (own) => isIP(own) !== isIP(host),
    );
  if (isAlias) state.aliases.set(host, nodeAt(only!, port)!.name);
  else if (isMaster) reportUnresolvedMaster(state, reference, free);
}

/** Puts a node that refers to a loopback address on the machine of the server with that port. */
function placeWithLocalMaster(state: PlacementState, node: ConfNode, reference: HostReference): void {
  const ownMachine = state.machines.find(({ nodes }) => nodes.includes(node))!;
  if (nodeAt(ownMachine, reference.port) !== undefined) return;
  const others = serversFor(state.machines, reference);
  if (others.length === 1) mergeMachines(state, others[0]!, ownMachine);
  else reportUnresolvedMaster(state, reference, others);
}

/** A Sentinel may monitor several masters on its own machine. Moves those that fit there. */
function gatherLocalMasters(state: PlacementState, node: ConfNode): void {
  const own = state.machines.find(({ nodes }) => nodes.includes(node))!;
  const isFree = ({ port }: ConfNode): boolean => own.nodes.every((each) => each.port !== port);
  for (const reference of node.mentions.filter(({ host, isMaster }) => isMaster && leadsBack(host))) {
    const [only, further] = serversFor(state.machines, reference);
    if (!further && only?.nodes.every(isFree)) mergeMachines(state, own, only);
  }
}

function checkNames(hosts: Hosts, nodes: readonly ConfNode[], folder: string, problems: Problems): void {
  const names = [...new Set(nodes.flatMap((node) => [node.name, node.folder]))];
  for (const [name, host] of hosts) {
    if (names.includes(name)) continue;
    addError(problems, fileStart(folder), `--hosts refers to ${name}, but no config file has that name`, {
      shown: `${name}=${host}`,
      expected: 'the name of a configuration file without .conf, or of its folder',
      hint: typoSuggestion(name, names),
      rule: UNSUPPORTED_RULE,
    });
  }
}

function checkPorts({ machines, problems }: PlacementState): void {
  for (const { host, nodes } of machines) {
    for (const [index, node] of nodes.entries()) {
      const other = nodes.slice(0, index).find(({ port }) => port === node.port);
      if (other === undefined) continue;
      const where = host === null ? 'appear to run on the same host' : `run on ${host}`;
      addError(
        problems,
        fileStart(node.file),
        `${other.name} and ${node.name} ${where}, and both listen on port ${node.port}`,
        {
          expected: 'different ports or different hosts',
          hint: `specify their hosts with --hosts ${other.name}=ADDRESS,${node.name}=ADDRESS`,
        },
      );
    }
  }
}

/** The name of a developer's machine may resolve to a loopback address. An address or a shared port rules that out. */
function guessOfHosts(machines: readonly ConfMachine[], hosts: Hosts): Guess {
  const nodes = machines.flatMap((machine) => machine.nodes);
  const named = new Set(machines.flatMap(({ host }) => host ?? []));
  const fitsOneHost =
    hosts.size === 0 &&
    named.size === 1 &&
    isIP([...named][0]!) === 0 &&
    new Set(nodes.map(({ port }) => port)).size === nodes.length;
  const stated = machines.flatMap(({ host, nodes }, index) =>
    nodes.map(({ name }) => [name, host ?? `host-${index + 1}`] as const),
  );
  return {
    subject: 'hosts',
    chosen: pluralize(machines.length, 'host'),
    stated: { hosts: new Map(stated) },
    others: fitsOneHost ? [{ hosts: new Map(nodes.map(({ name }) => [name, LOOPBACK])) }] : [],
  };
}

/** Adds a note that lists the inferred placement. */
function notePlacement({ machines, problems }: PlacementState, hosts: Hosts, folder: string): Guess[] {
  const nodes = machines.flatMap((machine) => machine.nodes);
  const guessed = nodes.filter((node) => !hosts.has(node.name) && !hosts.has(node.folder));
  const isStated = machines.length === nodes.length && nodes.every(({ address }) => address !== null);
  if (guessed.length === 0 || isStated) return [];
  const namesOn = (group: readonly ConfMachine[]) =>
    group.flatMap((machine) => machine.nodes.map(({ name }) => name)).join(', ');
  const isAlone = ({ host, nodes }: ConfMachine) => host === null && nodes.length === 1;
  const alone = machines.filter(isAlone);
  const descriptions = [
    ...machines
      .filter((machine) => !isAlone(machine))
      .map((machine) => `${namesOn([machine])} on ${machine.host ?? 'one host'}`),
    ...(alone.length === 0
      ? []
      : [`${namesOn(alone)} on ${alone.length === 1 ? 'its own host' : 'separate hosts'}`]),
  ];
  addNote(problems, fileStart(folder), `the hosts are inferred from the files: ${descriptions.join('; ')}`, {
    hint: `override this with --hosts ${guessed[0]!.name}=ADDRESS,...`,
  });
  return [guessOfHosts(machines, hosts)];
}

export function placeNodes(
  nodes: readonly ConfNode[],
  hosts: Hosts,
  folder: string,
  problems: Problems,
): ConfPlacement {
  checkNames(hosts, nodes, folder, problems);
  const machines = nodes.map((node) => ({
    host: hosts.get(node.name) ?? hosts.get(node.folder) ?? node.address,
    nodes: [node],
  }));
  const aliases = new Map(
    nodes
      .toReversed()
      .flatMap(({ alias, name }) => (alias === undefined || alias === name ? [] : [[alias, name] as const])),
  );
  const state: PlacementState = { machines, aliases, problems, reported: new Set() };
  mergeMatching(state, (one, other) => one.nodes[0]!.folder === other.nodes[0]!.folder);
  const mentions = nodes.flatMap((node) => node.mentions);
  for (const isMaster of [true, false]) {
    const remote = mentions.filter(
      (reference) => reference.isMaster === isMaster && !leadsBack(reference.host),
    );
    for (const reference of remote) placeReferencedHost(state, reference);
  }
  mergeMatching(state, (one, other) => one.host !== null && one.host === other.host);
  for (const node of nodes) {
    const localMaster = node.mentions.find(({ host, isMaster }) => isMaster && leadsBack(host));
    if (localMaster !== undefined) placeWithLocalMaster(state, node, localMaster);
  }
  for (const node of nodes) gatherLocalMasters(state, node);
  checkPorts(state);
  return { ...state, guesses: notePlacement(state, hosts, folder) };
}

/** On which machines the nodes of a folder of configuration files run: where they are said to, else where their lines put them. */

import { isIP } from 'node:net';
import { isLoopback } from '../../../models/network/address.ts';
import type { Hosts } from '../../domain/deployment/loadOptions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { suggestion } from '../../util/parsing/nearest.ts';
import { addError, addNote, type Problems, startOf } from '../../util/parsing/problems.ts';

/** A host and a port that a line names. */
export interface Mention {
  readonly host: string;
  readonly port: number;
  readonly isMaster: boolean;
  readonly at: Position;
  readonly line: string;
}

export interface ConfNode {
  readonly name: string;
  /** The folder that its file is alone in, or shares with what runs beside it; its own name where there is none. */
  readonly folder: string;
  readonly file: string;
  readonly port: number;
  readonly role: 'master' | 'replica' | 'sentinel';
  /** The address that it announces or listens on. */
  readonly address: string | null;
  readonly mentions: readonly Mention[];
}

export interface ConfMachine {
  host: string | null;
  readonly nodes: ConfNode[];
}

export interface Placement {
  readonly machines: readonly ConfMachine[];
  /** Further names and addresses → the node that they lead to. */
  readonly aliases: ReadonlyMap<string, string>;
}

interface Placing {
  readonly machines: ConfMachine[];
  readonly aliases: Map<string, string>;
  readonly problems: Problems;
  /** Masters without a file. */
  readonly missed: Set<string>;
}

/** Two machines are one, unless they have different hosts. */
function join({ machines }: Placing, one: ConfMachine, other: ConfMachine): void {
  if (one === other || (one.host !== null && other.host !== null && one.host !== other.host)) return;
  one.host ??= other.host;
  one.nodes.push(...other.nodes);
  machines.splice(machines.indexOf(other), 1);
}

function joinAlike(placing: Placing, isAlike: (one: ConfMachine, other: ConfMachine) => boolean): void {
  for (const one of [...placing.machines]) {
    const alike = placing.machines.find((other) => isAlike(other, one));
    if (alike !== undefined && placing.machines.includes(one)) join(placing, alike, one);
  }
}

/** The servers that may be meant by a line: masters, if there are any; none follows itself. */
function serversFor(
  machines: readonly ConfMachine[],
  { host, port, isMaster }: Mention,
): readonly ConfMachine[] {
  const follows = ({ mentions }: ConfNode) =>
    mentions.some((mention) => mention.host === host && mention.port === port);
  const having = (role: ConfNode['role']) =>
    machines.filter(({ nodes }) =>
      nodes.some((node) => node.port === port && node.role === role && !(isMaster && follows(node))),
    );
  const masters = having('master');
  return isMaster && masters.length > 0 ? masters : having('replica');
}

function nodeAt({ nodes }: ConfMachine, port: number): ConfNode | undefined {
  return nodes.find((node) => node.port === port && node.role !== 'sentinel');
}

function listed(machines: readonly ConfMachine[]): string {
  return machines
    .flatMap(({ nodes }) => nodes)
    .map(({ name, port }) => `${name} (port ${port})`)
    .join(', ');
}

/** `found` are the machines that it may be. One master is missed once, whoever names it. */
function reportUnclear(placing: Placing, mention: Mention, found: readonly ConfMachine[]): void {
  const { host, port, at, line } = mention;
  const place = `${host}:${port}`;
  if (placing.missed.has(place)) return;
  placing.missed.add(place);
  const expected = `one configuration file of the server at ${place}`;
  if (found.length === 0) {
    const message = `no file is that of the master ${place}; there are ${listed(placing.machines)}`;
    addError(placing.problems, at, message, { found: line, expected, hint: 'add its file to the folder' });
    return;
  }
  const address = isLoopback(host) ? 'ADDRESS' : host;
  addError(placing.problems, at, `the master ${place} may be any of ${listed(found)}`, {
    found: line,
    expected,
    hint: `say which: --hosts ${nodeAt(found[0]!, port)!.name}=${address}`,
  });
}

/** Whether it is clear already which node a line means. */
function isKnown({ machines, aliases }: Placing, { host, port }: Mention): boolean {
  return (
    aliases.has(host) ||
    machines.some(
      (machine) =>
        machine.nodes.some(({ name, folder }) => name === host || folder === host) ||
        (machine.host === host && nodeAt(machine, port) !== undefined),
    )
  );
}

/** A host that no node is known to have is that of the one server that it can be. */
function placeMentioned(placing: Placing, mention: Mention): void {
  if (isKnown(placing, mention)) return;
  const { host, port, isMaster } = mention;
  const all = serversFor(placing.machines, mention);
  const free = all.filter((machine) => machine.host === null);
  // Of several replicas that look alike any may be the first.
  if (free.length === 1 || (free.length > 0 && !isMaster)) {
    free[0]!.host = host;
    return;
  }
  const [only] = all;
  const isOtherName = all.length === 1 && isIP(only!.host ?? '') !== isIP(host);
  if (isOtherName) placing.aliases.set(host, nodeAt(only!, port)!.name);
  else if (isMaster) reportUnclear(placing, mention, free);
}

/** Who names 127.0.0.1 runs beside the server that listens there. */
function placeBeside(placing: Placing, node: ConfNode, mention: Mention): void {
  const own = placing.machines.find(({ nodes }) => nodes.includes(node))!;
  if (nodeAt(own, mention.port) !== undefined) return;
  const others = serversFor(placing.machines, mention);
  if (others.length === 1) join(placing, others[0]!, own);
  else reportUnclear(placing, mention, others);
}

function checkNames(hosts: Hosts, nodes: readonly ConfNode[], folder: string, problems: Problems): void {
  const names = [...new Set(nodes.flatMap((node) => [node.name, node.folder]))];
  for (const [name, host] of hosts) {
    if (names.includes(name)) continue;
    addError(problems, startOf(folder), `--hosts names ${name}, and there is no such file`, {
      found: `${name}=${host}`,
      expected: 'the name of a configuration file without .conf, or of its folder',
      hint: suggestion(name, names),
    });
  }
}

function checkPorts({ machines, problems }: Placing): void {
  for (const { host, nodes } of machines) {
    for (const [index, node] of nodes.entries()) {
      const other = nodes.slice(0, index).find(({ port }) => port === node.port);
      if (other === undefined) continue;
      const where = host === null ? 'seem to run on one machine' : `run on ${host}`;
      addError(
        problems,
        startOf(node.file),
        `${other.name} and ${node.name} ${where}, and both listen on port ${node.port}`,
        {
          expected: 'a port of its own for each, or a machine of its own',
          hint: `say where they run: --hosts ${other.name}=ADDRESS,${node.name}=ADDRESS`,
        },
      );
    }
  }
}

/** Says what was guessed. */
function tellPlaces({ machines, problems }: Placing, hosts: Hosts, folder: string): void {
  const nodes = machines.flatMap((machine) => machine.nodes);
  const guessed = nodes.filter((node) => !hosts.has(node.name) && !hosts.has(node.folder));
  if (guessed.length === 0) return;
  const namesOn = (found: readonly ConfMachine[]) =>
    found.flatMap((machine) => machine.nodes.map(({ name }) => name)).join(', ');
  const isAlone = ({ host, nodes }: ConfMachine) => host === null && nodes.length === 1;
  const alone = machines.filter(isAlone);
  const places = [
    ...machines
      .filter((machine) => !isAlone(machine))
      .map((machine) => `${namesOn([machine])} on ${machine.host ?? 'one machine'}`),
    ...(alone.length === 0
      ? []
      : [`${namesOn(alone)} on ${alone.length === 1 ? 'a machine of its own' : 'machines of their own'}`]),
  ];
  addNote(problems, startOf(folder), `guessed from the files: ${places.join('; ')}`, {
    hint: `if that is wrong: --hosts ${guessed[0]!.name}=ADDRESS,...`,
  });
}

export function placeNodes(
  nodes: readonly ConfNode[],
  hosts: Hosts,
  folder: string,
  problems: Problems,
): Placement {
  checkNames(hosts, nodes, folder, problems);
  const machines = nodes.map((node) => ({
    host: hosts.get(node.name) ?? hosts.get(node.folder) ?? node.address,
    nodes: [node],
  }));
  const placing: Placing = { machines, aliases: new Map(), problems, missed: new Set() };
  joinAlike(placing, (one, other) => one.nodes[0]!.folder === other.nodes[0]!.folder);
  const mentions = nodes.flatMap((node) => node.mentions);
  for (const isMaster of [true, false]) {
    const remote = mentions.filter((mention) => mention.isMaster === isMaster && !isLoopback(mention.host));
    for (const mention of remote) placeMentioned(placing, mention);
  }
  joinAlike(placing, (one, other) => one.host !== null && one.host === other.host);
  for (const node of nodes) {
    const own = node.mentions.find(({ host, isMaster }) => isMaster && isLoopback(host));
    if (own !== undefined) placeBeside(placing, node, own);
  }
  checkPorts(placing);
  tellPlaces(placing, hosts, folder);
  return placing;
}

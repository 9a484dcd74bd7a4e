/** Gives the nodes the addresses and names of their hosts. */

import { isIP } from 'node:net';
import { leadsBack } from '../../../models/network/address.ts';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import { FLAT_NETWORK } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { addressPlaceholder } from '../../domain/deployment/inventedValues.ts';
import { addNote, type Problems } from '../../util/parsing/problems.ts';
import { formatList } from '../../util/text/format.ts';
import { COPY_HINT } from '../waysOut.ts';
import { directiveOf, type HostConfigFile, linesNamed, machinesOf, wordsOf } from './configFiles.ts';
import { type AnsibleMachine, isPlaceholder } from './hosts.ts';
import { hostsHint } from './project.ts';
import { refuse } from './projectFiles.ts';
import type { RenderedProject } from './renderProject.ts';
import { unknownOf } from './unknownLines.ts';

const labelOf = ({ label }: AnsibleMachine): string =>
  label
    .replace(/[^\w-]+/g, '-')
    .replace(/^-|-$/g, '')
    .replace(/^(?=\d)/, 'host-');

export function nodeNameOf(
  { machine, kind, port }: HostConfigFile,
  configs: readonly HostConfigFile[],
): string {
  const isOnly = configs.filter((other) => other.machine === machine && other.kind === kind).length === 1;
  return [labelOf(machine), kind, ...(isOnly ? [] : [port])].join('-');
}

/** The addresses that only this machine has in such directives. */
function ownAddresses(
  machine: AnsibleMachine,
  configs: readonly HostConfigFile[],
  directives: RegExp,
): string[] {
  const addressesIn = ({ allLines }: HostConfigFile): string[] =>
    allLines
      .filter((line) => directives.test(directiveOf(line)))
      .flatMap((line) => wordsOf(line).slice(directiveOf(line) === 'bind' ? 1 : -1));
  const taken = configs
    .filter((each) => each.machine !== machine)
    .flatMap((each) => [...addressesIn(each), each.machine.address, ...each.machine.names]);
  return configs
    .filter((each) => each.machine === machine)
    .flatMap(addressesIn)
    .filter((each) => /^\w[\w.-]*$/.test(each) && !leadsBack(each) && !taken.includes(each));
}

function refuseUnknownMasters({ configs, walk }: RenderedProject, known: ReadonlySet<string>): void {
  const servers = configs.filter(({ kind }) => kind === 'redis');
  const master =
    servers.find(({ allLines }) => linesNamed(allLines, 'replicaof').length === 0) ?? servers[0]!;
  for (const line of configs.flatMap(({ allLines }) => allLines)) {
    const directive = directiveOf(line);
    if (directive !== 'monitor' && directive !== 'replicaof') continue;
    if (unknownOf(line) !== undefined) continue;
    const [host = '', port = ''] = wordsOf(line).slice(directive === 'monitor' ? 3 : 1);
    if (leadsBack(host) || /^no$/i.test(host)) continue;
    const isListed = machinesOf(walk).some(({ names }) => names.has(host));
    if (isPlaceholder(host) || !/^\d+$/.test(port))
      refuse(
        line.at,
        "the master's address is empty or looks like a placeholder",
        isListed ? hostsHint(walk.project) : 'give its variable with --set NAME=ADDRESS',
      );
    if (known.has(host)) continue;
    if (isListed)
      refuse(
        line.at,
        `no task that was followed writes a server's config on the master ${host}, or it is empty`,
        COPY_HINT,
      );
    // Another word may be a password in the wrong place.
    const shown =
      isIP(host) || /^[a-z\d-]+(?:\.[a-z\d-]+)+$|^[a-z-]*(?:master|primary|redis)[a-z-]*\d?$/.test(host)
        ? host
        : null;
    refuse(
      line.at,
      `the master ${shown ?? 'in this line'} is no host of the inventory`,
      `say which host has that address, such as --hosts ${master.machine.label}=${shown ?? 'ADDRESS'}`,
    );
  }
}

export function placeNodes(
  rendering: RenderedProject,
  problems: Problems,
): Pick<DeploymentDraft, 'aliases' | 'addresses' | 'wiring'> {
  const { configs } = rendering;
  const aliases = new Map<string, string>();
  const addresses = new Map<string, string>();
  const shared = new Map<string, string[]>();
  const ofServers = new Set<string>();
  const machines = [...new Set(configs.map(({ machine }) => machine))];
  for (const machine of machines) {
    const own = configs
      .filter((each) => each.machine === machine)
      .toSorted((a, b) => a.kind.localeCompare(b.kind));
    const nodes = own.map((each) => nodeNameOf(each, configs));
    const bound = ownAddresses(machine, configs, /^bind$/);
    // Ansible may reach a host on another network than Redis does.
    const address = bound.includes(machine.address)
      ? machine.address
      : (bound.find((each) => isIP(each) === 4) ?? machine.address);
    const names = [machine.address, ...machine.names, ...bound].filter((name) => !leadsBack(name));
    const announced = ownAddresses(machine, configs, /announce-ip$/).filter((name) => !names.includes(name));
    if (announced.length > 0)
      addNotChecked(
        problems,
        machine.at,
        'nat',
        `${machine.label} announces ${announced[0]!.includes('.') ? announced[0] : 'another name'}, which is assumed to reach it`,
      );
    if (machine.interfaces.size > 1)
      addNotChecked(
        problems,
        machine.at,
        'ansible-variables',
        `${formatList([...machine.interfaces])} of ${machine.label} are assumed to have the same address`,
      );
    addresses.set(nodes[0]!, address);
    for (const name of [...names, ...announced]) {
      if (name !== address) aliases.set(name, nodes[0]!);
      if (own[0]!.kind === 'redis') ofServers.add(name);
    }
    shared.set(labelOf(machine), nodes);
  }
  refuseUnknownMasters(rendering, ofServers);
  const withoutAddress = machines.filter(({ isAddressInvented }) => isAddressInvented);
  const invented = new Map(withoutAddress.map(({ address, label }) => [address, addressPlaceholder(label)]));
  const unaddressed = withoutAddress.find(({ address }) => [...addresses.values()].includes(address));
  if (unaddressed !== undefined)
    addNote(
      problems,
      unaddressed.at,
      'hosts without an IP address in the inventory get one from 10.254.0.0/16',
      { hint: `give the real ones with --hosts ${unaddressed.label}=ADDRESS,...` },
    );
  return { aliases, addresses, wiring: { ...FLAT_NETWORK, shared, ...(invented.size > 0 && { invented }) } };
}

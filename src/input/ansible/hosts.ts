/** The hosts during a walk through the plays: their variables, facts and files. */

import { isIP } from 'node:net';
import { dirname, join, resolve } from 'node:path';
import { isLoopback } from '../../../models/network/address.ts';
import type { RenderedTask } from '../../domain/deployment/deploymentDraft.ts';
import type { InputError, Position } from '../../util/parsing/diagnostic.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import { itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import type { ModuleKind } from './coverage.ts';
import type { Inventory, InventoryHost } from './inventory.ts';
import { noteMistake, takeAssumptions } from './jinja/assumptions.ts';
import { flatten } from './jinja/builtins.ts';
import type { RenderedLine } from './jinja/render.ts';
import {
  type Dict,
  dictOf,
  type JinjaValue,
  LazyDict,
  OMITTED,
  storedValue,
  Undefined,
  Unknown,
  type VariableLookup,
} from './jinja/values.ts';
import type { Project } from './project.ts';
import { wayToGive, withYamlEndings } from './projectFiles.ts';
import type { AnsibleTask } from './taskSyntax.ts';
import {
  dictFromYaml,
  fromYaml,
  isEncrypted,
  lookupOf,
  SECRET_NAME,
  type VariableLayer,
} from './variables.ts';

export interface HostFile {
  readonly lines: readonly RenderedLine[];
  readonly at: Position;
  /** The unknown condition of the task that first wrote it. */
  readonly condition?: TaskCondition | undefined;
  /** Set if tasks only edit it, so that its other lines are unknown. */
  readonly isPartial?: boolean;
  /** Set if tasks only edit it, and its other lines are those of a package. */
  readonly isPackaged?: true;
  readonly copyOf?: string;
}

export interface TaskCondition {
  readonly text: string;
  readonly at: Position;
  readonly unknown: Unknown;
}

export interface SystemService {
  readonly isStarted: boolean;
  readonly at: Position;
}

export interface AnsibleMachine {
  readonly label: string;
  readonly at: Position;
  readonly address: string;
  /** The value of `ansible_host`. */
  readonly sshHost: string;
  readonly isAddressInvented: boolean;
  readonly names: Set<string>;
  readonly files: Map<string, HostFile>;
  /** The last task about each service. */
  readonly services: Map<string, SystemService>;
  /** The facts that were asked for its address, such as `eth1`. */
  readonly interfaces: Set<string>;
  /** The value of `redis_version` where a config was written. */
  version?: string;
}

export interface AnsibleHost {
  readonly entry: InventoryHost;
  readonly machine: AnsibleMachine;
  readonly includedVariables: VariableLayer[];
  /** From `set_fact` and `register`. */
  readonly setFacts: Dict;
  readonly notified: Set<string>;
  readonly gathered: Set<'min' | 'network'>;
}

/** One run of a task that may concern Redis. */
export interface TaskRun {
  readonly task: AnsibleTask;
  readonly kind: ModuleKind;
  readonly machine: AnsibleMachine;
  /** Rendered. */
  readonly args: Dict;
  /** The arguments that say what it acts on. */
  readonly target: string;
  /** Empty if it names no file. */
  readonly path: string;
  readonly owners: readonly YamlNode[];
  readonly condition: string;
  readonly isHandler: boolean;
}

/** Something that is not checked. Unlike an omission, it explains no missing node. */
export interface Doubt {
  readonly at: Position;
  readonly text: string;
  /** If set, it only matters if this host has a node. */
  readonly host?: string;
  readonly stopsAnsible?: true;
}

/** Something that is not checked, and that may change the nodes. */
export interface Omission {
  readonly at: Position;
  readonly item: 'ansible-task' | 'ansible-file' | 'ansible-variables' | 'firewall';
  readonly text: string;
  readonly wayOut?: string | undefined;
  /** Set if it can refute any finding. */
  readonly isDecisive?: boolean;
  /** Set if it counts only as the reason why servers or Sentinels are missing. */
  readonly isOnlyCause?: boolean;
  /** The hosts that it can affect, if they are known. */
  readonly hosts?: readonly string[] | undefined;
  /** Set if its play does not mention Redis. */
  readonly isAside?: boolean;
  readonly error?: InputError;
}

/** The facts of a Linux distribution. */
export type System = Readonly<Record<string, string>>;

export interface PlaybookWalk {
  readonly project: Project;
  readonly inventory: Inventory;
  readonly inventoryFolder: string;
  readonly system: System;
  readonly extraVariables: VariableLayer[];
  readonly hosts: Map<string, AnsibleHost>;
  readonly omissions: Omission[];
  readonly doubts: Doubt[];
  readonly runs: TaskRun[];
  readonly summaries: RenderedTask[];
  readonly usedFiles: Set<string>;
  /** The contents of `group_vars` and `host_vars`, by path. */
  readonly layers: Map<string, readonly [readonly VariableLayer[], readonly Omission[]]>;
  /** Valid until the playbook's folder or the host's groups change. */
  readonly layersByHost: Map<string, readonly VariableLayer[]>;
  playbookFolder: string;
  usesSystem?: true;
  usesHostnames?: true;
}

export const isPlaceholder = (host: string): boolean =>
  !isIP(host) &&
  /[^\w.-]|(?:^|\.)([xyz])\1*(?:\.\1+|\.\d+|$)|^[\d.]+(?:\.[a-z]+)?$|(?:^|[-_])(?:ip(?!-\d+-)|address|your|changeme)(?:$|[-_\d])/i.test(
    host,
  );

export function omitTask({ omissions }: PlaybookWalk, at: Position, text: string, wayOut?: string): void {
  omissions.push({ at, item: 'ansible-task', text, wayOut });
}

/** A file that is chosen by the version of the system usually names packages. Any other choice can change the configs. */
export function omitIncludedFile(
  { omissions }: PlaybookWalk,
  at: Position,
  noun: string,
  unknown?: Unknown,
): void {
  const item = 'ansible-file';
  if (unknown === undefined) {
    omissions.push({ at, item, text: `the included ${noun} are not in the project` });
    return;
  }
  const text = `the included file depends on ${unknown.subject}`;
  const isDecisive = !unknown.variable?.startsWith('ansible_');
  omissions.push({ at, item, text, wayOut: wayToGive(unknown), isDecisive });
}

/** Reports the values that were assumed since the last call. A play on the control node may set variables for all hosts. */
export function doubtAssumptions({ doubts }: PlaybookWalk, hosts: readonly string[] = ['localhost']): void {
  const text =
    'an expression or variable that is used here may fail in Ansible, or have another value than is simulated';
  for (const [at, mistake] of takeAssumptions()) {
    if (mistake !== null || hosts.includes('localhost')) doubts.push({ at, text: mistake ?? text });
    else for (const host of hosts) doubts.push({ at, text, host });
  }
}

export function omitFirewall({ omissions }: PlaybookWalk, { names }: AnsibleMachine, at: Position): void {
  const text = 'the firewall is assumed to let the nodes reach each other';
  omissions.push({ at, item: 'firewall', text, hosts: [...names] });
}

/** By convention a vault has only variables named `vault_…`. Otherwise it may have any password. */
export function unreadVariables(
  walk: PlaybookWalk,
  at: Position,
  why: 'encrypted' | 'missing',
): VariableLayer {
  const subject = why === 'encrypted' ? 'an encrypted file' : 'a missing file';
  const followsConvention = /\{\{ *vault_/.test(walk.project.text) && why === 'encrypted';
  if (!followsConvention)
    walk.omissions.push({
      at,
      item: 'ansible-variables',
      text: `${subject} is assumed to set the passwords and nothing else`,
      wayOut: 'pass its variables with --file',
    });
  const mayHave = (name: string): boolean =>
    name.startsWith('vault_') || (!followsConvention && SECRET_NAME.test(name));
  const text = walk.project.files.textOf(at.file);
  const source = isEncrypted(text) ? text : '';
  const valueNamed = (name: string): Unknown =>
    storedValue(`${name} of ${subject}`, name + source).assignedTo(name);
  return { get: (name) => (mayHave(name) ? valueNamed(name) : undefined) };
}

/** Only `vars_files` takes a list of mappings. */
export function variablesIn(walk: PlaybookWalk, file: string, takesList = false): VariableLayer {
  const { files } = walk.project;
  walk.usedFiles.add(file);
  if (isEncrypted(files.textOf(file))) return unreadVariables(walk, fileStart(file), 'encrypted');
  const root = files.yamlOf(file);
  const parts = takesList || root?.kind !== 'list' ? itemsOf(root) : [];
  const other = parts.find((each) => each.kind !== 'mapping' && (each !== root || fromYaml(each) !== null));
  if (other !== undefined)
    noteMistake(other.at, 'this is left out, because Ansible expects `name: value` here');
  return takesList ? new Map(parts.flatMap((each) => [...dictFromYaml(each)])) : dictFromYaml(root);
}

/** Reads the folder `path`, or else the file of that name with any ending. In a role, the file comes first. */
export function variablesAt(walk: PlaybookWalk, path: string, isInRole = false): readonly VariableLayer[] {
  if (!walk.layers.has(path)) {
    const { files } = walk.project;
    const start = walk.omissions.length;
    const link = withYamlEndings(path).find((each) => files.leadsOutside(each));
    if (link !== undefined)
      walk.omissions.push({
        at: fileStart(dirname(link)),
        item: 'ansible-variables',
        text: `${link} leads out of the project, and is not read`,
      });
    const found = [...(isInRole ? [] : [path]), ...withYamlEndings(path)].find(
      (each) => files.kindOf(each) !== 'missing',
    );
    const layers = files.filesAt(found ?? path).map((file) => variablesIn(walk, file));
    walk.layers.set(path, [layers, walk.omissions.splice(start)]);
  }
  // Each play that reads them has their omissions.
  const [layers, omissions] = walk.layers.get(path)!;
  walk.omissions.push(...omissions);
  return layers;
}

function inventoryLayers(walk: PlaybookWalk, { name, label, variables }: InventoryHost): VariableLayer[] {
  const { inventory, inventoryFolder, playbookFolder } = walk;
  const groups = inventory.groupsOf(name);
  const filesOf = (kind: string, names: readonly string[]): VariableLayer[] =>
    [inventoryFolder, playbookFolder].flatMap((folder) =>
      names.flatMap((each) => variablesAt(walk, join(folder, kind, each))),
    );
  return [
    dictOf({
      inventory_hostname: name,
      inventory_hostname_short: isIP(name) ? name : name.split('.')[0]!,
      inventory_dir: resolve(inventoryFolder),
      playbook_dir: resolve(playbookFolder),
      group_names: groups.toSorted(),
      groups: new LazyDict((group) => (inventory.groups.has(group) ? inventory.membersOf(group) : undefined)),
    }),
    ...['all', ...groups].map((group) => inventory.group(group).variables),
    ...filesOf('group_vars', ['all']),
    ...filesOf('group_vars', groups),
    variables,
    ...filesOf('host_vars', [label ?? name, name]),
  ];
}

/** Hosts with one address share a machine, unless their SSH ports are forwarded. */
function machineOf(walk: PlaybookWalk, entry: InventoryHost): AnsibleMachine {
  const lookup = lookupOf([...inventoryLayers(walk, entry), ...walk.extraVariables]);
  const written =
    walk.project.options.hosts?.get(entry.name) ??
    lookup('ansible_host') ??
    lookup('ansible_ssh_host') ??
    entry.name;
  const hasPort = (lookup('ansible_port') ?? lookup('ansible_ssh_port') ?? 22) !== 22;
  const isUsable =
    typeof written === 'string' && !isPlaceholder(written) && !(hasPort && isLoopback(written));
  const shared = [...walk.hosts.values()].find(
    ({ machine }) => isUsable && machine.names.has(written),
  )?.machine;
  if (shared !== undefined && !hasPort) return shared;
  const names = new Set(isUsable && shared === undefined ? [written] : []);
  const address = [...names, entry.name].find((name) => isIP(name) === 4 && !isLoopback(name));
  const index = [...walk.inventory.hosts.keys()].indexOf(entry.name) + 1;
  const invented = `10.254.${Math.floor(index / 250)}.${index % 250}`;
  return {
    label: entry.label ?? entry.name,
    at: entry.at,
    address: address ?? invented,
    sshHost: isUsable ? written : invented,
    isAddressInvented: address === undefined,
    names,
    files: new Map(),
    services: new Map(),
    interfaces: new Set(),
  };
}

export function hostNamed(walk: PlaybookWalk, name: string): AnsibleHost {
  if (!walk.hosts.has(name)) {
    const entry = walk.inventory.hosts.get(name) ?? {
      name,
      at: fileStart(walk.project.root),
      variables: new Map(),
    };
    const machine = machineOf(walk, entry);
    machine.names.add(name);
    walk.hosts.set(name, {
      entry,
      machine,
      includedVariables: [],
      setFacts: new Map(),
      notified: new Set(),
      gathered: new Set(),
    });
  }
  return walk.hosts.get(name)!;
}

const NETWORK_FACT = /^(?:default_ipv4$|all_ipv4_addresses$|(?:eth|en[a-z]|bond)\d)/;

/** Each fact that has a value here is in the subset `min` or `network`. */
export function gatherFacts({ gathered }: AnsibleHost, subset: JinjaValue | undefined): void {
  const names = flatten([subset ?? 'all']).flatMap((each) =>
    typeof each === 'string' ? each.split(/, */) : '?',
  );
  const has = (pattern: RegExp): boolean => names.some((name) => pattern.test(name));
  if (has(/[{?]/)) return;
  if (!has(/^!(?:min|platform|distribution|pkg_mgr|service_mgr)$/)) gathered.add('min');
  if (has(/^network$/) || (has(/^all$/) && !has(/^!(?:all|network)$/))) gathered.add('network');
}

function gatheredFact(walk: PlaybookWalk, { entry, machine }: AnsibleHost, name: string): JinjaValue {
  const unknown = new Unknown(`the fact ansible_${name}`, `ansible_${name}`);
  const partly = (key: string, value: JinjaValue): JinjaValue =>
    new LazyDict((each) => (each === key ? value : unknown));
  if (name === 'all_ipv4_addresses') return [machine.address];
  if (NETWORK_FACT.test(name)) machine.interfaces.add(name);
  if (name === 'default_ipv4') return partly('address', machine.address);
  if (NETWORK_FACT.test(name)) return partly('ipv4', partly('address', machine.address));
  if (name === 'system') return 'Linux';
  if (name === 'service_mgr') return 'systemd';
  if (Object.hasOwn(walk.system, name)) {
    walk.usesSystem = true;
    return walk.system[name]!;
  }
  const fullName = entry.label ?? entry.name;
  if (!/^(?:hostname|fqdn|nodename)$/.test(name) || isIP(fullName)) return unknown;
  const hostname = name === 'hostname' ? fullName.split('.')[0]! : fullName;
  machine.names.add(hostname);
  walk.usesHostnames = true;
  return hostname;
}

function factOf(walk: PlaybookWalk, host: AnsibleHost, name: string): JinjaValue {
  const given = lookupOf(walk.extraVariables)(`ansible_${name}`);
  if (given !== undefined) return given;
  const fact = gatheredFact(walk, host, name);
  const text = `some facts of ${host.machine.label} are used before a play has gathered them, as can happen under serial or gather_subset. They are assumed to be cached`;
  if (!host.gathered.has(NETWORK_FACT.test(name) ? 'network' : 'min') && !(fact instanceof Unknown))
    walk.doubts.push({ at: host.entry.at, text, host: host.entry.name });
  return fact;
}

function builtInVariable(walk: PlaybookWalk, host: AnsibleHost, name: string): JinjaValue | undefined {
  if (name === 'hostvars')
    return new LazyDict((other) => {
      if (!walk.inventory.hosts.has(other) && other !== 'localhost') return undefined;
      return new LazyDict(variablesOf(walk, hostNamed(walk, other)));
    });
  if (name === 'ansible_facts') return new LazyDict((fact) => factOf(walk, host, fact));
  if (name === 'ansible_managed') return 'Ansible managed';
  if (name === 'ansible_check_mode') return false;
  if (name === 'omit') return OMITTED;
  if (
    /^(?:inventory_file|role_names|environment|template_(?:host|uid|path|fullpath|destpath|run_date))$/.test(
      name,
    )
  )
    return new Unknown(`the variable ${name} of Ansible`, name);
  return name.startsWith('ansible_') ? factOf(walk, host, name.slice('ansible_'.length)) : undefined;
}

/** The variables that come from a play, by rising precedence. */
export interface PlayVariables {
  readonly defaults: readonly VariableLayer[];
  readonly variables: readonly VariableLayer[];
  /** Those of blocks and tasks. */
  readonly taskVariables: readonly VariableLayer[];
  readonly parameters: readonly VariableLayer[];
}

export function variablesOf(walk: PlaybookWalk, host: AnsibleHost, play?: PlayVariables): VariableLookup {
  const { sshHost } = host.machine;
  const own = walk.layersByHost.get(host.entry.name) ?? inventoryLayers(walk, host.entry);
  walk.layersByHost.set(host.entry.name, own);
  // Only a task has these without the inventory: `hostvars` lacks them.
  const hostNames = ['ansible_host', 'ansible_ssh_host'].map((name): [string, JinjaValue] => {
    const isSet = play !== undefined || own.some((layer) => layer.get(name) !== undefined);
    return [name, isSet ? sshHost : new Undefined(`the undefined variable ${name}`)];
  });
  return lookupOf([
    { get: (name) => builtInVariable(walk, host, name) },
    ...(play?.defaults ?? []),
    ...own,
    new Map(hostNames),
    ...(play?.variables ?? []),
    ...(play?.taskVariables ?? []),
    ...host.includedVariables,
    host.setFacts,
    ...(play?.parameters ?? []),
    ...walk.extraVariables,
  ]);
}

/** Reads inventories in INI and YAML, and selects hosts by pattern. */

import { matchesName } from '../../util/fileGlobs.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { requireText } from '../../util/parsing/readFiles.ts';
import { child, entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { countSteps, nested } from './jinja/limits.ts';
import { type Dict, type JinjaValue, withRegex } from './jinja/values.ts';
import { type AnsibleFiles, refuse } from './projectFiles.ts';
import { dictFromYaml, fromLiteral, unquote } from './variables.ts';

const HOSTS_MAX = 2000;

export interface InventoryHost {
  readonly name: string;
  /** The name for its nodes, if `name` is an address from `--hosts`. */
  label?: string;
  readonly at: Position;
  readonly variables: Dict;
}

interface InventoryGroup {
  readonly hosts: Set<string>;
  readonly children: Set<string>;
  readonly variables: Dict;
}

/** Expands `db[01:03]` and `db-[a:c]`. */
function* expandRanges(pattern: string): Generator<string> {
  const [, before, first, last, step = '1', after] =
    /^(.*?)\[(\d*|[a-z]):(\d+|[a-z])(?::([1-9]\d*))?\](.*)$/i.exec(pattern) ?? [];
  if (first === undefined) {
    yield pattern;
    return;
  }
  const isLetter = /\D/.test(first);
  const indexOf = (bound: string): number => (isLetter ? bound.charCodeAt(0) : Number(bound));
  for (let index = indexOf(first); index <= indexOf(last!); index += Number(step)) {
    countSteps(10);
    const part = isLetter ? String.fromCharCode(index) : String(index).padStart(first.length, '0');
    yield* expandRanges(before + part + after);
  }
}

export class Inventory {
  readonly hosts = new Map<string, InventoryHost>();
  readonly groups = new Map<string, InventoryGroup>();
  /** The lines for which Ansible rejects the inventory. */
  mistakes: { readonly at: Position; readonly text: string; readonly isVariable: boolean }[] = [];
  /** The groups that have a section for hosts or children, and so may be named elsewhere. */
  readonly declared = new Set(['all', 'ungrouped']);

  group(name: string): InventoryGroup {
    if (!this.groups.has(name))
      this.groups.set(name, { hosts: new Set(), children: new Set(), variables: new Map() });
    return this.groups.get(name)!;
  }

  add(pattern: string, group: string, variables: Dict, at: Position): void {
    for (const each of expandRanges(pattern)) {
      const [, name = each, port] = /^([^:]+):(\d+)$/.exec(each) ?? [];
      const host = this.hosts.get(name) ?? { name, at, variables: new Map() };
      if (port !== undefined) host.variables.set('ansible_port', Number(port));
      for (const [key, value] of variables) host.variables.set(key, value);
      if (this.hosts.set(name, host).size > HOSTS_MAX)
        refuse(
          at,
          `the inventory has more than ${HOSTS_MAX} hosts`,
          'pass an inventory of the Redis hosts with --file',
        );
      this.group(group).hosts.add(name);
    }
  }

  #parentsOf(name: string): string[] {
    return [...this.groups].filter(([, { children }]) => children.has(name)).map(([parent]) => parent);
  }

  #depthOf(name: string): number {
    countSteps();
    if (name === 'all') return 0;
    return 1 + nested(() => Math.max(0, ...this.#parentsOf(name).map((parent) => this.#depthOf(parent))));
  }

  /** Level by level, as Ansible lists them. */
  membersOf(name: string): string[] {
    if (name === 'ungrouped')
      return [...new Set([...this.group(name).hosts, ...this.group('all').hosts])].filter(
        (host) => this.groupsOf(host)[0] === name,
      );
    const names = new Set(name === 'all' ? [name, 'ungrouped', ...this.group(name).children] : [name]);
    for (const each of name === 'all' ? this.groups.keys() : [])
      if (this.#depthOf(each) === 1) names.add(each);
    for (const each of names) for (const inner of this.groups.get(each)?.children ?? []) names.add(inner);
    const hostsOf = (each: string): Iterable<string> =>
      each === 'ungrouped' ? this.membersOf(each) : (this.groups.get(each)?.hosts ?? []);
    return [...new Set([...names].flatMap((each) => [...hostsOf(each)]))];
  }

  /** The groups of a host but `all`, the one whose variables win last. */
  groupsOf(host: string): string[] {
    const names = new Set([...this.groups.keys()].filter((name) => this.group(name).hosts.has(host)));
    for (const name of names) for (const parent of this.#parentsOf(name)) names.add(parent);
    names.delete('all');
    names.delete('ungrouped');
    if (names.size === 0) return ['ungrouped'];
    const priorityOf = (name: string): number =>
      Number(this.group(name).variables.get('ansible_group_priority') ?? 1);
    return [...names]
      .sort()
      .sort((a, b) => this.#depthOf(a) - this.#depthOf(b) || priorityOf(a) - priorityOf(b));
  }

  #match(term: string): string[] {
    const [, name = term, first, last = first] = /^([^~].*)\[(-?\d+)(?:[:-](\d*))?\]$/.exec(term) ?? [];
    const matching = (names: string[]): string[] => {
      if (name.startsWith('~'))
        return withRegex(name.slice(1), 'y', (regex) => names.filter((each) => each.search(regex) === 0));
      return names.filter((each) => matchesName(each, name));
    };
    const members = matching(['all', ...this.groups.keys()]).flatMap((group) => this.membersOf(group));
    const named = this.groups.has(name) ? [] : matching([...this.hosts.keys()]);
    const hosts = [...new Set([...members, ...named])];
    if (first === undefined) return hosts;
    return hosts.slice(Number(first), last === '' || last === '-1' ? undefined : Number(last) + 1);
  }

  select(pattern: string): string[] {
    const terms = pattern.match(/(?:\[[^\]]*\]|[^\s,:])+/g) ?? [];
    const plain = terms.filter((term) => !/^[!&]/.test(term));
    let hosts = (plain.length === 0 ? ['all'] : plain).flatMap((term) =>
      this.hosts.has(term) ? term : this.#match(term),
    );
    for (const term of terms.filter((each) => !plain.includes(each))) {
      const matched = this.#match(term.slice(1));
      hosts = hosts.filter((host) => matched.includes(host) === term.startsWith('&'));
    }
    return [...new Set(hosts)];
  }
}

/** Splits a line as Python's shlex does, for which a # starts a comment even within a word. */
function shellWords(line: string): string[] {
  const words = line.match(/#.*|(?:\{\{[^{}]*\}\}|"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s#])+/g) ?? [];
  const plain = (part: string): string =>
    part[0] === '"' ? unquote(part).replace(/\\(["\\])/g, '$1') : unquote(part.replace(/^\\/, ''));
  return words
    .filter((word) => word[0] !== '#')
    .map((word) => word.replace(/"(?:\\.|[^"\\])*"|'[^']*'|\\./g, plain));
}

function variableOf(assignment: string): [string, JinjaValue] {
  const [key, value = ''] = assignment.split(/=(.*)/);
  return [key!.trim(), fromLiteral(value.trim())];
}

/** Null if Ansible accepts the line in a section of this kind. */
function mistakeIn(line: string, kind: string): string | null {
  if (kind === 'vars') return line.includes('=') ? null : 'is not NAME=VALUE';
  if (/["']/.test(line.replace(/#.*|"(?:\\.|[^"\\])*"|'[^']*'|\\./g, ''))) return 'has an unclosed quote';
  const isBare = (word: string): boolean => !word.includes('=');
  return shellWords(line).slice(1).some(isBare) ? 'has a word that is not NAME=VALUE' : null;
}

/** `uses` gets the groups that must be declared. */
function readIni(inventory: Inventory, file: string, text: string, uses: Map<string, Position>): void {
  let [group, kind] = ['ungrouped', 'hosts'];
  for (const [index, line] of text
    .split('\n')
    .map((each) => each.trim())
    .entries()) {
    const section = /^\[([^:\]\s]+)(?::(\w+))?\]\s*(?:#.*)?$/.exec(line);
    if (section !== null) [group, kind] = [section[1]!, section[2] ?? 'hosts'];
    // A group that is listed before its own section becomes a child only at that section.
    for (const { children } of inventory.groups.has(group) ? [] : inventory.groups.values())
      if (children.delete(group)) children.add(group);
    const { variables, children } = inventory.group(group);
    const at = { file, line: index + 1, column: 1 };
    if (kind !== 'vars') inventory.declared.add(group);
    else if (section !== null) uses.set(group, at);
    if (section !== null || /^(?:[#;]|$)/.test(line)) continue;
    const mistake = mistakeIn(line, kind);
    if (mistake !== null) inventory.mistakes.push({ at, text: mistake, isVariable: kind === 'vars' });
    const [name, ...rest] = shellWords(line);
    if (kind === 'vars') variables.set(...variableOf(line));
    else if (kind === 'children') {
      children.add(name!);
      uses.set(name!, at);
    } else inventory.add(name!, group, new Map(rest.map(variableOf)), at);
  }
}

function readYamlGroups(inventory: Inventory, groups: YamlNode | undefined): void {
  for (const [name, { value: node }] of entriesOf(groups)) {
    const { variables, children } = inventory.group(name);
    inventory.declared.add(name);
    const hosts = child(node, 'hosts');
    if (hosts?.kind === 'scalar' && hosts.value !== null)
      inventory.add(hosts.text, name, new Map(), hosts.at);
    for (const [host, { value, keyAt }] of entriesOf(hosts))
      inventory.add(host, name, dictFromYaml(value), keyAt);
    for (const [key, value] of dictFromYaml(child(node, 'vars'))) variables.set(key, value);
    for (const [inner] of entriesOf(child(node, 'children'))) children.add(inner);
    readYamlGroups(inventory, child(node, 'children'));
  }
}

const withoutComments = (text: string): string => text.replace(/^[ \t]*(?:[#;]|---).*/gm, '').trim();

const YAML_GROUP = /^(?:[\w.-]+:[ \t]*(?:#.*)?\n+)+ \s*(?:hosts|children|vars):/;

/** True for a part of an inventory that has the variables of groups, and no hosts. */
export const isGroupVariables = (text: string): boolean =>
  inventoryFormatOf(text) === null &&
  /^(?:\[.+:vars\]|[\w.-]+:\s+vars:)/.test(withoutComments(text).trimStart());

/** Null if the text is no inventory. A part of one needs no hosts. */
export function inventoryFormatOf(text: string, isPart = false): 'ini' | 'yaml' | null {
  const content = withoutComments(text);
  if (YAML_GROUP.test(content)) return isPart || /^ +hosts:(?!\s*[-[])/m.test(content) ? 'yaml' : null;
  if (text.startsWith('#!') || /^[ \t]*(?:\{%|[$%]\{)/m.test(content)) return null;
  const lines = content
    .replace(/^\[.*:vars\](?:\n(?!\[).*)*/gm, '')
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  const isValid = (line: string): boolean => /^(?:<[^>]*>|[^\s=]*[^\s=:])(?:\s+(?:\w+=|#).*)?$/.test(line);
  return (isPart || lines.length > 0) && lines.every(isValid) ? 'ini' : null;
}

export function readInventory(files: AnsibleFiles, sources: readonly string[]): Inventory {
  const inventory = new Inventory();
  const uses = new Map<string, Position>();
  for (const file of sources) {
    const text = files.textOf(file) && requireText(file);
    if (inventoryFormatOf(text, true) === 'yaml') readYamlGroups(inventory, files.yamlOf(file));
    else readIni(inventory, file, text, uses);
  }
  for (const [name, at] of uses)
    if (!inventory.declared.has(name))
      inventory.mistakes.push({ at, text: 'names a group that has no section', isVariable: false });
  return inventory;
}

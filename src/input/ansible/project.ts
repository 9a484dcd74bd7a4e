/** Finds the playbooks, roles and inventories of a target. */

import { basename, dirname, join, relative, resolve } from 'node:path';
import type { Hosts, LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import { listFolder, pathFrom, pathKind, requireText } from '../../util/parsing/readFiles.ts';
import { isWithin } from '../../util/paths.ts';
import { type Inventory, inventoryFormatOf, isGroupVariables, readInventory } from './inventory.ts';
import { dictOf } from './jinja/values.ts';
import { ABOUT_REDIS, AnsibleFiles, refuse } from './projectFiles.ts';

interface AnsibleSetting {
  readonly name: string;
  readonly value: string;
  readonly at: Position;
}

export interface Project {
  readonly root: string;
  readonly files: AnsibleFiles;
  readonly options: LoadOptions;
  readonly playbooks: readonly string[];
  /** Whether the user has named the playbooks, which then run in this order. */
  readonly hasChosenPlaybooks: boolean;
  readonly roles: readonly string[];
  readonly rolePaths: readonly string[];
  /** The alternatives, each with the files that form it. */
  readonly inventories: readonly (readonly string[])[];
  /** Whether the user or `ansible.cfg` names them, so that none can be passed over. */
  readonly hasStatedInventories: boolean;
  /** An inventory of several hosts among the tests. */
  readonly testInventory: string | undefined;
  readonly variableFiles: readonly string[];
  /** The options of `ansible.cfg`, each named with its section. */
  readonly settings: readonly AnsibleSetting[];
  /** All YAML files and templates, without their comments. */
  readonly text: string;
}

const TEST_FOLDER = /(?:^|[/\\])(?:tests?|molecule|spec|\.github)[/\\]/;
const IGNORED_IN_INVENTORY = /^\.|~$|\.(?:bak|orig|swp|md|txt|rst|cfg|retry|json)$/;
const PART_FOLDER = /(?:^|[/\\])(?:tasks|handlers|templates|files|defaults|meta|(?:group_|host_)?vars)[/\\]/;

const isPlaybook = (text: string): boolean =>
  /^ *-\s/.test(text.replace(/^[ \t]*(?:#|---).*\n|^[ \t]*\n/gm, '')) &&
  (/^[- ] +(?:ansible\.builtin\.)?import_playbook:/m.test(text) ||
    (/^[- ]{2,6}hosts *:/m.test(text) && /^[- ]{2,6}(?:roles|(?:pre_|post_)?tasks) *:/m.test(text)));

/** A playbook or an inventory may be in a subfolder of its project. */
function rootOfFile(file: string): string {
  for (const steps of ['.', '..', '../..']) {
    const folder = join(dirname(file), steps);
    if (basename(resolve(folder)) === 'playbooks' && !listFolder(folder).includes('roles')) continue;
    if (listFolder(folder).some((name) => /^(?:ansible\.cfg|roles|\.git|site\.ya?ml)$/.test(name)))
      return folder;
  }
  return dirname(file);
}

function settingsIn(file: string, text: string): AnsibleSetting[] {
  let section = 'defaults';
  return text.split('\n').flatMap((line, index) => {
    section = /^\[(.*)\]/.exec(line)?.[1] ?? section;
    const [, key, value] = /^\s*(\w+)\s*[=:](.*?)(?:\s;.*)?\s*$/.exec(line) ?? [];
    if (key === undefined) return [];
    return {
      name: `${section}.${key.toLowerCase()}`,
      value: value!.trim(),
      at: { file, line: index + 1, column: 1 },
    };
  });
}

/** Null if the target is no Ansible project that mentions Sentinel. */
export function findProject(
  path: string,
  options: LoadOptions,
  listFiles: (root: string) => readonly string[],
): Project | null {
  const isFolder = pathKind(path) === 'folder';
  const root = isFolder ? path : rootOfFile(path);
  const named = [...(isFolder ? [] : [path]), ...(options.file ?? [])];
  const besideNamed = named.flatMap((file) =>
    ['group_vars', 'host_vars'].map((name) => join(dirname(file), name)),
  );
  const files = new AnsibleFiles([root, ...named, ...besideNamed.filter((each) => !isWithin(each, root))]);
  const isPlaybookFile = (file: string): boolean => isPlaybook(files.textOf(file));
  const isInventory = (file: string): boolean =>
    inventoryFormatOf(files.textOf(file)) !== null && !file.endsWith('.json');
  if (!isFolder && !isPlaybookFile(path) && !isInventory(path)) return null;

  const listed = listFiles(root);
  const all = listed.filter((file) => !TEST_FOLDER.test(relative(root, file)));
  const roles = all
    .filter((file) => /(?:^|[/\\])tasks[/\\]main\.ya?ml$/.test(file))
    .map((file) => dirname(dirname(file)));
  const outer = all.filter((file) => !PART_FOLDER.test(relative(root, file)));
  const chosen = named.filter(isPlaybookFile);
  const playbooks =
    chosen.length > 0 ? chosen : outer.filter((file) => /\.ya?ml$/.test(file) && isPlaybookFile(file));
  const findInventories = (): string[] =>
    outer.filter((file) => {
      if (
        /\.(?:md|j2|tf|tf?t?m?pl|sh|py|retry|conf)$|(?:^|[/\\])\.\w[^/\\]*$/.test(file) ||
        !isInventory(file)
      )
        return false;
      return (
        /hosts|inventor/i.test(relative(root, file)) ||
        /^\[[\w-]+\]|^all:|ansible_host/m.test(files.textOf(file))
      );
    });
  if (playbooks.length + roles.length === 0) {
    // The folder may be an inventory of the project around it.
    const own = isFolder ? findInventories().find((file) => relative(path, dirname(file)) === '') : undefined;
    if (own === undefined || relative(path, rootOfFile(own)) === '') return null;
    return findProject(rootOfFile(own), { ...options, file: [path, ...named] }, listFiles);
  }
  const sources = all.filter(
    (file) =>
      /\.(?:j2|jinja2?)$/.test(file) ||
      (PART_FOLDER.test(relative(root, file)) && !/\.(?:md|gz|zip)$/.test(file)),
  );
  const text = [...playbooks, ...sources]
    .map((file) => files.textOf(file))
    .join('\n')
    .replace(/^[ \t]*#.*/gm, '');
  if (!/sentinel/i.test(text) || !/redis|valkey|sentinel monitor/i.test(text)) return null;
  for (const file of named) if (pathKind(file) !== 'folder') requireText(file);

  const configs = outer.filter(
    (file) => basename(file) === 'ansible.cfg' && playbooks.some((each) => isWithin(each, dirname(file))),
  );
  const settings = configs.flatMap((file) => settingsIn(file, files.textOf(file)));
  const configuredPaths = (...keys: string[]): string[] =>
    settings
      .filter(({ name }) => keys.some((key) => name === `defaults.${key}`))
      .flatMap(({ value, at }) =>
        (value.match(/[^\s,:]+/g) ?? []).map((each) => pathFrom(dirname(at.file), each)),
      );
  const inventoriesAt = (each: string): string[] => {
    if (files.kindOf(each) !== 'folder') return [each].filter(isInventory);
    return listFolder(each)
      .filter((name) => !IGNORED_IN_INVENTORY.test(name))
      .map((name) => join(each, name))
      .filter((file) => files.textOf(file) !== '' && inventoryFormatOf(files.textOf(file), true) !== null);
  };
  const found = findInventories();
  const real = found.filter((file) => !/example|sample|template|\.(?:dist|bak)/i.test(relative(root, file)));
  const isPart = (file: string): boolean => isGroupVariables(files.textOf(file));
  const hasInventory = (each: string): boolean => inventoriesAt(each).length > 0;
  const stated = [named, configuredPaths('inventory', 'hostfile')].find((paths) => paths.some(hasInventory));
  const withParts = (each: string): string[] => {
    const isInOwnFolder = /inventor/i.test(relative(root, dirname(each)));
    const around = stated ?? (isInOwnFolder ? inventoriesAt(dirname(each)) : []);
    const paths = new Set([...(around.includes(each) ? [] : [each]), ...around, ...named]);
    return [...paths].flatMap((file) => (file === each ? inventoriesAt(file) : [file].filter(isPart)));
  };
  return {
    root,
    files,
    options,
    playbooks,
    roles,
    text,
    hasChosenPlaybooks: chosen.length > 0,
    rolePaths: configuredPaths('roles_path'),
    inventories: (stated ?? (real.length > 0 ? real : found)).filter(hasInventory).map(withParts),
    hasStatedInventories: stated !== undefined,
    variableFiles: named.filter((file) => !isPlaybookFile(file) && !hasInventory(file) && !isPart(file)),
    testInventory: listed.find(
      (file) =>
        TEST_FOLDER.test(relative(root, file)) &&
        /^(?:hosts|inventory)/.test(basename(file)) &&
        isInventory(file) &&
        files.textOf(file).trim().split('\n').length > 3,
    ),
    settings,
  };
}

/** The groups that plays and templates name. */
function usedGroupsOf({ text }: Project): string[] {
  const uses = text.matchAll(
    /^[- ]{2,6}hosts *:((?:[^{#\n]*)(?:\n +- [\w-]+$)*)|\bgroups(?:\.(?!get\b)|\[['"])([\w-]+)|([\w-]+)['"] (?:not )?in group_names/gm,
  );
  const names = [...uses].flatMap(
    (match) =>
      match
        .slice(1)
        .join(' ')
        .match(/[a-z_][\w-]*/gi) ?? [],
  );
  return [...new Set(names)].filter((name) => name !== 'all' && name !== 'localhost');
}

/** A `--hosts` option that fills the groups of the project. */
export function hostsHint(project: Project): string {
  const groups = usedGroupsOf(project).filter(
    (group) => /master|primary|slave|replica/i.test(group) || ABOUT_REDIS.test(group),
  );
  const [, master = '10.0.0.1'] = /master\w*: *["']?((?!127)\d+(?:\.\d+){3})/.exec(project.text) ?? [];
  const addressOf = (index: number): string =>
    master.replace(/\d+$/, (last) => `${(Number(last) + index - 1) % 255}`);
  const hasRoleGroups = groups.some((group) => /master|primary/i.test(group));
  const pairs = (hasRoleGroups ? groups : ['node']).flatMap((group) => {
    if (/master|primary/i.test(group)) return `${group}=${master}`;
    return (/slave|replica/i.test(group) ? [2, 3] : [1, 2, 3]).map(
      (index) => `${group}${index}=${addressOf(index)}`,
    );
  });
  const example =
    project.testInventory === undefined ? '' : ` (the tests have --file ${project.testInventory})`;
  return `pass your inventory with --file${example}, or name your hosts like this: --hosts ${pairs.join(',')}`;
}

/** A host named like a group, such as `replicas2`, joins it. A group that gets no host in this way gets them all. */
function replaceHosts(inventory: Inventory, hosts: Hosts, project: Project): void {
  const groups = [...new Set([...usedGroupsOf(project), ...inventory.groups.keys()])].filter(
    (name) => name !== 'ungrouped',
  );
  const isNamedAfter = (name: string, group: string): boolean =>
    [name, name.replace(/[-_]?\d+$/, '')].includes(group);
  const words = new Set(project.text.match(/[\w.-]+/g));
  inventory.hosts.clear();
  inventory.mistakes = inventory.mistakes.filter(({ isVariable }) => isVariable);
  for (const group of inventory.groups.values()) group.hosts.clear();
  for (const group of ['all', ...groups.filter((each) => inventory.group(each).children.size === 0)]) {
    const members = [...hosts].filter(([name]) => isNamedAfter(name, group));
    if (members.length === 0 && /master|primary|slave|replica/i.test(group))
      refuse(
        fileStart(project.root),
        `--hosts does not say which hosts are in the group ${group}`,
        hostsHint(project),
      );
    for (const [, address] of members.length > 0 ? members : hosts) {
      const [label] = [...hosts].find(([, each]) => each === address)!;
      // Templates often use the name of a host as its address.
      const name = words.has(label) && !groups.includes(label) ? label : address;
      inventory.add(name, group, dictOf({ ansible_host: address }), fileStart(project.root));
      const host = inventory.hosts.get(name);
      if (host !== undefined) host.label = label;
    }
  }
}

/** `--hosts` gives addresses to hosts of the inventory. If it names none of them, it replaces them. */
export function inventoryOf(project: Project, sources: readonly string[]): Inventory {
  const inventory = readInventory(project.files, sources);
  const { hosts = new Map<string, string>() } = project.options;
  const others = [...hosts.keys()].filter((name) => !inventory.hosts.has(name));
  if (others.length === 0)
    for (const [name, address] of hosts) inventory.hosts.get(name)!.variables.set('ansible_host', address);
  else if (others.length === hosts.size) replaceHosts(inventory, hosts, project);
  else
    refuse(
      fileStart(sources[0]!),
      `--hosts names ${others[0]}, which the inventory lacks`,
      'use the names of the inventory',
    );
  return inventory;
}

/** A repository such as `ansible-role-redis` holds the role `owner.redis`. */
export function findRole(
  { files, roles, rolePaths, root }: Project,
  name: string,
  folders: readonly string[],
): string | undefined {
  const places = [...folders.map((folder) => join(folder, 'roles')), ...rolePaths, ...folders];
  const isRole = (path: string): boolean =>
    ['tasks', 'meta', 'defaults', 'vars'].some((part) => files.kindOf(join(path, part)) === 'folder');
  const stemOf = (path: string): string => basename(resolve(path)).replace(/^.*\.|ansible[-_]|role[-_]/g, '');
  const collection = /^\w+\.(\w+)\./.exec(name)?.[1];
  const isOfOtherCollection = (role: string): boolean => {
    const own = /^name: *["']?(\w+)/m.exec(files.textOf(join(role, '../../galaxy.yml')))?.[1];
    return collection !== undefined && own !== undefined && own !== collection;
  };
  const shortName = basename(name).replace(/^\w+\.\w+\./, '');
  return (
    places.map((place) => pathFrom(place, name)).find(isRole) ??
    roles.find((role) => basename(role) === shortName && !isOfOtherCollection(role)) ??
    roles.find(
      (role) => relative(root, role) === '' && (stemOf(role) === stemOf(name) || ABOUT_REDIS.test(name)),
    )
  );
}

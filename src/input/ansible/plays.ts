/** Walks through plays, roles and included tasks in Ansible's order: each task on all hosts, then the next. */
import { basename, dirname, join, resolve as resolvePath } from 'node:path';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { pathFrom } from '../../util/parsing/readFiles.ts';
import { child, childText, entriesOf, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import {
  type Host,
  hostNamed,
  omitUnknownFile,
  unreadVariables,
  variablesAt,
  variablesIn,
  type Walk,
} from './hosts.ts';
import { flatten } from './jinja/builtins.ts';
import { countSteps, nested, setPosition } from './jinja/limits.ts';
import {
  attempt,
  type Dict,
  dictOf,
  isYes,
  LazyDict,
  storedValue,
  toText,
  Unknown,
  type Value,
} from './jinja/values.ts';
import { applyModule, mayMatter } from './modules.ts';
import { findRole, hostsHint } from './project.ts';
import { ABOUT_REDIS, wayToGive, withYamlEndings } from './projectFiles.ts';
import {
  argumentOf,
  enter,
  findFile,
  iterationsOf,
  lookupFor,
  mayConcernRedis,
  parseTask,
  type Scope,
  type Task,
} from './task.ts';
import { dictFromYaml, fromYaml, type Layer, lookupOf, resolve, TaskResult } from './variables.ts';

interface Play {
  readonly walk: Walk;
  readonly handlers: Map<YamlNode, readonly Scope[]>;
  readonly endedHosts: Set<Host>;
  readonly finishedRoles: Set<string>;
  /** The defaults and variables of the play's roles, which all its tasks see. */
  readonly defaults: Layer[];
  readonly variables: Layer[];
}

const merged = (layers: readonly Layer[]): Layer => ({
  get: (name) => layers.findLast((layer) => layer.get(name) !== undefined)?.get(name),
});
const textsAt = (node: YamlNode, key: string): string[] =>
  itemsOf(child(node, key)).flatMap((each) => (each.kind === 'scalar' ? each.text : []));
const roleNameOf = (entry: YamlNode): string =>
  entry.kind === 'scalar' ? entry.text : (childText(entry, 'role') ?? childText(entry, 'name') ?? '');

function roleFile(
  { project, usedFiles }: Walk,
  role: string,
  part: string,
  name = 'main',
): YamlNode | undefined {
  const file = project.files.firstFile(withYamlEndings(join(role, part, name)));
  if (file === undefined) return undefined;
  usedFiles.add(file);
  return project.files.yamlOf(file);
}

const dependenciesOf = (walk: Walk, role: string): readonly YamlNode[] =>
  itemsOf(child(roleFile(walk, role, 'meta'), 'dependencies')).filter(roleNameOf);

function locateRole(scope: Scope, written: string, at: Position): string | undefined {
  const { walk, roles } = scope;
  countSteps(100);
  const rendered = resolve(written, lookupFor(scope, at));
  const name = typeof rendered === 'string' ? rendered : written;
  const role = findRole(walk.project, name, [walk.playbookFolder, ...roles.map((each) => dirname(each))]);
  if (role === undefined && (ABOUT_REDIS.test(name) || rendered instanceof Unknown) && !/exporter/.test(name))
    walk.omissions.push({
      at,
      item: 'ansible-file',
      text: `the role ${name} is not in the project`,
      wayOut: `install it into ${join(walk.playbookFolder, 'roles')}, with ansible-galaxy role install -p`,
    });
  return role;
}

/** Those of the role's dependencies come first. */
function roleLayers(scope: Scope, role: string, part: string): Layer[] {
  const dependencies = dependenciesOf(scope.walk, role).flatMap(
    (entry) => locateRole(scope, roleNameOf(entry), entry.at) ?? [],
  );
  return [
    ...nested(() => dependencies.flatMap((each) => roleLayers(scope, each, part))),
    ...variablesAt(scope.walk, join(role, part, 'main')),
  ];
}

function exportRole(play: Play, scope: Scope, role: string): void {
  play.defaults.push(...roleLayers(scope, role, 'defaults'));
  play.variables.push(...roleLayers(scope, role, 'vars'));
}

function runRole(play: Play, role: string, scopes: readonly Scope[], task?: Task): void {
  const { walk } = play;
  const nameIn = (part: string): string => (task && argumentOf(task, scopes[0]!, `${part}_from`)) || 'main';
  const layersIn = (part: string): Layer[] => [
    ...roleLayers(scopes[0]!, role, part),
    ...variablesAt(walk, join(role, part, nameIn(part))),
  ];
  const defaults = [
    dictOf({ role_path: resolvePath(role), role_name: basename(role) }),
    ...layersIn('defaults'),
  ];
  const variables = layersIn('vars');
  const inner = scopes.map((scope) => ({
    ...scope,
    roles: [role, ...scope.roles],
    defaults: [...scope.defaults, ...defaults],
    // The last layer has the `vars` of the entry that names the role.
    variables: scope.variables.toSpliced(-1, 0, ...variables),
  }));
  for (const handler of itemsOf(roleFile(walk, role, 'handlers'))) play.handlers.set(handler, inner);
  nested(() => runRoleEntries(play, dependenciesOf(walk, role), inner));
  runTasks(play, roleFile(walk, role, 'tasks', nameIn('tasks')), inner);
}

function runRoleEntries(play: Play, entries: readonly YamlNode[], scopes: readonly Scope[]): void {
  for (const entry of entries.filter((each) => !textsAt(each, 'tags').includes('never'))) {
    const role = locateRole(scopes[0]!, roleNameOf(entry), entry.at);
    if (role === undefined) continue;
    const parameters = dictFromYaml(entry);
    for (const keyword of ['role', 'name']) parameters.delete(keyword);
    // A play runs a role once for each set of parameters.
    const key = JSON.stringify([
      role,
      parameters.size > 0 ? entry.at : null,
      scopes[0]!.when.map(({ at }) => at),
      scopes[0]!.parameters.length,
    ]);
    if (
      play.finishedRoles.has(key) &&
      !isYes(fromYaml(child(roleFile(play.walk, role, 'meta'), 'allow_duplicates')))
    )
      continue;
    play.finishedRoles.add(key);
    for (const keyword of ['vars', 'when', 'tags']) parameters.delete(keyword);
    const added = parameters.size > 0 ? [parameters] : [];
    runRole(
      play,
      role,
      scopes.map((scope) => ({ ...enter(scope, entry), parameters: [...scope.parameters, ...added] })),
    );
  }
}

function includedPathOf(task: Task, scope: Scope): string | undefined {
  const { module, at, args } = task;
  if (module.endsWith('_role'))
    return locateRole(scope, toText(args.get('name') ?? args.get('role') ?? ''), at);
  const file = attempt(() => findFile(scope, at, 'tasks', argumentOf(task, scope, 'file', '')));
  if (typeof file === 'string') return file;
  if (!mayConcernRedis(scope)) return undefined;
  if (file instanceof Unknown) omitUnknownFile(scope.walk, at, file);
  else
    scope.walk.omissions.push({
      at,
      item: 'ansible-file',
      text: 'the included tasks are not in the project',
    });
  return undefined;
}

function runInclude(play: Play, task: Task, scopes: readonly Scope[]): void {
  const { module, node, args } = task;
  const isStatic = module.startsWith('import');
  const parameters = isStatic
    ? []
    : [dictFromYaml(child(node, 'vars')), ...(module === 'include' ? [args] : [])];
  const batches = new Map<string, { path: string; scopes: Scope[] }>();
  for (const outer of scopes)
    for (const [index, scope] of (isStatic ? [outer] : iterationsOf(task, outer)).entries()) {
      const path = includedPathOf(task, scope);
      if (path === undefined) continue;
      const batch = batches.get(`${index} ${path}`) ?? { path, scopes: [] };
      batch.scopes.push({ ...scope, parameters: [...scope.parameters, ...parameters] });
      batches.set(`${index} ${path}`, batch);
    }
  for (const { path, scopes: inner } of batches.values()) {
    if (module === 'import_role' || isYes(args.get('public'))) exportRole(play, inner[0]!, path);
    if (module.endsWith('_role')) runRole(play, path, inner, task);
    else runTasks(play, play.walk.project.files.yamlOf(path), inner);
  }
}

function runModule(play: Play, task: Task, scopes: readonly Scope[]): void {
  const { node, module, args } = task;
  const runsOnce = isYes(fromYaml(child(node, 'run_once')));
  const matters = mayMatter(task);
  const register = childText(node, 'register');
  for (const outer of runsOnce ? scopes.slice(0, 1) : scopes) {
    const hosts = (runsOnce ? scopes : [outer]).map(({ host }) => host);
    let result: Value | undefined;
    for (const scope of matters(outer.host) ? iterationsOf(task, outer) : []) {
      result = applyModule(task, scope, hosts);
      for (const name of textsAt(node, 'notify')) scope.host.notified.add(name);
      const ends = module === 'meta' && /^end_(?:host|play)/.test(toText(args.get('') ?? ''));
      if (ends && scope.condition === undefined) play.endedHosts.add(scope.host);
    }
    if (register !== undefined)
      for (const host of hosts)
        host.setFacts.set(register, result ?? new TaskResult(`the task result ${register}`));
  }
}

function runTasks(play: Play, list: YamlNode | undefined, outer: readonly Scope[]): void {
  for (const node of itemsOf(list)) {
    setPosition(node.at);
    countSteps(10 + outer.length);
    const task = parseTask(node);
    if (task === undefined || textsAt(node, 'tags').includes('never')) continue;
    const scopes = outer.filter(({ host }) => !play.endedHosts.has(host)).map((scope) => enter(scope, node));
    if (task.module === 'block') {
      runTasks(play, task.body, scopes);
      runTasks(play, child(node, 'always'), scopes);
    } else if (/^(?:include|import)(?:_tasks|_role)?$/.test(task.module))
      nested(() => runInclude(play, task, scopes));
    else runModule(play, task, scopes);
  }
}

/** An entry of `vars_files` is a name or a list of alternatives. */
function variablesOfEntry(scope: Scope, entry: YamlNode): Layer {
  const { walk } = scope;
  const { at } = entry;
  const names = flatten([resolve(fromYaml(entry), lookupFor(scope, at))]);
  if (names[0] instanceof Unknown) omitUnknownFile(walk, at, names[0]);
  const written = names.filter((name) => typeof name === 'string');
  const examples = written.flatMap((name) => [
    `${name}.example`,
    `${name}.sample`,
    name.replace(/\.\w+$/, '.example$&'),
  ]);
  for (const name of [...written, ...examples]) {
    const file = findFile(scope, at, 'vars', name);
    if (file === undefined) continue;
    if (!written.includes(name))
      walk.omissions.push({
        at,
        item: 'ansible-variables',
        text: `${written[0]} is missing, so ${name} is read`,
      });
    return variablesIn(walk, file);
  }
  return unreadVariables(walk, at, 'a missing file');
}

function withVariableFiles(scope: Scope, node: YamlNode): Scope {
  const variables = [...scope.variables];
  for (const entry of itemsOf(child(node, 'vars_files')))
    variables.push(variablesOfEntry({ ...scope, variables }, entry));
  return { ...scope, variables };
}

function startPlay(walk: Walk, names: string[]): [Play, Scope[]] {
  const play: Play = {
    walk,
    handlers: new Map(),
    endedHosts: new Set(),
    finishedRoles: new Set(),
    defaults: [],
    variables: [],
  };
  const members = dictOf({
    ansible_play_hosts: names,
    ansible_play_hosts_all: names,
    ansible_play_batch: names,
    play_hosts: names,
  });
  const shared = {
    walk,
    roles: [],
    when: [],
    defaults: [merged(play.defaults)],
    variables: [members],
    parameters: [],
  };
  return [play, names.map((name) => ({ ...shared, host: hostNamed(walk, name) }))];
}

function runHandlers(play: Play): void {
  for (const [handler, scopes] of play.handlers) {
    const names = [...textsAt(handler, 'name'), ...textsAt(handler, 'listen')];
    runTasks(
      play,
      handler,
      scopes.filter(({ host }) => names.some((name) => host.notified.has(name))),
    );
  }
  for (const { notified } of play.walk.hosts.values()) notified.clear();
}

function runPlay(walk: Walk, node: YamlNode, imports: readonly YamlNode[]): void {
  const prompted: Dict = new Map(
    itemsOf(child(node, 'vars_prompt')).map((each) => [
      childText(each, 'name') ?? '',
      childText(each, 'default') ?? storedValue('a prompt', childText(each, 'name') ?? ''),
    ]),
  );
  const variables = [prompted, ...[node, ...imports].map((each) => dictFromYaml(child(each, 'vars')))];
  const groups = dictOf({ groups: new LazyDict((group) => walk.inventory.membersOf(group)) });
  const pattern = flatten([
    resolve(fromYaml(child(node, 'hosts')), lookupOf([groups, ...variables, ...walk.extraVariables])),
  ])
    .map(toText)
    .join(',');
  const names = pattern === 'localhost' ? [pattern] : walk.inventory.select(pattern);
  if (names.length === 0) {
    if (/master|slave|replica|redis|sentinel/i.test(pattern))
      walk.omissions.push({
        at: node.at,
        item: 'ansible-task',
        text: `no host of the inventory matches ${pattern}`,
        wayOut: hostsHint(walk.project),
      });
    return;
  }
  const [play, started] = startPlay(walk, names);
  const when = imports.flatMap((each) => itemsOf(child(each, 'when')));
  const scopes = started
    .map((scope) =>
      withVariableFiles({ ...scope, when, variables: [...scope.variables, ...variables] }, node),
    )
    .map((scope) => ({ ...scope, variables: [...scope.variables, merged(play.variables)] }));
  const entries = itemsOf(child(node, 'roles')).filter(roleNameOf);
  for (const role of entries.flatMap((entry) => locateRole(scopes[0]!, roleNameOf(entry), entry.at) ?? []))
    exportRole(play, scopes[0]!, role);
  for (const handler of itemsOf(child(node, 'handlers'))) play.handlers.set(handler, scopes);
  runTasks(play, child(node, 'pre_tasks'), scopes);
  runRoleEntries(play, entries, scopes);
  runTasks(play, child(node, 'tasks'), scopes);
  runHandlers(play);
  runTasks(play, child(node, 'post_tasks'), scopes);
  runHandlers(play);
}

/** `imports` are the entries that lead to this playbook. */
export function runPlaybook(walk: Walk, file: string, imports: readonly YamlNode[] = []): void {
  const { files } = walk.project;
  walk.usedFiles.add(file);
  for (const node of itemsOf(files.yamlOf(file)).filter((each) => !textsAt(each, 'tags').includes('never'))) {
    const { at } = node;
    setPosition(at);
    countSteps(100);
    walk.playbookFolder = dirname(file);
    walk.layersByHost.clear();
    const [key] = entriesOf(node).find(([name]) => /import_playbook$|^include$/.test(name)) ?? [];
    if (key === undefined) {
      const unknown = attempt(() => runPlay(walk, node, imports));
      if (unknown instanceof Unknown)
        walk.omissions.push({
          at,
          item: 'ansible-task',
          text: `the play depends on ${unknown.subject}`,
          wayOut: wayToGive(unknown),
        });
      continue;
    }
    const imported = files.firstFile([pathFrom(dirname(file), childText(node, key) ?? '')]);
    if (imported === undefined)
      walk.omissions.push({ at, item: 'ansible-file', text: 'the imported playbook is not in the project' });
    else nested(() => runPlaybook(walk, imported, [...imports, node]));
  }
}

/** For a project without a playbook. */
export function runRolesOnAllHosts(walk: Walk, roles: readonly string[]): void {
  const [play, scopes] = startPlay(walk, walk.inventory.membersOf('all'));
  for (const role of roles) exportRole(play, scopes[0]!, role);
  for (const role of roles) runRole(play, role, scopes);
  runHandlers(play);
}

/** Walks through a play's roles and included tasks in Ansible's order: each task on all hosts, then the next. */

import { basename, dirname, join, resolve as resolvePath } from 'node:path';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { child, childText, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import { shellCommand } from '../../util/text/shellCommand.ts';
import { kindOfModule } from './coverage.ts';
import {
  type AnsibleHost,
  gatherFacts,
  hostNamed,
  omitIncludedFile,
  type PlaybookWalk,
  unreadVariables,
  variablesAt,
  variablesIn,
} from './hosts.ts';
import { flatten } from './jinja/builtins.ts';
import { countSteps, nested, setPosition, withOwnSteps } from './jinja/limits.ts';
import { attempt, dictOf, isYes, type JinjaValue, toText, Unknown } from './jinja/values.ts';
import { applyModule, mayMatter, recordRun } from './modules.ts';
import { findRole } from './project.ts';
import { ABOUT_REDIS, withYamlEndings } from './projectFiles.ts';
import {
  argumentOf,
  enter,
  findFile,
  iterationsOf,
  keywordOf,
  lookupFor,
  mayConcernRedis,
  type TaskScope,
} from './task.ts';
import { type AnsibleTask, parseTask } from './taskSyntax.ts';
import { dictFromYaml, fromYaml, merged, resolve, TaskResult, type VariableLayer } from './variables.ts';

interface AnsiblePlay {
  readonly walk: PlaybookWalk;
  readonly handlers: Map<YamlNode, readonly TaskScope[]>;
  readonly endedHosts: Set<AnsibleHost>;
  /** For each role with its parameters, the hosts on which it has run a task. */
  readonly roleHosts: Map<string, Set<AnsibleHost>>;
  readonly exportedImports: Set<YamlNode>;
  hasEnded?: 'end_play' | 'end_batch';
  /** The defaults and variables of the play's roles, which all its tasks see. */
  readonly defaults: VariableLayer[];
  readonly variables: VariableLayer[];
}

export function isNeverRun(node: YamlNode): boolean {
  const tags = itemsOf(child(node, 'tags')).flatMap((each) =>
    each.kind === 'scalar' ? each.text.split(/\s*,\s*/) : [],
  );
  return tags.includes('never') && !tags.includes('always');
}

export const roleNameOf = (entry: YamlNode): string =>
  entry.kind === 'scalar' ? entry.text : (childText(entry, 'role') ?? childText(entry, 'name') ?? '');

function roleFile(
  { project, usedFiles }: PlaybookWalk,
  role: string,
  part: string,
  name = 'main',
): YamlNode | undefined {
  const file = project.files.firstFile(withYamlEndings(join(role, part, name)));
  if (file === undefined) return undefined;
  usedFiles.add(file);
  return project.files.yamlOf(file);
}

const dependenciesOf = (walk: PlaybookWalk, role: string): readonly YamlNode[] =>
  itemsOf(child(roleFile(walk, role, 'meta'), 'dependencies')).filter(roleNameOf);

function wayToInstall({ project: { files, root }, playbookFolder }: PlaybookWalk, role: string): string {
  const [, collection] = /^(\w+\.\w+)\.\w+$/.exec(role) ?? [];
  const kind = collection === undefined ? 'role' : 'collection';
  const into = join(playbookFolder, `${kind}s`);
  const list = [playbookFolder, into, root]
    .flatMap((folder) => withYamlEndings(join(folder, 'requirements')))
    .find((file) => files.textOf(file).includes(collection ?? role));
  if (list === undefined && !/^\w[\w-]*\.[\w.-]+$/.test(role)) return `put the role into ${into}`;
  const source = list === undefined ? [collection ?? role] : ['-r', list];
  return `run ${shellCommand(['ansible-galaxy', kind, 'install', ...source, '-p', into])}`;
}

function locateRole(scope: TaskScope, written: string, at: Position): string | undefined {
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
      wayOut: wayToInstall(walk, name),
    });
  return role;
}

/** Those of the role's dependencies come first. */
function roleLayers(scope: TaskScope, role: string, part: string): VariableLayer[] {
  const dependencies = dependenciesOf(scope.walk, role).flatMap(
    (entry) => locateRole(scope, roleNameOf(entry), entry.at) ?? [],
  );
  return [
    ...nested(() => dependencies.flatMap((each) => roleLayers(scope, each, part))),
    ...variablesAt(scope.walk, join(role, part, 'main'), true),
  ];
}

function exportRole(play: AnsiblePlay, scope: TaskScope, role: string): void {
  play.defaults.push(...roleLayers(scope, role, 'defaults'));
  play.variables.push(...roleLayers(scope, role, 'vars'));
}

/** The tasks that Ansible reads before the play starts, from blocks and imports with a fixed name. */
function staticTasksIn(list: YamlNode | undefined, scope: TaskScope): AnsibleTask[] {
  return itemsOf(list).flatMap((node) => {
    countSteps(5);
    const task = parseTask(node);
    if (task?.module === 'block')
      return [task.body, child(node, 'always')].flatMap((each) => staticTasksIn(each, scope));
    if (task?.module !== 'import_tasks') return task ?? [];
    const file = attempt(() => findFile(scope, task.at, 'tasks', argumentOf(task, scope, 'file', '')));
    return typeof file === 'string'
      ? nested(() => staticTasksIn(scope.walk.project.files.yamlOf(file), scope))
      : task;
  });
}

/** Earlier tasks see the variables of an imported role too. */
function exportImports(play: AnsiblePlay, list: YamlNode | undefined, scope: TaskScope): void {
  for (const task of staticTasksIn(list, scope)) {
    const name = task.args.get('name');
    if (task.module !== 'import_role' || typeof name !== 'string' || name.includes('{{')) continue;
    const role = includedPathOf(task, scope);
    if (role === undefined || play.exportedImports.has(task.node)) continue;
    play.exportedImports.add(task.node);
    if (isYes(task.args.get('public') ?? true)) exportRole(play, scope, role);
    exportImports(play, roleFile(play.walk, role, 'tasks'), { ...scope, roles: [role] });
  }
}

function addHandlers(play: AnsiblePlay, list: YamlNode | undefined, scopes: readonly TaskScope[]): void {
  const inner = scopes.map((scope): TaskScope => ({ ...scope, isHandler: true }));
  for (const node of [...itemsOf(list), ...staticTasksIn(list, scopes[0]!).map((task) => task.node)])
    play.handlers.set(node, inner);
}

/** `task` is the one that includes the role, and `entry` the item of `roles` or `dependencies`. */
function runRole(
  play: AnsiblePlay,
  role: string,
  scopes: readonly TaskScope[],
  task?: AnsibleTask,
  entry?: YamlNode,
): void {
  const { walk } = play;
  const nameIn = (part: string): string => (task && argumentOf(task, scopes[0]!, `${part}_from`)) || 'main';
  const layersIn = (part: string): VariableLayer[] => [
    ...roleLayers(scopes[0]!, role, part),
    ...variablesAt(walk, join(role, part, nameIn(part)), true),
  ];
  const defaults = [
    dictOf({ role_path: resolvePath(role), role_name: basename(role) }),
    ...layersIn('defaults'),
  ];
  const variables = [...layersIn('vars'), dictFromYaml(child(entry, 'vars'))];
  const inner = scopes.map((scope) => ({
    ...scope,
    roles: [role, ...scope.roles],
    defaults: [...scope.defaults, ...defaults],
    variables: [...scope.variables, ...variables],
  }));
  addHandlers(play, roleFile(walk, role, 'handlers'), inner);
  nested(() => runRoleEntries(play, dependenciesOf(walk, role), inner));
  runTasks(play, roleFile(walk, role, 'tasks', nameIn('tasks')), inner);
}

function runRoleEntries(play: AnsiblePlay, entries: readonly YamlNode[], scopes: readonly TaskScope[]): void {
  for (const entry of entries.filter((each) => !isNeverRun(each))) {
    const role = locateRole(scopes[0]!, roleNameOf(entry), entry.at);
    if (role === undefined) continue;
    const parameters = dictFromYaml(entry);
    for (const keyword of ['role', 'name']) parameters.delete(keyword);
    // A host runs a role once for each set of parameters, whatever those of its parents are.
    const key = stringifyWithMaps([role, [...parameters].sort()]);
    const roleHosts = play.roleHosts.get(key) ?? new Set();
    play.roleHosts.set(key, roleHosts);
    const mayRepeat = isYes(fromYaml(child(roleFile(play.walk, role, 'meta'), 'allow_duplicates')));
    // `port` is a keyword, and not checked. It is taken for the variable only if nothing else sets that.
    const fallback = new Map([...parameters].filter(([name]) => name === 'port'));
    for (const keyword of ['vars', 'when', 'tags', 'port', 'timeout']) parameters.delete(keyword);
    const inner = scopes
      .filter(({ host }) => mayRepeat || !roleHosts.has(host))
      .map((scope) => ({
        ...enter(scope, entry),
        defaults: [fallback, ...scope.defaults],
        taskVariables: scope.taskVariables,
        parameters: [...scope.parameters, parameters],
        roleHosts,
      }));
    if (inner.length > 0) runRole(play, role, inner, undefined, entry);
  }
}

function includedPathOf(task: AnsibleTask, scope: TaskScope): string | undefined {
  const { module, at, args } = task;
  if (module.endsWith('_role'))
    return locateRole(scope, toText(args.get('name') ?? args.get('role') ?? ''), at);
  const file = attempt(() => findFile(scope, at, 'tasks', argumentOf(task, scope, 'file', '')));
  if (typeof file === 'string') return file;
  if (mayConcernRedis(scope)) omitIncludedFile(scope.walk, at, 'tasks', file);
  return undefined;
}

function runsOnce([first]: readonly TaskScope[]): boolean {
  const isOnce = first && attempt(() => isYes(keywordOf(first, 'run_once')));
  if (isOnce instanceof Unknown)
    first!.walk.doubts.push({
      at: first!.owners.at(-1)!.at,
      text: `run_once depends on ${isOnce.subject}`,
      host: first!.host.entry.name,
    });
  return isOnce === true;
}

function runInclude(play: AnsiblePlay, task: AnsibleTask, scopes: readonly TaskScope[]): void {
  const { module, node, args } = task;
  const isStatic = module.startsWith('import');
  const parameters = isStatic
    ? []
    : [dictFromYaml(child(node, 'vars')), ...(module === 'include' ? [args] : [])];
  const batches = new Map<string, { path: string; scopes: TaskScope[] }>();
  for (const outer of !isStatic && runsOnce(scopes) ? scopes.slice(0, 1) : scopes)
    for (const [index, scope] of (isStatic ? [outer] : iterationsOf(task, outer)).entries()) {
      const path = includedPathOf(task, scope);
      if (path === undefined) continue;
      const batch = batches.get(`${index} ${path}`) ?? { path, scopes: [] };
      withOwnSteps(() => attempt(() => recordRun(task, scope, scope.host.machine)));
      // The tasks of an include inherit its `apply`, and not its keywords.
      const outside = isStatic ? scope : { ...scope, owners: scope.owners.slice(0, -1) };
      const applied = child(task.body, 'apply') ?? child(child(node, 'args'), 'apply');
      batch.scopes.push({
        ...(applied ? enter(outside, applied) : outside),
        parameters: [...scope.parameters, ...parameters],
      });
      batches.set(`${index} ${path}`, batch);
    }
  for (const { path, scopes: inner } of batches.values()) {
    if (!play.exportedImports.has(node) && isYes(args.get('public') ?? module === 'import_role'))
      exportRole(play, inner[0]!, path);
    if (module.endsWith('_role')) runRole(play, path, inner, task);
    else runTasks(play, play.walk.project.files.yamlOf(path), inner);
  }
}

function renderedTextsAt(node: YamlNode, key: string, scope: TaskScope): string[] {
  const values = itemsOf(child(node, key)).map((each) => resolve(fromYaml(each), lookupFor(scope, each.at)));
  return flatten(values).filter((each) => typeof each === 'string');
}

function runMeta(play: AnsiblePlay, task: AnsibleTask, scopes: readonly TaskScope[]): void {
  const action = task.args.get('');
  const isForAll = action === 'end_play' || action === 'end_batch';
  const chosen = (isForAll ? scopes.slice(0, 1) : scopes).flatMap((scope) => iterationsOf(task, scope));
  if (action === 'flush_handlers') nested(() => runHandlers(play, chosen));
  for (const scope of chosen) {
    const { host, condition } = scope;
    recordRun(task, scope, host.machine);
    if (!isForAll && action !== 'end_host') continue;
    if (condition !== undefined) {
      const text = `whether the play ends here depends on ${condition.unknown.subject}. It is assumed to go on`;
      play.walk.doubts.push({ at: task.at, text, host: host.entry.name });
      continue;
    }
    if (isForAll) play.hasEnded = action;
    else play.endedHosts.add(host);
  }
}

function runModule(task: AnsibleTask, scopes: readonly TaskScope[]): void {
  const { node } = task;
  const isOnce = runsOnce(scopes);
  const matters = mayMatter(task);
  const register = childText(node, 'register');
  const mayNotify = fromYaml(child(node, 'changed_when')) !== false;
  for (const outer of isOnce ? scopes.slice(0, 1) : scopes) {
    const hosts = (isOnce ? scopes : [outer]).map(({ host }) => host);
    let result: JinjaValue | undefined;
    const isFirstOfRole = outer.roleHosts?.has(outer.host) === false;
    const mayRun = matters(outer.host) || isFirstOfRole;
    for (const scope of mayRun ? withOwnSteps(() => iterationsOf(task, outer)) : []) {
      result = withOwnSteps(() => applyModule(task, scope, hosts));
      if (scope.condition === undefined) scope.roleHosts?.add(scope.host);
      const notifier = mayNotify ? scope.owners.findLast((each) => child(each, 'notify')) : undefined;
      for (const name of notifier ? withOwnSteps(() => renderedTextsAt(notifier, 'notify', scope)) : [])
        for (const host of hosts) host.notified.add(name.replace(/^\S+ : /, ''));
    }
    if (register !== undefined)
      for (const host of hosts)
        host.setFacts.set(register, result ?? new TaskResult(`the task result ${register}`));
  }
}

function runTasks(play: AnsiblePlay, list: YamlNode | undefined, outer: readonly TaskScope[]): void {
  for (const node of itemsOf(list)) {
    setPosition(node.at);
    countSteps(10 + outer.length);
    const task = parseTask(node);
    if (task === undefined || isNeverRun(node) || play.hasEnded) continue;
    const scopes = outer.filter(({ host }) => !play.endedHosts.has(host)).map((scope) => enter(scope, node));
    if (task.module === 'block') {
      runTasks(play, task.body, scopes);
      runTasks(play, child(node, 'always'), scopes);
    } else if (kindOfModule(task.module) === 'include') nested(() => runInclude(play, task, scopes));
    else if (task.module === 'meta') runMeta(play, task, scopes);
    else runModule(task, scopes);
  }
}

/** An entry of `vars_files` is a name or a list of alternatives. */
function variablesOfEntry(scope: TaskScope, entry: YamlNode): VariableLayer {
  const { walk } = scope;
  const { at } = entry;
  const names = flatten([resolve(fromYaml(entry), lookupFor(scope, at))]);
  if (names[0] instanceof Unknown) omitIncludedFile(walk, at, 'variables', names[0]);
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
    return variablesIn(walk, file, true);
  }
  return unreadVariables(walk, at, 'missing');
}

function withVariableFiles(scope: TaskScope, node: YamlNode): TaskScope {
  const variables = [...scope.variables];
  for (const entry of itemsOf(child(node, 'vars_files')))
    variables.push(variablesOfEntry({ ...scope, variables }, entry));
  return { ...scope, variables };
}

export function startPlay(
  walk: PlaybookWalk,
  names: string[],
  batch = names,
  node?: YamlNode,
): [AnsiblePlay, TaskScope[]] {
  const play: AnsiblePlay = {
    walk,
    handlers: new Map(),
    endedHosts: new Set(),
    roleHosts: new Map(),
    exportedImports: new Set(),
    defaults: [],
    variables: [],
  };
  const members = dictOf({
    ansible_play_hosts: names,
    ansible_play_hosts_all: names,
    ansible_play_batch: batch,
    play_hosts: batch,
  });
  const shared = {
    walk,
    roles: [],
    when: [],
    defaults: [merged(play.defaults)],
    variables: [members],
    taskVariables: [],
    parameters: [],
    owners: node === undefined ? [] : [node],
  };
  const scopes = batch.map((name) => ({ ...shared, host: hostNamed(walk, name) }));
  const gathers =
    attempt(() => isYes(fromYaml(child(node, 'gather_facts')) ?? true)) === true ||
    /\{\{/.test(childText(node, 'gather_facts') ?? '');
  for (const { host } of gathers ? scopes : []) gatherFacts(host, fromYaml(child(node, 'gather_subset')));
  return [play, scopes];
}

function runHandlers(play: AnsiblePlay, on: readonly TaskScope[]): void {
  const hosts = new Set(on.map(({ host }) => host));
  for (const [handler, scopes] of play.handlers) {
    const isNotified = (scope: TaskScope): boolean =>
      hosts.has(scope.host) &&
      scope.host.notified.size > 0 &&
      ['name', 'listen'].some((key) =>
        renderedTextsAt(handler, key, scope).some((name) => scope.host.notified.has(name)),
      );
    const notified = scopes.filter((scope) => withOwnSteps(() => isNotified(scope)));
    runTasks(play, handler, notified);
  }
  for (const { notified } of hosts) notified.clear();
}

export function runBatch(play: AnsiblePlay, node: YamlNode, started: readonly TaskScope[]): void {
  const scopes = started
    .map((scope) => withVariableFiles(scope, node))
    .map((scope) => ({ ...scope, variables: [...scope.variables, merged(play.variables)] }));
  const first = scopes[0]!;
  const entries = itemsOf(child(node, 'roles')).filter(roleNameOf);
  const roles = entries.flatMap((entry) => locateRole(first, roleNameOf(entry), entry.at) ?? []);
  for (const role of roles) exportRole(play, first, role);
  for (const role of roles)
    exportImports(play, roleFile(play.walk, role, 'tasks'), { ...first, roles: [role] });
  for (const key of ['pre_tasks', 'tasks', 'post_tasks']) exportImports(play, child(node, key), first);
  addHandlers(play, child(node, 'handlers'), scopes);
  for (const key of ['pre_tasks', 'tasks', 'post_tasks']) {
    if (key === 'tasks') runRoleEntries(play, entries, scopes);
    runTasks(play, child(node, key), scopes);
    runHandlers(play, scopes);
  }
}

/** For a project without a playbook. */
export function runRolesOnAllHosts(walk: PlaybookWalk, roles: readonly string[]): void {
  const [play, scopes] = startPlay(walk, walk.inventory.membersOf('all'));
  for (const role of roles) exportRole(play, scopes[0]!, role);
  for (const role of roles) runRole(play, role, scopes);
  runHandlers(play, scopes);
}

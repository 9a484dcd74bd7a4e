/** What the modules do to variables, groups and files. Other modules are taken to leave the nodes alone. */

import { basename, join, posix } from 'node:path';
import { memoizeText } from '../../util/memoize.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import { pathFrom } from '../../util/parsing/readFiles.ts';
import { child, toPlain } from '../../util/parsing/yamlTree.ts';
import { copyFile, readCommands } from './commands.ts';
import { configFilesOn } from './configFiles.ts';
import { kindOfModule } from './coverage.ts';
import { EDITS, type EditArguments, eitherOf } from './edits.ts';
import {
  type AnsibleHost,
  type AnsibleMachine,
  gatherFacts,
  type HostFile,
  hostNamed,
  omitFirewall,
  omitIncludedFile,
  omitTask,
  variablesIn,
} from './hosts.ts';
import { countLength, countSteps } from './jinja/limits.ts';
import {
  decideCondition,
  type RenderedLine,
  renderLines,
  type SourceFile,
  textOfLines,
} from './jinja/render.ts';
import {
  areEqual,
  attempt,
  type Dict,
  dictOf,
  isYes,
  type JinjaValue,
  LazyDict,
  OMITTED,
  placeholderFor,
  toText,
  Unknown,
  unsupported,
  withRegex,
} from './jinja/values.ts';
import { existingFile } from './packagedConfigs.ts';
import { ABOUT_REDIS } from './projectFiles.ts';
import {
  argumentOf,
  findFile,
  keywordOf,
  lookupFor,
  mayConcernRedis,
  openFile,
  type TaskScope,
} from './task.ts';
import type { AnsibleTask } from './taskSyntax.ts';
import { resolve, withoutPasswordPart } from './variables.ts';

const FIREWALL_MODULE = /^(?:ufw|firewalld|iptables)$/;
const ALWAYS_MATTERS =
  /^(?:template|copy|set_fact|include_vars|add_host|group_by|script|redis|file|assert|fail|setup|gather_facts)$/;
const CONFIG_TEXT =
  /redis|valkey|sentinel|replicaof|slaveof|requirepass|masterauth|appendonly|maxmemory|^port /im;

const splitLines = memoizeText((text) => text.split('\n'));

function argumentLines(task: AnsibleTask, scope: TaskScope, ...names: string[]): RenderedLine[] {
  const name = names.find((each) => task.args.has(each)) ?? names[0]!;
  const source = [task.args.get(name) ?? ''].flat().map(toText).join(' ');
  const { at } = child(task.body, name) ?? task.body;
  // The lines of a scalar that begins with `|` are those of the file.
  const isBlock = splitLines(scope.walk.project.files.textOf(at.file))[at.line - 1]?.[at.column - 1] === '|';
  const open = (included: string): SourceFile => openFile(scope, at, 'templates', included);
  const lines = renderLines(source, { ...at, line: at.line + 1, column: 1 }, lookupFor(scope, at), open, {
    keepsBackslashes: true,
  });
  return isBlock ? lines : lines.map((line) => ({ ...line, at }));
}

/** An unknown part of a path does not matter, as long as all tasks spell it alike. */
const pathOf = (task: AnsibleTask, scope: TaskScope, ...names: string[]): string =>
  posix.normalize(textOfLines(argumentLines(task, scope, ...names)).trim());

const linesOf = ({ file, text }: SourceFile): RenderedLine[] =>
  text.split('\n').map((each, index) => ({ text: each, at: { file, line: index + 1, column: 1 } }));

function store({ condition }: TaskScope, { files }: AnsibleMachine, path: string, file: HostFile): void {
  countSteps(file.lines.length / 10);
  countLength(textOfLines(file.lines).length);
  const old = files.get(path) ?? (file.isPackaged && existingFile(path, file.at));
  if (old === undefined) files.set(path, { ...file, condition });
  else if (condition === undefined) files.set(path, file);
  else if (condition.text === old.condition?.text || old.isPartial) files.set(path, { ...file, condition });
  else files.set(path, { ...old, lines: eitherOf(file.lines, old.lines, condition.unknown) });
}

function contentOf(task: AnsibleTask, scope: TaskScope, path: string): HostFile | undefined {
  if (task.args.has('content')) return { lines: argumentLines(task, scope, 'content'), at: task.at };
  const source = openFile(
    scope,
    task.at,
    task.module === 'copy' ? 'files' : 'templates',
    argumentOf(task, scope, 'src'),
  );
  const at = fileStart(source.file);
  if (!CONFIG_TEXT.test(`${path}\n${source.text}`)) return undefined;
  if (task.module === 'copy') return { lines: linesOf(source), at };
  if ([...task.args.keys()].some((name) => name.endsWith('_start_string')))
    throw new Unknown('other delimiters than those of Jinja');
  const options = {
    trimsBlocks: isYes(argumentOf(task, scope, 'trim_blocks') || true),
    stripsBlocks: isYes(argumentOf(task, scope, 'lstrip_blocks')),
  };
  const open = (name: string): SourceFile => openFile(scope, at, 'templates', name);
  return { lines: renderLines(source.text, at, lookupFor(scope, task.at), open, options), at };
}

function destinationOf(task: AnsibleTask, scope: TaskScope): string {
  const source = pathOf(task, scope, 'src');
  const dest = pathOf(task, scope, 'dest');
  const isFolder = dest.endsWith('/') || (source.endsWith('.conf') && posix.extname(dest) === '');
  return isFolder ? posix.join(dest, basename(source)) : dest;
}

function writeFile(task: AnsibleTask, scope: TaskScope, machine: AnsibleMachine): void {
  const { at } = task;
  const path = destinationOf(task, scope);
  if (machine.files.has(path) && !isYes(attempt(() => argumentOf(task, scope, 'force')) || true)) return;
  if (isYes(argumentOf(task, scope, 'remote_src'))) {
    const source = pathOf(task, scope, 'src');
    if (machine.files.has(source)) copyFile(machine, source, path);
    else overwriteFile(task, scope, machine);
    return;
  }
  const file = attempt(() => contentOf(task, scope, path));
  if (file === undefined) return;
  store(
    scope,
    machine,
    path,
    file instanceof Unknown ? { lines: [{ text: placeholderFor(file), at }], at } : file,
  );
  for (const product of ['redis', 'valkey']) {
    const written = attempt(() => toText(lookupFor(scope, at)(`${product}_version`)));
    const [version] = /\d+(?:\.\d+){1,2}/.exec(typeof written === 'string' ? written : '') ?? [];
    if (version !== undefined) machine.version = `${product}:${version}`;
  }
}

function editFile(task: AnsibleTask, scope: TaskScope, machine: AnsibleMachine): void {
  const { at } = task;
  const path = pathOf(task, scope, 'path', 'dest', 'name', 'destfile');
  if (!machine.files.has(path) && !ABOUT_REDIS.test(path)) return;
  const file = machine.files.get(path) ?? existingFile(path, at);
  const args: EditArguments = {
    at,
    text: (...names) => argumentOf(task, scope, ...names),
    lines: (...names) => argumentLines(task, scope, ...names),
  };
  const lines = attempt(() => {
    if (file.isPartial) return [...file.lines, ...args.lines('line', 'block', 'replace')];
    const edit = EDITS.get(task.module) ?? unsupported(`a module, ${task.module},`);
    const edited = edit(file.lines, args);
    const needsMatch = task.module === 'replace' || isYes(args.text('backrefs'));
    if (!file.isPackaged || !needsMatch) return edited;
    if (withRegex(args.text('regexp', 'regex'), 'm', (regex) => regex.test(textOfLines(file.lines))))
      return edited;
    // The real file may have a line that matches.
    const dependsOn = new Unknown("the lines of the package's config file");
    return [...edited, ...args.lines('line', 'replace').map((line) => ({ ...line, dependsOn }))];
  });
  store(scope, machine, path, {
    ...file,
    lines: lines instanceof Unknown ? [...file.lines, { text: placeholderFor(lines), at }] : lines,
  });
}

/** Under an unknown condition, a variable is unknown unless it keeps its value. */
function certainValue({ at }: AnsibleTask, scope: TaskScope, name: string, value: JinjaValue): JinjaValue {
  if (scope.condition === undefined || attempt(() => areEqual(lookupFor(scope, at)(name), value)) === true)
    return value;
  return new Unknown(scope.condition.unknown.subject, name);
}

function setFacts(task: AnsibleTask, scope: TaskScope, hosts: readonly AnsibleHost[]): void {
  const lookup = lookupFor(scope, task.at);
  const facts = [...task.args].map(([key, written]) => {
    const name = toText(resolve(key, lookup));
    let value = withoutPasswordPart(name, resolve(written, lookup), written);
    if (value instanceof Unknown) value = value.assignedTo(name);
    return [name, certainValue(task, scope, name, value)] as const;
  });
  for (const host of hosts) for (const [name, value] of facts) host.setFacts.set(name, value);
}

function includeVariables(task: AnsibleTask, scope: TaskScope, hosts: readonly AnsibleHost[]): void {
  const { walk, roles } = scope;
  const found = attempt(() => {
    if (!task.args.has('dir'))
      return [findFile(scope, task.at, 'vars', argumentOf(task, scope, 'file', '')) ?? []].flat();
    const folders = [...roles.flatMap((role) => [join(role, 'vars'), role]), walk.playbookFolder];
    return (
      folders
        .map((folder) => walk.project.files.filesAt(pathFrom(folder, argumentOf(task, scope, 'dir'))))
        .find(({ length }) => length > 0) ?? []
    );
  });
  if (found instanceof Unknown || found.length === 0) {
    const unknown = found instanceof Unknown ? found : undefined;
    if (mayConcernRedis(scope)) omitIncludedFile(walk, task.at, 'variables', unknown);
    return;
  }
  const name = argumentOf(task, scope, 'name');
  for (const file of found) {
    let layer = variablesIn(walk, file);
    if (name !== '') layer = dictOf({ [name]: layer instanceof Map ? layer : new LazyDict(layer.get) });
    if (layer instanceof Map)
      layer = new Map(
        [...(layer as Dict)].map(([key, value]) => [key, certainValue(task, scope, key, value)]),
      );
    for (const host of hosts) host.includedVariables.push(layer);
  }
}

function addToGroups(task: AnsibleTask, scope: TaskScope): void {
  if (scope.condition !== undefined) throw scope.condition.unknown;
  const name = argumentOf(task, scope, 'name', 'hostname', 'host') || scope.host.entry.name;
  const variables =
    task.module === 'add_host' ? (resolve(task.args, lookupFor(scope, task.at)) as Dict) : new Map();

  for (const key of ['name', 'groups']) variables.delete(key);
  for (const group of argumentOf(task, scope, 'key', 'groups', 'group').match(/[\w.-]+/g) ?? ['all'])
    scope.walk.inventory.add(name, group, variables, task.at);
  scope.walk.layersByHost.delete(name);
}

function commandLines(task: AnsibleTask, scope: TaskScope, machine: AnsibleMachine): readonly RenderedLine[] {
  if (/^redis/.test(task.module)) {
    const text = (...names: string[]): string => textOfLines(argumentLines(task, scope, ...names));
    if (text('command') === 'config' && text('name') === '') unsupported('arguments');
    const master =
      text('replica_mode', 'slave_mode') === 'master'
        ? 'no one'
        : `${text('master_host')} ${text('master_port')}`;
    const command =
      text('command') === 'config'
        ? `config set ${text('name')} "${text('value')}"`
        : `${text('command')}of ${master}`;
    return [
      {
        text: `redis-cli -h ${text('login_host') || 'localhost'} -p ${text('login_port') || 6379} ${command}`,
        at: task.at,
      },
    ];
  }
  const lines = argumentLines(task, scope, 'cmd', 'argv', 'command', '');
  const [, program = ''] = /^\s*(?:\S*\b(?:ba)?sh\s+(?<!\.sh\s+))?(\S+)/.exec(textOfLines(lines)) ?? [];
  if (task.module === 'script') return linesOf(openFile(scope, task.at, 'files', program));
  const script = [...machine.files].find(([path]) => posix.basename(path) === posix.basename(program));
  return [...lines, ...(script?.[1].lines ?? [])];
}

function changeService(task: AnsibleTask, scope: TaskScope, { services }: AnsibleMachine): void {
  const isMasked = task.args.has('masked') && isYes(argumentOf(task, scope, 'masked'));
  if (!isMasked && !task.args.has('state')) return;
  const isStarted = !isMasked && pathOf(task, scope, 'state') !== 'stopped';
  services.set(pathOf(task, scope, 'name', 'unit', 'service').replace(/\.service$/, ''), {
    isStarted,
    at: task.at,
  });
}

/** For modules such as `get_url` and `unarchive`, whose content is not read. */
function overwriteFile(task: AnsibleTask, scope: TaskScope, machine: AnsibleMachine): void {
  const dest = pathOf(task, scope, 'dest').replace(/\/$/, '');
  const url = task.args.has('url') ? pathOf(task, scope, 'url') : undefined;
  const mayReplace = (path: string): boolean =>
    [dest, posix.join(dest, basename(url ?? path))].includes(path);
  if (!configFilesOn(machine).some(({ path }) => mayReplace(path))) return;
  omitTask(
    scope.walk,
    task.at,
    `${task.module} may replace a config file, which is simulated as it was before`,
  );
}

/** A check whose result is unknown is assumed to pass. */
function noteFailure({ module, args, at }: AnsibleTask, scope: TaskScope): void {
  if (scope.condition !== undefined || attempt(() => isYes(keywordOf(scope, 'ignore_errors'))) === true)
    return;
  const isFalse = (each: JinjaValue | undefined): boolean =>
    attempt(() => decideCondition(toText(each), lookupFor(scope, at))) === false;
  if (module === 'assert' && ![args.get('that')].flat().some(isFalse)) return;
  const text =
    'this task fails, which ends the play on its host. The later tasks are simulated as if it passed';
  scope.walk.doubts.push({ at, text, host: scope.host.entry.name, stopsAnsible: true });
}

const TARGET_ARGUMENT =
  /^(?:|argv|chdir|cmd|deb|dest|destfile|name|package|path|pkg|repo|service|src|unit|url)$/;

export function recordRun(task: AnsibleTask, scope: TaskScope, machine: AnsibleMachine): void {
  const { module, at } = task;
  const kind = kindOfModule(module);
  if (kind === 'query') return;
  // Except for a command, one text only repeats the pairs in it.
  const names = [...task.args.keys()].filter((name) => name !== '' || /^(?:command|meta|other)$/.test(kind));
  const target = names
    .filter((name) => TARGET_ARGUMENT.test(name) && !(name === 'src' && /^(?:template|copy)$/.test(module)))
    .flatMap((name) => [task.args.get(name)!].flat())
    .map((each) =>
      attempt(() => textOfLines(argumentLines({ ...task, args: dictOf({ each }) }, scope, 'each'))),
    )
    .filter((text) => typeof text === 'string')
    .join(' ');
  let path = '';
  if (module === 'template' || module === 'copy') path = destinationOf(task, scope);
  else if (kind === 'file' || task.args.has('path'))
    path = pathOf(task, scope, 'path', 'dest', 'name', 'destfile').replace(/(?<=.)\/$/, '');
  const isAlwaysKept = module === 'file' || /^(?:command|meta|include|include_vars)$/.test(kind);
  if (!isAlwaysKept && !ABOUT_REDIS.test(target + path) && !machine.files.has(path)) return;
  const lookup = lookupFor(scope, at);
  const rendered = names.map((name) => [name, resolve(task.args.get(name)!, lookup)] as const);
  const args = new Map(rendered.filter(([, value]) => value !== OMITTED));
  const { owners, condition, isHandler = false } = scope;
  const run = { task, kind, machine, args, path, owners, isHandler };
  scope.walk.runs.push({ ...run, target: target || path, condition: condition?.text ?? '' });
}

function apply(task: AnsibleTask, scope: TaskScope, hosts: readonly AnsibleHost[]): JinjaValue | undefined {
  const { module, at } = task;
  const { walk, condition } = scope;
  const delegate = keywordOf(scope, 'delegate_to');
  const target = delegate ? hostNamed(walk, toText(delegate)) : scope.host;
  const { machine } = target;
  const factHosts = isYes(keywordOf(scope, 'delegate_facts')) ? [target] : hosts;
  if (module === 'template' || module === 'copy') writeFile(task, scope, machine);
  else if (EDITS.has(module) || /^(?:ini_file|patch|assemble)$/.test(module)) editFile(task, scope, machine);
  else if (module === 'set_fact') setFacts(task, scope, factHosts);
  else if (module === 'setup' || module === 'gather_facts')
    for (const host of factHosts) gatherFacts(host, task.args.get('gather_subset'));
  else if (module === 'assert' || module === 'fail') noteFailure(task, scope);
  else if (module === 'include_vars') includeVariables(task, scope, hosts);
  else if (module === 'add_host' || module === 'group_by') addToGroups(task, scope);
  else if (module === 'file' && task.args.get('state') === 'absent' && condition === undefined)
    machine.files.delete(pathOf(task, scope, 'path', 'dest', 'name'));
  else if (kindOfModule(module) === 'service') changeService(task, scope, machine);
  else if (kindOfModule(module) === 'command' || /^(?:redis|\w+_container)$/.test(module))
    readCommands(
      walk,
      machine,
      commandLines(task, scope, machine).map((line) => ({
        ...line,
        dependsOn: line.dependsOn ?? condition?.unknown,
      })),
    );
  else if (module !== 'fetch' && module !== 'file' && task.args.has('dest'))
    overwriteFile(task, scope, machine);
  if (
    /^(?:docker|podman)_(?:container|compose|compose_v2|stack|swarm_service)$/.test(module) &&
    mayConcernRedis(scope)
  )
    omitTask(
      walk,
      at,
      'the networks, ports and volumes of containers are not read. The nodes are simulated directly on their hosts',
    );
  if (FIREWALL_MODULE.test(module)) omitFirewall(walk, machine, at);
  recordRun(task, scope, machine);
  // On a new host, a task that writes a file changes it.
  if ((module === 'template' || module === 'copy') && condition === undefined)
    return new LazyDict((key) => (key === 'changed' ? true : new Unknown('the result of a task')));
  return undefined;
}

/** False of most tasks of a large project, whose conditions then need no evaluation. */
export function mayMatter({ module, node }: AnsibleTask): (host: AnsibleHost) => boolean {
  if (ALWAYS_MATTERS.test(module) || FIREWALL_MODULE.test(module)) return () => true;
  const mayNameRedis = /\{\{|redis|valkey|sentinel/i.test(JSON.stringify(toPlain(node)));
  return ({ machine }) => mayNameRedis || machine.files.size > 0;
}

/** `hosts` get the variables that the task sets. Returns what is known of its result. */
export function applyModule(
  task: AnsibleTask,
  scope: TaskScope,
  hosts: readonly AnsibleHost[],
): JinjaValue | undefined {
  const isGiven = (value: JinjaValue): boolean =>
    typeof value !== 'string' ||
    !value.includes('omit') ||
    resolve(value, lookupFor(scope, task.at)) !== OMITTED;
  const args = new Map([...task.args].filter(([, value]) => isGiven(value)));
  const result = attempt(() => apply({ ...task, args }, scope, hosts));
  if (!(result instanceof Unknown)) return result;
  if (mayConcernRedis(scope)) omitTask(scope.walk, task.at, `this task depends on ${result.subject}`);
  return undefined;
}

/** Finds what may keep a node from running with the config that was rendered for it. */

import { posix } from 'node:path';
import { parseServerName } from '../../domain/deployment/versions/serverVersion.ts';
import { type HostConfigFile, linesNamed, wordsOf } from './configFiles.ts';
import type { Doubt, TaskRun } from './hosts.ts';
import { textOfLines } from './jinja/render.ts';
import { attempt, dictOf, isYes, type JinjaValue, toText } from './jinja/values.ts';
import { isDebianPath, isPackagedPath } from './packagedConfigs.ts';

const [READ, WRITE, ENTER] = [4, 2, 1];
const PACKAGE =
  /(?<=^|[\s,'@])((redis|valkey)\d*(?:-server|-sentinel)?)(?:$|(?=[\s,'])|(?:[=:]|-(?=[\d\uE000]))([^\s,']+))/g;
const SERVICE_FILE =
  /\/(?:systemd|init\.d|init|supervisor[^/]*|default|sysconfig)\/.*(?:redis|valkey|sentinel)/;

const CHANGES_ACCESS = /\b(?:chattr|chmod|chown(?! +(?:-\w+ +)?(?:redis|valkey))|ln|rm|setfacl) /;

/** Empty if the task has none of the arguments, and `?` for an unknown value. */
export function textIn({ args }: TaskRun, ...names: string[]): string {
  const text = attempt(() => toText(args.get(names.find((name) => args.has(name))!) ?? ''));
  return typeof text === 'string' ? text : '?';
}

/** The absolute paths in a command. */
export function pathsIn({ kind, target }: TaskRun): string[] {
  const paths = kind === 'command' ? (target.match(/\/[^\s"';]*/g) ?? []) : [];
  return paths.map((path) => path.replace(/\/\*?$/, ''));
}

/** A lone `chmod` or `chown` that is sure to run does what the module `file` does. Any other run stays as it is. */
export function asFileRuns(run: TaskRun): TaskRun[] {
  const [, program, recursion, value] =
    /^(chmod|chown) +(-R +)?(\w[\w:,=+-]*)(?: +\/[\w./-]+)+\s*$/.exec(run.target) ?? [];
  const isCertain =
    run.condition === '' && !run.isHandler && !run.args.has('creates') && !run.args.has('removes');
  if (value === undefined || run.kind !== 'command' || !isCertain) return [run];
  const [owner = '', group = ''] = value.split(':');
  const args = dictOf(program === 'chmod' ? { mode: value } : { owner, group });
  args.set('recurse', recursion !== undefined);
  const task = { ...run.task, module: 'file' };
  return pathsIn(run).map((path) => ({ ...run, task, kind: 'file', args, path, target: path }));
}

/** `version` is null for a pin that names none. */
export function packagesOf(run: TaskRun): { name: string; version?: string | null }[] {
  if (run.kind !== 'package') return [];
  return [...run.target.matchAll(PACKAGE)].map(([, name, product, pin]) => {
    if (pin === undefined) return { name: name! };
    const version = `${product}:${/^(?:\d+:)?(\d+(?:\.\d+){1,2})/.exec(pin)?.[1]}`;
    return { name: name!, version: /\d$/.test(version) && parseServerName(version) ? version : null };
  });
}

const isRemoval = (run: TaskRun): boolean => /^(?:absent|removed|stopped|\?)$/.test(textIn(run, 'state'));

export const pinnedVersionOf = (runs: readonly TaskRun[]): string | undefined =>
  runs.flatMap(packagesOf).findLast(({ version }) => version)?.version ?? undefined;

/** Sentinel replaces its file with another from the same folder. */
export function accessNeededBy({ kind, path, paths, allLines }: HostConfigFile): Map<string, number> {
  const needs = new Map(paths.map((each) => [each, READ]));
  const [dir] = linesNamed(allLines, 'dir').slice(-1);
  if (kind === 'sentinel') needs.set(path, READ | WRITE).set(posix.dirname(path), WRITE | ENTER);
  else if (dir !== undefined)
    needs.set(posix.join(wordsOf(dir)[1] ?? '', '.').replace(/\/$/, ''), WRITE | ENTER);
  return needs;
}

/** The permissions of `u`, `g` or `o` after a `mode`. None if that is not understood. */
function permissionsAfter(old: number, mode: JinjaValue | undefined, who: string): number {
  if (mode === undefined || mode === null || mode === '') return old;
  // The owner of a file in a checkout can read and write it. The rest depends on the umask.
  if (mode === 'preserve') return who === 'u' ? READ | WRITE : 0;
  const number =
    typeof mode === 'string' && /^(?:0o)?[0-7]+$/.test(mode)
      ? Number.parseInt(mode.replace('o', ''), 8)
      : mode;
  if (typeof number === 'number') return (number >> (3 * 'ogu'.indexOf(who))) & 7;
  let result = old;
  for (const clause of typeof mode === 'string' ? mode.split(',') : ['']) {
    const [, users, sign, letters] = /^([ugoa]*)([-+=])([rwxXst]*)$/.exec(clause) ?? [];
    if (users === undefined) return 0;
    if (users !== '' && !users.includes('a') && !users.includes(who)) continue;
    const bits = [/x/i, /w/, /r/].reduce(
      (sum, letter, index) => sum + (letter.test(letters!) ? 1 << index : 0),
      0,
    );
    if (sign === '-') result &= ~bits;
    else result = sign === '+' ? result | bits : bits;
  }
  return result;
}

/** The node runs as the user of its unit, or else as that of the packages. What no task sets is assumed to suit it. */
function accessDoubts(config: HostConfigFile, runs: readonly TaskRun[]): Doubt[] {
  const unit = [...config.machine.files]
    .map(([path, { lines }]) => (/\/systemd\//.test(path) ? textOfLines(lines) : ''))
    .find((text) => text.includes('ExecStart') && text.includes(config.path));
  const user = unit && /^User=(.*)/m.exec(unit)?.[1]?.trim();
  if (user === 'root' || (unit !== undefined && user === undefined && !unit.includes('ExecStart=\n')))
    return [];
  const isOwn = (name: string): boolean => (user ? name === user : /^(?:redis|valkey)$/.test(name));
  return [...accessNeededBy(config)].flatMap(([path, needed]) => {
    const setting = runs.filter(
      (run) =>
        run.kind === 'file' &&
        (run.path === path || (path.startsWith(`${run.path}/`) && isYes(textIn(run, 'recurse')))),
    );
    const last = (name: string): TaskRun | undefined => setting.findLast((run) => textIn(run, name) !== '');
    // A new file belongs to root, unless a command hands it over.
    const isNew =
      path === config.path &&
      user &&
      !isPackagedPath(path) &&
      !runs.some(({ target }) => /\bchown /.test(target));
    const isOwnBy = (name: string): boolean => (last(name) ? isOwn(textIn(last(name)!, name)) : !isNew);
    const who = ['u', 'g', 'o'][[isOwnBy('owner'), isOwnBy('group'), true].indexOf(true)]!;
    const initial = permissionsAfter(0, isPackagedPath(path) ? 0o640 : 0o755, who);
    const granted = setting.reduce((old, { args }) => permissionsAfter(old, args.get('mode'), who), initial);
    if ((granted & needed) === needed) return [];
    const subject =
      needed & ENTER ? 'write to this folder' : `${needed & WRITE ? 'write' : 'read'} this config file`;
    const text = `the owner and mode may leave ${config.kind} unable to ${subject}. It is assumed to be able to`;
    return { at: (last('owner') ?? last('mode'))?.task.at ?? config.at, text };
  });
}

/** Null if the task, which comes after the config is written, leaves the node able to run. */
function laterDoubt(run: TaskRun, config: HostConfigFile): string | null {
  const { paths, kind } = config;
  const needed = [...accessNeededBy(config).keys()];
  const isAbove = (path: string): boolean => needed.some((each) => `${each}/`.startsWith(`${path}/`));
  if (
    run.task.module === 'file' &&
    isAbove(run.path) &&
    /^(?:absent|link|hard|\?)$/.test(textIn(run, 'state'))
  )
    return 'this task may replace or remove a config file or folder, which is simulated as it was before';
  if (pathsIn(run).some(isAbove) && CHANGES_ACCESS.test(run.target))
    return `this command may keep ${kind} from using its config file or folder`;
  const isEdit = /^(?:ini_file|patch|assemble)$/.test(run.task.module) || run.args.has('dest');
  const isRemoved = isRemoval(run) && !/^(?:cron|pip|gem|npm)$/.test(run.task.module);
  if (run.kind === 'other' && !isEdit && (paths.includes(run.path) || isRemoved))
    return 'the effect of this module on the files or the service of Redis is unknown';
  return null;
}

/** `runs` are those that reach Redis on the host of the config. */
export function installationDoubts(config: HostConfigFile, runs: readonly TaskRun[]): Doubt[] {
  const { path, paths, kind, machine } = config;
  const doubts = accessDoubts(config, runs);
  const add = (run: TaskRun | undefined, text: string | null): void => {
    if (run !== undefined && text !== null) doubts.push({ at: run.task.at, text });
  };
  const writes = runs.filter(
    (run) => run.kind === 'file' && run.task.module !== 'file' && paths.includes(run.path),
  );
  const first = writes.find((run) => run.path === path);
  for (const run of runs.slice(runs.indexOf(writes.at(-1)!) + 1)) add(run, laterDoubt(run, config));
  add(
    writes.find(({ isHandler }) => isHandler),
    'this handler writes a config file, and runs only after a change. It is assumed to run',
  );

  const packages = runs.filter((run) =>
    packagesOf(run).some(({ name }) => kind === 'sentinel' || !name.endsWith('sentinel')),
  );
  const isInstalled = packages.some((run) => !isRemoval(run));
  // A drop-in that only sets limits leaves the command of the package's service as it is.
  const hasOwnService = [...machine.files].some(
    ([each, { lines }]) =>
      SERVICE_FILE.test(each) && (!/\.service\.d\//.test(each) || /ExecStart=/.test(textOfLines(lines))),
  );
  if (!hasOwnService && packages.length > 0 && isRemoval(packages.at(-1)!))
    add(packages.at(-1), `this task may remove the package of ${kind}. It is assumed to be installed`);
  const isOtherPin = ({ version }: { version?: string | null }): boolean =>
    version !== undefined && version !== pinnedVersionOf(runs);
  add(
    packages.find((run) => packagesOf(run).some(isOtherPin)),
    'the version of this package is not simulated',
  );
  const isRemovedFirst = runs.some(
    (run) => run.task.module === 'file' && run.path === path && isRemoval(run),
  );
  const mayKeep =
    first !== undefined &&
    writes.every(
      (run) =>
        run.path !== path ||
        !/^(?:template|copy)$/.test(run.task.module) ||
        !isYes(textIn(run, 'force') || true),
    );
  if (
    mayKeep &&
    first.args.has('force') &&
    isPackagedPath(path) &&
    !isRemovedFirst &&
    (isInstalled || !hasOwnService)
  )
    add(first, "force: false keeps the file that a package has installed. The task's own text is simulated");
  const isNamed = runs.some(
    (run) =>
      !writes.includes(run) && (run.target.includes('@') || (run.path !== path && run.target.includes(path))),
  );
  const isRead = packages.some(({ task }) => task.module === 'apt') ? isDebianPath : isPackagedPath;
  if (isInstalled && !hasOwnService && !isNamed && !paths.some(isRead))
    add(first, "the package's service does not read a config file at this path. It is assumed to");

  const isOwn = (run: TaskRun): boolean => /sentinel/i.test(run.target) === (kind === 'sentinel');
  const command = runs.findLast(
    (run) => isOwn(run) && run.kind === 'command' && /\bsystemctl .*mask /.test(run.target),
  );
  if (command !== undefined && !/ unmask /.test(command.target))
    add(command, `this command masks the service of ${kind}. It is assumed to run`);
  const switches = runs.filter(
    (run) =>
      isOwn(run) &&
      (run.kind === 'service' ? run.args.has('enabled') : /\bsystemctl +(?:en|dis)able /.test(run.target)),
  );
  const isOn = (run: TaskRun): boolean => isYes(textIn(run, 'enabled')) || / enable /.test(run.target);
  const isStopped = (run: TaskRun): boolean =>
    /--now/.test(run.target) ||
    machine.services.get(run.target.replace(/\.service$/, ''))?.isStarted === false;
  const lastOfEach = [...new Map(switches.map((run) => [run.target, run])).values()];
  if (!lastOfEach.some(isOn))
    add(
      lastOfEach.find((run) => !isStopped(run)),
      `the service of ${kind} is not enabled, and may not start after a reboot. It is assumed to`,
    );
  return doubts;
}

/** The table of built-in commands, and those that direct a script. */

import { readOptions } from '../common/optionTable.ts';
import { Jump, refuse, ShellCommandError, ShellError } from '../common/shellErrors.ts';
import { FILE_CAUSE } from '../common/unknownText.ts';
import { execResult } from '../execResult.ts';
import { test } from './conditions.ts';
import { declare, set, shift, shopt, unset } from './declarations.ts';
import { findFile, runMissing } from './externalCommands.ts';
import { echo, printf } from './printing.ts';
import { getopts, mapfile, read } from './reading.ts';
import type { Builtin, Shell } from './shell.ts';
import { arrayOf, elementsOf, restoreVariable, saveVariable } from './shellState.ts';
import { kill, trap } from './signalCommands.ts';
import { calculate } from './variables.ts';

const exit: Builtin = ([word], { state, isBash, dialect, statusBeforeTrap }, name) => {
  if (name === 'return' && isBash && state.hidden === null && elementsOf(state, 'BASH_SOURCE').size < 2)
    throw new ShellCommandError("can only `return' from a function or sourced script", 2);
  const isValid = word === undefined || (isBash ? /^\s*-?\d+$/ : /^\s*\d+$/).test(word);
  if (!isValid && !isBash) throw new ShellError(`${name}: Illegal number`);
  const status = isValid ? Number(word ?? (name === 'exit' ? statusBeforeTrap : null) ?? state.status) : 2;
  throw new Jump(
    name as 'exit',
    name === 'return' && dialect === 'dash' ? status : status & 255,
    name === 'exit',
  );
};

const leaveLoop: Builtin = ([count = '1'], { state }, name) => {
  if (!/^[1-9]\d*$/.test(count)) refuse(`${name} without a valid count`);
  if (state.loops === 0) return 0;
  throw new Jump(name as 'break', Math.min(Number(count), state.loops));
};

const exec: Builtin = async (args, shell) => {
  const [name, ...words] = readOptions('exec', args, shell.isBash).rest;
  shell.keepsRedirections = name === undefined;
  if (name === undefined) return 0;
  if (!shell.isSubshell) shell.process.isReplaced = true;
  const onExit = shell.traps.get('EXIT');
  shell.traps.clear();
  const status = await shell.runCommand(name, words, true, '');
  if (onExit && !shell.isBash && (status === 126 || status === 127))
    refuse('an EXIT trap with an exec that may have failed');
  throw new Jump('exit', status);
};

const source: Builtin = async ([file = '', ...args], shell, name) => {
  const {
    state,
    process: { fs },
  } = shell;
  const path = file.includes('/')
    ? file
    : ((await findFile(shell, file)) ??
      (shell.dialect === 'ash'
        ? refuse('. without a folder, for which the builds of ash differ')
        : shell.isBash
          ? file
          : null));
  const text = path === null ? null : await fs.readFile(fs.resolvePath(state.cwd, path)).catch(() => null);
  if (text === null && file === '/etc/os-release' && shell.process.host.skipsCommands)
    refuse(FILE_CAUSE + file);
  if (text === null) {
    const result = await runMissing(shell, file, [name, file, ...args]);
    if (result !== null) return result;
    if (shell.isBash) return execResult('', 1, `bash: ${file}: No such file or directory\n`);
    throw new ShellError(`${file}: No such file or directory`);
  }
  const own = new Map<string, string[]>();
  if (shell.isBash)
    own.set('BASH_SOURCE', [file, ...(state.arrays.get('BASH_SOURCE')?.elements.values() ?? [''])]);
  if (args.length > 0 && shell.dialect !== 'dash') own.set('@', args);
  const saved = [...own.keys()].map((each) => [each, saveVariable(state, each)] as const);
  for (const [each, values] of own) state.arrays.set(each, arrayOf(values));
  try {
    return await shell.evaluate(text);
  } catch (jump) {
    if (jump instanceof Jump && jump.kind === 'return') return jump.value;
    throw jump;
  } finally {
    for (const each of saved) restoreVariable(state, ...each);
  }
};

const cd: Builtin = async (args, { state, dialect, isBash, process: { fs } }) => {
  const {
    values,
    rest: [word = state.env.get('HOME') ?? '', further],
  } = readOptions('cd', args);
  if (further !== undefined && isBash) throw new ShellCommandError('too many arguments');
  const path = fs.resolvePath(
    state.cwd,
    word === '-' ? (state.env.get('OLDPWD') ?? refuse('cd - before any cd')) : word,
  );
  if (!(await fs.stat(path).catch(() => null))?.isDirectory)
    throw new ShellCommandError(
      `${word}: No such file or directory`,
      dialect === 'dash' || dialect === 'ash' ? 2 : 1,
    );
  state.env.set('OLDPWD', state.cwd);
  state.cwd = values.has('P') ? await fs.realpath(path) : path;
  state.env.set('PWD', state.cwd);
  return execResult(word === '-' ? `${path}\n` : '');
};

const pushOrPop: Builtin = async (args, shell, name) => {
  const { state } = shell;
  if (args.length !== Number(name === 'pushd') || /^[-+]/.test(args[0] ?? '')) refuse(`this form of ${name}`);
  const below = [...elementsOf(state, 'DIRSTACK').values()].slice(1);
  const [folder, ...rest] = name === 'pushd' ? [...args, state.cwd, ...below] : below;
  if (folder === undefined) throw new ShellCommandError('directory stack empty');
  await cd([folder], shell, name);
  state.arrays.set('DIRSTACK', arrayOf([state.cwd, ...rest]));
  return execResult(`${[state.cwd, ...rest].join(' ')}\n`);
};

/** `command`, `type`, `hash` and `which`. */
const lookUp: Builtin = async (args, shell, name) => {
  const { process, state } = shell;
  const { values, rest } = readOptions(name, args, shell.isBash);
  if (name === 'command' && !values.has('v'))
    return rest.length === 0 ? 0 : shell.runCommand(rest[0]!, rest.slice(1), true, '');
  const onlyFiles = name === 'which' || values.has('P');
  const lines: string[] = [];
  for (const word of rest) {
    const kind = onlyFiles
      ? null
      : (state.functions.has(word) && 'function') || (builtinOf(shell, word) && 'builtin');
    const isTool = process.host.hasAnyProgram || process.hasCommand(word.replace(/^\/.*bin\//, ''));
    const path = kind
      ? word
      : isTool
        ? process.fs.resolvePath('/usr/bin', word)
        : await findFile(shell, word);
    if (
      name === 'type' &&
      values.size === 0 &&
      (path === null ? !shell.isBash : kind === 'function') &&
      !process.streams[1]?.isDiscarded
    )
      refuse('the output of type');
    if (path === null) continue;
    if (values.has('t')) lines.push(kind || 'file');
    else lines.push(name === 'type' && !onlyFiles ? `${word} is ${kind ? `a shell ${kind}` : path}` : path);
  }
  const failure = shell.isBash || onlyFiles || name === 'hash' ? 1 : 127;
  return execResult(
    name === 'hash' ? '' : lines.map((line) => `${line}\n`).join(''),
    lines.length < rest.length ? failure : 0,
  );
};

const umask: Builtin = ([mask], { state }) => {
  if (mask === undefined) return execResult(`${state.umask}\n`);
  state.umask = /^[0-7]+$/.test(mask) ? mask.padStart(4, '0') : refuse('a symbolic umask');
  return 0;
};

const wait: Builtin = (args, { process, dialect }) => {
  if (readOptions('wait', args, dialect !== 'dash').rest.some((word) => word.startsWith('%')))
    refuse('wait with a job number');
  return process.host.wait(process, args);
};

const jobs: Builtin = async (args, { process, isSubshell, dialect }) => {
  if (!readOptions('jobs', args).values.has('p') && process.use.isPiped) refuse('the output of jobs');
  let stdout = '';
  for (const pid of isSubshell && dialect === 'dash' ? [] : process.jobs)
    if (await process.host.signal(process, 'EXIT', pid)) stdout += `${pid}\n`;
  return execResult(stdout);
};

const refused: Builtin = (_, __, name) => refuse(name);

const IN_DASH = new Map(
  Object.entries<Builtin>({
    ':': () => 0,
    true: () => 0,
    false: () => 1,
    '.': source,
    '[': test,
    alias: (_, { dialect, state }) =>
      dialect === 'bash' && !state.options.has('expand_aliases') ? 0 : refuse('alias'),
    break: leaveLoop,
    cd,
    command: lookUp,
    continue: leaveLoop,
    echo,
    eval: (args, shell) => shell.evaluate(args.join(' ')),
    exec,
    exit,
    export: declare,
    fg: (args, { process, state }) => {
      if (!state.options.has('monitor')) throw new ShellCommandError('no job control');
      const pid = process.jobs.at(Number(args[0]?.replace('%', '') ?? 0) - 1) ?? refuse('this form of fg');
      return process.host.wait(process, [String(pid)]);
    },
    getopts,
    hash: lookUp,
    jobs,
    kill,
    local: declare,
    printf,
    pwd: async (args, { state: { cwd }, process }) =>
      execResult(`${readOptions('cd', args).values.has('P') ? await process.fs.realpath(cwd) : cwd}\n`),
    read,
    readonly: declare,
    return: exit,
    set,
    shift,
    test,
    times: refused,
    trap,
    type: lookUp,
    umask,
    unset,
    wait,
    which: lookUp,
  }),
);
const IN_ASH = new Map<string, Builtin>([
  ...IN_DASH,
  ['source', source],
  ['[[', test],
  ['let', (args, shell) => Number(!args.map((text) => calculate(shell, text)).at(-1))],
]);
const IN_BASH = new Map([
  ...IN_ASH,
  ...Object.entries<Builtin>({
    builtin: ([name = ':', ...args], shell) => shell.runCommand(name, args, true, ''),
    caller: refused,
    compgen: refused,
    declare,
    dirs: refused,
    disown: () => 0,
    mapfile,
    popd: pushOrPop,
    pushd: pushOrPop,
    readarray: mapfile,
    shopt,
    typeset: declare,
  }),
]);

export function builtinOf({ isBash, dialect }: Shell, name: string): Builtin | undefined {
  return (isBash ? IN_BASH : dialect === 'ash' ? IN_ASH : IN_DASH).get(name);
}

export const isBashBuiltin = (name: string): boolean => IN_BASH.has(name);

/** In `sh`, an error of these ends the script, and the assignments before them stay. */
export function isSpecialBuiltin(shell: Shell, name: string): boolean {
  const special =
    /^(?:[:.]|break|continue|eval|exec|exit|export|local|readonly|return|set|shift|source|trap|unset)$/;
  return !shell.isBash && special.test(name) && builtinOf(shell, name) !== undefined;
}

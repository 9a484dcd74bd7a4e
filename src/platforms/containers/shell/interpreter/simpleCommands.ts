/** Assignments, and calls of functions, built-in commands and programs. */

import { baseName, PROGRAM_NAMES } from '../../programs.ts';
import {
  Jump,
  NotSimulated,
  refuse,
  requireKnown,
  ShellCommandError,
  ShellError,
} from '../common/shellErrors.ts';
import { writeTo } from '../common/streams.ts';
import type { ExecResult } from '../execResult.ts';
import { execResult } from '../execResult.ts';
import { builtinOf, isSpecialBuiltin } from './builtins.ts';
import { expandText, expandWords } from './expansion.ts';
import { runExternal } from './externalCommands.ts';
import { hasOwnNode } from './interpreter.ts';
import type { Shell } from './shell.ts';
import {
  addAttributes,
  arrayOf,
  elementsOf,
  hasAttribute,
  restoreVariable,
  saveVariable,
  targetOf,
} from './shellState.ts';
import { reportUnknown, skipCommand } from './skippedCommands.ts';
import type { Assignment, CommandNode, ShellWord, SyntaxNode } from './syntax.ts';
import { checkWritable, keyOf, setElements, setVariable } from './variables.ts';

type SimpleCommand = Extract<CommandNode, { type: 'SimpleCommand' }>;

/** These work on words that are not known, as do scripts and wrappers. */
const PASSES_WORDS_ON =
  /^(?:echo|:|true|exec|command|set|export|local|readonly|declare|typeset|logger)$|\.sh$/;
const isSubstitution = ({ type }: SyntaxNode): boolean => type === 'CommandSubstitution';
const READS_INPUT = /^(?:read|mapfile|readarray)$/;

/** Returns the function that assigns the array, because `local` must run between the two steps. */
async function expandArray(
  shell: Shell,
  { name: given, elements, appends }: Assignment,
): Promise<() => void> {
  const items: [index: string | null, value: string][] = [];
  for (const { index, value } of elements!) {
    if (index !== null) items.push([await expandText(shell, index.word), await expandText(shell, value)]);
    else for (const text of await expandWords(shell, [value])) items.push([null, text]);
  }
  return () => {
    const name = targetOf(shell.state, given);
    const array = new Map(appends ? elementsOf(shell.state, name) : []);
    let key = [...array.keys()].at(-1) ?? '-1';
    for (const [index, value] of items) {
      if (index === null && hasAttribute(shell.state, name, 'A')) refuse('an associative array without keys');
      key = index === null ? String(Number(key) + 1) : keyOf(shell, name, index);
      array.set(key, value);
    }
    setElements(shell, name, array);
  };
}

async function assign(shell: Shell, assignment: Assignment): Promise<void> {
  const { name, index, value, appends, elements } = assignment;
  checkWritable(shell, name);
  if (elements !== null) return (await expandArray(shell, assignment))();
  const text = await expandText(shell, value);
  setVariable(shell, [name, index ? await expandText(shell, index.word) : undefined], text, appends);
}

/** The words of a command such as `local`, whose assignments are not split. */
async function expandDeclaration(
  shell: Shell,
  { words }: SimpleCommand,
  arrays: (() => void)[],
): Promise<string[]> {
  const texts: string[] = [];
  for (const word of words) {
    if (!('name' in word)) texts.push(...(await expandWords(shell, [word])));
    else if (word.index !== null) refuse('the declaration of one element');
    else if (word.elements === null)
      texts.push(`${word.name}${word.appends ? '+' : ''}=${await expandText(shell, word.value)}`);
    else {
      arrays.push(await expandArray(shell, word));
      texts.push(word.name);
    }
  }
  return texts;
}

export async function runSimple(
  shell: Shell,
  command: SimpleCommand,
  redirect: () => Promise<void>,
): Promise<number> {
  const { state, process } = shell;
  const { assignments, words, redirections } = command;
  const arrays: (() => void)[] = [];
  shell.substitutionStatus = 0;
  const [name, ...args] = await (words.every((word): word is ShellWord => !('name' in word))
    ? expandWords(shell, words)
    : expandDeclaration(shell, command, arrays));
  const isSpecial = name !== undefined && isSpecialBuiltin(shell, name);
  const saved =
    name === undefined || isSpecial
      ? []
      : assignments.map((each) => [each.name, saveVariable(state, each.name)] as const);
  try {
    for (const assignment of assignments) {
      await assign(shell, assignment);
      if (saved.length > 0 || name === 'exec') addAttributes(state, assignment.name, 'x');
    }
    if (name !== undefined && state.options.has('xtrace')) {
      if (process.streams[2]?.isSubstitution) refuse('a trace of set -x in a command substitution');
      await writeTo(process.streams[2], `+ ${[name, ...args].join(' ')}\n`);
    }
    if (redirections.length > 0) await redirect();
    if (name === undefined && process.unknownStatus !== null && !hasOwnNode(command, isSubstitution))
      process.unknownStatus = null;
    if (name === undefined) return shell.substitutionStatus;
    if (name !== 'exit' && name !== 'return') process.unknownStatus = null;
    if (
      command === shell.lastCommand &&
      shell.traps.size === 0 &&
      !state.functions.has(name) &&
      !/^(?:eval|source|\.)$/.test(name)
    )
      process.isReplaced = true;
    state.groupStdin = process.streams[0]?.text ?? '';
    const status = await shell.runCommand(name, args, false, state.groupStdin);
    if (status === 0) for (const assignArray of arrays) assignArray();
    return status;
  } catch (error) {
    if (!isSpecial || !(error instanceof ShellCommandError)) throw error;
    await writeTo(process.streams[2], `sh: ${error.message}\n`);
    throw new Jump('exit', error.status);
  } finally {
    for (const each of saved) restoreVariable(state, ...each);
  }
}

async function callFunction(shell: Shell, name: string, args: readonly string[]): Promise<number> {
  const { state, traps } = shell;
  const { hidden, loops } = state;
  const errorTrap = state.options.has('errtrace') ? undefined : traps.get('ERR');
  if (errorTrap !== undefined) traps.delete('ERR');
  state.hidden = new Map(['@', 'FUNCNAME'].map((each) => [each, saveVariable(state, each)]));
  state.loops = 0;
  state.arrays.set('@', arrayOf(args));
  if (shell.dialect !== 'dash')
    state.arrays.set(
      'FUNCNAME',
      arrayOf([name, ...(state.arrays.get('FUNCNAME')?.elements.values() ?? ['main'])]),
    );
  try {
    const body = state.functions.get(name)!;
    const status = await shell.executeCommand(body);
    if (
      status !== 0 &&
      shell.isBash &&
      body.type === 'Subshell' &&
      state.options.has('errexit') &&
      !state.inCondition
    )
      throw new Jump('exit', status);
    return status;
  } catch (jump) {
    if (jump instanceof Jump && jump.kind === 'return') return jump.value;
    throw jump;
  } finally {
    for (const each of state.hidden) restoreVariable(state, ...each);
    Object.assign(state, { hidden, loops });
    if (errorTrap !== undefined && !traps.has('ERR')) traps.set('ERR', errorTrap);
  }
}

export async function runNamed(
  shell: Shell,
  name: string,
  args: readonly string[],
  skipsFunctions: boolean,
): Promise<number> {
  if (!skipsFunctions && shell.state.functions.has(name)) return callFunction(shell, name, args);
  let result: ExecResult | number;
  try {
    if (!PASSES_WORDS_ON.test(name) && !PROGRAM_NAMES.includes(baseName(name))) {
      requireKnown(name);
      args.forEach(requireKnown);
    }
    // The number of positional parameters, and the names of variables, cannot be marked as unknown.
    if (name === 'set') await reportUnknown(shell.process, args.join());
    if (name === 'export') for (const arg of args) requireKnown(arg.split('=')[0]!);
    if (READS_INPUT.test(name)) await reportUnknown(shell.process, shell.process.streams[0]?.text ?? '');
    result = await (builtinOf(shell, name) ?? runExternal)(args, shell, name);
  } catch (error) {
    const isFailure =
      error instanceof ShellCommandError ||
      (error instanceof ShellError && !error.endsBash && !isSpecialBuiltin(shell, name));
    if (error instanceof NotSimulated && shell.process.host.skipsCommands)
      result = await skipCommand(shell, name, args, error);
    else if (!isFailure) throw error;
    else
      result = execResult(
        '',
        error instanceof ShellCommandError ? error.status : 2 - Number(shell.isBash),
        `${name}: ${error.message}\n`,
      );
  }
  if (typeof result === 'number') return result;
  const { streams } = shell.process;
  if (result.stderr !== '') await writeTo(streams[2], result.stderr);
  if (result.stdout !== '') await writeTo(streams[1] ?? refuse('a closed standard output'), result.stdout);
  return result.exitCode;
}

/** Reads and assigns variables. */

import { refuse, requireKnown, ShellError } from '../common/shellErrors.ts';
import { checkLength } from '../common/streams.ts';
import { unknownText } from '../common/unknownText.ts';
import { UNPRIVILEGED_UID } from '../tools/systemTools.ts';
import { evaluateArithmetic } from './arithmetic.ts';
import type { Shell } from './shell.ts';
import { addAttributes, elementsOf, hasAttribute, targetOf } from './shellState.ts';

export const OPTION_LETTERS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    a: 'allexport',
    e: 'errexit',
    f: 'noglob',
    m: 'monitor',
    u: 'nounset',
    x: 'xtrace',
    C: 'noclobber',
    E: 'errtrace',
  }),
);

const BASH_CONSTANTS = new Map(
  Object.entries({
    BASH: '/bin/bash',
    BASH_VERSION: '5.2.15(1)-release',
    BASH_VERSINFO: '5',
    OSTYPE: 'linux-gnu',
    HOSTTYPE: 'x86_64',
  }),
);

const elapsedS = ({ process }: Shell) => Math.floor(process.host.elapsedUs / 1e6);

const unknownVariable = ({ process }: Shell, name: string): string =>
  process.host.skipsCommands ? unknownText(`$${name}`) : refuse(`$${name}`);

function computedValue(shell: Shell, name: string): string | number | undefined {
  const { state, process } = shell;
  if (name === '?') return process.unknownStatus === null ? state.status : unknownText(process.unknownStatus);
  if (name === '#') return elementsOf(state, '@').size;
  if (/^\d/.test(name)) return elementsOf(state, '@').get(String(Number(name) - 1));
  if (name === '-')
    return [...OPTION_LETTERS].map(([letter, option]) => (state.options.has(option) ? letter : '')).join('');
  if (name === 'PPID') return process.isMain ? 0 : 1;
  if (shell.dialect === 'dash') return undefined;
  if (name === 'RANDOM') return Math.floor(Math.random() * 32768);
  if (name === 'LINENO') return shell.line;
  if (/^EPOCH(?:SECONDS|REALTIME)$/.test(name)) return unknownVariable(shell, name);
  if (!shell.isBash) return undefined;
  if (name === 'SECONDS') return elapsedS(shell) - state.startS;
  if (name === 'UID' || name === 'EUID')
    return process.call.isRoot && process.call.user === undefined ? 0 : UNPRIVILEGED_UID;
  if (name === 'BASHPID' && !shell.isSubshell) return process.pid;
  if (/^(?:_|SRANDOM|SHELLOPTS|SHLVL|BASH(?:PID|OPTS|_SUBSHELL|_ARG[CV]))$/.test(name))
    return unknownVariable(shell, name);
  return BASH_CONSTANTS.get(name);
}

/** Splits `name[index]`. */
export function splitReference(reference: string): [name: string, index?: string] {
  const [, name, index] = /^(\w+)\[(.*)\]$/s.exec(reference) ?? [];
  if (index?.match(/[$`'"]/)) refuse('a subscript that is expanded twice');
  return name === undefined ? [reference] : [name, index!];
}

export function keyOf(shell: Shell, name: string, index: string): string {
  if (hasAttribute(shell.state, name, 'A')) return index;
  const position = calculate(shell, index);
  return String(
    position < 0n ? BigInt([...elementsOf(shell.state, name).keys()].at(-1) ?? -1) + 1n + position : position,
  );
}

export function getVariable(shell: Shell, given: string, index?: string): string | undefined {
  const { state } = shell;
  const name = targetOf(state, given);
  const key = index === undefined ? '0' : keyOf(shell, name, index);
  const element = state.arrays.get(name)?.elements.get(key);
  return key === '0' ? (element ?? state.env.get(name) ?? computedValue(shell, name)?.toString()) : element;
}

/** The value of a variable that is not set. */
export function unsetValue({ state, isBash }: Shell, name: string): string {
  if (state.options.has('nounset'))
    throw new ShellError(`${name}: ${isBash ? 'unbound variable' : 'parameter not set'}`, true);
  return '';
}

export function checkWritable({ state }: Shell, name: string): void {
  if (hasAttribute(state, name, 'r')) throw new ShellError(`${name}: readonly variable`);
}

export function setVariable(
  shell: Shell,
  reference: [name: string, index?: string | undefined],
  text: string,
  appends = false,
): void {
  const { state } = shell;
  const [name, index] = [targetOf(state, reference[0]), reference[1]];
  checkWritable(shell, name);
  const letters = state.attributes.get(name) ?? '';
  const key = index === undefined ? '0' : keyOf(shell, name, index);
  const old = appends ? (elementsOf(state, name).get(key) ?? '') : '';
  let value = letters.includes('i') ? String(calculate(shell, old) + calculate(shell, text)) : old + text;
  if (letters.includes('l')) value = value.toLowerCase();
  if (letters.includes('u')) value = value.toUpperCase();
  checkLength(value.length);
  if (state.options.has('allexport')) addAttributes(state, name, 'x');
  if (name === 'SECONDS' && shell.isBash) state.startS = elapsedS(shell) - (Number(value) || 0);
  else if (index === undefined && !state.arrays.has(name)) state.env.set(name, value);
  else setElements(shell, name, new Map(elementsOf(state, name)).set(key, value));
}

export function setElements({ state }: Shell, name: string, elements: ReadonlyMap<string, string>): void {
  const sorted = hasAttribute(state, name, 'A')
    ? null
    : [...elements].sort(([a], [b]) => Number(a) - Number(b));
  if (sorted?.[0]?.[0].startsWith('-')) throw new ShellError(`${name}: bad array subscript`);
  state.env.delete(name);
  state.arrays.set(name, { elements: sorted === null ? elements : new Map(sorted) });
}

export function calculate(shell: Shell, text: string): bigint {
  return evaluateArithmetic(requireKnown(text), {
    dialect: shell.dialect,
    get: (reference) =>
      requireKnown(
        getVariable(shell, ...splitReference(reference)) ??
          (shell.isBash && !reference.includes('[') ? unsetValue(shell, reference) : ''),
      ),
    set: (reference, value) => setVariable(shell, splitReference(reference), value),
  });
}

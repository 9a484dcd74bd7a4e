/** The built-in commands that change variables and options. */

import { readOptions } from '../common/optionTable.ts';
import { refuse, ShellError } from '../common/shellErrors.ts';
import { shownOption } from '../common/shownOption.ts';
import { execResult } from '../execResult.ts';
import type { Builtin, Shell } from './shell.ts';
import {
  addAttributes,
  argumentsOf,
  arrayOf,
  elementsOf,
  hasAttribute,
  restoreVariable,
  saveVariable,
  targetOf,
} from './shellState.ts';
import {
  checkWritable,
  keyOf,
  OPTION_LETTERS,
  setElements,
  setVariable,
  splitReference,
} from './variables.ts';

function makeLocal({ state, dialect }: Shell, name: string): void {
  if (state.hidden === null) throw new ShellError('can only be used in a function');
  if (state.hidden.has(name)) return;
  if (hasAttribute(state, name, 'r') && !hasAttribute(state, name, 'L'))
    throw new ShellError(`${name}: readonly variable`);
  state.hidden.set(name, saveVariable(state, name));
  const attributes = hasAttribute(state, name, 'x') ? 'xL' : 'L';
  if (dialect !== 'dash') restoreVariable(state, name, { value: undefined, array: undefined, attributes });
}

/** Also `local`, `export` and `readonly`. */
export const declare: Builtin = (args, shell, command) => {
  const { state } = shell;
  if (!shell.isBash && /^-[aAgilru]/.test(args[0] ?? ''))
    throw new ShellError(`${command}: ${args[0]}: bad variable name`);
  const { values, rest } = readOptions(command === 'export' ? command : 'declare', args, shell.isBash);
  if (values.has('F') || values.has('f')) {
    const found = rest.filter((name) => state.functions.has(name));
    if (rest.length === 0 || (values.has('f') && !shell.process.streams[1]?.isDiscarded))
      refuse('the text of functions');
    return execResult(found.map((name) => `${name}\n`).join(''), Number(found.length < rest.length));
  }
  if (rest.length === 0 || rest[0]!.startsWith('+')) refuse(`this form of ${command}`);
  const implied = { export: 'x', readonly: 'r' }[command];
  const letters = [...values.keys(), implied ?? ''].join('');
  let status = 0;
  for (const word of rest) {
    const [, name, plus, value] = /^([a-z_]\w*)(?:(\+?)=(.*))?$/is.exec(word) ?? [];
    if (name === undefined) {
      if (!shell.isBash) throw new ShellError(`${command}: bad variable name`);
      status = word.includes('[') ? refuse('the declaration of one element') : 1;
      continue;
    }
    if (command === 'local' || (!implied && state.hidden !== null && !values.has('g')))
      makeLocal(shell, name);
    if (letters.includes('i')) state.integerVars = new Set(state.integerVars).add(name);
    if (/a/i.test(letters) && value?.startsWith('(')) refuse('an array in quotes');
    addAttributes(state, name, letters.replace(/[rn]/g, ''));
    if (value !== undefined && values.has('n'))
      state.env.set(name, value === name || /\W/.test(value) ? refuse('this reference') : value);
    else if (value !== undefined) setVariable(shell, [name], value, plus === '+');
    addAttributes(state, name, letters);
  }
  return status;
};

export const unset: Builtin = (args, shell) => {
  const { state } = shell;
  const { values, rest } = readOptions('unset', args);
  for (const word of rest) {
    const [given, index] = splitReference(
      word.replace(/\["?\$\{?(\w+)\}?"?\]$/, (_, key) => `[${state.env.get(key) ?? ''}]`),
    );
    if (!shell.isBash && /\W/.test(word)) throw new ShellError('unset: bad variable name');
    const name = targetOf(state, given);
    if (shell.isBash && index === undefined && hasAttribute(state, name, 'L') && !state.hidden?.has(name))
      refuse("unset on a caller's local variable");
    const elements = new Map(elementsOf(state, name));
    checkWritable(shell, name);
    if (values.has('f') || (shell.isBash && values.size + elements.size === 0 && state.functions.has(name)))
      state.functions = new Map([...state.functions].filter(([each]) => each !== name));
    else if (index === undefined || index === '@') restoreVariable(state, name);
    else if (elements.delete(keyOf(shell, name, index))) setElements(shell, name, elements);
  }
  return 0;
};

function setOption({ state }: Shell, name: string, isOn: boolean): void {
  const options = new Set(state.options).add(name);
  if (!isOn) options.delete(name);
  state.options = options;
}

/** Images up to Redis 7 are built on Debian 12 or older. The dash of Debian 13 has `pipefail`. */
function checkOption({ dialect, process }: Shell, name: string): void {
  if (name !== 'pipefail' && ![...OPTION_LETTERS.values()].includes(name))
    refuse(`set with the option ${shownOption(name)}`);
  if (dialect === 'dash' && name === 'errtrace') throw new ShellError('set: Illegal option -o errtrace');
  if (dialect !== 'dash' || name !== 'pipefail') return;
  const { product, version = [] } = process.host.container.placement.version ?? {};
  if (!(product === 'redis' && version[0]! < 8)) refuse('pipefail in a dash that may lack it');
  throw new ShellError(`set: Illegal option -o ${name}`);
}

const setArguments = ({ state }: Shell, args: readonly string[]) => state.arrays.set('@', arrayOf(args));

export const set: Builtin = (args, shell) => {
  if (args.length === 0) refuse('the output of set');
  const words = [...args];
  while (/^[-+](?!-$)/.test(words[0] ?? '')) {
    const [sign, ...letters] = words.shift()!;
    if (/\r/.test(letters.includes('o') ? `${words[0]}` : letters.join('')))
      throw new ShellError('set: bad option');
    for (const letter of letters) {
      // In dash, this chooses the line editor.
      if (letter === 'E' && shell.dialect === 'dash') continue;
      const name = (letter === 'o' ? words.shift() : OPTION_LETTERS.get(letter)) ?? `-${letter}`;
      checkOption(shell, name);
      setOption(shell, name, sign === '-');
    }
  }
  if (words.length > 0) setArguments(shell, words.slice(Number(words[0] === '--')));
  return 0;
};

export const shopt: Builtin = (args, shell) => {
  const { values, rest } = readOptions('shopt', args);
  if (values.size === 0) refuse('the output of shopt');
  for (const name of rest) {
    if (!/^(?:(?:dot|ext|null)glob|nocasematch|inherit_errexit|expand_aliases)$/.test(name))
      refuse(`shopt ${shownOption(name)}`);
    if (values.has('s') || values.has('u')) setOption(shell, name, values.has('s'));
    else if (!shell.state.options.has(name)) return 1;
  }
  return 0;
};

export const shift: Builtin = ([count = '1'], shell) => {
  const { state, dialect } = shell;
  const args = argumentsOf(state);
  if (!/^\d+$/.test(count) || (dialect === 'dash' && Number(count) > args.length))
    throw new ShellError("shift: can't shift that many");
  if (Number(count) > args.length) return 1;
  setArguments(shell, args.slice(Number(count)));
  return 0;
};

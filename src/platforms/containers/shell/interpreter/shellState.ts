/** The variables, functions and options of a shell, which a subshell gets a copy of. */
import type { CommandNode } from './syntax.ts';

/** The elements of an indexed array are in the order of their indices. */
export interface ShellArray {
  readonly elements: ReadonlyMap<string, string>;
}

export interface SavedVariable {
  readonly value: string | undefined;
  readonly array: ShellArray | undefined;
  readonly attributes: string | undefined;
}

export interface ShellState {
  env: Map<string, string>;
  /** The positional parameters are the array `@`. */
  arrays: Map<string, ShellArray>;
  /** The letters of `declare`, such as `x` for an exported variable. `L` marks a local one. */
  attributes: Map<string, string>;
  /** The names that have ever been declared as integers. */
  integerVars?: ReadonlySet<string>;
  /** What the local variables of the running function hide. Null outside functions. */
  hidden: Map<string, SavedVariable> | null;
  functions: ReadonlyMap<string, CommandNode>;
  /** The names of `set -o` and `shopt` that are on. */
  options: ReadonlySet<string>;
  /** The positional parameters that `getopts` has last read. */
  scanned?: ShellArray | undefined;
  cwd: string;
  umask: string;
  status: number;
  /** True where a failure does not end a script under `set -e`. */
  inCondition: boolean;
  loops: number;
  /** The host's elapsed time at which `$SECONDS` was zero. */
  startS: number;
  /** The unread standard input of the running command. */
  groupStdin?: string;
}

export const arrayOf = (values: readonly string[]): ShellArray => ({
  elements: new Map(values.map((value, index) => [String(index), value])),
});

export function copyState(state: ShellState): ShellState {
  const { env, arrays, attributes, hidden } = state;
  return {
    ...state,
    env: new Map(env),
    arrays: new Map(arrays),
    attributes: new Map(attributes),
    hidden: hidden && new Map(hidden),
  };
}

export const hasAttribute = (state: ShellState, name: string, letter: string): boolean =>
  state.attributes.get(name)?.includes(letter) === true;

export function addAttributes({ attributes }: ShellState, name: string, letters: string): void {
  const old = attributes.get(name) ?? '';
  if (!old.includes(letters)) attributes.set(name, old + letters);
}

/** Follows `declare -n`. */
export const targetOf = (state: ShellState, name: string): string =>
  hasAttribute(state, name, 'n') ? (state.env.get(name) ?? name) : name;

/** A scalar counts as an array of one element. */
export function elementsOf({ env, arrays }: ShellState, name: string): ShellArray['elements'] {
  return (arrays.get(name) ?? arrayOf(env.has(name) ? [env.get(name)!] : [])).elements;
}

export const argumentsOf = (state: ShellState): string[] => [...elementsOf(state, '@').values()];

export function saveVariable({ env, arrays, attributes }: ShellState, name: string): SavedVariable {
  return { value: env.get(name), array: arrays.get(name), attributes: attributes.get(name) };
}

/** Without `saved`, unsets the variable. */
export function restoreVariable(state: ShellState, name: string, saved?: SavedVariable): void {
  const put = <Value>(map: Map<string, Value>, value?: Value) =>
    value === undefined ? map.delete(name) : map.set(name, value);
  put(state.env, saved?.value);
  put(state.arrays, saved?.array);
  put(state.attributes, saved?.attributes);
}

export function exportedOf({ env, attributes }: ShellState): Map<string, string> {
  const exported = new Map<string, string>();
  for (const [name, letters] of attributes)
    if (letters.includes('x') && env.has(name)) exported.set(name, env.get(name)!);
  return exported;
}

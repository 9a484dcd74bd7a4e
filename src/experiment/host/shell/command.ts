/** The interface of a simulated shell command, with helpers for building results and parsing options. */
import type { IFileSystem } from 'just-bash/browser';

export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface CommandCall {
  /** The arguments, without the command name. */
  readonly args: readonly string[];
  readonly stdin: string;
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly fs: IFileSystem;
  /** True if stdout goes to a terminal, not to a pipe or file. */
  readonly isStdoutTty: boolean;
  /** True if stdin is a terminal. */
  readonly isStdinTty: boolean;
  /** True if the script tests the exit code: in an `if`, `while` or `until` condition, or before `||`. */
  readonly isCondition: boolean;
  /** Runs a script in a subshell, in the folder `cwd` if that is given. */
  run(text: string, stdin?: string, cwd?: string): Promise<CommandResult>;
  /** Runs the shell's built-in command of the same name. */
  runBuiltin(args: readonly string[]): Promise<CommandResult>;
}

export type ShellCommand = (call: CommandCall) => CommandResult | Promise<CommandResult>;

/** Exit code after Ctrl-C. It is no error, because users end commands such as `MONITOR` this way. */
export const INTERRUPTED_EXIT_CODE = 130;

export function successResult(stdout = ''): CommandResult {
  return { stdout, stderr: '', exitCode: 0 };
}

export function errorResult(message: string, exitCode = 1): CommandResult {
  return { stdout: '', stderr: `${message}\n`, exitCode };
}

/** Combines the results of one command on several targets. The exit code is the first nonzero one. */
export function combineResults(results: readonly CommandResult[]): CommandResult {
  return {
    stdout: results.map(({ stdout }) => stdout).join(''),
    stderr: results.map(({ stderr }) => stderr).join(''),
    exitCode: results.find(({ exitCode }) => exitCode !== 0)?.exitCode ?? 0,
  };
}

export interface ParsedOptions {
  /** Option name without hyphens → its last value, or the string `true` for a flag. */
  readonly values: ReadonlyMap<string, string>;
  readonly all: readonly (readonly [string, string])[];
  readonly rest: readonly string[];
}

/**
 * Parses options such as `-it`, `-n 5` and `--name=x`. `valueOptions` lists those that take a value,
 * separated by spaces. Parsing stops at the first operand unless `anywhere` is set.
 */
export function parseOptions(args: readonly string[], valueOptions: string, anywhere = false): ParsedOptions {
  const takesValue = new Set(valueOptions.split(' '));
  const all: [string, string][] = [];
  const rest: string[] = [];
  for (let index = 0; index < args.length; index++) {
    const arg = args[index]!;
    const long = /^--([\w-]+)(?:=(.*))?$/s.exec(arg);
    if (arg === '--') {
      rest.push(...args.slice(index + 1));
      break;
    }
    if (long !== null) {
      const [, name = '', value] = long;
      all.push([name, value ?? (takesValue.has(name) ? (args[++index] ?? '') : 'true')]);
    } else if (/^-[a-zA-Z]/.test(arg)) {
      for (let letter = 1; letter < arg.length; letter++) {
        const name = arg[letter]!;
        if (!takesValue.has(name)) all.push([name, 'true']);
        else {
          const attachedValue = arg.slice(letter + 1).replace(/^=/, '');
          all.push([name, attachedValue === '' ? (args[++index] ?? '') : attachedValue]);
          break;
        }
      }
    } else if (anywhere) rest.push(arg);
    else {
      rest.push(...args.slice(index));
      break;
    }
  }
  return { values: new Map(all), all, rest };
}

export function hasOption({ values }: ParsedOptions, ...names: readonly string[]): boolean {
  return names.some((name) => values.has(name) && values.get(name) !== 'false');
}

export function optionOf({ values }: ParsedOptions, ...names: readonly string[]): string | undefined {
  return names.map((name) => values.get(name)).find((value) => value !== undefined);
}

/** Returns every value of an option that may be repeated. */
export function valuesOf({ all }: ParsedOptions, ...names: readonly string[]): string[] {
  return all.filter(([name]) => names.includes(name)).map(([, value]) => value);
}

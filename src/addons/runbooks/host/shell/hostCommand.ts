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
  /** The time until `timeout` ends the command. */
  readonly remainingUs?: number;
  /** Runs a script in a subshell, in the folder `cwd` if that is given. */
  run(text: string, stdin?: string, cwd?: string): Promise<CommandResult>;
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

export * from '../../../../util/parsing/commandOptions.ts';

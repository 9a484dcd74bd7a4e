/** What expansions and built-in commands need from the shell that runs them. */
import type { ExecResult } from '../execResult.ts';
import type { ShellProcess } from '../scriptHost.ts';
import type { Dialect } from './dialects.ts';
import type { Interpreter } from './interpreter.ts';
import type { ShellState } from './shellState.ts';
import type { Block, CommandNode, ParsedScript } from './syntax.ts';

export interface Shell extends Interpreter {
  readonly process: ShellProcess;
  readonly state: ShellState;
  readonly dialect: Dialect;
  readonly isBash: boolean;
  readonly isSubshell: boolean;
  /** Those of the process, or of the running subshell. */
  readonly traps: Map<string, string>;
  readonly line: number;
  /** The command by which `sh -c` replaces itself. */
  readonly lastCommand: CommandNode | null;
  /** `$?` at the start of the running trap, which a bare `exit` keeps. */
  readonly statusBeforeTrap: number | null;
  /** The status of the last command substitution in the running command. */
  substitutionStatus: number;
  /** Set by `exec` without a program. */
  keepsRedirections: boolean;
  /** Runs text in this shell, as `eval` does. */
  evaluate(text: string): Promise<number>;
  runBlock(block: Block): Promise<number>;
  inSubshell(run: () => Promise<number>): Promise<number>;
  /** Returns the path of `<(…)` or `>(…)`. */
  substituteProcess(body: ParsedScript, isInput: boolean): Promise<string>;
}

/** A number is a status without output. */
export type Builtin = (
  args: readonly string[],
  shell: Shell,
  name: string,
) => ExecResult | number | Promise<ExecResult | number>;

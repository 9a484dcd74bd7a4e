/** What a host sees of a running shell. It watches the shell by replacing these functions. */
import type { ShellState } from './shellState.ts';
import { type CommandNode, type ParsedScript, type Statement, type SyntaxNode, walk } from './syntax.ts';

export type { CommandNode, ShellState };

/** The numbers are exit statuses. */
export interface Interpreter {
  readonly ctx: {
    readonly state: ShellState;
    /** Runs a command substitution. */
    executeScript: (script: ParsedScript) => Promise<{ readonly stdout: string }>;
  };
  executeStatement: (statement: Statement) => Promise<number>;
  executeCommand: (command: CommandNode) => Promise<number>;
  /** Runs a command whose words are expanded. `stdin` shows the input that it could read. */
  runCommand: (
    name: string,
    args: readonly string[],
    skipsFunctions: boolean,
    stdin: string,
  ) => Promise<number>;
  buildExportedEnv(): Record<string, string>;
}

/** Whether a command's own words have such a node. The statements inside it are commands of their own. */
export function hasOwnNode(command: CommandNode, matches: (node: SyntaxNode) => boolean): boolean {
  let isFound = false;
  walk(command, (node) => {
    if (node.type === 'Statement') return false;
    isFound ||= matches(node);
    return !isFound;
  });
  return isFound;
}

/** Calls `check` before each statement. If it returns a promise, the script waits for that instead. */
export function onStatement(interpreter: Interpreter, check: () => Promise<never> | null): void {
  const execute = interpreter.executeStatement;
  interpreter.executeStatement = (statement) => check() ?? execute(statement);
}

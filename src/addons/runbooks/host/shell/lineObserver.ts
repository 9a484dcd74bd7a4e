/** Reports when the statements of a script start, and splits its output by statement. */

import type { Streams } from '../../../../platforms/containers/shell/common/streams.ts';
import { redirectsOutput } from '../../../../platforms/containers/shell/interpreter/commandUse.ts';
import type { StatementObserver } from '../../../../platforms/containers/shell/interpreter/statementObserver.ts';
import {
  type ParsedScript,
  type Statement,
  walk,
} from '../../../../platforms/containers/shell/interpreter/syntax.ts';

export interface ObservedLine {
  /** Line number in the executed text, starting at 1. */
  readonly line: number;
  /** The statement's text. Only its first line if the statements inside it are observed too. */
  readonly source: string;
}

export interface LineOutput extends ObservedLine {
  stdout: string;
  stderr: string;
}

export interface LinePlan {
  /** Lines that are observed even inside a function, branch or loop. */
  readonly innerLines?: readonly number[];
  /** Lines whose statements are reported but not run. */
  readonly omittedLines?: readonly number[];
  readonly onLine?: (line: ObservedLine, variables: ReadonlyMap<string, string>) => void;
  /** Called after the last statement, before the `EXIT` trap. */
  readonly onEnd?: () => void;
}

/** The statements in the branches or the body of a compound command. */
function statementsIn(statement: Statement): Statement[] {
  const inner: Statement[] = [];
  const conditions = new Set<unknown>();
  walk(statement.pipelines, (node) => {
    if (Array.isArray(node.condition)) for (const each of node.condition) conditions.add(each);
    if (node.type === 'Statement' && !conditions.has(node)) inner.push(node as unknown as Statement);
    return node.type !== 'Statement' && !('statements' in node);
  });
  return inner;
}

/** `exec >log 2>&1` would hide the output of the rest of the script. */
function hidesOutput({ pipelines, sourceText }: Statement): boolean {
  return /^exec\s+[\d&]?>/.test(sourceText) && redirectsOutput(pipelines[0]!.commands[0]!);
}

export class LineObserver implements StatementObserver {
  /** One entry for each call of `onLine`. */
  readonly outputs: LineOutput[] = [];

  readonly #plan: LinePlan;
  readonly #observed = new Map<Statement, ObservedLine>();

  constructor(plan: LinePlan) {
    this.#plan = plan;
  }

  #select(statement: Statement): [Statement, ObservedLine][] {
    const { line, sourceText, pipelines } = statement;
    const inner = statementsIn(statement).flatMap((each) => this.#select(each));
    const lastLine = line + sourceText.split('\n').length - 1;
    const isOpened =
      inner.length > 0 && this.#plan.innerLines?.some((each) => each > line && each <= lastLine);
    const own: [Statement, ObservedLine][] =
      pipelines[0]?.commands[0]?.type === 'FunctionDef'
        ? []
        : [[statement, { line, source: isOpened ? sourceText.split('\n')[0]! : sourceText }]];
    return isOpened ? [...own, ...inner] : own;
  }

  begin({ statements }: ParsedScript): void {
    for (const [statement, line] of statements.flatMap((each) => this.#select(each)))
      this.#observed.set(statement, line);
  }

  end(): void {
    this.#observed.clear();
    this.#plan.onEnd?.();
  }

  async observe(
    statement: Statement,
    variables: ReadonlyMap<string, string>,
    streams: Streams,
    run: () => Promise<number>,
  ): Promise<number> {
    const observed = this.#observed.get(statement);
    if (observed === undefined) return hidesOutput(statement) ? 0 : run();
    const own: LineOutput = { ...observed, stdout: '', stderr: '' };
    this.outputs.push(own);
    this.#plan.onLine?.(observed, variables);
    if (this.#plan.omittedLines?.includes(observed.line) || hidesOutput(statement)) return 0;
    const { 1: stdout = { text: '' }, 2: stderr = { text: '' } } = streams;
    const outer = [stdout.onWrite, stderr.onWrite];
    stderr.onWrite = (text) => {
      own.stderr += text;
    };
    stdout.onWrite = (text) => {
      own.stdout += text;
    };
    return run().finally(() => {
      [stdout.onWrite, stderr.onWrite] = outer;
    });
  }
}

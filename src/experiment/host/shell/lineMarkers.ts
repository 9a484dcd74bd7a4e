/** Puts a marker command before the statements of a script, so that its output can be split by line. */
import {
  type AstNode,
  isAstNode,
  LAST_STATUS,
  type Script,
  type Statement,
  simpleCommand,
  statementOf,
} from './syntaxNodes.ts';

/** Takes the index of the marked statement and `$?`, and exits with the latter. */
export const LINE_MARKER_COMMAND = 'line-of-the-document';

export interface MarkedStatement {
  /** Line number in the executed text, starting at 1. */
  readonly line: number;
  /** The statement's text. Only its first line if the statements inside it have markers too. */
  readonly source: string;
}

export interface MarkerPlan {
  /** Lines before which a marker is wanted even inside a function, branch or loop. */
  readonly innerLines?: readonly number[];
  /** Lines whose statements are not run. They keep their markers. */
  readonly omittedLines?: readonly number[];
}

/** The keys under which a compound command holds the statements of its branches. */
const BODY_KEYS = new Set(['body', 'elseBody', 'clauses', 'items']);

class Marker {
  readonly marked: MarkedStatement[] = [];
  readonly #lines: readonly string[];
  readonly #plan: Required<MarkerPlan>;
  /** Statement → its line and the line of the last statement inside it. */
  readonly #ranges = new Map<unknown, readonly [number, number]>();
  #lineIndex = 0;

  constructor(text: string, { innerLines = [], omittedLines = [] }: MarkerPlan) {
    this.#lines = text.split('\n').map((line) => (/^\s*#/.test(line) ? '' : line));
    this.#plan = { innerLines, omittedLines };
  }

  /** Only simple commands know their line, so the others are searched for from the previous statement on. */
  #lineOf({ sourceText = '', pipelines }: Statement): number {
    const command = pipelines[0]?.commands[0];
    const first = sourceText.trim().split('\n')[0]!.trim();
    const index =
      command?.type === 'SimpleCommand' && command.line !== undefined
        ? command.line - 1
        : this.#lines.findIndex((line, each) => each >= this.#lineIndex && line.includes(first));
    this.#lineIndex = Math.max(this.#lineIndex, index);
    return this.#lineIndex + 1;
  }

  /** Applies `change` to each statement list directly inside a compound command. */
  #mapBodies(value: unknown, change: (statements: readonly Statement[]) => readonly Statement[]): unknown {
    if (Array.isArray(value))
      return value[0]?.type === 'Statement'
        ? change(value)
        : value.map((each) => this.#mapBodies(each, change));
    if (!isAstNode(value)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [
        key,
        BODY_KEYS.has(key) || key === 'pipelines' || key === 'commands'
          ? this.#mapBodies(item, change)
          : item,
      ]),
    );
  }

  locate(statements: readonly Statement[]): readonly Statement[] {
    for (const statement of statements) {
      const line = this.#lineOf(statement);
      this.#mapBodies(statement, (inner) => this.locate(inner));
      this.#ranges.set(statement, [line, this.#lineIndex + 1]);
    }
    return statements;
  }

  mark(statements: readonly Statement[]): Statement[] {
    return statements.flatMap((statement): Statement[] => {
      const [line, lastLine] = this.#ranges.get(statement)!;
      const { sourceText = '' } = statement;
      const isOpened = this.#plan.innerLines.some((each) => each > line && each <= lastLine);
      const marked = isOpened
        ? (this.#mapBodies(statement, (inner) => this.mark(inner)) as Statement)
        : statement;
      const isDefinition = statement.pipelines[0]?.commands[0]?.type === 'FunctionDef';
      // A marker would replace the PIPESTATUS of the previous statement.
      if (isDefinition || /^[^\n]*PIPESTATUS/.test(sourceText)) return [marked];
      const index =
        this.marked.push({ line, source: isOpened ? sourceText.split('\n')[0]! : sourceText }) - 1;
      const command: AstNode = simpleCommand(LINE_MARKER_COMMAND, String(index), LAST_STATUS);
      // `&& :` keeps `$?` without triggering `set -e`.
      const marker = statementOf([command, simpleCommand(':')]);
      return this.#plan.omittedLines.includes(line)
        ? [marker, statementOf([simpleCommand(':')])]
        : [marker, marked];
    });
  }
}

export function withLineMarkers(
  script: Script,
  text: string,
  plan: MarkerPlan,
): { readonly script: Script; readonly marked: readonly MarkedStatement[] } {
  const marker = new Marker(text, plan);
  const statements = marker.mark(marker.locate(script.statements));
  return { script: { ...script, statements }, marked: marker.marked };
}

const MARKER_BEGIN = '\u0001';
const MARKER_END = '\u0002';
const MARKERS = new RegExp(`${MARKER_BEGIN}(\\d+)${MARKER_END}`, 'g');

/** What the marker command prints at its call number `index`. */
export const markerText = (index: number): string => `${MARKER_BEGIN}${index}${MARKER_END}`;

export const withoutMarkers = (text: string): string => text.replace(MARKERS, '');

/** Maps the number of each marker call to the output that follows it. */
export function splitAtMarkers(text: string): ReadonlyMap<number, string> {
  const parts = text.split(MARKERS);
  const outputs = new Map<number, string>();
  for (let index = 1; index < parts.length; index += 2) {
    const key = Number(parts[index]);
    outputs.set(key, (outputs.get(key) ?? '') + parts[index + 1]);
  }
  return outputs;
}

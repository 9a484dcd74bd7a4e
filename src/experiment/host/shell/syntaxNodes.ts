/** Builds and inspects the nodes of the shell's syntax tree. */
import type { Bash } from 'just-bash/browser';

export type Script = ReturnType<Bash['transform']>['ast'];
export type AstNode = Readonly<Record<string, unknown>>;

export const isAstNode = (value: unknown): value is AstNode => typeof value === 'object' && value !== null;

export type Statement = Script['statements'][number];

export const literal = (value: string): AstNode => ({ type: 'Word', parts: [{ type: 'Literal', value }] });

export const quoted = (value: string): AstNode => ({
  type: 'Word',
  parts: [{ type: 'SingleQuoted', value }],
});

/** The word `$?`. */
export const LAST_STATUS: AstNode = {
  type: 'Word',
  parts: [{ type: 'ParameterExpansion', parameter: '?', operation: null }],
};

export function simpleCommand(name: string, ...args: readonly (string | AstNode)[]): AstNode {
  return {
    type: 'SimpleCommand',
    name: literal(name),
    args: args.map((arg) => (typeof arg === 'string' ? literal(arg) : arg)),
    assignments: [],
    redirections: [],
  };
}

/** Joins commands with `operator`, as in `a && b`. */
export function statementOf(commands: readonly AstNode[], operator: '&&' | '||' = '&&'): Statement {
  return {
    type: 'Statement',
    pipelines: commands.map((command) => ({ type: 'Pipeline', commands: [command], negated: false })),
    operators: commands.slice(1).map(() => operator),
    background: false,
  } as unknown as Statement;
}

/** Builds `{ ...; }`. */
export function groupOf(body: readonly Statement[], redirections: unknown = []): AstNode {
  return { type: 'Group', body, redirections };
}

/** Returns the text of a word without expansions or quotes. Null for any other word. */
export function literalOf(word: unknown): string | null {
  const parts = isAstNode(word) ? (word.parts as AstNode[]) : [];
  return parts.length === 1 && parts[0]!.type === 'Literal' ? String(parts[0]!.value) : null;
}

/** Lists a node and all nodes below it, in source order. */
export function descendantsOf(value: unknown): AstNode[] {
  if (Array.isArray(value)) return value.flatMap(descendantsOf);
  return isAstNode(value) ? [value, ...Object.values(value).flatMap(descendantsOf)] : [];
}

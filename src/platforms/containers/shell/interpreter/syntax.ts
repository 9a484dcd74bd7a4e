/** The syntax tree of a shell script. */

export type ShellWord = readonly WordPart[];

export type WordPart =
  | { readonly type: 'Literal' | 'Quoted'; readonly value: string }
  | { readonly type: 'DoubleQuoted' | 'ArithmeticExpansion'; readonly parts: ShellWord }
  | {
      readonly type: 'ParameterExpansion';
      readonly parameter: string;
      readonly operation: ParameterOperation | null;
    }
  | { readonly type: 'CommandSubstitution' | 'InputProcess' | 'OutputProcess'; readonly body: ParsedScript }
  | { readonly type: 'BadSubstitution' };

export interface Subscript {
  readonly type: 'ArithmeticSubscript';
  readonly word: ShellWord;
}

/** What `${…}` has besides the name. `second` is a replacement or a length. */
export interface ParameterOperation {
  readonly prefix: string;
  readonly index: Subscript | null;
  readonly operator: string;
  readonly word: ShellWord;
  readonly second: ShellWord | null;
}

export interface Element {
  readonly index: Subscript | null;
  readonly value: ShellWord;
}

export interface Assignment extends Element {
  readonly name: string;
  readonly appends: boolean;
  readonly elements: readonly Element[] | null;
}

export interface Redirection {
  readonly fd: number | null;
  readonly operator: string;
  /** A here-document's text is read after the end of its line. */
  target: ShellWord;
}

/** An expression of `[[ … ]]`. */
export type TestExpression =
  | { readonly operator: string; readonly words: readonly ShellWord[] }
  | { readonly operator: '!' | '&&' | '||'; readonly left: TestExpression; readonly right?: TestExpression };

export type Block = readonly Statement[];

export interface CaseItem {
  readonly patterns: readonly ShellWord[];
  readonly body: Block;
  readonly terminator: string;
}

export type CommandBody =
  | { type: 'SimpleCommand'; assignments: readonly Assignment[]; words: readonly (ShellWord | Assignment)[] }
  | { type: 'If'; clauses: readonly { condition: Block; body: Block }[]; otherwise: Block }
  | { type: 'While' | 'Until'; condition: Block; body: Block }
  | { type: 'For'; variable: string; words: readonly ShellWord[] | null; body: Block }
  | { type: 'CStyleFor'; start: ShellWord; test: ShellWord; step: ShellWord; body: Block }
  | { type: 'Case'; word: ShellWord; items: readonly CaseItem[] }
  | { type: 'Subshell' | 'Group'; body: Block }
  | { type: 'ArithmeticCommand'; word: ShellWord }
  | { type: 'ConditionalCommand'; expression: TestExpression }
  | { type: 'FunctionDef'; name: string; body: CommandNode };

export type CommandNode = CommandBody & { readonly redirections: Redirection[] };

export interface Pipeline {
  readonly commands: readonly CommandNode[];
  readonly negated: boolean;
}

export interface Statement {
  readonly type: 'Statement';
  readonly pipelines: readonly Pipeline[];
  readonly operators: readonly string[];
  readonly background: boolean;
  readonly line: number;
  readonly sourceText: string;
  readonly endsLine: boolean;
}

export interface ParsedScript {
  readonly statements: Block;
  /** A shell runs the lines before the one that it cannot parse. */
  readonly error?: Error;
}

export type SyntaxNode = Record<string, unknown>;

/** Visits a node and its descendants. `visit` returns false to skip a node's descendants. */
export function walk(value: unknown, visit: (node: SyntaxNode) => boolean): void {
  if (typeof value !== 'object' || value === null) return;
  if (Array.isArray(value) || visit(value as SyntaxNode)) {
    for (const part of Object.values(value)) walk(part, visit);
  }
}

/** Null if the word is expanded. */
export function literalOf(word: ShellWord | Assignment = []): string | null {
  if ('name' in word) return null;
  const texts = word.map((part) => {
    if (part.type === 'DoubleQuoted') return literalOf(part.parts);
    return 'value' in part ? part.value : null;
  });
  return texts.includes(null) ? null : texts.join('');
}

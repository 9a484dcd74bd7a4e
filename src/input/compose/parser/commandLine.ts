/** Reads `command` and `entrypoint`, splitting strings into arguments as Compose does. */
import { addError, addWarning } from '../../../util/parsing/problems.ts';
import type { YamlNode, YamlScalar } from '../../../util/parsing/yamlTree.ts';
import type { CommandArgs } from '../composeProject.ts';
import type { ServiceContext } from './serviceContext.ts';
import { isNull, textOf } from './yamlNodes.ts';

interface SplitState {
  readonly words: string[];
  /** The argument being read. Null between arguments. */
  word: string | null;
  /** The character that ends the current quoted section. Empty outside quotes. */
  closing: string;
}

/**
 * A split command line: its arguments, and the text from the first unquoted `;`, `&`, `|`, `<` or `>` on,
 * which Compose drops.
 */
export interface SplitCommandLine {
  readonly words: readonly string[];
  readonly dropped: string;
}

const ESCAPED: Readonly<Record<string, string>> = { n: '\n', t: '\t' };

function addText(state: SplitState, text: string): void {
  state.word = (state.word ?? '') + text;
}

function endWord(state: SplitState): void {
  if (state.word !== null) state.words.push(state.word);
  state.word = null;
}

/**
 * Consumes a character inside quotes, backticks or `$(...)`. The delimiters of the last two are kept for a
 * later shell.
 */
function readQuoted(state: SplitState, char: string): void {
  if (char !== state.closing) addText(state, char);
  else {
    addText(state, char === ')' || char === '`' ? char : '');
    state.closing = '';
  }
}

/** Consumes an unquoted character. Returns false if Compose rejects it. */
function readUnquoted(state: SplitState, char: string): boolean {
  if (/[ \t\r\n]/.test(char)) endWord(state);
  else if (char === '"' || char === "'" || char === '`') {
    state.closing = char;
    addText(state, char === '`' ? char : '');
  } else if (char === '(' && state.word?.endsWith('$')) {
    state.closing = ')';
    addText(state, char);
  } else if (char === '(' || char === ')') return false;
  else addText(state, char);
  return true;
}

/** Splits a command line as Compose does, without a shell. Null if Compose rejects the line. */
export function splitCommandLine(text: string): SplitCommandLine | null {
  const state: SplitState = { words: [], word: null, closing: '' };
  let i = 0;
  for (; i < text.length; i++) {
    const char = text[i]!;
    if (char === '\\' && state.closing !== "'") {
      const next = text[++i];
      if (next === undefined) return null;
      addText(state, ESCAPED[next] ?? next);
    } else if (state.closing !== '') readQuoted(state, char);
    else if (/[;&|<>]/.test(char)) {
      // In `2>`, the digit belongs to the operator and is not an argument.
      if (char === '>' && /^\d/.test(state.word ?? '')) state.word = null;
      break;
    } else if (!readUnquoted(state, char)) return null;
  }
  if (state.closing !== '') return null;
  endWord(state);
  return { words: state.words, dropped: text.slice(i) };
}

type ProblemLists = Pick<ServiceContext, 'problems' | 'serviceProblems'>;

function readLine(node: YamlScalar, { problems, serviceProblems }: ProblemLists): CommandArgs {
  const split = splitCommandLine(node.text);
  const folded = node.folded === true;
  if (split === null) {
    addError(problems, node.at, 'the command cannot be split into arguments', {
      found: node.text,
      expected: 'balanced quotes, and no parentheses outside quotes',
    });
    return { words: [], at: node.at, folded };
  }
  if (split.dropped !== '') {
    addWarning(
      serviceProblems,
      node.at,
      'Docker Compose does not run this command in a shell, and drops the end of it',
      {
        found: split.dropped,
        hint: `run it in a shell: ["sh", "-c", "..."]`,
      },
    );
  }
  return { words: split.words, at: node.at, folded };
}

/** Reads `command` or `entrypoint`. Null if it is not set, so that the image's default applies. */
export function readCommandArgs(node: YamlNode | undefined, context: ProblemLists): CommandArgs | null {
  if (node === undefined || isNull(node) || node.kind === 'mapping') return null;
  if (node.kind === 'scalar') return readLine(node, context);
  const folded = node.items.some((item) => item.kind === 'scalar' && item.folded === true);
  return { words: node.items.map(textOf), at: node.at, folded };
}

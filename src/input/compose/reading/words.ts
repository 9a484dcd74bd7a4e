/** `command` and `entrypoint`. */
import { addError, addWarning } from '../../../util/parsing/problems.ts';
import type { YamlNode } from '../../../util/parsing/yamlTree.ts';
import type { Words } from '../project.ts';
import type { Around } from './around.ts';
import { isNull, textOf, type YamlScalar } from './nodes.ts';

interface Splitting {
  readonly words: string[];
  /** Null: between two words. */
  word: string | null;
  /** What closes the part that is taken as it is; empty: none. */
  closing: string;
}

/** What Compose makes of a command line: words, and the rest from the first `;`, `&`, `|`, `<` or `>` on, which it drops. */
export interface Split {
  readonly words: readonly string[];
  readonly dropped: string;
}

const ESCAPED: Readonly<Record<string, string>> = { n: '\n', t: '\t' };

function addText(splitting: Splitting, text: string): void {
  splitting.word = (splitting.word ?? '') + text;
}

function endWord(splitting: Splitting): void {
  if (splitting.word !== null) splitting.words.push(splitting.word);
  splitting.word = null;
}

/** A letter inside of quotes, backquotes or `$(...)`; the latter two are kept for whoever runs them. */
function readInside(splitting: Splitting, letter: string): void {
  if (letter !== splitting.closing) addText(splitting, letter);
  else {
    addText(splitting, letter === ')' || letter === '`' ? letter : '');
    splitting.closing = '';
  }
}

/** False: Compose refuses it. */
function readOutside(splitting: Splitting, letter: string): boolean {
  if (/[ \t\r\n]/.test(letter)) endWord(splitting);
  else if (letter === '"' || letter === "'" || letter === '`') {
    splitting.closing = letter;
    addText(splitting, letter === '`' ? letter : '');
  } else if (letter === '(' && splitting.word?.endsWith('$')) {
    splitting.closing = ')';
    addText(splitting, letter);
  } else if (letter === '(' || letter === ')') return false;
  else addText(splitting, letter);
  return true;
}

/** Splits a command line as Compose does, which runs no shell; null: it refuses it. */
export function splitWords(text: string): Split | null {
  const splitting: Splitting = { words: [], word: null, closing: '' };
  let i = 0;
  for (; i < text.length; i++) {
    const letter = text[i]!;
    if (letter === '\\' && splitting.closing !== "'") {
      const next = text[++i];
      if (next === undefined) return null;
      addText(splitting, ESCAPED[next] ?? next);
    } else if (splitting.closing !== '') readInside(splitting, letter);
    else if (/[;&|<>]/.test(letter)) {
      // `2>` is one sign.
      if (letter === '>' && /^\d/.test(splitting.word ?? '')) splitting.word = null;
      break;
    } else if (!readOutside(splitting, letter)) return null;
  }
  if (splitting.closing !== '') return null;
  endWord(splitting);
  return { words: splitting.words, dropped: text.slice(i) };
}

type Problematic = Pick<Around, 'problems' | 'own'>;

function readLine(node: YamlScalar, { problems, own }: Problematic): Words {
  const split = splitWords(node.text);
  const folded = node.folded === true;
  if (split === null) {
    addError(problems, node.at, 'the command cannot be split into words', {
      found: node.text,
      expected: 'quotes that are closed, and no brackets outside of them',
    });
    return { words: [], at: node.at, folded };
  }
  if (split.dropped !== '') {
    addWarning(own, node.at, 'Docker Compose runs no shell here and drops the end of the command', {
      found: split.dropped,
      hint: `write it as a list: ["sh", "-c", "..."]`,
    });
  }
  return { words: split.words, at: node.at, folded };
}

/** Null: nothing is said, so the image decides. */
export function readWords(node: YamlNode | undefined, around: Problematic): Words | null {
  if (node === undefined || isNull(node) || node.kind === 'mapping') return null;
  if (node.kind === 'scalar') return readLine(node, around);
  const folded = node.items.some((item) => item.kind === 'scalar' && item.folded === true);
  return { words: node.items.map(textOf), at: node.at, folded };
}

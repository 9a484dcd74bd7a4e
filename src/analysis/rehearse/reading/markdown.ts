/** A document in Markdown → its steps: blocks without a language, or with that of a shell. */
import { type Piece, piecesOf } from './pieces.ts';
import { type ChecklistItem, type Runbook, type Sentence, type Step, sentencesIn } from './step.ts';
import { definedIn, type Session, typedIn } from './typed.ts';

const SHELLS = /^(?:|(?:ba|z|k|da|a)?sh|shell|console|shell-?session|sh-session|terminal|cmd|bash session)$/;
/** What is shown as an answer has such a language, or none. */
const OUTPUTS = /^(?:text|txt|plaintext|output|log|none|)$/;

const CHECKBOX = /^\[[ xX]\]\s+/;

function isStep({ kind, language }: Piece): boolean {
  return kind === 'code' && SHELLS.test(language.replace(/[{\s:].*$/, ''));
}

/** Where the words around a step end. */
function isBorder(piece: Piece): boolean {
  return piece.kind === 'heading' || piece.kind === 'item' || isStep(piece);
}

function sentencesOf(pieces: readonly Piece[]): Sentence[] {
  return pieces.filter(({ kind }) => kind === 'text').flatMap(({ text, line }) => sentencesIn(text, line));
}

/** The pieces from a border before it to the step, without those that stand between two steps and speak of the former. */
function wordsBefore(pieces: readonly Piece[], at: number): Sentence[] {
  let from = at;
  while (from > 0 && !isBorder(pieces[from - 1]!)) from--;
  const sentences = sentencesOf(pieces.slice(from, at));
  const isBetween = from > 0 && isStep(pieces[from - 1]!);
  if (!isBetween) return sentences;
  // What ends in a colon introduces this step; anything before it may be about the one before.
  const last = sentences.at(-1);
  return sentences.map((sentence) =>
    sentence === last && /:\W*$/.test(sentence.text) ? sentence : { ...sentence, isShared: true },
  );
}

function wordsAfter(pieces: readonly Piece[], at: number): Sentence[] {
  let to = at + 1;
  while (to < pieces.length && !isBorder(pieces[to]!)) to++;
  const sentences = sentencesOf(pieces.slice(at + 1, to));
  const isBetween = to < pieces.length && isStep(pieces[to]!);
  if (!isBetween) return sentences;
  const last = sentences.at(-1);
  const own = last !== undefined && /:\W*$/.test(last.text) ? sentences.slice(0, -1) : sentences;
  return own.map((sentence) => ({ ...sentence, isShared: true }));
}

/** The answers that follow a step in blocks of their own. */
function shownAfter(pieces: readonly Piece[], at: number): string[] {
  const shown: string[] = [];
  for (const piece of pieces.slice(at + 1)) {
    if (piece.kind === 'code' && !isStep(piece) && OUTPUTS.test(piece.language))
      shown.push(...piece.text.split('\n'));
    else if (piece.kind !== 'text') break;
  }
  return shown;
}

function checklistOf(source: string): ChecklistItem[] {
  return source.split('\n').flatMap((text, index) => {
    const item = /^\s*(?:[-*+]|\d+[.)])\s+(.*)$/.exec(text)?.[1];
    return item !== undefined && CHECKBOX.test(item)
      ? [{ text: item.replace(CHECKBOX, ''), line: index + 1 }]
      : [];
  });
}

export function readMarkdown(file: string, source: string): Runbook {
  const pieces = piecesOf(source);
  const steps: Step[] = [];
  let title = '';
  let open: Session | null = null;
  const own = new Set<string>();
  for (const [at, piece] of pieces.entries()) {
    if (piece.kind === 'heading') {
      title = piece.text;
      open = null;
    }
    if (!isStep(piece)) continue;
    const typed = typedIn(piece.text, piece.line, piece.language, open, own);
    for (const name of definedIn(typed.lines)) own.add(name);
    open = typed.open;
    steps.push({
      n: steps.length + 1,
      line: piece.line,
      lines: typed.lines,
      before: wordsBefore(pieces, at),
      after: wordsAfter(pieces, at),
      shown: [...typed.shown, ...shownAfter(pieces, at)],
      skipped: typed.skipped,
      title,
    });
  }
  const near = new Set(steps.flatMap(({ before, after }) => [...before, ...after]).map(({ line }) => line));
  const prose = sentencesOf(pieces).filter(({ line, text }) => !near.has(line) && !CHECKBOX.test(text));
  return {
    file,
    kind: 'markdown',
    text: source,
    steps,
    checklist: checklistOf(source),
    prose,
    stepFunctions: new Set(),
  };
}

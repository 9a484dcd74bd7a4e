/** The parts that all terminal reports share: the verdict, and the limit on their length. */

import type { KnownFailure, Verdict } from '../domain/verdict/verdict.ts';
import { capitalizeWord } from '../util/text/format.ts';
import type { Paint } from '../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapKeepingUnits } from '../util/text/wrap.ts';
import { LABEL_WIDTH } from './footer.ts';

/** Without `--verbose`, stdout and stderr of a command together have at most this many lines, besides progress. */
export const SCREEN_LINES = 30;

/** The indentation of a verdict's sentence and of what follows it. */
export const VERDICT_WIDTH = 'PASS  '.length;

const VERDICT_COLOURS = { PASS: 'green', WARN: 'yellow', FAIL: 'red', INCONCLUSIVE: 'yellow' } as const;

/** The indentation of the sentence after `verdict`, and of what follows it. */
export function verdictIndent(verdict: Verdict | null): number {
  return verdict === null ? 0 : `${verdict}  `.length;
}

/** The verdict, if there is one, and the sentence. `notes` follow as paragraphs under the sentence. */
export function verdictLines(
  verdict: Verdict | null,
  sentence: string,
  paint: Paint,
  notes: readonly string[] = [],
): string[] {
  const prefix = verdict === null ? '' : `${paint[VERDICT_COLOURS[verdict]](verdict)}  `;
  const indent = ' '.repeat(verdictIndent(verdict));
  const wrapped = (text: string) => wrapKeepingUnits(text, PAGE_WIDTH - indent.length);
  return [
    ...wrapped(sentence).map((line, index) => (index === 0 ? prefix : indent) + paint.bold(line)),
    ...notes.flatMap(wrapped).map((line) => indent + line),
  ];
}

/** One line for a failure that is shown before the report, which has the details. */
export function earlyFailureLine(text: string): string {
  const full = `Found a failure: ${text}`;
  const [line, ...rest] = wrap(
    full.length < PAGE_WIDTH ? full : full.replace(/(?<= when .*): .*/, ''),
    PAGE_WIDTH - 1,
  );
  return `${line}${rest.length > 0 ? '…' : '.'}`;
}

/** The first known failure in full, how to accept it, and the names of the others. */
function knownFailureTexts([first, ...others]: readonly KnownFailure[]): string[] {
  if (first === undefined) return [];
  const codes = [...new Set(others.map(({ code }) => code))].filter((code) => code !== first.code);
  return [
    first.text,
    ...(first.allow === undefined ? [] : [`To accept this, pass --set allow=${first.allow}.`]),
    ...(codes.length === 0 ? [] : [`Also known: ${codes.join(', ')}.`]),
  ];
}

/** The sentence of a verdict, followed by the known failures. */
export function withKnownFailures(sentence: string, failures: readonly KnownFailure[]): string {
  return [sentence, ...knownFailureTexts(failures)].join(' ').trim();
}

const MAX_VERDICT_LINES = 2;
/** A shorter start of a text, such as "Not checked", says nothing by itself. */
const MIN_CLAUSE_LENGTH = 15;

/** Splits off the most sentences that fit, or else clauses, or else words. */
function splitToFit(text: string, fits: (part: string) => boolean): [shown: string, rest: string] {
  if (fits(text)) return [text, ''];
  for (const [boundary, end] of [
    [/[.:;] /g, '.'],
    [/,? /g, ' …'],
  ] as const) {
    const cut = [...text.matchAll(boundary)].findLast(
      ({ index }) => index >= MIN_CLAUSE_LENGTH && fits(text.slice(0, index) + end),
    );
    if (cut !== undefined)
      return [text.slice(0, cut.index) + end, end === '.' ? capitalizeWord(text.slice(cut.index + 2)) : text];
  }
  return [text, ''];
}

export interface Headline {
  /** At most two: the result, then the first known failure or the first note. */
  readonly lines: readonly string[];
  /** The paragraphs that did not fit, which the report prints further down. */
  readonly rest: readonly string[];
}

export function headlineOf(
  verdict: Verdict | null,
  result: string,
  knownFailures: readonly KnownFailure[],
  notes: readonly string[],
  paint: Paint,
): Headline {
  const fitsIn = (count: number) => (text: string) =>
    wrapKeepingUnits(text, PAGE_WIDTH - verdictIndent(verdict)).length <= count;
  const [failure, ...more] = knownFailureTexts(verdict === 'WARN' ? knownFailures : []);
  const [shown, cut] = splitToFit(result, fitsIn(failure === undefined ? MAX_VERDICT_LINES : 1));
  const withSecondLine = (second: readonly string[], ...rest: readonly string[]) => ({
    lines: verdictLines(verdict, shown, paint, second),
    rest: [cut, ...rest].filter((text) => text !== ''),
  });
  if (failure === undefined) {
    const count = Number(cut === '' && [shown, notes[0] ?? ''].every(fitsIn(1)));
    return withSecondLine(notes.slice(0, count), ...notes.slice(count));
  }
  if (fitsIn(1)(failure)) return withSecondLine([failure], more.join(' '), ...notes);
  const [brief] = splitToFit(failure.replace(/ \([^()]*\)/g, ''), fitsIn(1));
  return withSecondLine([brief], [failure, ...more].join(' '), ...notes);
}

/** A paragraph with a label in front, aligned with the footer. */
export function labelledText(label: string, text: string): string[] {
  return withLabelColumn(label, wrap(text, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH);
}

/**
 * The leading blocks that fit `maxLines`. If some are left out, the last line is `omitted` of their number.
 */
export function fitBlocks(
  blocks: readonly (readonly string[])[],
  maxLines: number,
  omitted: (count: number) => string,
): string[] {
  if (blocks.flat().length <= maxLines) return blocks.flat();
  let count = 0;
  for (let lines = 1; lines + blocks[count]!.length <= maxLines; count++) lines += blocks[count]!.length;
  return [...blocks.slice(0, count).flat(), omitted(blocks.length - count)];
}

/** Keeps at most `maxLines` lines. If there are more, the last one says where to find the rest. */
export function clampLines(lines: readonly string[], maxLines: number, indent: number): string[] {
  if (lines.length <= maxLines) return [...lines];
  return [...lines.slice(0, maxLines - 1), `${' '.repeat(indent)}… (--verbose shows the rest)`];
}

/** The parts that all terminal reports share: the verdict, and the limit on their length. */
import type { KnownFailure, Verdict } from '../domain/verdict/verdict.ts';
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

/** Puts the first known failure in front of the sentence of a verdict, and names the others. */
export function withKnownFailures(sentence: string, [first, ...others]: readonly KnownFailure[]): string {
  if (first === undefined) return sentence;
  const codes = [...new Set(others.map(({ code }) => code))].filter((code) => code !== first.code);
  return [
    first.text,
    ...(first.allow === undefined ? [] : [`To accept this, pass --set allow=${first.allow}.`]),
    ...(codes.length === 0 ? [] : [`Also known: ${codes.join(', ')}.`]),
    sentence,
  ].join(' ');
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

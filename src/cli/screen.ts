/** The parts that all terminal reports share: the verdict, and the limit on their length. */

import { SURVIVES_RESTARTS } from '../domain/scenario/operations.ts';
import {
  isApplicationFailure,
  isStartFailure,
  type KnownFailure,
  type Verdict,
} from '../domain/verdict/verdict.ts';
import { firstOfEach } from '../util/sorted.ts';
import { capitalizeWord, pluralize } from '../util/text/format.ts';
import type { Paint } from '../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapKeepingUnits } from '../util/text/wrap.ts';
import { LABEL_WIDTH } from './footer.ts';
import { linesText } from './positionText.ts';

/** Without `--verbose`, stdout and stderr of a command together have at most this many lines, besides progress. */
export const SCREEN_LINES = 30;

const VERDICT_COLOURS = { PASS: 'green', WARN: 'yellow', FAIL: 'red', INCONCLUSIVE: 'yellow' } as const;

/** The first wording that fits one line of a verdict, or else the last. */
export function fittingWording(...wordings: readonly string[]): string {
  return wordings.find((text) => `PASS  ${text}`.length <= PAGE_WIDTH) ?? wordings.at(-1)!;
}

/** One line for a failure that is shown before the report, which has the details. */
export function earlyFailureLine(text: string): string {
  const full = `Found a failure: ${text}`;
  const wordings = [full, full.replace(/(?<= when .*): .*/, ''), full.replace(/ when .*/, '')];
  const fitting = wordings.find(({ length }) => length < PAGE_WIDTH) ?? wordings.at(-1)!;
  const [line, ...rest] = wrap(fitting, PAGE_WIDTH - 1);
  return `${line}${rest.length > 0 ? '…' : '.'}`;
}

const MAX_FURTHER_FAILURES = 2;

/** The first known failure in full, and how to accept it. Of the others, `check` shows its own. */
export function knownFailureTexts(
  [first, ...others]: readonly KnownFailure[],
  subject = 'this warning',
): string[] {
  if (first === undefined) return [];
  const distinct = firstOfEach(others, ({ code }) => code).filter(({ code }) => code !== first.code);
  const [ofCheck, ofRuns] = [true, false].map((isLinted) =>
    distinct.filter(({ source }) => ['check', 'snapshot', 'input'].includes(source) === isLinted),
  ) as [KnownFailure[], KnownFailure[]];
  const unlisted = ofRuns.length - MAX_FURTHER_FAILURES;
  return [
    first.text,
    ...(first.allow === undefined ? [] : [`To accept ${subject}, pass --set allow=${first.allow}.`]),
    ...ofRuns.slice(0, MAX_FURTHER_FAILURES).map(({ text }) => `Also: ${briefLine(text, 1.5 * PAGE_WIDTH)}`),
    ...(unlisted > 0 ? [`--json lists ${pluralize(unlisted, 'more problem')}.`] : []),
    ...(ofCheck.length === 0
      ? []
      : [`sentinelsim check shows ${pluralize(ofCheck.length, 'more problem')}.`]),
  ];
}

/** The end of a sentence or clause, outside brackets. A short lead, such as "Not checked:", is no clause. */
const CLAUSE_END = /(?:(?<=.{15})[.;]|(?<=[^,:]{15})(?<!\. \w+|\. [A-Z]\w+ \w+(?=: \d)):) (?![^()]*\))/g;

/** Splits off the clauses that fit. If none does, the lines end with "…" and the rest is the whole text. */
function splitToFit(text: string, width: number, maxLines: number): [lines: string[], rest: string] {
  const linesOf = (part: string) => wrapKeepingUnits(part, width);
  if (linesOf(text).length <= maxLines) return [linesOf(text), ''];
  for (const { index } of [...text.matchAll(CLAUSE_END)].reverse()) {
    const lines = linesOf(`${text.slice(0, index)}.`);
    if (lines.length <= maxLines) return [lines, capitalizeWord(text.slice(index + 2))];
  }
  const lines = wrapKeepingUnits(text, width - 2).slice(0, maxLines);
  return [lines.with(-1, lines.at(-1)!.replace(/,?$/, ' …')), text];
}

/** The text if it fits `width`, or else its start without the remarks in brackets. A version keeps the one that makes it true. */
export function briefLine(text: string, width: number): string {
  return splitToFit(
    text.length <= width ? text : text.replace(/ \((?!nearest to )[^()]*\)/g, ''),
    width,
    1,
  )[0].join('');
}

interface HeadlineParts {
  readonly verdict: Verdict | null;
  readonly result: string;
  /** In a WARN, the first of these always gets the second line. A failed start, action, operation or application comes before the result. */
  readonly knownFailures?: readonly KnownFailure[] | undefined;
  /** Gets the second line if that is free, in brief if necessary. */
  readonly reason?: string | undefined;
  /** The first of these gets the second line if that is still free, and it fits in full. */
  readonly notes?: readonly string[];
}

export interface Headline {
  /** At most two: the result, then the one thing that the reader must know. */
  readonly lines: readonly string[];
  /** The paragraphs that `lines` lacks or has only in brief. The report must print them further down. */
  readonly rest: readonly string[];
}

/** The verdict of every terminal report. */
export function headlineOf(
  { verdict, result, knownFailures = [], reason = '', notes = [] }: HeadlineParts,
  paint: Paint,
): Headline {
  const prefix = verdict === null ? '' : `${paint[VERDICT_COLOURS[verdict]](verdict)}  `;
  const indent = verdict === null ? '' : ' '.repeat(verdict.length + 2);
  const width = PAGE_WIDTH - indent.length;
  const unread = knownFailures.find(({ mayRefute }) => mayRefute === 'any');
  if (unread !== undefined && verdict !== 'WARN' && verdict !== 'FAIL') {
    const scope = `${unread.text} What follows is about the nodes without it, and may not hold for yours.`;
    return headlineOf({ verdict, result: 'The roles of the nodes are not known.', notes: [scope] }, paint);
  }
  const unknownValues = knownFailures.filter(({ mayRefute }) => mayRefute === 'requested');
  if (unknownValues.length > 0 && verdict !== 'WARN') {
    const others = knownFailures.filter((each) => !unknownValues.includes(each));
    const texts = unknownValues.map(({ text }) => text);
    return headlineOf({ verdict, result, knownFailures: others, reason, notes: [...texts, ...notes] }, paint);
  }
  const actions = knownFailures.filter(({ ineffectiveAction }) => ineffectiveAction);
  if (actions.length > 0 && !knownFailures.some((each) => isStartFailure(each) || each.required)) {
    const [first, ...others] = actions.map(({ text }) => text);
    const further = verdict === 'WARN' ? knownFailureTexts([...actions, ...knownFailures]).slice(1) : others;
    const [[second], cut] = splitToFit(result, width, 1);
    return headlineOf(
      { verdict, result: first!, reason: second, notes: [cut, reason, further.join(' '), ...notes] },
      paint,
    );
  }
  const operation = knownFailures
    .slice(0, 1)
    .find(
      ({ code, required }) =>
        code === SURVIVES_RESTARTS &&
        (verdict === 'WARN' || required === (verdict === 'FAIL' ? 'failed' : 'unexercised')),
    );
  const texts = knownFailureTexts(verdict === 'WARN' ? knownFailures : []);
  const [application] = verdict === 'WARN' ? knownFailures.slice(0, 1).filter(isApplicationFailure) : [];
  if (application !== undefined) {
    const placed = `${application.text.replace(/\.$/, '')} (${linesText([application.at!])}).`;
    return headlineOf(
      { verdict, result: placed, notes: [result, ...texts.slice(1), reason, ...notes] },
      paint,
    );
  }
  const lead = (knownFailures.find(isStartFailure) ?? operation)?.text ?? result;
  // A failed operation changes places with the result.
  const [failure = '', ...more] =
    operation === undefined ? texts : [verdict === 'INCONCLUSIVE' ? '' : result, ...texts.slice(1)];
  const [shown, cut] = splitToFit(lead, width, failure === '' ? 2 : 1);
  const paragraphs = [
    failure,
    more.join(' '),
    lead === result || operation ? '' : result,
    reason,
    ...notes,
  ].filter((text) => text !== '');
  const [next = ''] = paragraphs;
  const fits = wrapKeepingUnits(next, width).length === 1;
  const showsNext = failure !== '' || (shown.length === 1 && cut === '' && (fits || reason !== ''));
  // The fault follows with the whole text, so that the line need not break off.
  const second = briefLine(next, width).replace(/ when .{10,} …$/, ' (see below).');
  const lines = [...shown.map((line) => paint.bold(line)), ...(showsNext ? [second] : [])];
  return {
    lines: lines.map((line, index) => (index === 0 ? prefix : indent) + line),
    rest: [...(cut === '' ? [] : [cut]), ...paragraphs.slice(Number(showsNext && fits))],
  };
}

/** The `Note` row, for the rest of a headline. */
export function noteLines(rest: readonly string[], maxLines = Infinity): string[] {
  const lines = rest.flatMap((text) => wrapKeepingUnits(text, PAGE_WIDTH - LABEL_WIDTH));
  return withLabelColumn('Note', clampLines(lines, maxLines, 0), LABEL_WIDTH);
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

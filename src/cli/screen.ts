/** The parts that all terminal reports share: the verdict, and the limit on their length. */

import { uniqBy } from 'es-toolkit';
import { notCheckedId } from '../domain/deployment/allowedRules.ts';
import { LOGIN_ITEM } from '../domain/liveState/snapshot.ts';
import { SURVIVES_RESTARTS } from '../domain/scenario/operations.ts';
import { isOpenGuess } from '../domain/verdict/notChecked.ts';
import {
  isApplicationFailure,
  isStartFailure,
  type KnownFailure,
  type Verdict,
} from '../domain/verdict/verdict.ts';
import { divisionsOf, paragraphOf, type Sentence } from '../util/text/clauses.ts';
import { escapeLine } from '../util/text/escapes.ts';
import { withoutFullStop } from '../util/text/format.ts';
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

/** One line for a failure that is shown before the report, which has the details. The longest wording comes first. */
export function earlyFailureLine(wordings: readonly string[]): string {
  const lines = wordings.map((clause) => escapeLine(`Found a failure: ${clause}.`));
  return lines.find(({ length }) => length <= PAGE_WIDTH) ?? 'Found a failure.';
}

const MAX_FURTHER_FAILURES = 2;

/** The first known failure in full. The row `Reasons` names the others that have no sentence here. */
export function knownFailureTexts([first, ...others]: readonly KnownFailure[]): string[] {
  if (first === undefined) return [];
  const unread = others.filter(({ isUnreadFile }) => isUnreadFile);
  const distinct = uniqBy(others, ({ code }) => code).filter(
    ({ code, isUnreadFile }) => code !== first.code && !isUnreadFile,
  );
  const ofRuns = distinct.filter(({ source }) => !['check', 'snapshot', 'input'].includes(source));
  return [
    first.text,
    ...unread.map(({ text }) => text),
    ...ofRuns.slice(0, MAX_FURTHER_FAILURES).map(({ text }) => `Also: ${text}`),
  ];
}

export interface HeadlineParts {
  readonly verdict: Verdict | null;
  /** The most important first. The first clause is always shown, and as many more as fit. */
  readonly result: string | readonly Sentence[];
  /** In a WARN, the first of these always follows the result. A failed start, action, operation or application comes before it. */
  readonly knownFailures?: readonly KnownFailure[] | undefined;
  /** Follows a result of one line, unless it needs more than two itself. */
  readonly reason?: string | undefined;
  /** The first of these gets the second line if that is still free, and it fits. */
  readonly notes?: readonly string[];
  /** Set if the report tells the other known failures by itself. */
  readonly omitsFurtherFailures?: boolean;
}

export interface Headline {
  /** The result, then the one thing that the reader must know. Two lines, unless a single clause needs more. */
  readonly lines: readonly string[];
  /** The paragraphs that `lines` lacks. The report must print them further down. */
  readonly rest: readonly string[];
}

/** What a headline tells, in the order of importance. */
interface HeadlineOrder {
  readonly lead: readonly Sentence[];
  /** Its first clause stands in the headline, however long it is. */
  readonly second?: readonly Sentence[];
  readonly paragraphs: readonly string[];
}

/** A failure is only shown for what was read, so its report names an unknown value or an unread file. */
const limitsFailure = (failure: KnownFailure): boolean =>
  failure.mayRefute === 'requested' || failure.isUnreadFile === true;

function orderOf({
  verdict,
  result,
  knownFailures = [],
  reason = '',
  notes = [],
  omitsFurtherFailures,
}: HeadlineParts): HeadlineOrder {
  const own = typeof result === 'string' ? [result] : result;
  const guess = knownFailures.find(isOpenGuess);
  if (guess !== undefined && verdict !== 'FAIL') return { lead: [guess.text], paragraphs: [] };
  const unread = knownFailures.find(({ mayRefute }) => mayRefute === 'any');
  if (unread !== undefined && verdict !== 'WARN' && verdict !== 'FAIL') {
    const files = knownFailures.flatMap((each) => (each.isUnreadFile && each !== unread ? each.text : []));
    if (unread.source === 'run')
      return { lead: [unread.text], second: own, paragraphs: [reason, ...files, ...notes] };
    if (unread.code === notCheckedId(LOGIN_ITEM))
      return {
        lead: ['The servers refused the login of the snapshot.', 'Set REDISCLI_AUTH, and take it again.'],
        paragraphs: [unread.text],
      };
    const scope = `${unread.text} What follows is about the nodes without it, and may not hold for yours.`;
    return { lead: ['The roles of the nodes are not known.'], paragraphs: [scope, ...files] };
  }
  const unknown = verdict === 'WARN' ? [] : knownFailures.filter(limitsFailure);
  const known = knownFailures.filter((each) => !unknown.includes(each));
  const details = [reason, ...unknown.map(({ text }) => text), ...notes];
  const actions = known.filter(({ ineffectiveAction }) => ineffectiveAction);
  if (actions.length > 0 && !known.some((each) => isStartFailure(each) || each.required)) {
    const [first, ...further] =
      verdict === 'WARN' ? knownFailureTexts([...actions, ...known]) : actions.map(({ text }) => text);
    return { lead: [first!], second: own, paragraphs: [further.join(' '), ...details] };
  }
  const [first] = known;
  const [warning = '', ...others] = knownFailureTexts(verdict === 'WARN' ? known : []);
  const further = omitsFurtherFailures ? [] : others;
  const startFailure = known.find(isStartFailure);
  if (startFailure !== undefined) {
    const other = paragraphOf(own);
    return { lead: [startFailure.text], paragraphs: [other === startFailure.text ? '' : other, ...details] };
  }
  if (verdict === 'WARN' && first !== undefined && isApplicationFailure(first)) {
    const placed = `${withoutFullStop(first.text)} (${linesText([first.at!])}).`;
    return { lead: [placed], paragraphs: [paragraphOf(own), ...further, ...details] };
  }
  const paragraphs = [further.join(' '), ...details];
  const decidingStatus = verdict === 'FAIL' ? 'failed' : 'unexercised';
  // A failed operation, and what decides the verdict, change places with the result.
  if (first?.required === decidingStatus || (first?.code === SURVIVES_RESTARTS && verdict === 'WARN')) {
    const omitsResult = verdict === 'INCONCLUSIVE' || paragraphOf(own) === first.text;
    return { lead: [first.text], second: omitsResult ? [] : own, paragraphs };
  }
  return { lead: own, second: warning === '' ? [] : (first!.sentences ?? [warning]), paragraphs };
}

/** The verdict of every terminal report. */
export function headlineOf(parts: HeadlineParts, paint: Paint): Headline {
  const { verdict, reason } = parts;
  const prefix = verdict === null ? '' : `${paint[VERDICT_COLOURS[verdict]](verdict)}  `;
  const indent = verdict === null ? '' : ' '.repeat(verdict.length + 2);
  const linesOf = (text: string): string[] => wrapKeepingUnits(text, PAGE_WIDTH - indent.length);
  const fitted = (sentences: readonly Sentence[], maxLines: number): [lines: string[], rest: string] => {
    const divisions = divisionsOf(sentences);
    const [start = '', rest = ''] =
      divisions.findLast(([text]) => linesOf(text).length <= maxLines) ?? divisions[0] ?? [];
    return [linesOf(start), rest];
  };
  const { lead, second = [], paragraphs } = orderOf(parts);
  const [secondLines, restOfSecond] = fitted(second, 1);
  const [leadLines, restOfLead] = fitted(lead, secondLines.length > 0 ? 1 : 2);
  const rest = [restOfLead, restOfSecond, ...paragraphs].filter((text) => text !== '');
  const isFree = leadLines.length === 1 && secondLines.length === 0 && restOfLead === '';
  const next = linesOf(rest[0] ?? '');
  const showsNext = isFree && next.length <= (rest[0] === reason ? 2 : 1);
  const lines = [...leadLines.map((line) => paint.bold(line)), ...(showsNext ? next : secondLines)];
  return {
    lines: lines.map((line, index) => (index === 0 ? prefix : indent) + line),
    rest: rest.slice(Number(showsNext)),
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

/**
 * Formats a rehearsal report for the terminal. The default screen has the failed steps, failed checklist items and
 * false claims; `--verbose` adds every step and the whole checklist.
 */

import { acceptRow } from '../../../cli/acceptRow.ts';
import { causeAndFixLines } from '../../../cli/causeAndFix.ts';
import { footerLines, labelledRow } from '../../../cli/footer.ts';
import { headlineOf, labelledText, noteLines, SCREEN_LINES } from '../../../cli/screen.ts';
import { formatList, formatMs, pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn } from '../../../util/text/wrap.ts';
import { wrapAnywhere } from '../../../util/text/wrapAnywhere.ts';
import { isNextCrashFailure } from '../../../verdict/followUpFailures.ts';
import type { CheckedStatement } from '../checklist/answerChecklist.ts';
import type { RehearsalReport, StepReport } from '../rehearse.ts';
import {
  allowIdsOf,
  distinctFindings,
  failedChecklistItems,
  failedSteps,
  headlineNotes,
  headlineSentence,
  placeOfStep,
  rehearsalAssumptions,
  rehearsalVerdictOf,
  symbolOf,
  VERDICT_SYMBOLS,
} from './rehearsalSummary.ts';

export interface RehearsalView {
  readonly detail: 'quiet' | 'default' | 'verbose';
  /** The command to suggest next. */
  readonly nextCommand: string;
  readonly paint: Paint;
}

interface TextLimits {
  readonly findings: number;
  readonly quoteLines: number;
  readonly resultLines: number;
}

/** Keeps one failure from taking the whole default screen. */
const BRIEF: TextLimits = { findings: 2, quoteLines: 1, resultLines: 3 };
const COMPLETE: TextLimits = { findings: Infinity, quoteLines: Infinity, resultLines: Infinity };

const SKIP_REASONS_MAX = 3;
const INDENT = 3;
const STEP_PREFIX_WIDTH = 18;

function clippedLines(text: string, width: number, maxLines: number): string[] {
  const plain = text.replace(/\s+/g, ' ');
  const lines = wrapAnywhere(plain, width);
  if (lines.length <= maxLines) return lines;
  const kept = lines.slice(0, maxLines - 1);
  return [
    ...kept,
    `${lines
      .slice(maxLines - 1)
      .join(' ')
      .slice(0, width - 1)}…`,
  ];
}

function indentedLines(text: string, maxLines: number): string[] {
  return withLabelColumn('', clippedLines(text, PAGE_WIDTH - INDENT, maxLines), INDENT);
}

function failureTitleLines(title: string, maxLines: number, paint: Paint): string[] {
  const [first = '', ...more] = indentedLines(title, maxLines);
  return [`${paint.red(VERDICT_SYMBOLS.wrong)}${paint.bold(first.slice(1))}`, ...more.map(paint.bold)];
}

/** The line, with the parsed commands that start on it. */
function placeText({ commands }: StepReport, line: number): string {
  const command: string | undefined = commands.find((each) => each.line === line)?.text;
  return command === undefined ? `line ${line}` : `line ${line}: ${command}`;
}

function failedStepLines(step: StepReport, limits: TextLimits, paint: Paint): string[] {
  const findings = step.findings.length > 0 ? distinctFindings(step) : [step];
  const hidden = findings.length - limits.findings;
  return [
    ...failureTitleLines(`Step ${step.n}: ${placeOfStep(step)}`, limits.quoteLines, paint),
    ...findings
      .slice(0, limits.findings)
      .flatMap(({ line, what }) => [
        ...indentedLines(placeText(step, line), limits.quoteLines).map(paint.dim),
        ...indentedLines(`Result: ${what}`, limits.resultLines).map(paint.red),
      ]),
    ...(hidden > 0 ? indentedLines(`and ${pluralize(hidden, 'more problem')} in this step`, 1) : []),
    '',
  ];
}

function failedStatementLines(
  kind: string,
  item: CheckedStatement,
  limits: TextLimits,
  paint: Paint,
): string[] {
  return [
    ...failureTitleLines(`${kind}, line ${item.line}: ${item.text}`, limits.quoteLines, paint),
    ...indentedLines(item.what, limits.resultLines).map(paint.red),
    '',
  ];
}

/** One block of lines per failure, grouped by kind: steps, checklist items, claims. */
function failureBlocks(report: RehearsalReport, limits: TextLimits, paint: Paint): string[][][] {
  return [
    failedSteps(report).map((step) => failedStepLines(step, limits, paint)),
    failedChecklistItems(report).map((item) => failedStatementLines('Checklist', item, limits, paint)),
    report.claims.map((claim) => failedStatementLines('False claim', claim, limits, paint)),
  ];
}

/** Counts what the default screen does not list. */
function unlistedLines({ steps, checklist }: RehearsalReport, hiddenFailures: number): string[] {
  const count = (verdict: StepReport['verdict']) => steps.filter((step) => step.verdict === verdict).length;
  const counts: readonly (readonly [number, string])[] = [
    [hiddenFailures, 'more failure'],
    [count('ok'), 'passed step'],
    [count('skip'), 'skipped step'],
    [checklist.filter(({ holds }) => holds === true).length, 'passed checklist item'],
    [checklist.filter(({ holds }) => holds === null).length, 'unverifiable checklist item'],
  ];
  const parts = counts.filter(([value]) => value > 0).map(([value, noun]) => pluralize(value, noun));
  return parts.length === 0 ? [] : [...wrapAnywhere(`--verbose shows ${formatList(parts)}.`, PAGE_WIDTH), ''];
}

/** The most frequent reasons for which commands could not be followed. */
function skipReasonLines({ steps }: RehearsalReport, paint: Paint): string[] {
  const numbersByReason = new Map<string, number[]>();
  for (const { n, what, verdict, isNoCommand } of steps) {
    if (verdict === 'skip' && !isNoCommand)
      numbersByReason.set(what, [...(numbersByReason.get(what) ?? []), n]);
  }
  const lines = [...numbersByReason]
    .sort((a, b) => b[1].length - a[1].length)
    .slice(0, SKIP_REASONS_MAX)
    .flatMap(([reason, [first, ...others]]) => {
      const text = `Step ${first}${others.length === 0 ? '' : ` and ${others.length} more`} skipped: ${reason}`;
      return withLabelColumn(VERDICT_SYMBOLS.skip, clippedLines(text, PAGE_WIDTH - INDENT, 2), INDENT);
    });
  return lines.length === 0 ? [] : [...lines.map(paint.dim), ''];
}

/** The failures that fit into `room` lines. The first of each kind goes before the second of any. */
function briefLines(report: RehearsalReport, room: number, paint: Paint): string[] {
  const kinds = failureBlocks(report, BRIEF, paint);
  const ranked = [
    ...kinds.flatMap((blocks) => blocks.slice(0, 1)),
    ...kinds.flatMap((blocks) => blocks.slice(1)),
  ];
  const skips = skipReasonLines(report, paint);
  const blockRoom = room - unlistedLines(report, ranked.length).length - skips.length;
  let count = 0;
  while (count < ranked.length && ranked.slice(0, count + 1).flat().length <= blockRoom) count++;
  const shown = new Set(ranked.slice(0, count));
  const blocks = kinds.flat().filter((block) => shown.has(block));
  return [...blocks.flat(), ...skips, ...unlistedLines(report, ranked.length - count)];
}

/** Formats one step: its result, and below it the parsed commands. */
function stepLines({ n, line, verdict, what, commands }: StepReport, paint: Paint): string[] {
  const prefix = `${VERDICT_SYMBOLS[verdict]} ${String(n).padStart(3)}  line ${line}`;
  const width: number = PAGE_WIDTH - STEP_PREFIX_WIDTH;
  const result: string[] = wrapAnywhere(verdict === 'skip' ? `skipped (${what})` : what, width);
  const lines: string[] = withLabelColumn(prefix, result, STEP_PREFIX_WIDTH);
  const calls: string[] = commands.flatMap(({ text }) => clippedLines(`$ ${text}`, width, 2));
  const below: string[] = calls.map((text) => paint.dim(' '.repeat(STEP_PREFIX_WIDTH) + text));
  return [...(verdict === 'skip' ? lines.map(paint.dim) : lines), ...below];
}

function checklistLines(item: CheckedStatement): string[] {
  const lines = wrapAnywhere(`line ${item.line}, ${item.text}: ${item.what}`, PAGE_WIDTH - INDENT);
  return withLabelColumn(symbolOf(item.holds), lines, INDENT);
}

function verboseLines(report: RehearsalReport, paint: Paint): string[] {
  const { file, deployment, steps, checklist, simulatedMs } = report;
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [paint.bold(title), ...lines, ''];
  return [
    ...failureBlocks(report, COMPLETE, paint).flat(2),
    ...section(
      'All steps',
      steps.flatMap((step) => stepLines(step, paint)),
    ),
    ...section('Checklist', checklist.flatMap(checklistLines)),
    ...wrapAnywhere(
      `Ran ${file} on ${deployment} for ${formatMs(simulatedMs)} of simulated time.`,
      PAGE_WIDTH,
    ),
    '',
  ];
}

export function rehearsalText(
  report: RehearsalReport,
  { detail, nextCommand, paint }: RehearsalView,
): string {
  const verdict = rehearsalVerdictOf(report);
  const [result, notes] = [headlineSentence(report), headlineNotes(report)];
  const { lines, rest } = headlineOf({ verdict, result, knownFailures: report.knownFailures, notes }, paint);
  const head = [...lines, ''];
  const cause = report.knownFailures.find(isNextCrashFailure)?.cause;
  const after = report.after === '' || detail === 'quiet' ? [] : labelledText('After', report.after);
  const note = [
    ...after,
    ...causeAndFixLines({ cause }),
    ...noteLines(rest),
    ...acceptRow(allowIdsOf(report)),
  ];
  if (detail === 'quiet') {
    const failures = failedSteps(report).flatMap((step) => failedStepLines(step, COMPLETE, paint));
    return [...head, ...failures, ...note].join('\n').trimEnd();
  }
  const { assumptions } = report;
  const next = detail === 'verbose' ? [nextCommand] : ['--verbose (every step)', nextCommand];
  const footer =
    assumptions === null
      ? labelledRow('Next', next)
      : footerLines({ assumptions, alsoAssumes: rehearsalAssumptions(report), next });
  const body =
    detail === 'verbose'
      ? verboseLines(report, paint)
      : briefLines(report, SCREEN_LINES - head.length - note.length - footer.length, paint);
  return [...head, ...body, ...note, ...footer].join('\n');
}

/**
 * Formats a rehearsal report for the terminal: failed steps first, then all steps, the runbook's checklist,
 * and its claims that proved false.
 */

import type { CheckedStatement } from '../../../analysis/rehearse/checklist/answerChecklist.ts';
import type { RehearsalReport, StepReport } from '../../../analysis/rehearse/rehearse.ts';
import { formatMs } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import {
  caveatText,
  distinctFindings,
  failedSteps,
  headlineText,
  runbookLineOf,
  VERDICT_SYMBOLS,
} from './rehearsalSummary.ts';

const MAX_FINDINGS = 3;
const PREFIX_WIDTH = 13;

function truncate(text: string, width: number): string {
  return text.length <= width ? text : `${text.slice(0, width - 1)}…`;
}

function indentedLines(text: string, width: number): string[] {
  return wrap(text, PAGE_WIDTH - width).map((line) => `${' '.repeat(width)}${line}`);
}

function failedStepLines(report: RehearsalReport, step: StepReport, paint: Paint): string[] {
  const { n, title, what } = step;
  const findings = distinctFindings(step).slice(0, MAX_FINDINGS);
  const shown = findings.length > 0 ? findings : [{ line: step.line, what }];
  const findingLines = shown.flatMap((finding) => [
    paint.dim(
      `   ${String(finding.line).padStart(4)}  ${truncate(runbookLineOf(report, finding.line), PAGE_WIDTH - 9)}`,
    ),
    ...indentedLines(finding.what, 9).map(paint.red),
  ]);
  return [
    `${paint.red(VERDICT_SYMBOLS.wrong)}  ${paint.bold(truncate(`step ${n}${title === '' ? '' : `, ${title}`}`, PAGE_WIDTH - 3))}`,
    ...findingLines,
    '',
  ];
}

/** Formats one step. Its heading is included only if it differs from `previousTitle`. */
function stepLines(
  { n, line, verdict, what, title }: StepReport,
  previousTitle: string,
  paint: Paint,
): string[] {
  const prefix = `${String(n).padStart(3)} ${VERDICT_SYMBOLS[verdict]} ${String(line).padStart(5)}  `;
  const text =
    verdict === 'skip'
      ? `not played: ${what}`
      : [title === previousTitle ? '' : title, what].filter((part) => part !== '').join(': ');
  const [first = '', ...more] = wrap(text, PAGE_WIDTH - PREFIX_WIDTH).slice(0, 2);
  const lines = [`${prefix}${first}`, ...more.map((rest) => `${' '.repeat(PREFIX_WIDTH)}${rest}`)];
  return verdict === 'skip' ? lines.map(paint.dim) : lines;
}

function statementLines({ isSo, text, what }: CheckedStatement, paint: Paint): string[] {
  const sign =
    isSo === null
      ? paint.yellow('?')
      : isSo
        ? paint.green(VERDICT_SYMBOLS.ok)
        : paint.red(VERDICT_SYMBOLS.wrong);
  const [first = '', ...more] = wrap(`${text.replace(/\*\*|`/g, '')} (${what})`, PAGE_WIDTH - 3);
  return [`${sign}  ${first}`, ...more.map((rest) => `   ${rest}`)];
}

function sectionLines(title: string, lines: readonly string[], paint: Paint): string[] {
  return lines.length === 0 ? [] : [paint.bold(title), ...lines, ''];
}

export function rehearsalText(report: RehearsalReport, isQuiet: boolean, paint: Paint): string {
  const { file, deployment, steps, checklist, claims, simulatedMs } = report;
  const failureLines = failedSteps(report).flatMap((step) => failedStepLines(report, step, paint));
  const head = [...wrap(headlineText(report), PAGE_WIDTH).map(paint.bold), ''];
  if (isQuiet) return [...head, ...failureLines].join('\n').trimEnd();
  return [
    ...head,
    ...failureLines,
    ...sectionLines(
      'every step',
      steps.flatMap((step, index) => stepLines(step, steps[index - 1]?.title ?? '', paint)),
      paint,
    ),
    ...sectionLines(
      'the checklist',
      checklist.flatMap((item) => statementLines(item, paint)),
      paint,
    ),
    ...sectionLines(
      'what the text claims, and is not so',
      claims.flatMap((claim) => statementLines(claim, paint)),
      paint,
    ),
    ...wrap(
      `${file} on ${deployment}, ${formatMs(simulatedMs)} simulated. ${caveatText(report)}`,
      PAGE_WIDTH,
    ).map(paint.dim),
  ].join('\n');
}

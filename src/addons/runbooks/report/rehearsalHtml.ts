/** Formats a rehearsal report as a standalone HTML page, failures first. */

import { html, type Markup } from '../../../util/html/markup.ts';
import { renderReportPage, renderSection } from '../../../util/html/reportPage.ts';
import { type HtmlRow, renderTable } from '../../../util/html/table.ts';
import type { CheckedStatement } from '../checklist/answerChecklist.ts';
import type { RehearsalReport, StepReport } from '../rehearse.ts';
import {
  assumptionsSentence,
  endSentences,
  failedSteps,
  headlineNotes,
  headlineText,
  plainStatement,
  stepResultText,
} from './rehearsalSummary.ts';

const VERDICTS = { ok: 'met', wrong: 'missed', skip: 'open' } as const;

function stepRow(step: StepReport): HtmlRow {
  const { n, line, verdict, title, commands } = step;
  return {
    head: html`<b>Step ${n}${title === '' ? '' : `: ${title}`}</b><small>line ${line}</small>${commands.map((command) => html`<pre>${command}</pre>`)}`,
    cells: [{ content: stepResultText(step), verdict: VERDICTS[verdict] }],
  };
}

function statementRow(item: CheckedStatement): HtmlRow {
  const { line, holds, what } = item;
  return {
    head: html`${plainStatement(item)}<small>line ${line}</small>`,
    cells: [{ content: what, verdict: holds === null ? 'open' : holds ? 'met' : 'missed' }],
  };
}

function tableSection(title: string, subject: string, rows: readonly HtmlRow[]): Markup | null {
  if (rows.length === 0) return null;
  const table = renderTable({
    caption: title,
    heads: [subject, 'Result'],
    rows,
    isRuled: true,
    isText: true,
  });
  return renderSection({ title }, table);
}

export function rehearsalHtml(report: RehearsalReport): string {
  const { file, deployment, steps, checklist, claims } = report;
  const failed = failedSteps(report);
  const others = steps.filter(({ verdict }) => verdict !== 'wrong');
  return renderReportPage({
    about: `${file} on ${deployment}`,
    question: 'Does the document do what it says?',
    answer: [headlineText(report), ...headlineNotes(report), ...endSentences(report)],
    condition: assumptionsSentence(report),
    sections: [
      tableSection('Failed steps', 'Step', failed.map(stepRow)),
      tableSection('False claims', 'Claim', claims.map(statementRow)),
      tableSection('Checklist', 'Item', checklist.map(statementRow)),
      tableSection(failed.length === 0 ? 'Steps' : 'Other steps', 'Step', others.map(stepRow)),
    ],
    foot: 'sentinelsim rehearse',
  });
}

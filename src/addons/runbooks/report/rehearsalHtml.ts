/** Formats a rehearsal report as a standalone HTML page, failures first. */

import type { WithSecretsOption } from '../../../cli/options/withSecretsOption.ts';
import { SECRETS_NOTICE } from '../../../domain/secrets/secretsNotice.ts';
import { html, type Markup } from '../../../util/html/markup.ts';
import { renderReportPage, renderSection } from '../../../util/html/reportPage.ts';
import { type HtmlRow, renderTable } from '../../../util/html/table.ts';
import { capitalize } from '../../../util/text/format.ts';
import type { CheckedStatement } from '../checklist/answerChecklist.ts';
import type { RehearsalReport, StepReport } from '../rehearse.ts';
import {
  assumptionsSentence,
  endSentences,
  failedSteps,
  headlineNotes,
  headlineText,
  placeOfStep,
  stepResultText,
  writtenStatement,
} from './rehearsalSummary.ts';

const VERDICTS = { ok: 'met', wrong: 'missed', skip: 'open' } as const;

function stepHead(step: StepReport): Markup {
  const commands: Markup[] = step.commands.map(({ line, text }) => html`<pre>${line}: ${text}</pre>`);
  return html`<b>Step ${step.n}</b><small>${placeOfStep(step)}</small>${commands}`;
}

function writtenStepHead({ source }: RehearsalReport, { n, line }: StepReport): Markup {
  const { title, lines } = source.steps.find((step) => step.n === n)!;
  const commands: Markup[] = lines
    .map(({ text, written = text }) => written.trim())
    .filter((text) => text !== '' && !text.startsWith('#'))
    .map((text) => html`<pre>${text}</pre>`);
  return html`<b>Step ${n}${title === '' ? '' : `: ${title}`}</b><small>line ${line}</small>${commands}`;
}

function statementVerdictOf({ holds }: CheckedStatement): 'open' | 'met' | 'missed' {
  if (holds === null) return 'open';
  return holds ? 'met' : 'missed';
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

export function rehearsalHtml(report: RehearsalReport, { withSecrets }: WithSecretsOption = {}): string {
  const { file, deployment, steps, checklist, claims } = report;
  const failed = failedSteps(report);
  const others = steps.filter(({ verdict }) => verdict !== 'wrong');
  const stepRow = (step: StepReport): HtmlRow => ({
    head: withSecrets ? writtenStepHead(report, step) : stepHead(step),
    cells: [{ content: stepResultText(step), verdict: VERDICTS[step.verdict] }],
  });
  const statementRow = (item: CheckedStatement): HtmlRow => ({
    head: html`${withSecrets ? writtenStatement(report, item) : capitalize(item.text)}<small>line ${item.line}</small>`,
    cells: [{ content: item.what, verdict: statementVerdictOf(item) }],
  });
  return renderReportPage({
    about: `${withSecrets ? `${SECRETS_NOTICE} ` : ''}${file} on ${deployment}`,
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

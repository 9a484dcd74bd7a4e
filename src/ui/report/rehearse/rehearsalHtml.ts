/** Formats a rehearsal report as a standalone HTML page. */

import type { CheckedStatement } from '../../../analysis/rehearse/checklist/answerChecklist.ts';
import type { RehearsalReport, StepReport } from '../../../analysis/rehearse/rehearse.ts';
import { html, type Markup } from '../../../util/html/markup.ts';
import { renderReportPage, renderSection } from '../../../util/html/reportPage.ts';
import { type Row, renderTable } from '../../../util/html/table.ts';
import { caveatText, distinctFindings, failedSteps, headlineText } from './rehearsalSummary.ts';

const VERDICTS = { ok: 'met', wrong: 'missed', skip: 'open' } as const;

function stepRow(step: StepReport): Row {
  const { n, line, verdict, what, title, commands } = step;
  const findings = distinctFindings(step).map((finding) => finding.what);
  const description =
    verdict === 'skip' ? `not played: ${what}` : (findings.length > 0 ? findings : [what]).join('; ');
  const head = html`${n}. ${title}<br><span class="small">line ${line}</span>`;
  return {
    head,
    cells: [
      { content: html`<pre>${commands.join('\n')}</pre>` },
      { content: description, verdict: VERDICTS[verdict] },
    ],
  };
}

function statementTable(caption: string, items: readonly CheckedStatement[]): Markup {
  const rows = items.map(
    ({ text, isSo, what }): Row => ({
      head: text.replace(/\*\*|`/g, ''),
      cells: [{ content: what, verdict: isSo === null ? 'open' : isSo ? 'met' : 'missed' }],
    }),
  );
  return renderTable({ caption, heads: ['what it says', 'what a run says'], rows, isRuled: true });
}

export function rehearsalHtml(report: RehearsalReport): string {
  const { file, deployment, steps, checklist, claims } = report;
  const [worst] = failedSteps(report);
  const stepTable = renderTable({
    caption: 'Every step of the document, what is typed and what comes of it',
    heads: ['step', 'typed', 'what happens'],
    rows: steps.map(stepRow),
    isRuled: true,
  });
  return renderReportPage({
    about: `${file} on ${deployment}`,
    question: 'Does the document do what it says?',
    answer: [headlineText(report), ...(worst === undefined ? [] : [`The worst: ${worst.what}.`])],
    condition: `Everything was typed into a simulated cluster. ${caveatText(report)}`,
    sections: [
      renderSection({ title: 'Every step' }, stepTable),
      ...(checklist.length === 0
        ? []
        : [renderSection({ title: 'The checklist' }, statementTable('The checklist', checklist))]),
      ...(claims.length === 0
        ? []
        : [
            renderSection({ title: 'What the text claims, and is not so' }, statementTable('Claims', claims)),
          ]),
    ],
    foot: 'sentinelsim rehearse',
  });
}

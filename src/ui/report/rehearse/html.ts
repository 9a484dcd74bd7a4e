/** A rehearsal as a page to hand on. */

import type { Answered } from '../../../analysis/rehearse/checklist/checklist.ts';
import type { Block, Rehearsed } from '../../../analysis/rehearse/rehearse.ts';
import { html, type Markup } from '../../../util/html/markup.ts';
import { page, section } from '../../../util/html/page.ts';
import { type Row, table } from '../../../util/html/table.ts';
import { condition, distinctFindings, headline, wrongSteps } from './order.ts';

const VERDICTS = { ok: 'met', wrong: 'missed', skip: 'open' } as const;

function stepRow(block: Block): Row {
  const { n, line, verdict, what, title, typed } = block;
  const findings = distinctFindings(block).map((finding) => finding.what);
  const told =
    verdict === 'skip' ? `not played: ${what}` : (findings.length > 0 ? findings : [what]).join('; ');
  const head = html`${n}. ${title}<br><span class="small">line ${line}</span>`;
  return {
    head,
    cells: [{ content: html`<pre>${typed.join('\n')}</pre>` }, { content: told, verdict: VERDICTS[verdict] }],
  };
}

function answers(caption: string, items: readonly Answered[]): Markup {
  const rows = items.map(
    ({ text, isSo, what }): Row => ({
      head: text.replace(/\*\*|`/g, ''),
      cells: [{ content: what, verdict: isSo === null ? 'open' : isSo ? 'met' : 'missed' }],
    }),
  );
  return table({ caption, heads: ['what it says', 'what a run says'], rows, isRuled: true });
}

export function rehearsedPage(rehearsed: Rehearsed): string {
  const { file, deployment, blocks, checklist, claims } = rehearsed;
  const [worst] = wrongSteps(rehearsed);
  const steps = table({
    caption: 'Every step of the document, what is typed and what comes of it',
    heads: ['step', 'typed', 'what happens'],
    rows: blocks.map(stepRow),
    isRuled: true,
  });
  return page({
    about: `${file} on ${deployment}`,
    question: 'Does the document do what it says?',
    answer: [headline(rehearsed), ...(worst === undefined ? [] : [`The worst: ${worst.what}.`])],
    condition: `Everything was typed into a simulated cluster. ${condition(rehearsed)}`,
    sections: [
      section({ title: 'Every step' }, steps),
      ...(checklist.length === 0
        ? []
        : [section({ title: 'The checklist' }, answers('The checklist', checklist))]),
      ...(claims.length === 0
        ? []
        : [section({ title: 'What the text claims, and is not so' }, answers('Claims', claims))]),
    ],
    foot: 'sentinelsim rehearse',
  });
}

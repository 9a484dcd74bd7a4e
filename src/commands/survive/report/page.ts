/** Renders the result of `sentinelsim survive` as one HTML page. */

import { acceptSentences } from '../../../cli/acceptRow.ts';
import { assumptionItems } from '../../../cli/footer.ts';
import type { OperationRow } from '../../../cli/operationText.ts';
import { knownFailureTexts } from '../../../cli/screen.ts';
import { idsToAllow } from '../../../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { html, type Markup, prose } from '../../../util/html/markup.ts';
import { renderReportPage, renderSection } from '../../../util/html/reportPage.ts';
import { renderTable } from '../../../util/html/table.ts';
import { pluralize } from '../../../util/text/format.ts';
import { VERSION } from '../../../util/version.ts';
import { isOperationFailure } from '../../../verdict/operationFailures.ts';
import { type Survival, survivalVerdictOf } from '../survive.ts';
import {
  hasPods,
  nodeCountsText,
  RESULT_COLUMNS,
  scoresText,
  suggestionText,
  survivalLabel,
  surviveAssumptions,
  verdictNotes,
} from './descriptions.ts';
import { machineMap } from './machineMap.ts';
import { type TableRow, tableRowsOf } from './tableRows.ts';

function tableRowOf(row: TableRow, survival: Survival) {
  const { isSurvived, summary } = row;
  const why = row.why?.();
  const runs = pluralize(summary.runs, 'run');
  const note = why === undefined ? runs : `${runs}. ${why}`;
  return {
    head: html`${isSurvived ? '✓' : '✗'} ${prose(row.name)}<small>${prose(note)}</small>`,
    cells: RESULT_COLUMNS.map(({ cell }) => ({ content: prose(cell(row, survival)) })),
  };
}

function sectionsOf(survival: Survival, title: string): Markup[] {
  const suggestion = suggestionText(survival);
  const isAssumed = survival.assumptions.hosts?.isAssumed;
  const [host, placementFix] = hasPods(survival)
    ? ['Kubernetes node', 'Try another with --change hosts=N.']
    : ['host', 'Declare yours under x-sentinelsim.hosts in the Compose file.'];
  const placementNote = isAssumed ? ` This placement is assumed. ${placementFix}` : '';
  const duration = hasPods(survival) ? 'a day, unless Kubernetes repairs it' : 'a day';
  return [
    renderSection(
      {
        title,
        about: `Each frame is a ${host}, and each line stands for two ${host}s failing together. Blue and ✓ mean automatic recovery. Dashed orange and ✗ mean manual recovery.${placementNote}`,
      },
      machineMap(survival),
    ),
    ...(suggestion === null
      ? []
      : [renderSection({ title: 'Suggested change' }, html`<p>${prose(suggestion)}</p>`)]),
    renderSection(
      {
        title: 'Failures',
        about: `Each failure lasts ${duration}. A double failure is left out if a smaller one has the same outcome.`,
      },
      renderTable({
        caption: 'Outcome of each failure',
        heads: ['Failure', ...RESULT_COLUMNS.map((figure) => figure.title)],
        rows: tableRowsOf(survival, true).map((row) => tableRowOf(row, survival)),
        isRuled: true,
      }),
    ),
  ];
}

function operationSection(rows: readonly OperationRow[]): Markup {
  return renderSection(
    { title: 'Operations', about: 'Each is tried before and after a failover.' },
    renderTable({
      caption: 'Outcome of each operation',
      heads: ['Operation', 'Outcome'],
      rows: rows.map(({ mark, name, text }) => ({
        head: html`${mark} ${prose(name)}`,
        cells: [{ content: prose(text) }],
      })),
      isRuled: true,
      isText: true,
    }),
  );
}

export function survivePage(
  survivals: readonly Survival[],
  knownFailures: readonly KnownFailure[] = [],
  operationRows: readonly OperationRow[] = [],
): string {
  const [first] = survivals;
  const { name } = first!.topology.deployment;
  const nameOf = (survival: Survival) => survivalLabel(survival, survivals);
  const { assumptions, alsoAssumes } = surviveAssumptions(survivals);
  const hasOneMaster = survivals.length === 1;
  const [sentence, ...others] = survivals.map(
    (each) => `${hasOneMaster ? '' : `${nameOf(each)}: `}${scoresText(each)}`,
  );
  const verdict = survivalVerdictOf(survivals, knownFailures);
  const failures = knownFailureTexts(knownFailures);
  const notes = [...verdictNotes(survivals), ...acceptSentences(idsToAllow(verdict, knownFailures))];
  const lead = failures.splice(0, knownFailures.slice(0, 1).filter(isOperationFailure).length);
  return renderReportPage({
    about: hasOneMaster
      ? nodeCountsText(first!)
      : survivals.map((each) => `${nameOf(each)}: ${nodeCountsText(each)}`).join(' · '),
    question: `Which failures does ${name} survive?`,
    answer: [[`${verdict}:`, ...lead, sentence, ...failures].join(' '), ...others],
    condition: notes.join(' ') || null,
    sections: [
      ...survivals.flatMap((each) => sectionsOf(each, hasOneMaster ? 'Hosts' : nameOf(each))),
      ...(operationRows.length === 0 ? [] : [operationSection(operationRows)]),
    ],
    foot: prose(
      `Simulated by sentinelsim ${VERSION}. Assumes ${[...assumptionItems(assumptions), ...alsoAssumes].join(' · ')}.`,
    ),
  });
}

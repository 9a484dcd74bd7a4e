/** Renders the result of `sentinelsim survive` as one HTML page. */

import type { SurvivalRow } from '../../../analysis/survive/survivalRows.ts';
import type { Survival } from '../../../analysis/survive/survive.ts';
import { masterGroupsOf } from '../../../simulation/run/masterGroups.ts';
import { html, type Markup, prose } from '../../../util/html/markup.ts';
import { renderReportPage, renderSection } from '../../../util/html/reportPage.ts';
import { renderTable } from '../../../util/html/table.ts';
import { VERSION } from '../../../util/version.ts';
import {
  failureNamesText,
  methodText,
  nodeCountsText,
  RESULT_COLUMNS,
  scoresText,
  suggestionText,
} from './descriptions.ts';
import { machineMap } from './machineMap.ts';

const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

function tableRowOf(row: SurvivalRow, survival: Survival) {
  const { isSurvived, why } = row;
  const reason = why === null ? null : html`<small>${prose(capitalize(why))}</small>`;
  return {
    head: html`${isSurvived ? '✓' : '✗'} ${prose(capitalize(failureNamesText(row)))}${reason}`,
    cells: RESULT_COLUMNS.map(({ cell }) => ({ content: prose(cell(row, survival)) })),
  };
}

function sectionsOf(survival: Survival, title: string): Markup[] {
  const suggestion = suggestionText(survival);
  const isAssumed = survival.topology.hostGroupNames.size === 0;
  const placementNote = isAssumed
    ? ' What is on which machine is assumed: x-sentinelsim: { boxes: … } in the compose file says it otherwise.'
    : '';
  return [
    renderSection(
      {
        title,
        about: `A frame is a machine, a line joins two that are lost at once. ✓ and blue: writes go on without your help. ✗, orange and dashed: they do not.${placementNote}`,
      },
      machineMap(survival),
    ),
    ...(suggestion === null
      ? []
      : [renderSection({ title: 'To survive more' }, html`<p>${prose(capitalize(suggestion))}</p>`)]),
    renderSection(
      { title: 'What comes of each loss', about: 'Losses that behave alike are one row.' },
      renderTable({
        caption: 'Losses, and what comes of them',
        heads: ['lost', ...RESULT_COLUMNS.map((figure) => figure.title)],
        rows: survival.lines.map((row) => tableRowOf(row, survival)),
        isRuled: true,
      }),
    ),
  ];
}

export function survivePage(survivals: readonly Survival[]): string {
  const [first] = survivals;
  const { name } = first!.topology.deployment;
  const nameOf = ({ topology }: Survival) => masterGroupsOf(topology.deployment)[0]?.name ?? name;
  const hasOneMaster = survivals.length === 1;
  return renderReportPage({
    about: hasOneMaster
      ? nodeCountsText(first!)
      : survivals.map((each) => `${nameOf(each)}: ${nodeCountsText(each)}`).join(' · '),
    question: `What does ${name} survive?`,
    answer: survivals.map(
      (each) => `${capitalize(`${hasOneMaster ? '' : `${nameOf(each)}: `}${scoresText(each)}`)}.`,
    ),
    condition: null,
    sections: survivals.flatMap((each) => sectionsOf(each, hasOneMaster ? 'The map' : nameOf(each))),
    foot: prose(`Simulated by sentinelsim ${VERSION}: ${methodText(first!)}.`),
  });
}

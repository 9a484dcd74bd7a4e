/** Renders the result of `sentinelsim survive` as one HTML page. */

import type { Line } from '../../../analysis/survive/lines.ts';
import type { Survival } from '../../../analysis/survive/survive.ts';
import { groupsOf } from '../../../simulation/run/groups.ts';
import { html, type Markup, prose } from '../../../util/html/markup.ts';
import { page, section } from '../../../util/html/page.ts';
import { table } from '../../../util/html/table.ts';
import { VERSION } from '../../../util/version.ts';
import { map } from './map.ts';
import { betterText, FIGURES, membersText, playedText, scoresText, whatText } from './words.ts';

const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

function tableRowOf(row: Line, survival: Survival) {
  const { isSurvived, why } = row;
  const reason = why === null ? null : html`<small>${prose(capitalize(why))}</small>`;
  return {
    head: html`${isSurvived ? '✓' : '✗'} ${prose(capitalize(whatText(row)))}${reason}`,
    cells: FIGURES.map(({ cell }) => ({ content: prose(cell(row, survival)) })),
  };
}

function sectionsOf(survival: Survival, title: string): Markup[] {
  const suggestion = betterText(survival);
  const isAssumed = survival.topology.hostGroupNames.size === 0;
  const placementNote = isAssumed
    ? ' What is on which machine is assumed: x-sentinelsim: { boxes: … } in the compose file says it otherwise.'
    : '';
  return [
    section(
      {
        title,
        about: `A frame is a machine, a line joins two that are lost at once. ✓ and blue: writes go on without your help. ✗, orange and dashed: they do not.${placementNote}`,
      },
      map(survival),
    ),
    ...(suggestion === null
      ? []
      : [section({ title: 'To survive more' }, html`<p>${prose(capitalize(suggestion))}</p>`)]),
    section(
      { title: 'What comes of each loss', about: 'Losses that behave alike are one row.' },
      table({
        caption: 'Losses, and what comes of them',
        heads: ['lost', ...FIGURES.map((figure) => figure.title)],
        rows: survival.lines.map((row) => tableRowOf(row, survival)),
        isRuled: true,
      }),
    ),
  ];
}

export function survivePage(survivals: readonly Survival[]): string {
  const [first] = survivals;
  const { name } = first!.topology.deployment;
  const nameOf = ({ topology }: Survival) => groupsOf(topology.deployment)[0]?.name ?? name;
  const hasOneMaster = survivals.length === 1;
  return page({
    about: hasOneMaster
      ? membersText(first!)
      : survivals.map((each) => `${nameOf(each)}: ${membersText(each)}`).join(' · '),
    question: `What does ${name} survive?`,
    answer: survivals.map(
      (each) => `${capitalize(`${hasOneMaster ? '' : `${nameOf(each)}: `}${scoresText(each)}`)}.`,
    ),
    condition: null,
    sections: survivals.flatMap((each) => sectionsOf(each, hasOneMaster ? 'The map' : nameOf(each))),
    foot: prose(`Simulated by sentinelsim ${VERSION}: ${playedText(first!)}.`),
  });
}

/** What the answer rests on: the faults of a year with their sources, and what else was assumed. */
import type { Answer, FaultShare, StudyFault, VariantAnswer } from '../../../analysis/study/answer.ts';
import { html, type Markup, prose } from '../../../util/html/markup.ts';
import { section } from '../../../util/html/page.ts';
import { type Row, table } from '../../../util/html/table.ts';
import { yearlyCount } from '../../../util/text/yearlyNumbers.ts';
import { estimateText } from './text.ts';

export const GROUNDS = 'rests-on';

const ORIGINS: Readonly<Record<StudyFault['basis'], (source: string) => string>> = {
  measured: (source) => `Measured: ${source}`,
  derived: (source) => `Derived: ${source}`,
  assumed: (source) => `Assumed: ${source}`,
  yours: () => 'Your own figures',
};

interface Played {
  readonly fault: StudyFault;
  readonly share: FaultShare;
}

/** The one to take, or what the others are compared with. */
export function shownOf({ variants, reference }: Answer): VariantAnswer {
  return (
    variants.find(({ isRecommended }) => isRecommended) ?? variants.find(({ name }) => name === reference)!
  );
}

function playedOf(answer: Answer): Played[] {
  const { shares } = shownOf(answer);
  return answer.faults
    .map((fault, place) => ({ fault, share: shares[place]! }))
    .sort((a, b) => b.share.year.withoutWrites.value - a.share.year.withoutWrites.value);
}

function rateText({ inAll, per, perYear }: StudyFault): Markup {
  const each = inAll === perYear ? null : html`<small>${prose(`${perYear} for each ${per}`)}</small>`;
  return html`${yearlyCount(inAll)}${each}`;
}

/** The usual length, and below it the rare one. */
function lengthMarkup(length: string): Markup {
  const [usual = '', ...rare] = length.split(', ');
  return html`${prose(usual)}${rare.length === 0 ? null : html`<small>${prose(rare.join(', '))}</small>`}`;
}

function rowOf({ fault, share }: Played): Row {
  const { name, about, length, source, basis } = fault;
  return {
    head: html`<b>${name}</b> ${prose(about)}<small>${prose(ORIGINS[basis](source))}</small>`,
    cells: [
      { content: rateText(fault) },
      { content: lengthMarkup(length) },
      { content: prose(estimateText(share.year.withoutWrites, 'ms')) },
    ],
  };
}

function faultTable(caption: string, played: readonly Played[]): Markup {
  return table({
    caption,
    isRuled: true,
    heads: ['', 'times a year', 'lasts', 'stops writes for'],
    rows: played.map(rowOf),
  });
}

export function grounds(answer: Answer): Markup {
  const { turns, assumptions, application } = answer;
  const shown = shownOf(answer);
  const played = playedOf(answer);
  const compared = played.filter(({ fault }) => !fault.isApart);
  const apart = played.filter(({ fault }) => fault.isApart);
  const writes = `The writes are those of ${application.name}, ${application.writesPerSecond} a second.`;
  const others = [...(turns === null ? [] : [html`<b>${prose(turns)}</b>`]), writes, ...assumptions];
  return section(
    {
      title: 'What this rests on',
      id: GROUNDS,
      about: `This happens to the cluster in a year, and stops the writes for so long with “${shown.name}”; what costs most comes first. Replace what you know better with --faults.`,
    },
    faultTable('The faults of a year', compared),
    apart.length === 0
      ? null
      : html`<p style="margin-top:24px">These hit every variant alike, and are not in the figures above:</p>${faultTable('Faults that no variant helps against', apart)}`,
    html`<ul class="columns" style="margin-top:28px">${others.map((text) => html`<li>${typeof text === 'string' ? prose(text) : text}</li>`)}</ul>`,
  );
}

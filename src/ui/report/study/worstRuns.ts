/** The run that cost each variant most, ready to be played again. */
import type { Answer, VariantAnswer, WorstRun } from '../../../analysis/study/answer.ts';
import { html, type Markup, prose } from '../../../util/html/markup.ts';
import { section } from '../../../util/html/page.ts';
import { list } from '../../../util/text/numbers.ts';
import { quoted } from '../../../util/text/shellCommand.ts';
import { commonName } from './names.ts';

interface Told {
  readonly variants: VariantAnswer[];
  readonly runs: WorstRun[];
}

const MOST_NAMED = 4;

/** Variants that the same thing hit as hard share a place. */
function together(variants: readonly VariantAnswer[]): Told[] {
  const told = new Map<string, Told>();
  for (const variant of variants) {
    const { worst } = variant;
    if (worst === null) continue;
    const text = `${worst.happened}: ${worst.cost}`;
    const same = told.get(text) ?? { variants: [], runs: [] };
    told.set(text, same);
    same.variants.push(variant);
    same.runs.push(worst);
  }
  return [...told.values()];
}

/** The command that plays it, and how to look at it. */
function ways({ file, seed, command }: WorstRun, links: ReadonlyMap<string, string>): Markup | null {
  if (file === null) return null;
  const link = links.get(file);
  const lab = ['sentinelsim', 'lab', file, '--seed', String(seed)].map(quoted).join(' ');
  return html`<code>${command}</code>${link === undefined ? html`<code>${lab}</code>` : html`<a href="${link}">See it happen</a>`}`;
}

export function worstRuns({ variants }: Answer, links: ReadonlyMap<string, string>): Markup | null {
  const told = together(variants);
  if (told.length === 0) return null;
  return section(
    {
      title: variants.length === 1 ? 'The worst run' : 'The worst run of each',
      about:
        links.size > 0
          ? 'Each command plays it again.'
          : 'Each command plays it again: run tells what happened, lab shows it in the browser.',
    },
    html`<ul class="list">${told.map(({ variants: hit, runs }) => {
      const { happened, cost } = runs[0]!;
      return html`
<li><b>${prose(hit.length > MOST_NAMED ? commonName(hit) : list(hit.map(({ name }) => name)))}</b><div>${prose(`${happened}: ${cost}.`)}${runs.map((run) => ways(run, links))}</div></li>`;
    })}</ul>`,
  );
}

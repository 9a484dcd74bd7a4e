/** The section of a study page that lists the worst run of each variant, with replay commands. */

import { html, type Markup, prose } from '../../../../util/html/markup.ts';
import { renderSection } from '../../../../util/html/reportPage.ts';
import { sentinelsimCommand } from '../../../../util/text/shellCommand.ts';
import type { Answer, VariantAnswer, WorstRun } from '../../shared/studyResult.ts';
import { numbersNote, shortNames } from './chartLabels.ts';
import { inTableOrder } from './variantRows.ts';

interface WorstRunGroup {
  readonly variants: VariantAnswer[];
  readonly runs: WorstRun[];
}

/** Groups the variants whose worst runs have the same description and cost. */
function groupByWorstRun(variants: readonly VariantAnswer[]): WorstRunGroup[] {
  const groups = new Map<string, WorstRunGroup>();
  for (const variant of variants) {
    const { worst } = variant;
    if (worst === null) continue;
    const text = `${worst.happened}: ${worst.cost}`;
    const group = groups.get(text) ?? { variants: [], runs: [] };
    groups.set(text, group);
    group.variants.push(variant);
    group.runs.push(worst);
  }
  return [...groups.values()];
}

/** The replay command, and a link or command that opens the run in the lab. */
function replayMarkup({ file, seed, command }: WorstRun, links: ReadonlyMap<string, string>): Markup | null {
  if (file === null) return null;
  const link = links.get(file);
  const lab = sentinelsimCommand('lab', [file, '--seed', String(seed)]);
  return html`<code>${command}</code>${link === undefined ? html`<code>${lab}</code>` : html`<a href="${link}">Open in the lab</a>`}`;
}

export function worstRunsSection(answer: Answer, links: ReadonlyMap<string, string>): Markup | null {
  const variants = inTableOrder(answer);
  const groups = groupByWorstRun(variants);
  if (groups.length === 0) return null;
  return renderSection(
    {
      title: variants.length === 1 ? 'Worst run' : 'Worst run of each variant',
      about: `Each command reproduces a run.${numbersNote(answer)}`,
    },
    html`<ul class="list">${groups.map(({ variants: affected, runs }) => {
      const { happened, cost } = runs[0]!;
      return html`
<li><b>${prose(shortNames(answer, affected))}</b><div>${prose(`${happened}, causing ${cost}.`)}${runs.map((run) => replayMarkup(run, links))}</div></li>`;
    })}</ul>`,
  );
}

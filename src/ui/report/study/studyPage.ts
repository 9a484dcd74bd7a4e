/** Renders the result of a study as one HTML page. */
import type { Answer } from '../../../analysis/study/studyResult.ts';
import { html, type Markup, prose } from '../../../util/html/markup.ts';
import { renderReportPage } from '../../../util/html/reportPage.ts';
import { formatList, pluralize } from '../../../util/text/format.ts';
import { formatYearlyCount } from '../../../util/text/formatEstimates.ts';
import { ASSUMPTIONS_ANCHOR, assumptionsSection, featuredVariantOf } from './assumptionsSection.ts';
import { requirementsSection, yearlyCostsSection } from './costTables.ts';
import { outageSection } from './outageChart.ts';
import { tradeOffSection } from './tradeOffChart.ts';
import { worstRunsSection } from './worstRunsSection.ts';

const END_TEXTS: Readonly<Record<Answer['end'], string>> = {
  firm: 'enough to be certain',
  budget: 'too few to be certain',
  stopped: 'stopped early',
  underway: 'still running',
};

const MAX_LISTED_FAULTS = 4;

/**
 * The caveat below the recommendation: the yearly rates assumed for the most costly faults, and what would
 * change the recommendation.
 */
function caveatMarkup(answer: Answer): Markup {
  const { faults, turns, decides } = answer;
  const { shares } = featuredVariantOf(answer);
  const listed = faults
    .map((fault, index) => ({ fault, ms: shares[index]!.year.withoutWrites.value }))
    .filter(({ fault, ms }) => !fault.isApart && ms > 0)
    .sort((a, b) => b.ms - a.ms)
    .slice(0, MAX_LISTED_FAULTS)
    .map(({ fault }) => `${Number(formatYearlyCount(fault.inAll))} × ${fault.name}`);
  const year = listed.length === 0 ? 'It rests on ' : `It rests on a year with ${formatList(listed)}: `;
  return html`${prose(year)}<a href="#${ASSUMPTIONS_ANCHOR}">all faults, and where their rates come from</a>.${
    turns === null ? null : prose(` ${turns}`)
  }${decides === null ? null : prose(` Without the requirement “${decides}” another variant would be better.`)}`;
}

/**
 * @param links maps the file of a worst run to the URL that shows it in the lab
 * @param lab the embedded lab, if this page shows the runs itself
 */
export function studyPage(
  answer: Answer,
  links: ReadonlyMap<string, string> = new Map(),
  lab: Markup | null = null,
): string {
  const { deployment, runs, end, question, sentences, source, seed, command } = answer;
  return renderReportPage({
    about: `${deployment} · ${pluralize(runs, 'run')}, ${END_TEXTS[end]}`,
    question,
    answer: sentences,
    condition: caveatMarkup(answer),
    sections: [
      tradeOffSection(answer),
      outageSection(answer),
      yearlyCostsSection(answer),
      requirementsSection(answer),
      worstRunsSection(answer, links),
      assumptionsSection(answer),
    ],
    foot: html`Simulated by ${source}, seed ${seed}. The same again:<br><code>${command}</code>`,
    lab,
  });
}

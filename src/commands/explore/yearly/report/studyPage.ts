/** Renders the result of a study as one HTML page. */

import { SECRETS_NOTICE } from '../../../../domain/secrets/secretsNotice.ts';
import { html, type Markup, prose } from '../../../../util/html/markup.ts';
import { renderNotes, renderReportPage } from '../../../../util/html/reportPage.ts';
import { formatList, pluralize } from '../../../../util/text/format.ts';
import { formatYearlyCount } from '../../../../util/text/formatEstimates.ts';
import { qualificationsOf, remarkTexts, withVerdict } from '../../shared/report/remarks.ts';
import type { Answer } from '../../shared/studyResult.ts';
import { ASSUMPTIONS_ANCHOR, assumptionsSection } from './assumptionsSection.ts';
import { requirementsSection, singleFaultsSection, yearlyCostsSection } from './costTables.ts';
import { outageSection } from './outageChart.ts';
import { shownYearVerdictOf } from './shownVerdict.ts';
import { assumptionsLine, decidesText, GOAL_LEAD, goalOption } from './studyFooter.ts';
import { downtimeByFault } from './textDetails.ts';
import { tradeOffSection } from './tradeOffChart.ts';
import { worseVariantTexts } from './variantRows.ts';
import { worstRunsSection } from './worstRunsSection.ts';

const END_TEXTS: Readonly<Record<Answer['end'], string>> = {
  firm: 'conclusive',
  budget: 'run or time limit reached',
  stopped: 'interrupted',
  underway: 'still running',
};

const MAX_LISTED_FAULTS = 4;

/**
 * The caveat below the recommendation: the yearly rates assumed for the most costly faults, and what would
 * change the recommendation.
 */
function caveatMarkup(answer: Answer): Markup {
  const { goal, turns, decides, caveats } = answer;
  const listed = downtimeByFault(answer)
    .filter(({ fault, ms }) => !fault.isApart && ms > 0)
    .slice(0, MAX_LISTED_FAULTS)
    .map(({ fault }) => `${formatYearlyCount(fault.inAll)} × ${fault.label}`);
  const notes = [
    ...worseVariantTexts(answer),
    ...(listed.length === 0 ? [] : [`The assumed year includes ${formatList(listed)}.`]),
    ...(turns === null ? [] : [turns]),
    ...(decides === null ? [] : [decidesText(decides)]),
    ...caveats,
  ];
  const goalMarkup = goal === null ? null : html`${GOAL_LEAD} <code>${goalOption(goal)}</code><br>`;
  return html`${goalMarkup}${prose(notes.join(' '))} See <a href="#${ASSUMPTIONS_ANCHOR}">all faults and their sources</a>.`;
}

/**
 * @param links maps the file of a worst run to the URL that shows it in the lab
 * @param lab the embedded lab, if this page shows the runs itself
 */
export function studyPage(
  answer: Answer,
  links: ReadonlyMap<string, string> = new Map(),
  lab: Markup | null = null,
  withSecrets = false,
): string {
  const { deployment, runs, end, question, sentences, source, command } = answer;
  const [first = '', ...findings] = sentences;
  const verdict = shownYearVerdictOf(answer);
  const [failure, ...furtherFailures] = qualificationsOf(answer.timelines ?? answer, verdict);
  const [firstChart = null, ...otherCharts] = [tradeOffSection(answer), outageSection(answer)].filter(
    (each) => each !== null,
  );
  const about = `${deployment} · ${pluralize(runs, 'run')}, ${END_TEXTS[end]}`;
  return renderReportPage({
    about: withSecrets ? `${SECRETS_NOTICE} · ${about}` : about,
    question,
    answer: [withVerdict(verdict, first)],
    condition: failure === undefined ? null : prose(failure),
    sections: [
      firstChart,
      renderNotes('Findings', [...[...findings, ...furtherFailures].map(prose), caveatMarkup(answer)]),
      singleFaultsSection(answer),
      yearlyCostsSection(answer),
      requirementsSection(answer),
      ...otherCharts,
      worstRunsSection(answer, links),
      assumptionsSection(answer),
      renderNotes('Warnings', remarkTexts(answer).map(prose)),
    ],
    foot: html`Assumes: ${assumptionsLine(answer)}<br>Simulated by ${source}. To reproduce:<br><code>${command}</code>`,
    lab,
  });
}

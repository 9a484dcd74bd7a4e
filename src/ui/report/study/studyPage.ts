/** The answer of a study as one page of HTML. */
import type { Answer } from '../../../analysis/study/answer.ts';
import { html, type Markup, prose } from '../../../util/html/markup.ts';
import { page } from '../../../util/html/page.ts';
import { count, list } from '../../../util/text/numbers.ts';
import { yearlyCount } from '../../../util/text/yearlyNumbers.ts';
import { requirements, yearCosts } from './costs.ts';
import { GROUNDS, grounds, shownOf } from './grounds.ts';
import { outages } from './outages.ts';
import { tradeOff } from './tradeOff.ts';
import { worstRuns } from './worstRuns.ts';

const ENDS: Readonly<Record<Answer['end'], string>> = {
  firm: 'enough to be certain',
  budget: 'too few to be certain',
  stopped: 'stopped early',
  underway: 'still running',
};

const MOST_TOLD = 4;

/** The faults that decide, so that nobody takes the answer for more than it is. */
function condition(answer: Answer): Markup {
  const { faults, turns, decides } = answer;
  const { shares } = shownOf(answer);
  const told = faults
    .map((fault, place) => ({ fault, ms: shares[place]!.year.withoutWrites.value }))
    .filter(({ fault, ms }) => !fault.isApart && ms > 0)
    .sort((a, b) => b.ms - a.ms)
    .slice(0, MOST_TOLD)
    .map(({ fault }) => `${Number(yearlyCount(fault.inAll))} × ${fault.name}`);
  const year = told.length === 0 ? 'It rests on ' : `It rests on a year with ${list(told)}: `;
  return html`${prose(year)}<a href="#${GROUNDS}">all faults, and where their rates come from</a>.${
    turns === null ? null : prose(` ${turns}`)
  }${decides === null ? null : prose(` Without the requirement “${decides}” another variant would be better.`)}`;
}

/** `links`: the file of a worst run → where a browser shows it; `lab`: what is there to show it, if that is this page. */
export function studyPage(
  answer: Answer,
  links: ReadonlyMap<string, string> = new Map(),
  lab: Markup | null = null,
): string {
  const { deployment, runs, end, question, sentences, source, seed, command } = answer;
  return page({
    about: `${deployment} · ${count(runs, 'run')}, ${ENDS[end]}`,
    question,
    answer: sentences,
    condition: condition(answer),
    sections: [
      tradeOff(answer),
      outages(answer),
      yearCosts(answer),
      requirements(answer),
      worstRuns(answer, links),
      grounds(answer),
    ],
    foot: html`Simulated by ${source}, seed ${seed}. The same again:<br><code>${command}</code>`,
    lab,
  });
}

/** Phrases for the figures of a study, shared by its summary and its reports. */
import { formatDowntime, formatList } from '../../../util/text/format.ts';
import { formatYearlyCount, formatYearlyDuration } from '../../../util/text/formatEstimates.ts';
import type { ComparedFigure, FigureChange } from '../shared/studyResult.ts';
import { isDuration } from './compareWithCurrent.ts';

const FIGURE_NOUNS: Readonly<Record<ComparedFigure, string>> = {
  withoutWrites: 'write downtime',
  lost: 'lost writes',
  needless: 'false failovers',
  emptied: 'total data losses',
  withoutReplicas: 'read downtime',
};

/** The fault that a year's own runs judge these thresholds by. A yearly one says so itself. */
export const scopeOf = (requirements: readonly { readonly isYearly: boolean }[]): string =>
  requirements.every(({ isYearly }) => isYearly) ? '' : ' after a master crash';

/** The downtime of one run, in hours or days from two hours on. */
export function downtimeText(ms: number): string {
  return ms < 7_200_000 ? formatDowntime(ms) : formatYearlyDuration(ms);
}

function changeText({ figure, verdict, by }: FigureChange): string {
  const amount = (isDuration(figure) ? formatYearlyDuration : formatYearlyCount)(Math.abs(by));
  const direction = by > 0 ? 'more' : isDuration(figure) ? 'less' : 'fewer';
  return `${verdict === 'unclear' ? 'possibly ' : ''}${amount} ${direction} ${FIGURE_NOUNS[figure]}`;
}

export const lossesOf = (changes: readonly FigureChange[]): FigureChange[] =>
  changes.filter(({ verdict }) => verdict === 'worse');

/** Names the figures that are worse beyond their margins. */
export const worseFiguresText = (changes: readonly FigureChange[]): string =>
  formatList([...new Set(lossesOf(changes).map(({ figure }) => FIGURE_NOUNS[figure]))]);

/** Gains first, e.g. `70 s less write downtime, but 680 more lost writes per year`. */
export function changesText(changes: readonly FigureChange[]): string {
  const [gains, losses, unclear] = (['better', 'worse', 'unclear'] as const).map((verdict) =>
    changes.filter((change) => change.verdict === verdict),
  );
  // Unclear changes come last, so that "possibly" cannot be read as applying to a certain one.
  const sides = [gains!, [...losses!, ...unclear!]];
  const texts = sides.filter((side) => side.length > 0).map((side) => formatList(side.map(changeText)));
  return `${texts.join(', but ')} per year`;
}

/** The assumptions and next steps that end every report of a study. */

import { assumptionItems, hostNoun } from '../../../../cli/footer.ts';
import { formatNumber, pluralize } from '../../../../util/text/format.ts';
import type { Answer } from '../../shared/studyResult.ts';

function rangeText(values: readonly number[]): string {
  const [first, last] = [values[0]!, values.at(-1)!].map(formatNumber);
  return values.length === 1 ? first! : `${first} ${values.length === 2 ? 'or' : 'to'} ${last}`;
}

/** What only a study assumes. */
export function studyAssumptions({ setup, runs, seed }: Answer): string[] {
  const { hosts, hostCounts, dataMegabytes, faultPreset } = setup;
  return [
    ...(hosts === null ? [`${rangeText(hostCounts)} ${hostNoun(setup)}s`] : []),
    `${rangeText(dataMegabytes)} MB of data`,
    `${faultPreset ?? 'custom'} fault rates`,
    `${pluralize(runs, 'run')} in all, seed ${seed}`,
  ];
}

/** All assumptions in one line, for Markdown and HTML. */
export const assumptionsLine = (answer: Answer) =>
  [...assumptionItems(answer.setup), ...studyAssumptions(answer)].join(' · ');

export const GOAL_LEAD = 'To get one answer, state a goal:';
export const goalOption = (goal: string) => `--require "${goal}"`;

export const decidesText = (requirement: string) =>
  `“${requirement}” rules out a variant with less downtime and data loss combined.`;

/** The sections that `explore --verbose` adds to the terminal report. */

import { formatList, pluralize } from '../../../../util/text/format.ts';
import { formatYearlyCount, formatYearlyDuration } from '../../../../util/text/formatEstimates.ts';
import type { Paint } from '../../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../../util/text/wrap.ts';
import type { Answer } from '../../shared/studyResult.ts';
import { decidesText } from './studyFooter.ts';
import { featuredVariantOf, inTableOrder } from './variantRows.ts';

/** Wraps text below a heading, with further lines indented. */
const item = (text: string) =>
  wrap(text, PAGE_WIDTH - 4).map((line, index) => `${index === 0 ? '  ' : '    '}${line}`);

/** The faults of the featured variant, with the write downtime that each causes per year, largest first. */
export function downtimeByFault(answer: Answer) {
  return featuredVariantOf(answer)
    .shares.map(({ year }, index) => ({ fault: answer.faults[index]!, ms: year.withoutWrites.value }))
    .sort((a, b) => b.ms - a.ms);
}

function faultLines(answer: Answer, isApart: boolean): string[] {
  return downtimeByFault(answer)
    .filter(({ fault }) => fault.isApart === isApart)
    .flatMap(({ fault: { label, inAll, about }, ms }) =>
      item(
        `${isApart ? '' : `${formatYearlyDuration(ms)} from `}${formatYearlyCount(inAll)} × ${label}${about === label ? '' : `: ${about}`}`,
      ),
    );
}

/** Names the faults that the totals leave out. Their cost is mostly their assumed length, so it is not stated. */
export function excludedFaultsText({ faults }: Answer): string[] {
  const labels = faults.filter(({ isApart, inAll }) => isApart && inAll > 0).map(({ label }) => label);
  return labels.length === 0
    ? []
    : [`Not included: ${formatList(labels)} faults, which usually affect all variants alike.`];
}

/** For each worst run: a description, and the replay command, unwrapped so that it can be copied. */
function worstRunLines(answer: Answer): string[] {
  return inTableOrder(answer).flatMap(({ title, worst }) =>
    worst?.command
      ? [...item(`${title}: ${worst.happened}, causing ${worst.cost}.`), `    ${worst.command}`]
      : [],
  );
}

/** The assumed rate at which the recommendation would change. */
export function turningRateText({ turns, recommended, variants }: Answer): string[] {
  if (recommended === null || variants.length === 1) return [];
  return [
    turns ?? 'The result holds if any one fault is up to 100 times more or less frequent than assumed.',
  ];
}

function sensitivityLines(answer: Answer): string[] {
  return [
    ...(answer.decides === null ? [] : [decidesText(answer.decides)]),
    ...turningRateText(answer),
  ].flatMap(item);
}

export function detailLines(answer: Answer, paint: Paint): string[] {
  const { deployment, runs, variants, assumptions } = answer;
  const section = (heading: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [...wrap(heading, PAGE_WIDTH).map((line) => paint.bold(line)), ...lines, ''];
  const method = `${pluralize(runs, 'run')} of ${pluralize(variants.length, 'variant')}, all with the same faults and seeds. Margins (±) are 95 % confidence intervals.`;
  return [
    ...section('Sensitivity', sensitivityLines(answer)),
    ...section(
      `Write downtime per year by fault (${featuredVariantOf(answer).title})`,
      faultLines(answer, false),
    ),
    ...section('Excluded, because these faults usually affect all variants alike', faultLines(answer, true)),
    ...section('Worst run of each variant', worstRunLines(answer)),
    ...section('Method', [deployment, method, ...assumptions].flatMap(item)),
  ];
}

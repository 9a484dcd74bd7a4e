/** Says which part of the downtime differs between variants, and which varied setting has played no part. */

import { generateRun } from '../../../analysis/search/generateRuns.ts';
import { compareFigure } from '../../../domain/metrics/pairedComparison.ts';
import { hasTimeline } from '../../../domain/scenario/preparedRun.ts';
import { breakdownOf, type DowntimePart } from '../../../simulation/conditions/breakdown.ts';
import { mostGrownPartOf } from '../../../simulation/conditions/compareParts.ts';
import { conditionsGovernedBy } from '../../../simulation/conditions/writeConditions.ts';
import { simulateLazily } from '../../../simulation/run/simulate.ts';
import { groupBy } from '../../../util/sorted.ts';
import {
  asLowerBound,
  capitalize,
  formatDowntime,
  formatExactMs,
  formatList,
} from '../../../util/text/format.ts';
import type { FaultVariant } from '../shared/faultAnswer.ts';
import type { StudySetting } from '../shared/studySetting.ts';
import type { Judged } from './searchRange.ts';
import { quotedNameOf } from './sentences.ts';
import type { Trial } from './trial.ts';

interface BrokenDownVariant extends FaultVariant {
  /** Of its worst run. */
  readonly parts: readonly DowntimePart[];
}

function worstPartsOf({ results }: Trial): readonly DowntimePart[] {
  const { plan, summary } = results[0]!;
  const worst = summary.findings.find(({ check }) => check.name === 'takes-over')?.worst;
  if (!worst) return [];
  const { prepared, seed } = generateRun(plan, worst.index);
  return breakdownOf(prepared, simulateLazily(prepared, seed).document)?.parts ?? [];
}

const totalMsOf = ({ parts }: BrokenDownVariant): number => parts.reduce((sum, { ms }) => sum + ms, 0);

function differenceSentences(variants: readonly BrokenDownVariant[]): string[] {
  const ordered = variants.toSorted((a, b) => totalMsOf(a) - totalMsOf(b));
  const [best, worst] = [ordered[0]!, ordered.at(-1)!];
  const grown = mostGrownPartOf(best.parts, worst.parts);
  if (grown === undefined || compareFigure(totalMsOf(best), totalMsOf(worst), 'ms') !== 'worse') return [];
  const longest = asLowerBound(formatDowntime(grown.part.ms), worst.figures[0]!.isLowerBound);
  return [
    `The downtime differs most while ${grown.part.text}: ${longest} with ${quotedNameOf(worst)}, and ${formatDowntime(grown.beforeMs)} with ${quotedNameOf(best)}.`,
  ];
}

/** Every failover passes briefly through conditions that do not hold it up. */
const MIN_PART_MS = 500;

function unusedSettingSentences(
  values: readonly StudySetting[],
  variants: readonly BrokenDownVariant[],
): string[] {
  const { name } = values[0]!;
  const conditions = conditionsGovernedBy(name);
  const parts = variants.flatMap((each) => each.parts).filter(({ ms }) => ms >= MIN_PART_MS);
  if (
    conditions.length === 0 ||
    conditions.some((each) => parts.some(({ condition }) => condition === each.name))
  )
    return [];
  const lead = `The setting ${name} played no part in the worst downtime of any variant.`;
  const timer = conditions.find((each) => each.timer && each.settings![0] === name)?.timer;
  if (timer === undefined)
    return [
      `${lead} It does when ${conditions
        .slice(0, 2)
        .map(({ text }) => text)
        .join(', or when ')}.`,
    ];
  const ordered = values.toSorted((a, b) => Number(a.value) - Number(b.value));
  const costs = [ordered[0]!, ordered.at(-1)!].map(
    ({ value, text }) => `${formatExactMs(timer.msPerUnit * Number(value))} with ${text}`,
  );
  return [`${lead} ${capitalize(timer.when)}, it adds about ${formatList([...new Set(costs)])}.`];
}

export function movedPartSentences(judged: readonly Judged[]): string[] {
  const variants = judged
    .filter(({ trial }) => hasTimeline(trial.prepared) && trial.results[0]!.plan.space.kind === 'around')
    .map(({ trial, variant }) => ({ ...variant, parts: worstPartsOf(trial) }));
  if (variants.length < 2) return [];
  const differences = differenceSentences(variants);
  const varied = [
    ...groupBy(
      variants.flatMap(({ settings }) => settings),
      ({ name }) => name,
    ).values(),
  ];
  // The only varied setting has made the difference, even through a condition that it does not govern.
  if (varied.length === 1 && differences.length > 0) return differences;
  return [...differences, ...varied.flatMap((values) => unusedSettingSentences(values, variants))];
}

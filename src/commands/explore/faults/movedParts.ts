/** Says which part of the downtime differs between variants, and which varied setting has played no part. */

import { generateRun } from '../../../analysis/search/generateRuns.ts';
import { hasTimeline } from '../../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { breakdownOf, type DowntimePart } from '../../../simulation/conditions/breakdown.ts';
import { mostGrownPartOf } from '../../../simulation/conditions/compareParts.ts';
import { conditionsGovernedBy } from '../../../simulation/conditions/writeConditions.ts';
import { settingValuesOf } from '../../../simulation/run/settingValues.ts';
import { simulateLazily } from '../../../simulation/run/simulate.ts';
import { asLowerBound, capitalize, formatDowntime, formatExactMs } from '../../../util/text/format.ts';
import type { FaultVariant } from '../shared/faultAnswer.ts';
import type { Judged } from './searchRange.ts';
import { quotedNameOf } from './sentences.ts';
import type { Trial } from './trial.ts';

interface BrokenDownVariant extends FaultVariant {
  /** Of its worst run. */
  readonly parts: readonly DowntimePart[];
  readonly scenario: Scenario;
}

function worstPartsOf({ results }: Trial): readonly DowntimePart[] {
  const { plan, summary } = results[0]!;
  const worst = summary.findings.find(({ check }) => check.name === 'takes-over')?.worst;
  if (!worst) return [];
  const { prepared, seed } = generateRun(plan, worst.index);
  return breakdownOf(prepared, simulateLazily(prepared, seed).document)?.parts ?? [];
}

const totalMsOf = ({ parts }: BrokenDownVariant): number => parts.reduce((sum, { ms }) => sum + ms, 0);

/** Every failover passes briefly through conditions that do not hold it up. */
const MIN_PART_MS = 500;

type Pair = readonly [shorter: BrokenDownVariant, longer: BrokenDownVariant];

function differenceSentences(pairs: readonly Pair[]): string[] {
  const spreadMsOf = ([shorter, longer]: Pair): number => totalMsOf(longer) - totalMsOf(shorter);
  const [widest] = pairs.toSorted((a, b) => spreadMsOf(b) - spreadMsOf(a));
  if (widest === undefined || spreadMsOf(widest) < MIN_PART_MS) return [];
  const [shorter, longer] = widest;
  const grown = mostGrownPartOf(shorter.parts, longer.parts);
  if (grown === undefined) return [];
  const longest = asLowerBound(formatDowntime(grown.part.ms), longer.figures[0]!.isLowerBound);
  return [
    `The downtime differs most while ${grown.part.text}: ${longest} with ${quotedNameOf(longer)}, and ${formatDowntime(grown.beforeMs)} with ${quotedNameOf(shorter)}.`,
  ];
}

function haveSameFigures([one, other]: Pair): boolean {
  const [own, others] = [one, other].map(({ figures, requirements }) => [...figures, ...requirements]);
  const areEqual = own!.every(({ value, unit, isLowerBound }, index) => {
    const second = others![index];
    if (isLowerBound && second?.isLowerBound) return true;
    return Math.abs((value ?? -1) - (second?.value ?? -1)) < (unit === 'ms' ? MIN_PART_MS : 1);
  });
  return areEqual && one.verdict === other.verdict && one.runsWithFailover === other.runsWithFailover;
}

/** For a setting that has changed no figure: when it does play a part, by the table of conditions. */
function unusedSettingText(name: string, variants: readonly BrokenDownVariant[]): string {
  const conditions = conditionsGovernedBy(name);
  const parts = variants.flatMap((each) => each.parts).filter(({ ms }) => ms >= MIN_PART_MS);
  const isInvolved = conditions.some((each) => parts.some(({ condition }) => condition === each.name));
  if (conditions.length === 0 || isInvolved) return `The setting ${name} changed none of these figures.`;
  const lead = `The setting ${name} played no part in these figures.`;
  const timer = conditions.find((each) => each.settings![0] === name && each.timer)?.timer;
  const texts = conditions.slice(0, 2).map(({ text }) => text);
  if (timer === undefined) return `${lead} It does when ${texts.join(', or when ')}.`;
  const values = variants.flatMap(({ scenario }) => settingValuesOf(scenario, name)).map(Number);
  const costs = [Math.min(...values), Math.max(...values)].map(
    (value) => `${formatExactMs(timer.msPerUnit * value)} if set to ${value}`,
  );
  return `${lead} ${capitalize(timer.when)}, it adds about ${[...new Set(costs)].join(', and ')}.`;
}

function differingSettingsOf(pair: Pair, names: readonly string[]): string[] {
  const valueIn = ({ settings }: FaultVariant, name: string): string | undefined =>
    settings.find((each) => each.name === name)?.value;
  return names.filter((name) => valueIn(pair[0], name) !== valueIn(pair[1], name));
}

export function movedPartSentences(judged: readonly Judged[]): string[] {
  const variants = judged
    .filter(({ trial }) => hasTimeline(trial.prepared) && trial.results[0]!.plan.space.kind === 'around')
    .map(({ trial, variant }) => ({
      ...variant,
      scenario: trial.prepared.scenario,
      parts: worstPartsOf(trial),
    }))
    .sort((a, b) => totalMsOf(a) - totalMsOf(b));
  const names = [...new Set(variants.flatMap(({ settings }) => settings.map(({ name }) => name)))];
  const all = variants.flatMap((shorter, index) =>
    variants.slice(index + 1).map((longer): Pair => [shorter, longer]),
  );
  // Only variants that differ in one setting show what that setting does.
  const comparable = all.filter((pair) => differingSettingsOf(pair, names).length <= 1);
  const unused = names.filter((name) => {
    const own = comparable.filter((pair) => differingSettingsOf(pair, names).includes(name));
    return own.length > 0 && own.every(haveSameFigures);
  });
  return [
    ...differenceSentences(comparable.length > 0 ? comparable : all),
    ...unused.map((name) => unusedSettingText(name, variants)),
  ];
}

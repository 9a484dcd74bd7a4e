/** Says which part of the downtime differs between variants, and which varied setting has played no part. */

import { sortBy, union } from 'es-toolkit';
import type { DowntimePart } from '../../../simulation/conditions/breakdown.ts';
import { mostGrownPartOf } from '../../../simulation/conditions/compareParts.ts';
import { pairsOf } from '../../../util/combinations.ts';
import { lazy } from '../../../util/memoize.ts';
import { asLowerBound, formatDowntime } from '../../../util/text/format.ts';
import type { RunOutcome } from '../../../verdict/search/tally.ts';
import {
  MIN_PART_MS,
  unusedSettingText,
  type WorstOutage,
  worstPartsOf,
} from '../../../verdict/search/worstOutage.ts';
import type { FaultVariant } from '../shared/faultAnswer.ts';
import { sameRunsText, situationSentences, unusedSettingsOf } from '../shared/unusedSettings.ts';
import type { Judged } from './searchRange.ts';
import { nameAfter, plainNameOf } from './variantNames.ts';

/** With the parts of its typical downtime. */
type BrokenDownVariant = FaultVariant & {
  readonly parts: readonly Pick<DowntimePart, 'condition' | 'text' | 'ms'>[];
};

const totalMsOf = ({ parts }: BrokenDownVariant): number => parts.reduce((sum, { ms }) => sum + ms, 0);

type Pair = readonly [shorter: BrokenDownVariant, longer: BrokenDownVariant];

function differenceSentences(pairs: readonly Pair[]): string[] {
  const spreadMsOf = ([shorter, longer]: Pair): number => totalMsOf(longer) - totalMsOf(shorter);
  const [widest] = pairs.toSorted((a, b) => spreadMsOf(b) - spreadMsOf(a));
  if (widest === undefined || spreadMsOf(widest) < MIN_PART_MS) return [];
  const [shorter, longer] = widest;
  // The length of an outage that does not end is only that of its run.
  if (shorter.figures[0]!.median!.isLowerBound) return [];
  const grown = mostGrownPartOf(shorter.parts, longer.parts);
  if (grown === undefined) return [];
  const longest = asLowerBound(formatDowntime(grown.part.ms), longer.figures[0]!.median!.isLowerBound);
  return [
    `The typical downtime differs most while ${grown.part.text}: ${longest} with ${plainNameOf(longer)}, and ${formatDowntime(grown.beforeMs)} with ${nameAfter(longer, shorter)}.`,
  ];
}

function haveSameFigures([one, other]: Pair): boolean {
  const [own, others] = [one, other].map(({ figures, requirements }) => [...figures, ...requirements]);
  const areEqual = own!.every(({ value, unit, isLowerBound }, index) => {
    const second = others![index];
    if (isLowerBound && second?.isLowerBound) return true;
    return Math.abs((value ?? -1) - (second?.value ?? -1)) < (unit === 'ms' ? MIN_PART_MS : 1);
  });
  const isTypicalEqual =
    totalMsOf(other) - totalMsOf(one) < MIN_PART_MS || one.figures[0]!.median!.isLowerBound;
  return (
    areEqual &&
    isTypicalEqual &&
    one.verdict === other.verdict &&
    one.runsWithFailover === other.runsWithFailover
  );
}

function differingSettingsOf(pair: Pair, names: readonly string[]): string[] {
  const valueIn = ({ settings }: FaultVariant, name: string): string | undefined =>
    settings.find((each) => each.name === name)?.value;
  return names.filter((name) => valueIn(pair[0], name) !== valueIn(pair[1], name));
}

/** The limits of a check, and the length of a run, follow the settings even where nothing else does. */
function resultOf({ ending, reached, verdicts }: RunOutcome): unknown {
  return [ending, reached, verdicts.map(({ violation, value }) => [violation === null, value])];
}

export function unusedSettingsIn(judged: readonly Judged[]): string[] {
  return unusedSettingsOf(
    judged.map(({ trial: { configuration, results } }) => ({
      path: configuration.source.path,
      settings: configuration.settings,
      series: [results.flatMap(({ outcomes }) => sortBy(outcomes, ['index']).map(resultOf))],
    })),
  );
}

export function movedPartSentences(judged: readonly Judged[]): string[] {
  const measured = judged.filter(({ variant }) => variant.figures[0]!.median);
  const worstOutages = lazy((): WorstOutage[] =>
    measured.map(({ trial }) => ({
      scenario: trial.prepared.scenario,
      parts: worstPartsOf(trial.results[0]!),
    })),
  );
  const variants = measured
    .map(({ variant }) => ({
      ...variant,
      parts: variant.figures[0]!.median!.parts.map(({ condition, text, value }) => ({
        condition: condition!,
        text,
        ms: value,
      })),
    }))
    .sort((a, b) => totalMsOf(a) - totalMsOf(b));
  const names = [...new Set(variants.flatMap(({ settings }) => settings.map(({ name }) => name)))];
  const all = pairsOf(variants);
  // Only variants that differ in one setting show what that setting does.
  const comparable = all.filter((pair) => differingSettingsOf(pair, names).length <= 1);
  const unused = names.filter((name) => {
    const own = comparable.filter((pair) => differingSettingsOf(pair, names).includes(name));
    return own.length > 0 && own.every(haveSameFigures);
  });
  const withSameRuns = unusedSettingsIn(judged);
  const unusedTextOf = (name: string): string => {
    const ofDowntime = unused.includes(name) ? unusedSettingText(name, worstOutages()) : undefined;
    if (ofDowntime !== undefined) return ofDowntime;
    if (withSameRuns.includes(name)) return sameRunsText(name);
    return [`The setting ${name} changed none of these figures.`, ...situationSentences(name)].join(' ');
  };
  return [
    ...differenceSentences(comparable.length > 0 ? comparable : all),
    ...union(unused, withSameRuns).map(unusedTextOf),
  ];
}

/** Says so if a value or variant that passes does clearly more harm than another that passes. */

import { MINOR_LOSS_WRITES } from '../../../domain/runResult/runDocument.ts';
import { groupBy } from '../../../util/sorted.ts';
import { pluralize } from '../../../util/text/format.ts';
import { DOWNTIME_MARGIN_MS, differsClearly } from '../../../verdict/search/runEnding.ts';
import type { FaultVariant, WorstFigure } from '../shared/faultAnswer.ts';
import { figureText, fullNameOf } from './sentences.ts';
import { compareRuns } from './typicalRuns.ts';
import { nameAfter, plainNameOf } from './variantNames.ts';

type VariantWorstFigure = WorstFigure & { readonly variant: FaultVariant };

export interface UnequalPass {
  readonly worst: VariantWorstFigure;
  /** One of the best, with as many runs as possible. */
  readonly best: VariantWorstFigure;
  /** The number of further ones that are clearly worse than `best`. */
  readonly otherCount: number;
}

const MARGINS = { ms: DOWNTIME_MARGIN_MS, count: MINOR_LOSS_WRITES } as const;

function isClearlyWorse(entry: VariantWorstFigure, other: VariantWorstFigure): boolean {
  if (other.isLowerBound) return false;
  if (entry.isLowerBound) return true;
  return entry.value! > other.value! && differsClearly(entry.value!, other.value!, MARGINS[entry.unit]);
}

/** A threshold can measure the same figure under more faults. Empty if it is unknown. */
function entriesOf(variant: FaultVariant, index: number): VariantWorstFigure[] {
  const figure = variant.figures[index]!;
  return [figure, ...variant.requirements.filter(({ label }) => label === figure.label)]
    .filter(({ value }) => value !== null)
    .sort(compareRuns)
    .slice(-1)
    .map((each) => ({ ...each, variant }));
}

function unequalPassIn(ascending: readonly VariantWorstFigure[]): UnequalPass | undefined {
  const [lowest, worst] = [ascending[0]!, ascending.at(-1)!];
  const [best] = ascending
    .filter((each) => !isClearlyWorse(each, lowest) && isClearlyWorse(worst, each))
    .sort((a, b) => b.variant.runs - a.variant.runs);
  if (best === undefined) return undefined;
  return { worst, best, otherCount: ascending.filter((each) => isClearlyWorse(each, best)).length - 1 };
}

/** In lost writes, then in downtime. The range of each configuration is compared within itself. */
export function unequalPassesOf(variants: readonly FaultVariant[]): UnequalPass[] {
  const passing = variants.filter(({ verdict }) => verdict === 'PASS');
  const groups = groupBy(passing, ({ value, configuration }) => (value === null ? null : configuration));
  return [...groups.values()].flatMap((group) =>
    [1, 0].flatMap((index) => {
      const entries = group.flatMap((each) => entriesOf(each, index));
      return unequalPassIn(entries.sort(compareRuns)) ?? [];
    }),
  );
}

function placesOf(worst: FaultVariant, best: FaultVariant): [string, string] {
  if (worst.value === null) return [`with ${plainNameOf(worst)}`, `with ${nameAfter(worst, best)}`];
  // More runs meet rarer events, so the reader needs their numbers.
  const runsOf = ({ runs }: FaultVariant): string =>
    worst.runs === best.runs ? '' : ` (${pluralize(runs, 'run')})`;
  return [`at ${fullNameOf(worst)}${runsOf(worst)}`, `at ${best.name}${runsOf(best)}`];
}

function contrastClause({ worst, best }: UnequalPass): string {
  const [there, elsewhere] = placesOf(worst.variant, best.variant);
  const least = best.value === 0 ? 'none' : figureText(best);
  if (worst.unit === 'count')
    return `loses ${pluralize(worst.value!, 'write')} ${there}, and ${least} ${elsewhere}`;
  return `has ${figureText(worst)} of downtime ${there}, and ${least} ${elsewhere}`;
}

export function unequalPassSentence(pass: UnequalPass): string {
  const { otherCount } = pass;
  const others =
    otherCount === 0 ? '' : ` ${otherCount} more ${otherCount === 1 ? 'is' : 'are'} clearly worse too.`;
  return `Among those that pass, the worst run ${contrastClause(pass)}.${others}`;
}

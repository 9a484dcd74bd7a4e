/** Picks the recommended options for each client library from those that were simulated. */
import { CONFIGURATIONS, type Configuration, DEFAULT_CONFIGURATIONS } from './configurations.ts';
import { CLUSTER, FAULT_NAMES } from './faults.ts';
import type { FaultResults } from './measure.ts';

/**
 * Each library's option sets are listed from least to most aggressive. A later set is preferred only if it
 * saves more than this much downtime, summed over all faults.
 */
const MIN_SAVING_MS = 1000;

/** The total downtime over all faults. Each lost write counts as one write interval. */
function totalCostMs(results: FaultResults, { client }: Configuration): number {
  const outcomes = FAULT_NAMES.map((name) => results[name].outcomes.get(client)!);
  return outcomes.reduce((sum, { waitMs, lost }) => sum + waitMs + lost * CLUSTER.writeMs, 0);
}

export interface Recommendation {
  readonly defaults: Configuration;
  /** The recommended configuration. Null if none of the simulated options help. */
  readonly recommended: Configuration | null;
}

/** Returns a recommendation for each library, starting with the library whose defaults perform worst. */
export function recommendOptions(results: FaultResults): readonly Recommendation[] {
  const byCost = DEFAULT_CONFIGURATIONS.toSorted(
    (one, other) => totalCostMs(results, other) - totalCostMs(results, one),
  );
  return byCost.map((first) => {
    const all = CONFIGURATIONS.filter(({ library }) => library === first.library);
    const best = all.reduce((one, next) =>
      totalCostMs(results, next) < totalCostMs(results, one) - MIN_SAVING_MS ? next : one,
    );
    return { defaults: first, recommended: best === first ? null : best };
  });
}

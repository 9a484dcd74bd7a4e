/** How often a failing run fails with other seeds, which stand for the chance of real servers. */

import type { ArbitraryRun } from '../arbitraries/printableRun.ts';
import type { Judge } from './failingRun.ts';

export interface OtherSeeds {
  readonly failed: number;
  readonly tried: number;
}

const seedsFrom = (first: number, count: number, own: number): number[] =>
  Array.from({ length: count + 1 }, (_, index) => first + index)
    .filter((seed) => seed !== own)
    .slice(0, count);

/** The seeds of the reported count: 1 to 20, with 21 in place of the run's own. */
export const reportedSeeds = (own: number): number[] => seedsFrom(1, 20, own);

/** Edits are chosen by these seeds, so that they do not bias the reported count. */
export const tuningSeeds = (own: number): number[] => seedsFrom(101, 12, own);

export function tryOtherSeeds({ prepared, seed: own }: ArbitraryRun, judge: Judge): OtherSeeds {
  const seeds = reportedSeeds(own);
  return { failed: seeds.filter((seed) => judge({ prepared, seed }) !== null).length, tried: seeds.length };
}

export const otherSeedsText = ({ failed, tried }: OtherSeeds): string =>
  `fails again with ${failed} of ${tried} other seeds`;

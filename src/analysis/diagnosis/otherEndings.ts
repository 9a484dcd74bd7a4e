/** Finds out whether other seeds end otherwise. */

import { endingDifferencesOf, endingOf, endingsUnlike } from '../search/runEnding.ts';
import { otherSeedsOf, type Replay } from './replay.ts';

/** The other seeds together handle about so many events. One is always tried. */
const BUDGET_EVENTS = 400_000;

export interface OtherEndings {
  readonly tried: number;
  /** The number of seeds that end clearly otherwise. */
  readonly count: number;
  /** The worst of them, and how it ends, as a clause. */
  readonly seed: number;
  readonly text: string;
}

/** Null if all seeds within the budget end alike. */
export function otherEndingsOf(run: Replay): OtherEndings | null {
  const others: Replay[] = [];
  let events = 0;
  for (const next of otherSeedsOf(run)) {
    if (others.length > 0 && events + run.events > BUDGET_EVENTS) break;
    others.push(next());
    events += next().events;
  }
  const own = endingOf(run);
  const differing = endingsUnlike(own, others.map(endingOf));
  const [worst] = differing;
  if (worst === undefined) return null;
  return {
    tried: others.length,
    count: differing.length,
    seed: worst.seed,
    text: endingDifferencesOf(own, worst)[0]!,
  };
}

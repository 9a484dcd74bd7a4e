/** Finds out whether the run has a different result with other seeds. */

import { endingDifferencesOf, endingOf, endingsUnlike } from '../verdict/search/runEnding.ts';
import { otherSeedsOf, type ReplayedRun, replay, shortReplay } from './replay.ts';

/** The budget of simulated events for all other seeds together. One seed is always tried. */
const BUDGET_EVENTS = 400_000;

export interface OtherEndings {
  readonly tried: number;
  /** The number of seeds with a clearly different result. */
  readonly count: number;
  /** The worst of those seeds. `text` is a clause on how its result differs. */
  readonly seed: number;
  readonly text: string;
}

/** Null if all seeds within the budget end alike. */
export function otherEndingsOf(run: ReplayedRun): OtherEndings | null {
  const others: ReplayedRun[] = [];
  let events = 0;
  for (const next of otherSeedsOf(run)) {
    if (others.length > 0 && events + run.events > BUDGET_EVENTS) break;
    others.push(next());
    events += next().events;
  }
  const { prepared, document } = run;
  const differing = endingsUnlike(endingOf(shortReplay(prepared, document.seed)), others.map(endingOf));
  const seed = differing[0]?.seed;
  if (seed === undefined) return null;
  const [text] = endingDifferencesOf(endingOf(run), endingOf(replay(prepared, seed)));
  return text === undefined ? null : { tried: others.length, count: differing.length, seed, text };
}

/** Finds out whether other seeds end otherwise. */

import { lostWritesOf, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import { OUTCOME_TEXTS, outcomeRankOf, type StatedOutcome } from '../../domain/verdict/outcomes.ts';
import { worstOutcomeOf } from '../../simulation/run/runOutcome.ts';
import { formatDowntime, pluralize } from '../../util/text/format.ts';
import { lostMsOf } from './harms.ts';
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

const outcomeOf = ({ document, prepared, datasetKeys }: Replay): StatedOutcome | undefined =>
  worstOutcomeOf(document, prepared.scenario.deployment, datasetKeys);
const downtimeMsOf = ({ document }: Replay): number => writeDowntimeOf(document)?.ms ?? 0;

/** The timers of Sentinel and Redis alone move a figure by a few seconds. */
const differsClearly = (aMs: number, bMs: number, marginMs: number): boolean =>
  Math.abs(aMs - bMs) > Math.max(marginMs, Math.min(aMs, bMs) / 2);

/** How `other` ends. Undefined if it ends much like `run`. */
function differenceOf(run: Replay, other: Replay): string | undefined {
  const [own, outcome] = [outcomeOf(run)?.outcome, outcomeOf(other)?.outcome];
  const downtime = `${formatDowntime(downtimeMsOf(other))} of downtime`;
  if (outcome !== own) return outcome === undefined ? `recovery after ${downtime}` : OUTCOME_TEXTS[outcome];
  if (outcome !== 'writes-stop' && differsClearly(downtimeMsOf(run), downtimeMsOf(other), 4000))
    return downtime;
  const lost = lostWritesOf(other.document.clients);
  if (lost !== null && differsClearly(lostMsOf(run), lostMsOf(other), 1500))
    return pluralize(lost, 'lost write');
  const failovers = promotionsOf(other.document).length;
  return failovers === promotionsOf(run.document).length ? undefined : pluralize(failovers, 'failover');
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
  const rankOf = (each: Replay): number => outcomeRankOf(outcomeOf(each)?.outcome);
  const harmMsOf = (each: Replay): number => downtimeMsOf(each) + lostMsOf(each);
  const differing = others
    .filter((each) => differenceOf(run, each) !== undefined)
    .sort((a, b) => rankOf(a) - rankOf(b) || harmMsOf(b) - harmMsOf(a));
  const [worst] = differing;
  if (worst === undefined) return null;
  return {
    tried: others.length,
    count: differing.length,
    seed: worst.document.seed,
    text: differenceOf(run, worst)!,
  };
}

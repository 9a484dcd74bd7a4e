/** What comes of a loss, over all its runs. */
import type { Outcome } from '../../experiment/runner/outcome.ts';
import { LOST_FOR_MS } from './losses.ts';

/** The application writes so often. */
export const WRITE_MS = 100;

/** The least and the greatest. */
export type Range = readonly [number, number];

export interface SurvivalSummary {
  readonly runs: number;
  /** In so many of them a replica became the master. */
  readonly replaced: number;
  /** In so many nobody could write until what was lost was back. */
  readonly stopped: number;
  /** In so many the cluster was not in order again by itself, even with everything back. */
  readonly stuck: number;
  /** In so many all data was gone. */
  readonly emptied: number;
  /** In so many writes went to a master whose data was thrown away as soon as the other was back in reach. */
  readonly inVain: number;
  /** From the loss until Sentinels name the new master; null without one. */
  readonly failoverMs: Range | null;
  /** Of the runs in which writes did not stop. */
  readonly withoutWritesMs: Range | null;
  /** Acknowledged writes that are gone. */
  readonly lostWrites: Range;
}

export function rangeOf(values: readonly number[]): Range | null {
  return values.length === 0 ? null : [Math.min(...values), Math.max(...values)];
}

const isStopped = ({ withoutWrites }: Outcome) => withoutWrites > LOST_FOR_MS / 2;

/** Half of what the application writes in that time. */
const MOST_WRITES = LOST_FOR_MS / WRITE_MS / 2;

const isInVain = ({ lost, isEmptied }: Outcome) => lost > MOST_WRITES && !isEmptied;

/** Writes go on, or go on again, they are kept, and nobody has to do anything. */
export function isSurvivedIn(outcome: Outcome): boolean {
  return !(isStopped(outcome) || outcome.isStuck || outcome.isEmptied || isInVain(outcome));
}

/** @param canReplace whether Sentinels that are left can agree: a failover is then no news of the time after the loss */
export function fateOf(outcomes: readonly Outcome[], canReplace: boolean): SurvivalSummary {
  const failovers = outcomes.flatMap((each) =>
    each.failover === null || (isStopped(each) && !canReplace) ? [] : [each.failover],
  );
  const going = outcomes.filter((each) => !isStopped(each));
  return {
    runs: outcomes.length,
    replaced: failovers.length,
    stopped: outcomes.length - going.length,
    stuck: outcomes.filter((each) => each.isStuck).length,
    emptied: outcomes.filter((each) => each.isEmptied).length,
    inVain: outcomes.filter(isInVain).length,
    failoverMs: rangeOf(failovers),
    withoutWritesMs: rangeOf(going.map(({ withoutWrites }) => withoutWrites)),
    lostWrites: rangeOf(outcomes.map(({ lost }) => Math.round(lost))) ?? [0, 0],
  };
}

/** {@link isSurvivedIn} every run. */
export function isSurvived({ stopped, stuck, emptied, inVain }: SurvivalSummary): boolean {
  return stopped + stuck + emptied + inVain === 0;
}

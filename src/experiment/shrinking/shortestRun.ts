/** Ends a failing run soon after its violation, but late enough for other seeds. */

import { entryEndUs, promptFailoverMs, recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { simulateLazily } from '../../simulation/run/simulate.ts';
import { withEventTimes } from '../../simulation/run/simulation.ts';
import { unfinishedPartOf } from '../../simulation/run/unfinishedTimeline.ts';
import { SECOND_US } from '../../util/time.ts';
import type { ArbitraryRun } from '../arbitraries/printableRun.ts';
import { type Failure, type Judge, timelineOf, withDuration, withTimeline } from './failingRun.ts';
import { tuningSeeds } from './otherSeeds.ts';
import { type ShrinkOptions, smallerFailingRun } from './simplestRun.ts';

/** One seed may fail much later, for example after a split vote. */
const MAX_LATE_SEEDS = 1;
const MARGIN_US = 5 * SECOND_US;

const isSameFailure = (one: Failure, other: Failure): boolean =>
  one.figure === other.figure && (one.figure !== undefined || one.violation === other.violation);

const violationUsOf = ({ violatedAtMs = Infinity }: Failure): number => 1000 * violatedAtMs;

function lastViolationUs(run: ArbitraryRun, judge: Judge): number {
  const othersUs = tuningSeeds(run.seed)
    .flatMap((seed) => judge({ ...run, seed }) ?? [])
    .map(violationUsOf)
    .sort((a, b) => b - a);
  return Math.max(0, violationUsOf(judge(run)!), othersUs[MAX_LATE_SEEDS] ?? 0);
}

/** A check of the finished run may demand progress, so the cluster gets the usual time after the last action. */
function recoveryEndUs({ prepared, seed }: ArbitraryRun): number {
  const { scenario } = withEventTimes(prepared, seed);
  const lastUs = Math.max(0, ...scenario.timeline.map(entryEndUs));
  return lastUs + 1000 * recoveryMs(scenario, 'timeline', lastUs / 1000);
}

function isCutShort({ prepared, seed }: ArbitraryRun): boolean {
  const timed = withEventTimes(prepared, seed);
  return unfinishedPartOf(simulateLazily(timed, seed).document, timed.scenario) !== null;
}

/**
 * `run` must fail, and have no unnecessary fault. A shorter run must give the same verdicts and need the same faults:
 * otherwise it may fail only because it ends in the middle of a recovery.
 */
export function shortestRun(run: ArbitraryRun, judge: Judge, options: ShrinkOptions): ArbitraryRun {
  const { durationUs, deployment } = run.prepared.scenario;
  const isJudgedAtEnd = violationUsOf(judge(run)!) >= durationUs;
  const isEquivalent = (shorter: ArbitraryRun): boolean => {
    const failure = judge(shorter);
    if (failure === null || !isSameFailure(failure, judge(run)!)) return false;
    if (isJudgedAtEnd && isCutShort(shorter)) return false;
    if (smallerFailingRun(shorter, judge, options) !== null) return false;
    // An exact text that stays the same does not depend on the end of the run.
    if (failure.isTextExact) return true;
    let differences = 0;
    const differs = (seed: number) =>
      (judge({ ...shorter, seed }) === null) !== (judge({ ...run, seed }) === null);
    return !tuningSeeds(run.seed).some((seed) => differs(seed) && ++differences > MAX_LATE_SEEDS);
  };
  const firstUs = isJudgedAtEnd ? recoveryEndUs(run) : lastViolationUs(run, judge) + MARGIN_US;
  for (let extraUs = 0; ; extraUs = 2 * extraUs + 1000 * promptFailoverMs(deployment)) {
    const endUs = SECOND_US * Math.ceil((firstUs + extraUs) / SECOND_US);
    if (endUs >= durationUs) return run;
    const shorter = withDuration(
      withTimeline(
        run,
        timelineOf(run).filter(({ atUs }) => atUs <= endUs),
      ),
      endUs,
    );
    if (isEquivalent(shorter)) return shorter;
  }
}

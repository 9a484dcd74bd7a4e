/** The one judge of a run's defects, Fixes and Nows: decides by replays whether a change ends the harm. */

import { PairedComparison } from '../domain/metrics/pairedComparison.ts';
import { promotionsOf } from '../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../domain/metrics/writeOutage.ts';
import { MINOR_LOSS_WRITES } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { exceededLimitOf } from '../domain/scenario/scenarioLimits.ts';
import { hasDerivedDuration, promptFailoverMs } from '../domain/scenario/timeSpans.ts';
import type { Effect, Figure, FigureName } from '../explain/figures.ts';
import {
  clearlyImproves,
  differenceIn,
  effectsOf,
  figuresOf,
  LOSS_FIGURES,
  sizeOf,
  unitOf,
} from '../explain/figures.ts';
import { memoize } from '../util/memoize.ts';
import { figureOfExpectation } from '../verdict/search/checkAdvice.ts';
import { lostMsOf } from '../verdict/search/runEnding.ts';
import { type Harm, harmOfMissed, hasLoss, isSerious, mainConditionOf } from './harms.ts';
import { outlookAfterDuration } from './outlook.ts';
import { maxOutageMsAfter, otherSeedsOf, type ReplayedRun, replay, shortReplay } from './replay.ts';
import { endDifferenceOf, endsWorse, hasWorstEnd, isStillDown, keepsEffects } from './runEnd.ts';
import { nextMasterRunsOf, withSharedFaults, withShortFaults } from './variants.ts';

/** The run with a change of its files, clients or timeline. */
export interface ChangedRun {
  readonly prepared: PreparedRun;
  /** Set if the change is for this client, whose downtime then counts. */
  readonly client?: string | undefined;
  /** Set for what an operator does during the incident: the time of the action. */
  readonly actsAtMs?: number | undefined;
  /** Set if it changes nothing before the harm begins, so that it cannot avoid a rare race by chance. */
  readonly actsAfterOnset?: boolean | undefined;
  /** Set if it weakens a safety setting that is not the defect. */
  readonly weakensSafety?: boolean;
}

/** What the replays with a change have shown. */
export interface Cure {
  readonly prepared: PreparedRun;
  readonly effects: readonly Effect[];
  /** The number of seeds that show the harm, and how many of those are cured. */
  readonly replayed: number;
  readonly cured: number;
  /** Set if it loses writes or weakens a safety setting, and is accepted only because writes never resume otherwise. */
  readonly isLastResort?: true;
}

/** A harm that is still serious after a change counts as cured if less than this share of it is left. */
const MAX_REMAINING_SHARE = 1 / 3;
/** A run with many equal outages must not count as cured merely because it no longer ends during one. */
const MAX_MEASURED_SHARE = 0.8;

/** The figures that a cure reports if it changes them, in addition to the figure that it aims at. */
const HARM_FIGURES: readonly FigureName[] = ['lostKeys', 'lostWrites', 'downtimeMs'];

/** The figure that a cure must lower. `unhealthyNodes` also counts a second master or a Sentinel that fails to start. */
export const aimOf = ({ figure }: Harm): FigureName =>
  figure === 'unsyncedReplicas' ? 'unhealthyNodes' : figure;

/** Two runs that lose the same writes differ by a few. */
const losesMore = (harmed: ReplayedRun, changed: ReplayedRun): boolean =>
  hasLoss(changed) && (!hasLoss(harmed) || lostMsOf(changed) > 1.1 * lostMsOf(harmed));

const isLastResort = (harmed: ReplayedRun, changed: ReplayedRun, change: ChangedRun): boolean =>
  change.weakensSafety === true || losesMore(harmed, changed);

/** True if the run misses thresholds on this figure, and the changed run meets them all. */
function meetsMissedThresholds(aim: FigureName, harmed: ReplayedRun, changed: ReplayedRun): boolean {
  // A check can also hold merely because it judges another timeline otherwise.
  if (sizeOf(figuresOf(changed)[aim]) >= sizeOf(figuresOf(harmed)[aim])) return false;
  const holds = ({ document }: ReplayedRun, text: string): boolean =>
    document.expectations.some(({ expect, held }) => expect === text && held === true);
  const missed = harmed.prepared.scenario.expect.filter((each) => {
    const figure = figureOfExpectation(each);
    return figure !== undefined && harmOfMissed(figure, harmed) === aim && !holds(harmed, each.text);
  });
  return missed.length > 0 && missed.every(({ text }) => holds(changed, text));
}

/** The size of a harm that an ordinary failover has, by the shorter timers of the two runs. */
function ordinarySizeOf(aim: FigureName, runs: readonly ReplayedRun[]): number {
  if (unitOf(aim) !== 'ms') return LOSS_FIGURES.includes(aim) ? MINOR_LOSS_WRITES : 0;
  return Math.min(...runs.map(({ prepared }) => promptFailoverMs(prepared.scenario.deployment)));
}

/** No action can undo the downtime before it. */
function downtimeBefore(atMs: number | undefined, { document }: ReplayedRun): number {
  const gap = writeDowntimeOf(document)?.gap;
  return atMs === undefined || !gap ? 0 : Math.max(0, atMs - gap[0]);
}

function lowersHarm(aim: FigureName, harmed: ReplayedRun, changed: ReplayedRun, change: ChangedRun): boolean {
  const [before, after] = [figuresOf(harmed, change.client), figuresOf(changed, change.client)];
  if (!clearlyImproves(aim, before, after)) return false;
  const past = aim === 'downtimeMs' ? downtimeBefore(change.actsAtMs, harmed) : 0;
  if (after[aim]!.value - past > MAX_MEASURED_SHARE * (before[aim]!.value - past)) return false;
  const left = sizeOf(after[aim]) - past;
  if (left <= ordinarySizeOf(aim, [harmed, changed])) return true;
  return left < MAX_REMAINING_SHARE * (sizeOf(before[aim]) - past);
}

/** True if the change trades the harm for a graver one, or avoids it by making an action fail. */
function doesOtherHarm(
  aim: FigureName,
  harmed: ReplayedRun,
  changed: ReplayedRun,
  change: ChangedRun,
): boolean {
  if (endsWorse(harmed, changed) || !keepsEffects(harmed, changed)) return true;
  // Writes that never resume are trivially not lost.
  if (isStillDown(changed) && LOSS_FIGURES.includes(aim)) return aim !== 'lostKeys';
  if (isLastResort(harmed, changed, change)) return !isStillDown(harmed) || isStillDown(changed);
  if (aim === 'downtimeMs' || LOSS_FIGURES.includes(aim)) return false;
  return (
    isSerious('downtimeMs', changed) &&
    differenceIn('totalDowntimeMs', figuresOf(harmed), figuresOf(changed)) === 'worse'
  );
}

/** In another kind of outage, or with another master, an operator would act differently. */
function needsOtherAction(original: ReplayedRun, other: ReplayedRun): boolean {
  const masterOf = ({ document }: ReplayedRun): string | null | undefined =>
    promotionsOf(document).at(-1)?.to;
  return mainConditionOf(other) !== mainConditionOf(original) || masterOf(other) !== masterOf(original);
}

export class CureTrials {
  readonly #original: ReplayedRun;
  readonly #aim: FigureName;
  /** The number of replays so far with the seed of the run, and of their events. */
  count = 0;
  events = 0;

  constructor(original: ReplayedRun, aim: FigureName) {
    this.#original = original;
    this.#aim = aim;
  }

  /** With the seed of the run. It may end early. */
  readonly replayOf = memoize((prepared: PreparedRun): ReplayedRun => {
    const run = shortReplay(prepared, this.#original.document.seed, maxOutageMsAfter(this.#original));
    this.count++;
    this.events += run.events;
    return run;
  });

  #isCured(harmed: ReplayedRun, changed: ReplayedRun, change: ChangedRun): boolean {
    const aim = this.#aim;
    const helps = lowersHarm(aim, harmed, changed, change) || meetsMissedThresholds(aim, harmed, changed);
    return helps && !doesOtherHarm(aim, harmed, changed, change);
  }

  /** True if the run is nearer to the original than to what the change leaves of its harm. */
  #showsHarm(run: ReplayedRun, { client, prepared }: ChangedRun): boolean {
    const figureOf = (each: ReplayedRun): Figure | null => figuresOf(each, client)[this.#aim];
    const [harm, rest] = [figureOf(this.#original), figureOf(this.replayOf(prepared))];
    return sizeOf(figureOf(run)) >= (harm!.value + sizeOf(rest)) / 2;
  }

  /** True if the harm is clearly less in `after`. */
  improves(before: PreparedRun, after: PreparedRun): boolean {
    return clearlyImproves(this.#aim, figuresOf(this.replayOf(before)), figuresOf(this.replayOf(after)));
  }

  /** True if the change cures the run with its own seed. */
  cures(change: ChangedRun): boolean {
    const { prepared } = change;
    if (exceededLimitOf(prepared.scenario) !== null) return false;
    // The timeline does not name the nodes that the change adds, so the cure must also hold if the faults hit them.
    const shared = withSharedFaults(prepared, this.#original.prepared.scenario.deployment);
    return [prepared, shared].every(
      (each) => !each || this.#isCured(this.#original, this.replayOf(each), change),
    );
  }

  /**
   * Counts the seeds that show the harm and those that are cured. Null if they do not confirm the cure. Any
   * change of timing can decide a race, so a seed that shows the harm only with the change counts against it.
   */
  #confirmOnOtherSeeds(change: ChangedRun): Pick<Cure, 'replayed' | 'cured'> | null {
    const comparison = new PairedComparison();
    comparison.add(1, 0);
    let replayed = 1;
    for (const seed of otherSeedsOf(this.#original)) {
      const other = seed();
      const changed = shortReplay(change.prepared, other.document.seed, maxOutageMsAfter(other));
      const helps =
        this.#showsHarm(other, change) &&
        !this.#showsHarm(changed, change) &&
        !doesOtherHarm(this.#aim, other, changed, change);
      const isCured = helps || this.#isCured(other, changed, change);
      if (!isCured && change.actsAtMs !== undefined && needsOtherAction(this.#original, other)) continue;
      // A lesser harm may have another cause, so it counts only for the change.
      const wasHarmed = this.#showsHarm(other, change) || (isCured && isSerious(this.#aim, other));
      const isHarmed = wasHarmed ? !isCured : this.#showsHarm(changed, change);
      replayed += Number(wasHarmed);
      comparison.add(Number(wasHarmed), Number(isHarmed));
      if (comparison.result === 'better') return { replayed, cured: comparison.better };
      if (comparison.worse + replayed - comparison.better > comparison.better) return null;
    }
    // Too few seeds show the harm to decide. Accept if none does with the change, unless chance can explain that.
    const isGone = comparison.better === replayed && comparison.worse === 0;
    return isGone && (replayed > 1 || change.actsAfterOnset) ? { replayed, cured: replayed } : null;
  }

  /** A lower timer prevents the loss after a slow restart, but not after one that takes a second. */
  #holdsWithShortFaults(change: ChangedRun): boolean {
    const [harmed, changed] = [this.#original.prepared, change.prepared].map(withShortFaults);
    if (!LOSS_FIGURES.includes(this.#aim) || !harmed || !changed) return true;
    const run = this.replayOf(changed);
    return !isSerious(this.#aim, run) || lowersHarm(this.#aim, this.replayOf(harmed), run, change);
  }

  /** A new layout could merely move the nodes away from this one fault. */
  #holdsForNextMaster({ prepared }: ChangedRun): boolean {
    const { document } = this.#original;
    return nextMasterRunsOf(prepared, this.#original.prepared.scenario, document)
      .filter(({ scenario }) => exceededLimitOf(scenario) === null)
      .every((each) => !isStillDown(shortReplay(each, document.seed)));
  }

  /** A change can outlast a stated duration. It must then also cure the run that goes on for as long. */
  #beatsWaiting(changed: ReplayedRun, change: ChangedRun): boolean {
    const { prepared, document } = this.#original;
    const { durationMs } = changed.document;
    if (hasDerivedDuration(prepared.scenario) || durationMs <= document.durationMs) return true;
    const scenario = { ...prepared.scenario, durationUs: Math.round(1000 * durationMs) };
    return this.#isCured(replay({ ...prepared, scenario }, document.seed), changed, change);
  }

  /** Only against a loss, or a run that does not recover, may a change leave the cluster weaker in the next crash. */
  #leavesClusterNoWorse(changed: ReplayedRun): boolean {
    const difference = endDifferenceOf(this.#original, changed);
    if (difference !== 'weaker') return difference === 'no-worse';
    return LOSS_FIGURES.includes(this.#aim) || hasWorstEnd(this.#original);
  }

  #effectsOf(changed: ReplayedRun, { client }: ChangedRun): Effect[] {
    const [before, after] = [figuresOf(this.#original, client), figuresOf(changed, client)];
    const differs = (name: FigureName): boolean =>
      after[name] !== null && differenceIn(name, before, after) !== 'undecided';
    return effectsOf(before, after, [...new Set([this.#aim, ...HARM_FIGURES.filter(differs)])]);
  }

  /** Null unless the change, which `cures` the run, also passes the guards. Its figures are those of a whole run. */
  confirm(change: ChangedRun): Cure | null {
    const { prepared } = change;
    const original = this.#original;
    const counts = this.#confirmOnOtherSeeds(change);
    if (counts === null) return null;
    const changed = replay(prepared, original.document.seed);
    if (!this.#isCured(original, changed, change) || !this.#leavesClusterNoWorse(changed)) return null;
    if (!this.#beatsWaiting(changed, change)) return null;
    const changesDeployment = prepared.scenario.deployment !== original.prepared.scenario.deployment;
    if (changesDeployment && !(this.#holdsWithShortFaults(change) && this.#holdsForNextMaster(change)))
      return null;
    const cure = { prepared, effects: this.#effectsOf(changed, change), ...counts };
    if (!isLastResort(original, changed, change)) return cure;
    // The end of the run may merely have cut the outage short.
    if (outlookAfterDuration(original.prepared, original.document) !== null) return null;
    return { ...cure, isLastResort: true };
  }
}

/** Decides by replays whether a change ends the harm of a run. */

import { PairedComparison } from '../../../domain/metrics/pairedComparison.ts';
import { crashResultText } from '../../../domain/runResult/nextCrashText.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { exceededLimitOf } from '../../../domain/scenario/scenarioLimits.ts';
import type { FigureName } from '../../explain/figures.ts';
import { clearlyImproves, differenceIn, effectsOf, figuresOf, sizeOf } from '../../explain/figures.ts';
import { lostMsOf } from '../../search/runEnding.ts';
import { endDifferenceOf, endsWorse } from '../fixes/runEnd.ts';
import { withSharedFaults } from '../fixes/variants.ts';
import { hasLoss, isSerious } from '../harms.ts';
import type { Replay } from '../replay.ts';
import { maxOutageMsAfter, otherSeedsOf, replay } from '../replay.ts';
import type { Cure } from './defect.ts';

/** A harm that is still serious after a change counts as cured if less than this share of it is left. */
const MAX_REMAINING_SHARE = 1 / 3;
/**
 * A cure must also lower the measured value to at most this share. Otherwise a run with many equal outages
 * would count as cured merely because it no longer ends during one.
 */
const MAX_MEASURED_SHARE = 0.8;

/** The figures that a cure reports if it changes them, in addition to the figure that it aims at. */
const HARM_FIGURES: readonly FigureName[] = ['lostKeys', 'lostWrites', 'downtimeMs'];

/**
 * True if the change turns more than half of the downtime into time in which writes are accepted and then
 * lost.
 */
function losesInstead(harmed: Replay, changed: Replay): boolean {
  const addedLossMs = lostMsOf(changed) - lostMsOf(harmed);
  return hasLoss(changed) && addedLossMs > figuresOf(harmed).downtimeMs!.value / 2;
}

export class CureTrials {
  readonly #original: Replay;
  readonly #aim: FigureName;
  readonly #replays = new Map<PreparedRun, Replay>();
  /** The number of events simulated so far with the seed of the run. */
  events = 0;

  constructor(original: Replay, aim: FigureName) {
    this.#original = original;
    this.#aim = aim;
  }

  get count(): number {
    return this.#replays.size;
  }

  #replay(prepared: PreparedRun): Replay {
    if (!this.#replays.has(prepared)) {
      const run = replay(prepared, this.#original.document.seed, maxOutageMsAfter(this.#original));
      this.events += run.events;
      this.#replays.set(prepared, run);
    }
    return this.#replays.get(prepared)!;
  }

  #isCured(harmed: Replay, changed: Replay): boolean {
    const aim = this.#aim;
    const [before, after] = [figuresOf(harmed), figuresOf(changed)];
    if (!clearlyImproves(aim, before, after) || endsWorse(harmed, changed)) return false;
    if (aim === 'downtimeMs' && losesInstead(harmed, changed)) return false;
    if (after[aim]!.value > MAX_MEASURED_SHARE * before[aim]!.value) return false;
    return !isSerious(aim, changed) || sizeOf(after[aim]) < MAX_REMAINING_SHARE * sizeOf(before[aim]);
  }

  #showsHarm(run: Replay): boolean {
    const figure = figuresOf(this.#original)[this.#aim];
    return sizeOf(figuresOf(run)[this.#aim]) >= Math.min(sizeOf(figure), figure!.value) / 2;
  }

  /** True if the changed run, `prepared`, is cured with the seed of the original run. */
  cures(prepared: PreparedRun): boolean {
    if (exceededLimitOf(prepared.scenario) !== null) return false;
    // The timeline does not name nodes that the change adds, so the cure must also hold if the faults hit
    // them.
    const shared = withSharedFaults(prepared, this.#original.prepared.scenario.deployment);
    return [prepared, shared].every((each) => !each || this.#isCured(this.#original, this.#replay(each)));
  }

  /**
   * Counts the seeds that show the harm and those that are cured. Null if they do not confirm the cure. Any
   * change of timing can decide a race, so a seed that shows the harm only with the change counts against it.
   */
  #confirmOnOtherSeeds(prepared: PreparedRun): Pick<Cure, 'replayed' | 'cured'> | null {
    const comparison = new PairedComparison();
    comparison.add(1, 0);
    let replayed = 1;
    for (const seed of otherSeedsOf(this.#original)) {
      const other = seed();
      const changed = replay(prepared, other.document.seed, maxOutageMsAfter(other));
      const wasHarmed = this.#showsHarm(other);
      const isHarmed = wasHarmed ? !this.#isCured(other, changed) : this.#showsHarm(changed);
      replayed += Number(wasHarmed);
      comparison.add(Number(wasHarmed), Number(isHarmed));
      if (comparison.result === 'better') return { replayed, cured: comparison.better };
      if (comparison.worse + replayed - comparison.better > comparison.better) return null;
    }
    // Too few seeds show the harm to decide. Accept if another seed shows it, and none does with the change.
    const isGone = replayed > 1 && comparison.better === replayed && comparison.worse === 0;
    return isGone ? { replayed, cured: replayed } : null;
  }

  /** Null unless the change also cures other seeds, and leaves the cluster no worse. */
  confirm(prepared: PreparedRun): Cure | null {
    const counts = this.#confirmOnOtherSeeds(prepared);
    const changed = this.#replay(prepared);
    const end = counts && endDifferenceOf(this.#original, changed);
    if (counts === null || end === 'worse') return null;
    const [before, after] = [figuresOf(this.#original), figuresOf(changed)];
    const differs = (name: FigureName): boolean =>
      before[name] !== null && after[name] !== null && differenceIn(name, before, after) !== 'undecided';
    const effects = effectsOf(before, after, [...new Set([this.#aim, ...HARM_FIGURES.filter(differs)])]);
    if (end === 'no-worse') return { ...counts, effects };
    return { ...counts, effects, limit: crashResultText(changed.nextCrash()!) };
  }
}

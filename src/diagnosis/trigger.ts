/** Finds the faults and actions that mattered for a harm, by replaying the run without each. */

import { minBy } from 'es-toolkit';
import type { FollowUp } from '../domain/runResult/followUp.ts';
import { type PreparedRun, withActions } from '../domain/scenario/preparedRun.ts';
import { isFollowUpWorse } from '../experiment/followUps/afterRun.ts';
import {
  clearlyImproves,
  type Effect,
  type Figure,
  type FigureName,
  figuresOf,
  sizeOf,
} from '../explain/figures.ts';
import { lazy, memoize } from '../util/memoize.ts';
import { otherSeedsOf, type ReplayedRun, replay, shortReplay } from './replay.ts';
import { endsWorse, keepsEffects } from './runEnd.ts';
import { stepsOf, type TimelineStep } from './steps.ts';

/** Steps without which the harm is clearly less. Several only if none of them matters alone. */
export interface StepOmission {
  readonly steps: readonly TimelineStep[];
  readonly effect: Effect;
}

export interface Trigger {
  /** The step whose absence leaves the least harm. Undefined if no step matters alone. */
  readonly step: TimelineStep | undefined;
  /** In order of time. Empty if the run has only one step. */
  readonly omissions: readonly StepOmission[];
}

interface HarmMeasure {
  readonly figure: FigureName;
  valueIn(run: ReplayedRun): Figure | null;
  isLess(before: ReplayedRun, after: ReplayedRun): boolean;
}

/** The number of other seeds by which those that show a gain must outnumber those that refute it. */
const CONFIRMING_SEEDS = 2;
const MAX_OTHER_SEEDS = 6;
/** No further step is left out once the replays have simulated this many events. */
const BUDGET_EVENTS = 4_000_000;
/** An outage begins at the last acknowledged write, so the fault that stops the next one comes a little later. */
const ONSET_MS = 250;

function measureOf(figure: FigureName): HarmMeasure {
  function valueIn(run: ReplayedRun): Figure | null {
    const figures = figuresOf(run);
    if (figure === 'failoverMs') return figures.failoverMs ?? { value: 0 };
    if (figure !== 'lostWrites' && figure !== 'strandedWrites') return figures[figure];
    return figures.lostWrites ?? (run.strandedWrites > 0 ? figures.strandedWrites : null);
  }
  const figuresIn = (run: ReplayedRun) =>
    Object.create(figuresOf(run), { [figure]: { value: valueIn(run) } });
  const isLess = (before: ReplayedRun, after: ReplayedRun): boolean =>
    valueIn(before) !== null && clearlyImproves(figure, figuresIn(before), figuresIn(after));
  return { figure, valueIn, isLess };
}

class Omissions {
  readonly #run: ReplayedRun;
  readonly #measure: HarmMeasure;
  readonly #replays = new Map<string, ReplayedRun>();
  readonly steps: readonly TimelineStep[];
  #events = 0;

  constructor(run: ReplayedRun, measure: HarmMeasure) {
    this.#run = run;
    this.#measure = measure;
    this.steps = stepsOf(run);
  }

  #replay(prepared: PreparedRun, seed: number, simulate = shortReplay): ReplayedRun {
    const run = (this.#run.repeat ?? simulate)(prepared, seed);
    this.#events += run.events;
    return run;
  }

  #without(steps: readonly TimelineStep[]): ReplayedRun {
    const key = steps.map((each) => this.steps.indexOf(each)).join();
    const { withActualDuration: prepared, document } = this.#run;
    const rest = prepared.scenario.timeline.filter(
      (entry) => !steps.some(({ entries }) => entries.includes(entry)),
    );
    // Only the figures of a whole replay are printed.
    const simulate = this.steps.length > 1 ? replay : shortReplay;
    if (!this.#replays.has(key))
      this.#replays.set(key, this.#replay(withActions(prepared, rest), document.seed, simulate));
    return this.#replays.get(key)!;
  }

  lessens(steps: readonly TimelineStep[]): boolean {
    if (this.#events > BUDGET_EVENTS) return false;
    const changed = this.#without(steps);
    return (
      this.#measure.isLess(this.#run, changed) &&
      !endsWorse(this.#run, changed) &&
      keepsEffects(this.#run, changed)
    );
  }

  readonly #otherSeeds = lazy((): readonly (() => ReplayedRun)[] => {
    const { prepared, document, repeat } = this.#run;
    const seeds = otherSeedsOf(this.#run).slice(0, MAX_OTHER_SEEDS);
    return repeat ? seeds.map((_, index) => lazy(() => repeat(prepared, document.seed + 1 + index))) : seeds;
  });

  /** Any change of timing can decide a race. If some seeds lack the harm, it takes one more that shows the gain. */
  #holdsWithOtherSeeds(rest: ReplayedRun): boolean {
    const { isLess } = this.#measure;
    let [lead, needed] = [0, CONFIRMING_SEEDS];
    for (const seed of this.#otherSeeds()) {
      const other = seed();
      const changed = this.#replay(rest.prepared, other.document.seed);
      if (isLess(other, changed)) lead++;
      else if (isLess(other, rest) || isLess(changed, other)) lead--;
      else needed = CONFIRMING_SEEDS + 1;
      if (lead < 0 || lead >= needed) return lead > 0;
    }
    return lead >= CONFIRMING_SEEDS;
  }

  /** Undefined unless the harm is clearly less without these steps, with other seeds too. */
  of(steps: readonly TimelineStep[]): StepOmission | undefined {
    if (!this.lessens(steps) || !this.#holdsWithOtherSeeds(this.#without(steps))) return undefined;
    const { figure, valueIn } = this.#measure;
    return { steps, effect: { figure, before: valueIn(this.#run), after: valueIn(this.#without(steps)) } };
  }

  /** The fewest of `steps` that must be left out together, as when each of them suffices for the harm. */
  together(steps: readonly TimelineStep[]): StepOmission | undefined {
    if (steps.length < 2 || !this.lessens(steps)) return undefined;
    let needed = steps;
    for (const step of steps) {
      const rest = needed.filter((each) => each !== step);
      if (rest.length > 0 && this.lessens(rest)) needed = rest;
    }
    return needed.length > 1 ? this.of(needed) : undefined;
  }
}

function triggerAmong(omissions: Omissions): Trigger | undefined {
  const singles = omissions.steps.flatMap((step) => omissions.of([step]) ?? []);
  const others = omissions.steps.filter((step) => !singles.some(({ steps }) => steps[0] === step));
  const all = [...singles, omissions.together(others) ?? []].flat();
  if (all.length === 0) return undefined;
  return {
    step: minBy(singles, ({ effect }) => sizeOf(effect.after))?.steps[0],
    omissions: all.toSorted((a, b) => a.steps[0]!.atMs - b.steps[0]!.atMs),
  };
}

/** The trigger of the harm `figure`. Undefined if no replay without some steps shows clearly less of it. */
export function findTrigger(figure: FigureName, run: ReplayedRun): Trigger | undefined {
  const omissions = new Omissions(run, measureOf(figure));
  const [step, other] = omissions.steps;
  if (step === undefined || other !== undefined) return triggerAmong(omissions);
  const delayMs = figure === 'downtimeMs' ? step.atMs - run.breakdown()!.fromMs : Infinity;
  const isImmediate = delayMs >= 0 && delayMs <= ONSET_MS;
  return isImmediate || omissions.lessens([step]) ? { step, omissions: [] } : undefined;
}

/** The steps without which `followUp` is no worse than without any. Undefined if the run has only one. */
export function findFollowUpTrigger(followUp: FollowUp, run: ReplayedRun): Trigger | undefined {
  const isWorse = memoize(
    (each: ReplayedRun): boolean =>
      each === run || isFollowUpWorse(each.prepared, each.document.seed, followUp),
  );
  const omissions = new Omissions(run, {
    figure: 'spoiltFailover',
    valueIn: (each) => ({ value: Number(isWorse(each)) }),
    isLess: (before, after) => isWorse(before) && !isWorse(after),
  });
  return omissions.steps.length > 1 ? triggerAmong(omissions) : undefined;
}

/** How the variants of a study stand: what the results so far say of each, and of one less another. */

import { weightsOf } from '../../experiment/faults/lengths.ts';
import { clusterText } from '../../experiment/pool/clusterText.ts';
import type { Estimate } from './answer.ts';
import { differenceOf, type Rounds, type Sampled, sumOf, unseenBound } from './estimate.ts';
import { type Judgement, judge } from './judgement.ts';
import { type Measure, Sample } from './sample.ts';
import type { Study, Variant } from './study.ts';
import { DEATH, isPlayable, trialsOf, yearlyRate } from './trials.ts';
import type { Trial } from './work.ts';

/** So doubtful may an answer be. */
export const DOUBT = 0.05;
/** A difference that nobody would act upon: a share of the price, and a second a year. */
const ALIKE = 0.03;
const ALIKE_MS = 1000;
/** What a single time of it would cost: an old master lives on for 10 s (S-ROLE-5), with as much as 100 writes. */
const UNSEEN: Readonly<Record<Measure, number>> = {
  withoutWrites: 10_000,
  needless: 1,
  lost: 100,
  twoMasters: 10_000,
  withoutReplicas: 10_000,
  emptied: 1,
  price: 10_000,
};
/** So exact, as a share of it, is a price exact enough. */
const SHARP = 0.1;

/** A variant with what was played of it. */
export interface Runner {
  readonly variant: Variant;
  readonly cluster: string;
  /** In the order of the trials; null: it hits nobody here. */
  readonly samples: readonly (Sample | null)[];
  /** So often a year, in the order of the trials. */
  readonly rates: readonly number[];
  /** No more of it is played: it is behind for sure. */
  isOut: boolean;
}

export function runsOf({ samples }: Runner): number {
  return samples.reduce((sum, sample) => sum + (sample?.runs ?? 0), 0);
}

export class Standings {
  readonly study: Study;
  readonly trials: readonly Trial[];
  readonly runners: readonly Runner[];

  constructor(study: Study) {
    this.study = study;
    this.trials = trialsOf(study.faults);
    this.runners = study.variants.map((variant) => this.#runner(variant));
  }

  #runner(variant: Variant): Runner {
    const { isRead } = this.study;
    const pace = { writeMs: variant.scenario.clients[0]!.writeUs! / 1000, isRead };
    const samples = this.trials.map((trial) =>
      isPlayable(trial, variant) ? new Sample(trial, pace, trial === DEATH) : null,
    );
    const rates = this.trials.map((trial) => yearlyRate(trial, this.study.faults, variant));
    return { variant, cluster: clusterText(variant.scenario), samples, rates, isOut: false };
  }

  get runs(): number {
    return this.runners.reduce((sum, runner) => sum + runsOf(runner), 0);
  }

  /** What every variant pays alike is told apart. */
  readonly isCompared = ({ name }: Trial): boolean =>
    this.study.faults.some((fault) => fault.name === name && fault.isApart === undefined);

  /** A figure of a year, of all trials or of those that `isMeant`. */
  yearly(runner: Runner, measure: Measure, isMeant: (trial: Trial) => boolean = this.isCompared): Estimate {
    if (!this.#hasMet(runner, isMeant)) return { value: 0, low: 0, high: null };
    const estimate = sumOf(this.#parts(runner, measure, isMeant));
    if (estimate.value > 0) return estimate;
    return { value: 0, low: 0, high: this.#unseen(runner, isMeant) * UNSEEN[measure] };
  }

  /** So often a year at most what was never seen. */
  #unseen({ samples, rates }: Runner, isMeant: (trial: Trial) => boolean): number {
    const bounds = this.trials.flatMap((trial, place) => {
      const rounds = samples[place]?.rounds.price.length ?? 0;
      const rate = rates[place]!;
      return rounds === 0 || !isMeant(trial) ? [] : [rate * unseenBound(weightsOf(trial.length), rounds)];
    });
    return Math.max(0, ...bounds);
  }

  #parts(runner: Runner, measure: Measure, isMeant: (trial: Trial) => boolean): Sampled[] {
    return this.trials.flatMap((trial, place) => {
      const sample = runner.samples[place];
      const rate = runner.rates[place]!;
      if (sample == null || rate === 0 || !isMeant(trial)) return [];
      const rounds = sample.rounds[measure].map((each) => rate * each);
      return [{ rounds, hidden: rate ** 2 * sample.hidden(measure) }];
    });
  }

  /** One variant less another, from the rounds that both have played with the same luck. */
  difference(
    runner: Runner,
    other: Runner,
    measure: Measure,
    doubt = DOUBT,
    isMeant: (trial: Trial) => boolean = this.isCompared,
  ): Estimate {
    return differenceOf(this.differences(runner, other, measure, isMeant), doubt);
  }

  protected differences(
    runner: Runner,
    other: Runner,
    measure: Measure,
    isMeant = this.isCompared,
  ): Rounds[] {
    return this.trials.map((trial, place) => {
      if (!isMeant(trial)) return [];
      const [own, its] = [runner, other].map(({ samples }) => samples[place]?.rounds[measure] ?? null);
      const count = Math.min(own?.length ?? Infinity, its?.length ?? Infinity);
      if (count === Infinity) return [];
      const [rate, itsRate] = [runner.rates[place]!, other.rates[place]!];
      return Array.from(
        { length: count },
        (_, round) => rate * (own?.[round] ?? 0) - itsRate * (its?.[round] ?? 0),
      );
    });
  }

  judgements(runner: Runner): readonly Judgement[] {
    const yearly = (measure: Measure) => this.yearly(runner, measure);
    return this.study.requirements.map((requirement) => judge(requirement, this.deaths(runner), yearly));
  }

  /** What came of the master's death. */
  deaths({ samples }: Runner): Sample | null {
    return samples[this.trials.indexOf(DEATH)]!;
  }

  /** Every variant has met every fault at least once; before that nothing can be said of a year. */
  get hasSeenAll(): boolean {
    return this.runners.every((runner) => this.#hasMet(runner, () => true));
  }

  /** A year without one of its faults would look too good. */
  #hasMet({ samples }: Runner, isMeant: (trial: Trial) => boolean): boolean {
    return samples.every(
      (sample, place) => sample === null || sample.runs > 0 || !isMeant(this.trials[place]!),
    );
  }

  /** The variant to take: none that misses a requirement; what the deployment has now, unless another is better. */
  get leader(): Runner | null {
    if (!this.hasSeenAll) return null;
    const rank = (runner: Runner) => {
      const verdicts = this.judgements(runner).map(({ verdict }) => verdict);
      return verdicts.includes('missed') ? 2 : verdicts.includes('open') ? 1 : 0;
    };
    const ranked = this.runners.map((runner) => ({ runner, rank: rank(runner) }));
    const best = Math.min(...ranked.map((each) => each.rank));
    if (best === 2) return null;
    const able = ranked.filter((each) => each.rank === best).map(({ runner }) => runner);
    const cheapest = able.reduce((a, b) => (this.#price(b) < this.#price(a) ? b : a));
    const current = able.find(({ variant }) => variant.isCurrent);
    return current !== undefined && this.isAlike(current, cheapest) ? current : cheapest;
  }

  /** Where there is nothing to decide, the figures themselves are wanted. */
  protected isSharp(runner: Runner): boolean {
    const { value, low, high } = this.yearly(runner, 'price');
    return high !== null && high - low <= 2 * SHARP * value;
  }

  #price(runner: Runner): number {
    return this.yearly(runner, 'price').value;
  }

  /** So little lies between them that more runs would not matter. */
  protected isAlike(runner: Runner, other: Runner): boolean {
    const { high } = this.difference(runner, other, 'price');
    return high !== null && high <= Math.max(ALIKE_MS, ALIKE * this.#price(other));
  }
}

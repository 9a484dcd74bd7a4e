/** What was played of one variant under one trial. */

import { weightsOf } from '../../experiment/faults/lengths.ts';
import type { Outcome, YearFigure } from '../../experiment/runner/outcome.ts';
import type { Trial } from './work.ts';

/** `emptied`: how often all data was gone. `price`: writes that failed or were lost, as the time they are worth. */
export type Measure = YearFigure | 'emptied' | 'price';

/** All data gone is as bad as a day without writes. */
const EMPTIED_MS = 86_400_000;

export const YEAR_FIGURES: readonly YearFigure[] = [
  'withoutWrites',
  'needless',
  'lost',
  'twoMasters',
  'withoutReplicas',
];
export const MEASURES: readonly Measure[] = [...YEAR_FIGURES, 'emptied', 'price'];

export interface Worst {
  readonly run: number;
  readonly price: number;
  readonly outcome: Outcome;
}

/** What a variant's application does. */
export interface Pace {
  readonly writeMs: number;
  /** Somebody reads from replicas, too: the time without them counts as that without writes. */
  readonly isRead: boolean;
}

/** Runs come in rounds: one from each part of the fault's lengths, weighed to be worth one fault. */
export class Sample {
  readonly rounds: Readonly<Record<Measure, number[]>> = {
    withoutWrites: [],
    needless: [],
    lost: [],
    twoMasters: [],
    withoutReplicas: [],
    emptied: [],
    price: [],
  };
  /** Of all runs with lengths of one part. */
  readonly #sums: Readonly<Record<Measure, number[]>>;
  /** In the order of the runs. */
  readonly downtimes: number[] = [];
  readonly failovers: (number | null)[] = [];
  readonly losses: number[] = [];
  stuck = 0;
  worst: Worst | null = null;
  readonly #weights: readonly number[];
  readonly #pace: Pace;
  readonly #isKept: boolean;

  constructor(trial: Trial, pace: Pace, isKept: boolean) {
    this.#weights = weightsOf(trial.length);
    this.#sums = Object.fromEntries(
      MEASURES.map((measure) => [measure, this.#weights.map(() => 0)]),
    ) as Record<Measure, number[]>;
    this.#pace = pace;
    this.#isKept = isKept;
  }

  /** Runs of a round. */
  get width(): number {
    return this.#weights.length;
  }

  get runs(): number {
    return this.rounds.price.length * this.width;
  }

  /**
   * Few rounds may never have shown what a fault of some length can do, as a stall that just outlasts down-after. Neighbouring lengths
   * tell what that is: each part counts half a round more as either of them, as a variance of the mean.
   */
  hidden(measure: Measure): number {
    const count = this.rounds.price.length;
    const means = this.#sums[measure].map((sum) => sum / count);
    const steps = means.map((mean, place) => {
      const [shorter = mean, longer = mean] = [means[place - 1], means[place + 1]];
      return (this.#weights[place]! * Math.hypot(shorter - mean, longer - mean)) ** 2 / 2;
    });
    return count === 0 ? 0 : steps.reduce((sum, step) => sum + step, 0) / count ** 2;
  }

  /** Whole rounds, in order. */
  add(outcomes: readonly Outcome[]): void {
    for (let place = 0; place < outcomes.length; place += this.width)
      this.#addRound(outcomes.slice(place, place + this.width));
  }

  #priceOf({ withoutWrites, withoutReplicas, lost, isEmptied }: Outcome): number {
    const { writeMs, isRead } = this.#pace;
    const unread = isRead ? withoutReplicas : 0;
    return withoutWrites + unread + lost * writeMs + (isEmptied ? EMPTIED_MS : 0);
  }

  #addRound(outcomes: readonly Outcome[]): void {
    const first = this.runs;
    const sums: Record<Measure, number> = {
      withoutWrites: 0,
      needless: 0,
      lost: 0,
      twoMasters: 0,
      withoutReplicas: 0,
      emptied: 0,
      price: 0,
    };
    for (const [place, outcome] of outcomes.entries()) {
      const weight = this.#weights[place]!;
      const price = this.#priceOf(outcome);
      const values: Readonly<Record<Measure, number>> = {
        ...outcome,
        emptied: outcome.isEmptied ? 1 : 0,
        price,
      };
      for (const measure of MEASURES) {
        sums[measure] += weight * values[measure];
        this.#sums[measure][place]! += values[measure];
      }
      if (outcome.isStuck) this.stuck++;
      if (price > (this.worst?.price ?? 0)) this.worst = { run: first + place, price, outcome };
      if (!this.#isKept) continue;
      this.downtimes.push(outcome.downtime);
      this.failovers.push(outcome.failover);
      this.losses.push(outcome.lost);
    }
    for (const measure of MEASURES) this.rounds[measure].push(sums[measure]);
  }
}

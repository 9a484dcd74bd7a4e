/** The accumulated outcomes of one variant under one fault case. */

import { sum } from 'es-toolkit';
import { stratumWeights } from '../../../experiment/faults/durationDistributions.ts';
import type { Outcome, YearFigure } from '../../../experiment/runner/outcome.ts';
import type { FaultCase } from '../jobs/runJob.ts';

/**
 * `emptied` counts the events in which all data is lost. `price` is the cost that variants are ranked by, in
 * ms: downtime plus lost data converted to time.
 */
export type Metric = YearFigure | 'emptied' | 'price';

/** Losing all data costs as much as one day of write downtime. */
const DATA_LOSS_COST_MS = 86_400_000;

export const YEAR_FIGURES: readonly YearFigure[] = [
  'withoutWrites',
  'needless',
  'lost',
  'twoMasters',
  'withoutReplicas',
];
export const METRICS: readonly Metric[] = [...YEAR_FIGURES, 'emptied', 'price'];

export interface WorstOutcome {
  readonly run: number;
  readonly price: number;
  readonly outcome: Outcome;
}

/** The workload of a variant's client. */
export interface ClientLoad {
  readonly writeMs: number;
  /**
   * True if clients also read from replicas. Time without a readable replica then costs as much as write
   * downtime.
   */
  readonly readsFromReplicas: boolean;
}

/**
 * The outcomes of runs, grouped in rounds. The fault's possible durations are split into ranges (strata), and
 * a round has one run from each. Weighted by the strata's probabilities, a round represents one occurrence of
 * the fault.
 */
export class Sample {
  readonly rounds: Readonly<Record<Metric, number[]>> = {
    withoutWrites: [],
    needless: [],
    lost: [],
    twoMasters: [],
    withoutReplicas: [],
    emptied: [],
    price: [],
  };
  /** Unweighted sums over all runs, per metric and duration stratum. */
  readonly #sums: Readonly<Record<Metric, number[]>>;
  /**
   * `downtimes`, `failovers` and `lostWrites` have one value per run, in run order. They are filled only if
   * `keepsRunValues` is set.
   */
  readonly downtimes: number[] = [];
  readonly failovers: (number | null)[] = [];
  readonly lostWrites: number[] = [];
  stuckRuns = 0;
  worst: WorstOutcome | null = null;
  readonly #weights: readonly number[];
  readonly #load: ClientLoad;
  readonly #keepsRunValues: boolean;

  constructor(faultCase: FaultCase, load: ClientLoad, keepsRunValues: boolean) {
    this.#weights = stratumWeights(faultCase.length);
    this.#sums = Object.fromEntries(METRICS.map((metric) => [metric, this.#weights.map(() => 0)])) as Record<
      Metric,
      number[]
    >;
    this.#load = load;
    this.#keepsRunValues = keepsRunValues;
  }

  get runsPerRound(): number {
    return this.#weights.length;
  }

  get runs(): number {
    return this.rounds.price.length * this.runsPerRound;
  }

  /**
   * Extra variance of the mean for effects that a few rounds may have missed, such as a pause that barely
   * outlasts down-after-milliseconds. Such effects hide where neighboring duration strata differ, so each
   * stratum is treated as if it had also seen each neighbor's mean, with the weight of half a round.
   */
  unobservedVariance(metric: Metric): number {
    const count = this.rounds.price.length;
    const means = this.#sums[metric].map((sum) => sum / count);
    const steps = means.map((mean, index) => {
      const [shorter = mean, longer = mean] = [means[index - 1], means[index + 1]];
      return (this.#weights[index]! * Math.hypot(shorter - mean, longer - mean)) ** 2 / 2;
    });
    return count === 0 ? 0 : sum(steps) / count ** 2;
  }

  /** Adds outcomes, which must form complete rounds in run order. */
  add(outcomes: readonly Outcome[]): void {
    for (let index = 0; index < outcomes.length; index += this.runsPerRound)
      this.#addRound(outcomes.slice(index, index + this.runsPerRound));
  }

  #costOf({ withoutWrites, withoutReplicas, lost, isEmptied }: Outcome): number {
    const { writeMs, readsFromReplicas } = this.#load;
    const readDowntimeMs = readsFromReplicas ? withoutReplicas : 0;
    return withoutWrites + readDowntimeMs + lost * writeMs + (isEmptied ? DATA_LOSS_COST_MS : 0);
  }

  #addRound(outcomes: readonly Outcome[]): void {
    const first = this.runs;
    const sums: Record<Metric, number> = {
      withoutWrites: 0,
      needless: 0,
      lost: 0,
      twoMasters: 0,
      withoutReplicas: 0,
      emptied: 0,
      price: 0,
    };
    for (const [index, outcome] of outcomes.entries()) {
      const weight = this.#weights[index]!;
      const price = this.#costOf(outcome);
      const values: Readonly<Record<Metric, number>> = {
        ...outcome,
        emptied: outcome.isEmptied ? 1 : 0,
        price,
      };
      for (const metric of METRICS) {
        sums[metric] += weight * values[metric];
        this.#sums[metric][index]! += values[metric];
      }
      if (outcome.isStuck) this.stuckRuns++;
      if (price > (this.worst?.price ?? 0)) this.worst = { run: first + index, price, outcome };
      if (!this.#keepsRunValues) continue;
      this.downtimes.push(outcome.downtime);
      this.failovers.push(outcome.failover);
      this.lostWrites.push(outcome.lost);
    }
    for (const metric of METRICS) this.rounds[metric].push(sums[metric]);
  }
}

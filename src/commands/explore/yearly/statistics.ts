/**
 * The statistics of a study so far: yearly estimates for each variant, differences between variants, and the
 * best variant.
 */

import { stratumWeights } from '../../../experiment/faults/durationDistributions.ts';
import { serializeCluster } from '../../../experiment/pool/serializeCluster.ts';
import type { FaultCase } from '../jobs/runJob.ts';
import type { Study, Variant } from '../shared/studyDefinition.ts';
import type { ComparedFigure, Comparison, Estimate, SingleFaultFigures } from '../shared/studyResult.ts';
import {
  compareWithCurrent,
  NEGLIGIBLE_FRACTION,
  NEGLIGIBLE_MS,
  type PairedFigure,
} from './compareWithCurrent.ts';
import {
  estimateDifference,
  estimateSum,
  type Rounds,
  unobservedEventBound,
  type WeightedSample,
} from './confidenceIntervals.ts';
import { evaluateStudyRequirement, type RequirementResult } from './evaluateRequirement.ts';
import { faultCasesOf, hasTargets, PERMANENT_CRASH, yearlyRate } from './faultCases.ts';
import { type Metric, Sample } from './sample.ts';
import type { VariantTest } from './testVariant.ts';

/** The significance level of a study. */
export const SIGNIFICANCE_LEVEL = 0.05;
/**
 * The assumed cost of one event that no run has shown, used for the upper bound of a figure that measured 0.
 * It is modelled on an old master that stays writable for 10 s (S-ROLE-5) and takes up to 100 writes.
 */
const UNOBSERVED_EVENT_COST: Readonly<Record<Metric, number>> = {
  withoutWrites: 10_000,
  needless: 1,
  lost: 100,
  twoMasters: 10_000,
  withoutReplicas: 10_000,
  emptied: 1,
  price: 10_000,
};
/** A cost estimate is precise enough if its error margin is at most this fraction of its value. */
const MAX_RELATIVE_ERROR = 0.1;

/** A variant with its samples so far. */
export interface SampledVariant {
  readonly variant: Variant;
  readonly cluster: string;
  /** One sample per fault case. Null if the case has no target in this variant. */
  readonly samples: readonly (Sample | null)[];
  /** Occurrences per year, one number per fault case. */
  readonly rates: readonly number[];
  /**
   * True if the variant gets no more runs: it cannot be recommended, costs significantly more than the best,
   * or is equivalent to it.
   */
  isEliminated: boolean;
  /** Set when the sampling has ended. */
  singleFaults?: SingleFaultFigures;
  /** Set once the variant is about to be recommended, or stands for a compared target. */
  test?: VariantTest;
}

export function runCountOf({ samples }: SampledVariant): number {
  return samples.reduce((sum, sample) => sum + (sample?.runs ?? 0), 0);
}

export class StudyStatistics {
  readonly study: Study;
  readonly faultCases: readonly FaultCase[];
  readonly candidates: readonly SampledVariant[];

  /** @param candidates samples that exist already */
  constructor(study: Study, candidates?: readonly SampledVariant[]) {
    this.study = study;
    this.faultCases = faultCasesOf(study.faults);
    this.candidates = candidates ?? study.variants.map((variant) => this.#createCandidate(variant));
  }

  #createCandidate(variant: Variant): SampledVariant {
    const { isRead } = this.study;
    const load = { writeMs: variant.scenario.clients[0]!.writeUs! / 1000, readsFromReplicas: isRead };
    const samples = this.faultCases.map((faultCase) =>
      hasTargets(faultCase, variant) ? new Sample(faultCase, load, faultCase === PERMANENT_CRASH) : null,
    );
    const rates = this.faultCases.map((faultCase) => yearlyRate(faultCase, this.study.faults, variant));
    return { variant, cluster: serializeCluster(variant.scenario), samples, rates, isEliminated: false };
  }

  /** Null if the current configuration cannot be simulated. */
  get current(): SampledVariant | null {
    return this.candidates.find(({ variant }) => variant.isCurrent) ?? null;
  }

  /** Null for the current configuration itself, and if there is nothing to compare with yet. */
  comparison(candidate: SampledVariant): Comparison | null {
    const { current } = this;
    if (current === null || candidate.variant.isCurrent || !this.hasRunAllFaults) return null;
    return compareWithCurrent(this.pairedFigures(candidate, current));
  }

  /** The figures in which a recommended variant must be no worse than the current configuration. */
  protected pairedFigures(candidate: SampledVariant, current: SampledVariant): PairedFigure[] {
    const figures: ComparedFigure[] = ['withoutWrites', 'lost', 'needless', 'emptied'];
    if (this.study.isRead) figures.push('withoutReplicas');
    return figures.map((figure) => ({
      figure,
      value: this.yearly(candidate, figure).value,
      currentValue: this.yearly(current, figure).value,
      isAboveMargins: this.yearly(candidate, figure).low > (this.yearly(current, figure).high ?? Infinity),
      difference: (alpha) => this.difference(candidate, current, figure, alpha),
    }));
  }

  get runs(): number {
    return this.candidates.reduce((sum, candidate) => sum + runCountOf(candidate), 0);
  }

  /**
   * True if a fault case counts in the comparison. Faults that affect all variants equally are reported
   * separately.
   */
  readonly isCompared = ({ name }: FaultCase): boolean =>
    this.study.faults.some((fault) => fault.name === name && fault.isApart === undefined);

  /** Estimates a yearly metric over the fault cases that `isIncluded` selects. */
  yearly(
    candidate: SampledVariant,
    metric: Metric,
    isIncluded: (faultCase: FaultCase) => boolean = this.isCompared,
  ): Estimate {
    if (!this.#hasRunsFor(candidate, isIncluded)) return { value: 0, low: 0, high: null };
    const estimate = estimateSum(this.#weightedSamples(candidate, metric, isIncluded));
    if (estimate.value > 0) return estimate;
    return {
      value: 0,
      low: 0,
      high: this.#unobservedBound(candidate, isIncluded) * UNOBSERVED_EVENT_COST[metric],
    };
  }

  /** Upper bound on the yearly number of events that no run has shown. */
  #unobservedBound(
    { samples, rates }: SampledVariant,
    isIncluded: (faultCase: FaultCase) => boolean,
  ): number {
    const bounds = this.faultCases.flatMap((faultCase, index) => {
      const rounds = samples[index]?.rounds.price.length ?? 0;
      const rate = rates[index]!;
      return rounds === 0 || !isIncluded(faultCase)
        ? []
        : [rate * unobservedEventBound(stratumWeights(faultCase.length), rounds)];
    });
    return Math.max(0, ...bounds);
  }

  #weightedSamples(
    candidate: SampledVariant,
    metric: Metric,
    isIncluded: (faultCase: FaultCase) => boolean,
  ): WeightedSample[] {
    return this.faultCases.flatMap((faultCase, index) => {
      const sample = candidate.samples[index];
      const rate = candidate.rates[index]!;
      if (sample == null || rate === 0 || !isIncluded(faultCase)) return [];
      const rounds = sample.rounds[metric].map((each) => rate * each);
      return [{ rounds, extraVariance: rate ** 2 * sample.unobservedVariance(metric) }];
    });
  }

  /** Estimates `candidate` minus `other`, from the rounds that both have run with the same seeds. */
  difference(
    candidate: SampledVariant,
    other: SampledVariant,
    metric: Metric,
    alpha = SIGNIFICANCE_LEVEL,
    isIncluded: (faultCase: FaultCase) => boolean = this.isCompared,
  ): Estimate {
    return estimateDifference(this.differences(candidate, other, metric, isIncluded), alpha);
  }

  protected differences(
    candidate: SampledVariant,
    other: SampledVariant,
    metric: Metric,
    isIncluded = this.isCompared,
  ): Rounds[] {
    return this.faultCases.map((faultCase, index) => {
      if (!isIncluded(faultCase)) return [];
      const [values, otherValues] = [candidate, other].map(
        ({ samples }) => samples[index]?.rounds[metric] ?? null,
      );
      const count = Math.min(values?.length ?? Infinity, otherValues?.length ?? Infinity);
      if (count === Infinity) return [];
      const [rate, otherRate] = [candidate.rates[index]!, other.rates[index]!];
      return Array.from(
        { length: count },
        (_, round) => rate * (values?.[round] ?? 0) - otherRate * (otherValues?.[round] ?? 0),
      );
    });
  }

  requirementResults(candidate: SampledVariant): readonly RequirementResult[] {
    const yearly = (metric: Metric) => this.yearly(candidate, metric);
    const { text, value = 0 } = candidate.test?.missed ?? {};
    return this.study.requirements.map((requirement) =>
      requirement.text === text
        ? { verdict: 'missed', observed: { value, low: value, high: null } }
        : evaluateStudyRequirement(requirement, this.crashSample(candidate), yearly),
    );
  }

  /** The sample of the permanent master crash. */
  crashSample({ samples }: SampledVariant): Sample | null {
    return samples[this.faultCases.indexOf(PERMANENT_CRASH)]!;
  }

  /** True once every variant has run every fault. Yearly figures are meaningless before that. */
  get hasRunAllFaults(): boolean {
    return this.candidates.every((candidate) => this.#hasRunsFor(candidate, () => true));
  }

  /** True if every included fault case has a run. A missing fault would make the yearly figures too low. */
  #hasRunsFor({ samples }: SampledVariant, isIncluded: (faultCase: FaultCase) => boolean): boolean {
    return samples.every(
      (sample, index) => sample === null || sample.runs > 0 || !isIncluded(this.faultCases[index]!),
    );
  }

  /** The recommended variant: the best of those that `test` is not known to fail. */
  get best(): SampledVariant | null {
    return this.bestOf(this.candidates.filter(({ test }) => !test?.failure));
  }

  /**
   * Without requirements it is the cheapest that is better than the current
   * configuration, or else the current one. With requirements it is the cheapest that meets them or, failing
   * that, the cheapest that is not known to miss one; the current configuration wins if it costs at most
   * negligibly more. Null if all variants miss a requirement, or some fault has no run yet.
   */
  bestOf(candidates: readonly SampledVariant[]): SampledVariant | null {
    if (!this.hasRunAllFaults || candidates.length === 0) return null;
    if (this.study.requirements.length === 0 && this.current !== null) {
      const better = candidates.filter((candidate) => this.comparison(candidate)?.standing === 'better');
      if (better.length > 0) return this.#cheapest(better);
      return candidates.includes(this.current) ? this.current : null;
    }
    const rank = (candidate: SampledVariant) => {
      const verdicts = this.requirementResults(candidate).map(({ verdict }) => verdict);
      return verdicts.includes('missed') ? 2 : verdicts.includes('open') ? 1 : 0;
    };
    const ranked = candidates.map((candidate) => ({ candidate, rank: rank(candidate) }));
    const bestRank = Math.min(...ranked.map((each) => each.rank));
    if (bestRank === 2) return null;
    const eligible = ranked.filter((each) => each.rank === bestRank).map(({ candidate }) => candidate);
    const cheapest = this.#cheapest(eligible);
    const current = eligible.find(({ variant }) => variant.isCurrent);
    return current !== undefined && this.isEquivalent(current, cheapest) ? current : cheapest;
  }

  /**
   * True if the cost estimate is precise enough. This is the stopping rule for a study with a single variant.
   */
  protected isPrecise(candidate: SampledVariant): boolean {
    const { value, low, high } = this.yearly(candidate, 'price');
    return high !== null && high - low <= 2 * MAX_RELATIVE_ERROR * value;
  }

  #cheapest(candidates: readonly SampledVariant[]): SampledVariant {
    return candidates.reduce((a, b) => (this.#cost(b) < this.#cost(a) ? b : a));
  }

  #cost(candidate: SampledVariant): number {
    return this.yearly(candidate, 'price').value;
  }

  /** True if `candidate` costs at most negligibly more than `other`, so that more runs would not matter. */
  protected isEquivalent(candidate: SampledVariant, other: SampledVariant): boolean {
    const { high } = this.difference(candidate, other, 'price');
    return high !== null && high <= Math.max(NEGLIGIBLE_MS, NEGLIGIBLE_FRACTION * this.#cost(other));
  }
}

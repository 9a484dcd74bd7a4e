/**
 * Adaptive sampling for a study. All variants get the same faults with the same seeds, and further runs go
 * where the ranking is still uncertain. The next jobs depend only on the results so far, never on their
 * timing or order.
 */

import { sumBy } from 'es-toolkit';
import type { Job, JobResult } from '../jobs/jobs.ts';
import { type FaultCase, serializeFaultCase } from '../jobs/runJob.ts';
import { createJob } from '../jobs/storedJobs.ts';
import { isCertainImprovement } from './compareWithCurrent.ts';
import { momentsOf, type Rounds } from './confidenceIntervals.ts';
import { PERMANENT_CRASH } from './faultCases.ts';
import type { Sample } from './sample.ts';
import { runCountOf, type SampledVariant, SIGNIFICANCE_LEVEL, StudyStatistics } from './statistics.ts';

/**
 * The variants are compared after each batch of runs (an interim analysis). Repeated tests raise the chance
 * of a false result, so the significance level is divided by this number.
 */
const INTERIM_ANALYSES = 20;
/**
 * Rounds per fault case before the first interim analysis. A round has one run per range of fault durations.
 */
const INITIAL_ROUNDS = 3;
/** Faults with at least this yearly rate dominate most yearly totals, so they start with more rounds. */
const FREQUENT_PER_YEAR = 5;
const FREQUENT_ROUNDS = 12;
/**
 * Rounds for faults that affect all variants equally. Few are needed, because these faults do not count in
 * the ranking.
 */
const EXCLUDED_FAULT_ROUNDS = 2;
const INITIAL_CRASH_ROUNDS = 16;
/**
 * An upper confidence bound for the 99th percentile needs 368 master crashes, which is 184 rounds of two
 * runs.
 */
const CRASH_ROUNDS_FOR_P99 = 184;
/** Runs per job: about 100 ms of work. */
const RUNS_PER_JOB = 16;

interface PlannedJob {
  readonly job: Job;
  readonly runner: SampledVariant;
  readonly trial: number;
}

export class AdaptiveSampler extends StudyStatistics {
  isConclusive = false;
  #batches = 0;

  /**
   * The jobs to run before the next interim analysis. Empty if the result is conclusive or the run limit is
   * reached.
   */
  next(): readonly PlannedJob[] {
    const { isFixed = false } = this.study;
    if (this.#batches++ === 0)
      return this.candidates.flatMap((candidate) =>
        isFixed ? this.#fixedJobs(candidate) : this.#initialJobs(candidate),
      );
    const best = this.best;
    if (best === null) {
      this.isConclusive = this.hasRunAllFaults;
      return [];
    }
    this.#eliminateVariants(best);
    const active = this.candidates.filter(({ isEliminated }) => !isEliminated);
    const isUndecided = active.some((candidate) =>
      this.requirementResults(candidate).some(({ verdict }) => verdict === 'open'),
    );
    const baseline = this.#baseline;
    const isBestCertain =
      baseline === null ||
      best === baseline ||
      isCertainImprovement(this.pairedFigures(best, baseline), this.#alpha) === true;
    this.isConclusive =
      !isUndecided &&
      isBestCertain &&
      active.every((candidate) => candidate === best || candidate === baseline) &&
      (this.candidates.length > 1 || this.isPrecise(best));
    const remainingRuns = this.study.runs - Math.max(...active.map(runCountOf));
    if (this.isConclusive || isFixed || remainingRuns <= 0) return [];
    const batchRuns = Math.min(remainingRuns, Math.max(64, Math.ceil(this.study.runs / 6)));
    const rounds = this.#allocateRounds(best, active, batchRuns, isUndecided);
    return active.flatMap((candidate) =>
      rounds.flatMap((count, caseIndex) => this.#jobs(candidate, caseIndex, count)),
    );
  }

  /** Variants may have been eliminated in favour of one that `test` has since failed. */
  reopen(): void {
    this.isConclusive = false;
    for (const candidate of this.candidates) candidate.isEliminated = false;
  }

  #initialJobs(candidate: SampledVariant): PlannedJob[] {
    return this.faultCases.flatMap((faultCase, index) =>
      this.#jobs(candidate, index, this.#initialRounds(faultCase)),
    );
  }

  #initialRounds(faultCase: FaultCase): number {
    if (faultCase === PERMANENT_CRASH) return this.#initialCrashRounds;
    if (!this.isCompared(faultCase)) return EXCLUDED_FAULT_ROUNDS;
    const { perYear = 0 } = this.study.faults.find(({ name }) => name === faultCase.name) ?? {};
    return perYear >= FREQUENT_PER_YEAR ? FREQUENT_ROUNDS : INITIAL_ROUNDS;
  }

  /**
   * Plans all jobs up front, without using any result: the initial rounds, then the remaining runs by fault
   * rate.
   */
  #fixedJobs(candidate: SampledVariant): PlannedJob[] {
    const maxPerCase = (getValue: (candidate: SampledVariant, index: number) => number) =>
      this.faultCases.map((_, index) => Math.max(...this.candidates.map((each) => getValue(each, index))));
    const roundSizes = maxPerCase(({ samples }, index) => samples[index]?.runsPerRound ?? 1);
    const rates = maxPerCase(({ rates }, index) =>
      this.isCompared(this.faultCases[index]!) ? rates[index]! : 0,
    );
    const initial = this.faultCases.map((faultCase) => this.#initialRounds(faultCase));
    const remainingRuns = Math.max(
      0,
      this.study.runs - initial.reduce((sum, each, index) => sum + each * roundSizes[index]!, 0),
    );
    const crashRuns = this.study.requirements.some(({ isYearly }) => !isYearly) ? remainingRuns / 2 : 0;
    const extra = neymanAllocation(rates.map(Math.sqrt), roundSizes, remainingRuns - crashRuns);
    return this.faultCases.flatMap((faultCase, index) =>
      this.#jobs(
        candidate,
        index,
        initial[index]! +
          Math.floor(faultCase === PERMANENT_CRASH ? crashRuns / roundSizes[index]! : extra[index]!),
      ),
    );
  }

  get #initialCrashRounds(): number {
    const { requirements, runs } = this.study;
    const hasPercentile = requirements.some(({ percentile, isYearly }) => percentile !== null && !isYearly);
    return hasPercentile && runs > 2 * CRASH_ROUNDS_FOR_P99 ? CRASH_ROUNDS_FOR_P99 : INITIAL_CRASH_ROUNDS;
  }

  #jobs(candidate: SampledVariant, caseIndex: number, rounds: number): PlannedJob[] {
    const sample = candidate.samples[caseIndex];
    if (sample == null || rounds === 0) return [];
    const { runsPerRound, runs } = sample;
    const maxRoundsPerJob = Math.max(1, Math.floor(RUNS_PER_JOB / runsPerRound));
    const jobs: PlannedJob[] = [];
    for (let done = 0; done < rounds; done += maxRoundsPerJob) {
      const count = runsPerRound * Math.min(maxRoundsPerJob, rounds - done);
      const fields = {
        cluster: candidate.cluster,
        fault: serializeFaultCase(this.faultCases[caseIndex]!),
        seed: this.study.seed,
      };
      const job = createJob({ ...fields, first: runs + done * runsPerRound, count }, this.study.build);
      jobs.push({ job, runner: candidate, trial: caseIndex });
    }
    return jobs;
  }

  /**
   * Adds the results of the planned jobs, looked up by job key. A sample must stay in run order, so after a
   * missing result its later results are ignored.
   */
  addResults(planned: readonly PlannedJob[], results: ReadonlyMap<string, JobResult>): void {
    const incomplete = new Set<Sample>();
    for (const { job, runner, trial } of planned) {
      const sample = runner.samples[trial]!;
      const result = results.get(job.key);
      if (result === undefined) incomplete.add(sample);
      else if (!incomplete.has(sample)) sample.add(result.outcomes);
    }
  }

  /** The variant that a recommendation must improve on. Null if requirements decide instead. */
  get #baseline(): SampledVariant | null {
    return this.study.requirements.length === 0 ? this.current : null;
  }

  get #alpha(): number {
    return SIGNIFICANCE_LEVEL / INTERIM_ANALYSES / this.candidates.length;
  }

  #eliminateVariants(best: SampledVariant): void {
    const baseline = this.#baseline;
    for (const candidate of this.candidates) {
      if (candidate === best || candidate === baseline) candidate.isEliminated = false;
      else if (candidate.test?.failure) candidate.isEliminated = true;
      else if (baseline === null) candidate.isEliminated ||= this.#losesTo(candidate, best);
      // Decided anew each time, because the best variant may turn out not to improve on the baseline.
      else
        candidate.isEliminated =
          isCertainImprovement(this.pairedFigures(candidate, baseline), this.#alpha) === false ||
          (best !== baseline && this.#losesTo(candidate, best));
    }
  }

  #losesTo(candidate: SampledVariant, best: SampledVariant): boolean {
    const verdicts = this.requirementResults(candidate).map(({ verdict }) => verdict);
    if (verdicts.includes('missed')) return true;
    // The verdict of a comparison is about each target, not only about the best.
    if (this.study.isComparison && verdicts.includes('open')) return false;
    return (
      this.difference(candidate, best, 'price', this.#alpha).low > 0 || this.isEquivalent(best, candidate)
    );
  }

  /**
   * The differences from the baseline in each figure that must not get worse, as fractions of the larger
   * value, so that the figures are comparable.
   */
  #relativeDifferences(candidate: SampledVariant, baseline: SampledVariant): Rounds[][] {
    return this.pairedFigures(candidate, baseline).map(({ figure, value, currentValue }) => {
      const scale = Math.max(value, currentValue) || 1;
      return this.differences(candidate, baseline, figure).map((rounds) =>
        rounds.map((each) => each / scale),
      );
    });
  }

  #weightedCosts({ samples, rates }: SampledVariant): Rounds[] {
    return this.faultCases.map((faultCase, index) =>
      this.isCompared(faultCase)
        ? (samples[index]?.rounds.price ?? []).map((each) => rates[index]! * each)
        : [],
    );
  }

  /**
   * The number of further rounds per fault case. While a requirement is undecided, half of the runs go to the
   * permanent master crash. Of the rest, 70 % are shared by each case's contribution to the uncertainty, and
   * 30 % by fault rate, to find effects that were not observed yet.
   */
  #allocateRounds(
    best: SampledVariant,
    active: readonly SampledVariant[],
    runs: number,
    isUndecided: boolean,
  ): number[] {
    const baseline = this.#baseline;
    const others = active.filter((candidate) => candidate !== (baseline ?? best));
    const parts =
      others.length === 0
        ? [this.#weightedCosts(best)]
        : others.flatMap((other) =>
            baseline === null
              ? [this.differences(other, best, 'price')]
              : this.#relativeDifferences(other, baseline),
          );
    const deviations = this.faultCases.map((_, index) =>
      Math.max(0, ...parts.map((each) => standardDeviation(each[index]!))),
    );
    const roundSizes = this.faultCases.map((_, index) => best.samples[index]?.runsPerRound ?? 1);
    const rates = this.faultCases.map((faultCase, index) =>
      this.isCompared(faultCase) ? best.rates[index]! : 0,
    );
    const crashRuns = isUndecided ? Math.floor(runs / 2) : 0;
    const byUncertainty = neymanAllocation(deviations, roundSizes, (runs - crashRuns) * 0.7);
    const byRate = neymanAllocation(rates.map(Math.sqrt), roundSizes, (runs - crashRuns) * 0.3);
    return this.faultCases.map((faultCase, index) =>
      Math.round(
        faultCase === PERMANENT_CRASH
          ? crashRuns / roundSizes[index]!
          : byUncertainty[index]! + byRate[index]!,
      ),
    );
  }
}

/** The standard deviation of single rounds, not of their mean. */
function standardDeviation(rounds: Rounds): number {
  const { variance, count } = momentsOf(rounds);
  return Math.sqrt(variance * count);
}

/**
 * Neyman allocation of `runs`: rounds proportional to the standard deviation, and fewer where a round takes
 * more runs.
 */
function neymanAllocation(
  deviations: readonly number[],
  roundSizes: readonly number[],
  runs: number,
): number[] {
  const total = sumBy(deviations, (deviation, index) => deviation * Math.sqrt(roundSizes[index]!));
  return deviations.map((deviation, index) =>
    total === 0 ? 0 : (runs * deviation) / Math.sqrt(roundSizes[index]!) / total,
  );
}

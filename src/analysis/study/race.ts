/**
 * The race between variants: all meet the same faults with the same luck, and runs go where the decision still hangs. What is
 * played next follows from the results so far alone, never from how fast or in what order they came.
 */
import { momentsOf, type Rounds } from './estimate.ts';
import type { Job, JobResult } from './jobs.ts';
import type { Sample } from './sample.ts';
import { DOUBT, type Runner, runsOf, Standings } from './standings.ts';
import { DEATH } from './trials.ts';
import { jobOf, type Trial, trialText } from './work.ts';

/** So many looks at the results share the doubt of an answer. */
const LOOKS = 20;
/** Before the first look at the results. */
const FIRST_ROUNDS = 3;
/** What happens several times a year decides most figures. */
const FREQUENT = 5;
const FREQUENT_ROUNDS = 12;
/** Of what no variant can help. */
const APART_ROUNDS = 2;
const FIRST_DEATHS = 16;
/** An upper bound of the 99th percentile needs 368 values. */
const DEATHS_FOR_P99 = 184;
/** Runs of a job: some 100 ms of work. */
const JOB_RUNS = 16;

interface Planned {
  readonly job: Job;
  readonly runner: Runner;
  readonly trial: number;
}

export class AdaptiveSampler extends Standings {
  isFirm = false;
  #looks = 0;

  /** The jobs until the next look at the results; none when the answer is firm or the runs are spent. */
  next(): readonly Planned[] {
    const { isFixed = false } = this.study;
    if (this.#looks++ === 0)
      return this.runners.flatMap((runner) => (isFixed ? this.#all(runner) : this.#first(runner)));
    this.#dropBeaten();
    const active = this.runners.filter(({ isOut }) => !isOut);
    const leader = this.leader;
    const isOpen = active.some((runner) => this.judgements(runner).some(({ verdict }) => verdict === 'open'));
    this.isFirm = !isOpen && active.length <= 1 && (this.runners.length > 1 || this.isSharp(active[0]!));
    const left = this.study.runs - Math.max(...active.map(runsOf));
    if (this.isFirm || isFixed || left <= 0 || active.length === 0) return [];
    const spent = Math.min(left, Math.max(64, Math.ceil(this.study.runs / 6)));
    const rounds = this.#allocated(leader ?? active[0]!, active, spent, isOpen);
    return active.flatMap((runner) => rounds.flatMap((count, trial) => this.#jobs(runner, trial, count)));
  }

  #first(runner: Runner): Planned[] {
    return this.trials.flatMap((trial, place) => this.#jobs(runner, place, this.#firstRounds(trial)));
  }

  #firstRounds(trial: Trial): number {
    if (trial === DEATH) return this.#firstDeaths;
    if (!this.isCompared(trial)) return APART_ROUNDS;
    const { perYear = 0 } = this.study.faults.find(({ name }) => name === trial.name) ?? {};
    return perYear >= FREQUENT ? FREQUENT_ROUNDS : FIRST_ROUNDS;
  }

  /** As the first round goes, and the other runs by how often a fault happens: no result is needed to tell what is played. */
  #all(runner: Runner): Planned[] {
    const most = (of: (runner: Runner, place: number) => number) =>
      this.trials.map((_, place) => Math.max(...this.runners.map((each) => of(each, place))));
    const widths = most(({ samples }, place) => samples[place]?.width ?? 1);
    const rates = most(({ rates }, place) => (this.isCompared(this.trials[place]!) ? rates[place]! : 0));
    const first = this.trials.map((trial) => this.#firstRounds(trial));
    const left = Math.max(
      0,
      this.study.runs - first.reduce((sum, each, place) => sum + each * widths[place]!, 0),
    );
    const forDeaths = this.study.requirements.some(({ isYearly }) => !isYearly) ? left / 2 : 0;
    const more = shares(rates.map(Math.sqrt), widths, left - forDeaths);
    return this.trials.flatMap((trial, place) =>
      this.#jobs(
        runner,
        place,
        first[place]! + Math.floor(trial === DEATH ? forDeaths / widths[place]! : more[place]!),
      ),
    );
  }

  get #firstDeaths(): number {
    const { requirements, runs } = this.study;
    const isRanked = requirements.some(({ percentile, isYearly }) => percentile !== null && !isYearly);
    return isRanked && runs > 2 * DEATHS_FOR_P99 ? DEATHS_FOR_P99 : FIRST_DEATHS;
  }

  #jobs(runner: Runner, trial: number, rounds: number): Planned[] {
    const sample = runner.samples[trial];
    if (sample == null || rounds === 0) return [];
    const { width, runs } = sample;
    const most = Math.max(1, Math.floor(JOB_RUNS / width));
    const jobs: Planned[] = [];
    for (let done = 0; done < rounds; done += most) {
      const count = width * Math.min(most, rounds - done);
      const work = { cluster: runner.cluster, fault: trialText(this.trials[trial]!), seed: this.study.seed };
      const job = jobOf({ ...work, first: runs + done * width, count }, this.study.build);
      jobs.push({ job, runner, trial });
    }
    return jobs;
  }

  /** Results of the planned jobs, by their keys; of a sample that misses one, what comes after it does not count. */
  take(planned: readonly Planned[], results: ReadonlyMap<string, JobResult>): void {
    const broken = new Set<Sample>();
    for (const { job, runner, trial } of planned) {
      const sample = runner.samples[trial]!;
      const result = results.get(job.key);
      if (result === undefined) broken.add(sample);
      else if (!broken.has(sample)) sample.add(result.outcomes);
    }
  }

  #dropBeaten(): void {
    const leader = this.leader;
    if (leader === null) return;
    const doubt = DOUBT / LOOKS / this.runners.length;
    for (const runner of this.runners) {
      if (runner === leader || runner.isOut) continue;
      const isMissing = this.judgements(runner).some(({ verdict }) => verdict === 'missed');
      const { low } = this.difference(runner, leader, 'price', doubt);
      runner.isOut = isMissing || low > 0 || this.isAlike(leader, runner);
    }
  }

  #weighed({ samples, rates }: Runner): Rounds[] {
    return this.trials.map((trial, place) =>
      this.isCompared(trial) ? (samples[place]?.rounds.price ?? []).map((each) => rates[place]! * each) : [],
    );
  }

  /** Rounds of each trial: most for what makes the difference uncertain, some for what has not shown itself yet. */
  #allocated(leader: Runner, active: readonly Runner[], runs: number, isOpen: boolean): number[] {
    const rivals = active.filter((runner) => runner !== leader);
    const parts =
      rivals.length === 0
        ? [this.#weighed(leader)]
        : rivals.map((rival) => this.differences(rival, leader, 'price'));
    const spreads = this.trials.map((_, place) =>
      Math.max(0, ...parts.map((each) => spreadOf(each[place]!))),
    );
    const widths = this.trials.map((_, place) => leader.samples[place]?.width ?? 1);
    const rates = this.trials.map((trial, place) => (this.isCompared(trial) ? leader.rates[place]! : 0));
    const forDeaths = isOpen ? Math.floor(runs / 2) : 0;
    const byDoubt = shares(spreads, widths, (runs - forDeaths) * 0.7);
    const byRate = shares(rates.map(Math.sqrt), widths, (runs - forDeaths) * 0.3);
    return this.trials.map((trial, place) =>
      Math.round(trial === DEATH ? forDeaths / widths[place]! : byDoubt[place]! + byRate[place]!),
    );
  }
}

/** Of single rounds, not of their mean. */
function spreadOf(rounds: Rounds): number {
  const { variance, count } = momentsOf(rounds);
  return Math.sqrt(variance * count);
}

/** Rounds for so many runs, by Neyman: as the spread, and less of what takes more runs a round. */
function shares(spreads: readonly number[], widths: readonly number[], runs: number): number[] {
  const total = spreads.reduce((sum, spread, place) => sum + spread * Math.sqrt(widths[place]!), 0);
  return spreads.map((spread, place) =>
    total === 0 ? 0 : (runs * spread) / Math.sqrt(widths[place]!) / total,
  );
}

/**
 * The result of a study, which compares variants of a deployment under a year of faults. Every report (text,
 * HTML, Markdown, CSV) is built from this plain JSON data alone. Times are in ms. The interim results of a
 * running study have the same shape.
 */

import type { Verdict } from '../../../domain/verdict/verdict.ts';
import type { Assumptions } from '../../../experiment/assumptions.ts';
import type { YearFigure } from '../../../experiment/runner/outcome.ts';
import type { FaultAnswer, WorstFigure } from './faultAnswer.ts';
import type { GoalAnswer } from './goalAnswer.ts';
import type { StudyFailure } from './studyFailures.ts';
import type { StudySetting } from './studySetting.ts';

/**
 * A value with its 95 % confidence interval. An event that was never observed has the value 0 and an upper
 * bound.
 */
export interface Estimate {
  readonly value: number;
  readonly low: number;
  /** Null if there are too few runs for an upper bound. */
  readonly high: number | null;
}

export type YearFigures = Readonly<Record<YearFigure, Estimate>>;

export interface YearFigureDescription {
  readonly name: YearFigure;
  /** Column heading, e.g. `write downtime`. */
  readonly label: string;
  readonly unit: 'ms' | 'count';
  /** One-line explanation of the figure for new users. */
  readonly meaning: string;
}

/** The contribution of one fault to a variant's yearly figures. */
export interface FaultShare {
  /** The name of an entry of {@link Answer.faults}. */
  readonly fault: string;
  readonly runs: number;
  readonly year: YearFigures;
}

/** Distribution of the write downtime after a permanent crash of the master. */
export interface Outages {
  /** Number of simulated crashes. */
  readonly runs: number;
  /** At most 201 evenly spaced quantiles in ascending order, including the minimum and the maximum. */
  readonly ms: readonly number[];
  readonly median: Estimate;
  readonly p99: Estimate;
}

/** What one fault of the master does to a variant. */
export interface SingleFaultFigures {
  /** The number of runs behind each figure. */
  readonly runs: number;
  /** The longest pause that starts a failover in none of the runs. Null if no replica is ever promoted. */
  readonly longestPauseMs: number | null;
  readonly partitionMs: number;
  /** The median for a client on the master's host, which is partitioned for `partitionMs`. */
  readonly partitionLostWrites: number;
}

/** `open` means undecided: the runs so far cannot tell whether the variant stays within the limit. */
export type RequirementVerdict = 'met' | 'missed' | 'open';

export interface JudgedRequirement {
  /** The text of an entry of {@link Answer.requirements}. */
  readonly text: string;
  readonly verdict: RequirementVerdict;
  /** Null if no run measured the required figure. */
  readonly observed: Estimate | null;
}

/**
 * The run of a variant with the highest cost in downtime and lost writes, with the data needed to replay it.
 */
export interface WorstRun {
  /** Path of the scenario file. Null if no file was written. */
  readonly file: string | null;
  readonly seed: number;
  /** The command that replays the run. Null if no file was written. */
  readonly command: string | null;
  /** The name of the injected fault. */
  readonly fault: string;
  /** Description of the fault, e.g. `redis-master pauses for 7.2 s`. */
  readonly happened: string;
  /** Description of the impact, e.g. `17.3 s of write downtime and 112 lost writes`. */
  readonly cost: string;
  /** The impact of the run in numbers. */
  readonly figures: Readonly<Record<YearFigure, number>>;
}

/** The figures in which a recommended variant must be no worse than the current configuration. */
export type ComparedFigure = Exclude<YearFigure, 'twoMasters'> | 'emptied';

export interface FigureChange {
  readonly figure: ComparedFigure;
  /** `unclear`: higher, but within the margins of the two figures, or by at most 3 %. */
  readonly verdict: 'better' | 'worse' | 'unclear';
  /** The variant minus the current configuration, per year, in ms or as a count. */
  readonly by: number;
}

/** A variant compared with the current configuration. */
export interface Comparison {
  /** `better`: better in one figure and worse in none. `trade-off`: better in one, worse or unclear in another. */
  readonly standing: 'better' | 'trade-off' | 'worse' | 'similar';
  /** Figures that do not differ are left out. */
  readonly changes: readonly FigureChange[];
}

/**
 * `change`: a variant is better than the current configuration. `keep`: none is better in any figure.
 * `trade-off`: some are better in one figure but worse in another. `requirement`: the requirements selected the
 * variant. `none`: no variant meets them, or the study ended too early.
 */
export type Decision = 'change' | 'keep' | 'trade-off' | 'requirement' | 'none';

export interface Advice {
  readonly setting: string;
  readonly direction: 'raise' | 'lower';
}

/** What was simulated, over all variants. `hosts` is null if their numbers of hosts differ. */
export interface StudySetup extends Assumptions {
  /** The distinct numbers of hosts, ascending. */
  readonly hostCounts: readonly number[];
  /** The distinct data set sizes, ascending. */
  readonly dataMegabytes: readonly number[];
  /** Null if the user gave fault rates. */
  readonly faultPreset: string | null;
  /** A client library that the deployment uses and that the study did not simulate. */
  readonly unusedLibrary: string | null;
}

export interface VariantAnswer {
  /** Short unique name, e.g. `5 s`, `3 Sentinels, quorum 2`, `after`. */
  readonly name: string;
  /** The name with the names of its settings, e.g. `down-after-milliseconds 5 s`. */
  readonly title: string;
  /** The name of the variant's deployment if there are several, or the name that a study file gives it. */
  readonly label: string | null;
  /** One display value per entry of {@link Answer.varied}; `mixed` if the nodes differ. */
  readonly values: readonly string[];
  /** Empty for a deployment that is compared unchanged. */
  readonly settings: readonly StudySetting[];
  /** True if the variant equals the deployment's current configuration. */
  readonly isCurrent: boolean;
  readonly isRecommended: boolean;
  /** Set for the variant by which the answer compares a later target with the first. */
  readonly isComparedTarget?: true;
  /** Why `test` fails it with the same thresholds. Only variants that would be recommended, and compared targets, are tested. */
  readonly testFailure?: string;
  /** Set if the current configuration fails the same check of `test`. */
  readonly sharesTestFailure?: true;
  /** Under the scenario's timeline. Set with {@link Answer.timelines}. */
  readonly figures?: readonly WorstFigure[];
  /** Null for the current configuration, and if that was not simulated. */
  readonly versusCurrent: Comparison | null;
  readonly runs: number;
  /**
   * Yearly figures over all faults, except those that affect all variants equally ({@link
   * StudyFault.isApart}).
   */
  readonly year: YearFigures;
  /**
   * The cost that variants are ranked by, in ms a year: write downtime, plus one write interval per lost
   * write, plus a day whenever all data is lost. Time without a readable replica is added if clients read
   * from replicas.
   */
  readonly price: Estimate;
  /**
   * This variant minus {@link Answer.reference}, computed from paired runs with the same seeds. Null for the
   * reference variant.
   */
  readonly difference: YearFigures | null;
  /** One entry per fault, in the order of {@link Answer.faults}. */
  readonly shares: readonly FaultShare[];
  /** Null if no master crash was simulated. */
  readonly crash: Outages | null;
  /** Absent in interim results, and after an interruption. */
  readonly singleFaults?: SingleFaultFigures;
  /** One entry per requirement, in the order of {@link Answer.requirements}. */
  readonly requirements: readonly JudgedRequirement[];
  readonly worst: WorstRun | null;
  /** Number of runs after which the cluster needed manual recovery. */
  readonly stuck: number;
  /** How many times a year the cluster loses all of its data. */
  readonly emptied: Estimate;
}

/** A fault of the study, with the rate and duration that were simulated. */
export interface StudyFault {
  readonly name: string;
  /** The name that reports show, e.g. `pause` for `stall`. */
  readonly label: string;
  /** Description, e.g. `a Redis server crashes and restarts`. */
  readonly about: string;
  /** Occurrences per year for each unit named by `per`. */
  readonly perYear: number;
  /** The unit of the rate: `server`, `master`, `machine`, `pair of machines` or `cluster`. */
  readonly per: string;
  /**
   * Occurrences per year in the current deployment, summed over all of its servers, machines or other units.
   */
  readonly inAll: number;
  /** Description of the duration, e.g. `median 3 min, 1 in 20 over 9.5 min`. */
  readonly length: string;
  /** Where the rate and the duration come from, such as a published paper. */
  readonly source: string;
  /**
   * How the numbers were obtained: `measured`, `derived` from a measurement, `assumed`, or `yours` (set by
   * the user).
   */
  readonly basis: 'measured' | 'derived' | 'assumed' | 'yours';
  /** True if the fault affects all variants equally and is excluded from the comparison. */
  readonly isApart: boolean;
}

export interface StudyRequirement {
  /** The requirement as the user wrote it, e.g. `p99 downtime within 10s`. */
  readonly text: string;
  /** The scope of the requirement: `after a master crash` or `per year`. */
  readonly about: string;
  /** The upper limit, in `unit`. */
  readonly limit: number;
  readonly unit: 'ms' | 'count';
  /** The limited quantity: a yearly figure, or the failover time. */
  readonly limits: YearFigure | 'failover';
  /** True if the limit applies to a whole year, false if it applies to one master crash. */
  readonly isYearly: boolean;
}

export interface Answer {
  readonly schema: 'sentinelsim/study/1';
  /** Program name and version, e.g. `sentinelsim 0.1.0`. */
  readonly source: string;
  /** Title of the study, e.g. `down-after-milliseconds: 1 s, 2 s, 5 s or 10 s?` */
  readonly question: string;
  /** Description of the deployment, e.g. `redis-ha: 1 master, 2 replicas and 3 Sentinels`. */
  readonly deployment: string;
  /** The summary, most important sentence first. The first gives the result, or calls it inconclusive. */
  readonly sentences: readonly string[];
  /** Whether a variant meets the requirements. Null without requirements and known failures. */
  readonly verdict?: Verdict | null;
  /** What fails or is not checked in the recommended variant. Only in the final result. */
  readonly knownFailures?: readonly StudyFailure[];
  /** The runs of the scenarios' own timelines, which then decide the verdict. Only in the final result. */
  readonly timelines?: FaultAnswer;
  /** The search for settings that meet the thresholds, which then decides the verdict. */
  readonly goalSearch?: GoalAnswer;
  readonly decision: Decision;
  /** The numeric settings that the recommended variant raises or lowers. */
  readonly advice: readonly Advice[];
  /** For a trade-off, a value for `--require` that selects one variant. Otherwise null. */
  readonly goal: string | null;
  /**
   * Name of the recommended variant; for a trade-off, the current configuration. Null if no variant meets the
   * requirements.
   */
  readonly recommended: string | null;
  /**
   * Name of the variant that differences are measured against. If the study compares several deployments, it
   * is the first one. Otherwise it is the recommended variant or, failing that, the current or the first one.
   */
  readonly reference: string;
  /**
   * The requirement that rules out a cheaper variant than the recommended one. Null if the yearly cost alone
   * decides.
   */
  readonly decides: string | null;
  /**
   * A sentence naming the fault whose rate would change the recommendation if it were different. Null if no
   * rate does so when made up to 100 times higher or lower, and in interim results.
   */
  readonly turns: string | null;
  /** Set if the rates are assumed, and those of another preset or a tenfold change of one give another result. */
  readonly dependsOnRates?: true;
  /**
   * Why the study ended. `firm`: more runs would not change the result. `budget`: the time or run limit was
   * reached. `stopped`: interrupted by Ctrl-C. `underway`: an interim result.
   */
  readonly end: 'firm' | 'budget' | 'stopped' | 'underway';
  readonly requirements: readonly StudyRequirement[];
  /** The figures that reports show, a subset of {@link YearFigures}. */
  readonly figures: readonly YearFigureDescription[];
  /** The settings whose values differ between variants. */
  readonly varied: readonly string[];
  readonly variants: readonly VariantAnswer[];
  readonly faults: readonly StudyFault[];
  /** The writing client and its write rate. Lost writes are counted at this rate. */
  readonly application: { readonly name: string; readonly writesPerSecond: number };
  /** Assumptions other than the fault rates, and limits of the model, as full sentences. */
  readonly assumptions: readonly string[];
  /** The entries of `assumptions` that limit the use of this result. */
  readonly caveats: readonly string[];
  readonly setup: StudySetup;
  /** Total number of runs over all variants. */
  readonly runs: number;
  readonly seed: number;
  /** The command that reproduces this result. */
  readonly command: string;
}

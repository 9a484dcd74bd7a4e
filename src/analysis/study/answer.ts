/**
 * The answer of a study, as plain JSON data: whatever is printed, drawn or posted is made of this alone. Times are milliseconds.
 * While a study is under way each answer so far has the same shape.
 */
import type { YearFigure } from '../../experiment/runner/outcome.ts';

/** A figure with its 95 % interval. What never happened is 0 with an upper bound, never a bare zero. */
export interface Estimate {
  readonly value: number;
  readonly low: number;
  /** Null: no upper bound can be told from so few runs. */
  readonly high: number | null;
}

export type YearFigures = Readonly<Record<YearFigure, Estimate>>;

export interface YearFigureWords {
  readonly name: YearFigure;
  /** The head of a column: `without writes`. */
  readonly label: string;
  /** `ms`, or `count`. */
  readonly unit: 'ms' | 'count';
  /** One line for who has never heard of it. */
  readonly meaning: string;
}

/** One value that a variant sets. */
export interface StudySetting {
  /** As it was asked for: `down-after-milliseconds`, `sentinels`, `ioredis.failoverDetector`. */
  readonly name: string;
  /** As it is written in a file: `5000`. */
  readonly value: string;
  /** As a sentence has it: `5 s`. */
  readonly text: string;
}

/** What one kind of fault adds to a year of a variant. */
export interface FaultShare {
  /** The name of one of {@link Answer.faults}. */
  readonly fault: string;
  readonly runs: number;
  readonly year: YearFigures;
}

/** How long writes stop when the master crashes and does not come back soon. */
export interface Outages {
  /** So many crashes were played. */
  readonly runs: number;
  /** Ascending, evenly spaced among all outages, the first and the last with them: at most 201. */
  readonly ms: readonly number[];
  readonly median: Estimate;
  readonly p99: Estimate;
}

/** `open`: the interval holds the limit, and the budget was spent. */
export type RequirementVerdict = 'met' | 'missed' | 'open';

export interface JudgedRequirement {
  /** The text of one of {@link Answer.requirements}. */
  readonly text: string;
  readonly verdict: RequirementVerdict;
  /** Null: nothing was measured that could tell. */
  readonly observed: Estimate | null;
}

/** The run that cost a variant most, ready to be played again. */
export interface WorstRun {
  /** The scenario file; null where none was written. */
  readonly file: string | null;
  readonly seed: number;
  /** Plays it; null without a file. */
  readonly command: string | null;
  /** The name of the fault. */
  readonly fault: string;
  /** What happened, in a sentence: `redis-master hangs for 7.2 s`. */
  readonly happened: string;
  /** What it cost, most first: `no writes for 17.3 s, 112 acknowledged writes lost`. */
  readonly cost: string;
  /** The same in figures. */
  readonly figures: Readonly<Record<YearFigure, number>>;
}

export interface VariantAnswer {
  /** Short and unique: `5 s`, `3 Sentinels, quorum 2`, `after`. */
  readonly name: string;
  /** Empty for a deployment that is compared as it is. */
  readonly settings: readonly StudySetting[];
  /** What the deployment has now. */
  readonly isCurrent: boolean;
  readonly isRecommended: boolean;
  readonly runs: number;
  /** A year with all faults but those that no variant can help ({@link StudyFault.isApart}). */
  readonly year: YearFigures;
  /** What variants are ranked by: the time without writes, and the time that the lost ones were worth, in ms a year. */
  readonly price: Estimate;
  /** This variant less {@link Answer.reference}, from the runs that both played with the same luck; null for that one itself. */
  readonly difference: YearFigures | null;
  /** One for each fault, in the order of {@link Answer.faults}. */
  readonly shares: readonly FaultShare[];
  /** Null where no crash was among the faults. */
  readonly crash: Outages | null;
  /** In the order of {@link Answer.requirements}. */
  readonly requirements: readonly JudgedRequirement[];
  readonly worst: WorstRun | null;
  /** Runs after which the cluster did not come back by itself, so that somebody had to mend it. */
  readonly stuck: number;
  /** So often a year all data is gone. */
  readonly emptied: Estimate;
}

/** A kind of fault, as it was played. */
export interface StudyFault {
  readonly name: string;
  /** `a server dies and is started again`. */
  readonly about: string;
  /** So often a year for each of `per`. */
  readonly perYear: number;
  /** `server`, `master`, `machine`, `pair of machines`, `cluster`. */
  readonly per: string;
  /** So often a year in the deployment as it is. */
  readonly inAll: number;
  /** How long, in words: `median 3 min, 1 in 20 over 9.5 min`. */
  readonly length: string;
  /** Where rate and length come from. */
  readonly source: string;
  /** `measured`, `derived` from something measured, `assumed`, or `yours`. */
  readonly basis: 'measured' | 'derived' | 'assumed' | 'yours';
  /** It costs every variant the same and is left out of the comparison. */
  readonly isApart: boolean;
}

export interface StudyRequirement {
  /** As written: `p99 downtime within 10s`. */
  readonly text: string;
  /** What it is about: `after a crash of the master`, or `in a year`. */
  readonly about: string;
  /** Milliseconds or a count, as `unit` says. */
  readonly limit: number;
  readonly unit: 'ms' | 'count';
  /** What it limits: a figure, or the time until another server is master. */
  readonly limits: YearFigure | 'failover';
  /** In a year, rather than after a crash of the master. */
  readonly isYearly: boolean;
}

export interface Answer {
  readonly schema: 'sentinelsim/study/1';
  /** `sentinelsim 0.1.0`. */
  readonly source: string;
  /** `down-after-milliseconds: 1 s, 2 s, 5 s or 10 s?` */
  readonly question: string;
  /** `redis-ha: 1 master, 2 replicas and 3 Sentinels`. */
  readonly deployment: string;
  /** The answer, most important first; the first sentence says what to set. */
  readonly sentences: readonly string[];
  /** The name of the variant to take; null when none meets the requirements. */
  readonly recommended: string | null;
  /** The variant that differences are told against: the recommended one, or the first of several deployments. */
  readonly reference: string;
  /** The requirement that decides between the recommended variant and the next best; null when the figures of a year do. */
  readonly decides: string | null;
  /** The assumption that would turn the answer, as a sentence; null when none within ten times its rate does. */
  readonly turns: string | null;
  /** `firm`: more runs would not change it. `budget`: time or runs were spent first. `stopped`: by Ctrl-C. `underway`: so far. */
  readonly end: 'firm' | 'budget' | 'stopped' | 'underway';
  readonly requirements: readonly StudyRequirement[];
  /** Those that are told; {@link YearFigures} have all. */
  readonly figures: readonly YearFigureWords[];
  readonly variants: readonly VariantAnswer[];
  readonly faults: readonly StudyFault[];
  /** What writes, and how often: lost writes are counted at this pace. */
  readonly application: { readonly name: string; readonly writesPerSecond: number };
  /** What the answer rests on beside the faults, and what is not modelled; whole sentences. */
  readonly assumptions: readonly string[];
  /** Of all variants together. */
  readonly runs: number;
  readonly seed: number;
  /** Gives the same answer again. */
  readonly command: string;
}

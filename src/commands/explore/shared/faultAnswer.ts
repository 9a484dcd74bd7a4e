/** The result of a study with named faults or a range. Every report is built from this JSON alone. */
import type { AfterRun } from '../../../domain/runResult/followUp.ts';
import type { Verdict } from '../../../domain/verdict/verdict.ts';
import type { Assumptions } from '../../../experiment/assumptions.ts';
import type { StudyFailure } from './studyFailures.ts';
import type { StudySetting } from './studySetting.ts';
import type { RangeUnit } from './valueRange.ts';

/** Values that meet the thresholds, both ends included. */
export interface PassingRange {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  /** Set if the range is searched for several deployments, or for the values of another setting. */
  readonly configuration?: string;
  /** Under named faults: with 95 % confidence, at most this share of runs fails at a limit. */
  readonly failureRateBound?: number;
}

export interface WorstFigure {
  /** Such as `Write downtime`. */
  readonly label: string;
  readonly unit: 'ms' | 'count';
  /** The worst of the runs, or the percentile of a threshold. Null if nothing was measured. */
  readonly value: number | null;
  /** True if the outage had not ended, or the runs ended at the first failure. */
  readonly isLowerBound: boolean;
}

/** One figure of one run. */
export interface RunFigure extends Pick<WorstFigure, 'value' | 'isLowerBound'> {
  readonly seed: number;
}

export interface FigurePart {
  /** Of a downtime: its name in docs/reference/downtime.md. */
  readonly condition?: string;
  readonly text: string;
  readonly value: number;
}

/** `median` and `runs` are set for a listed variant under named faults or a timeline. */
export interface VariantFigure extends WorstFigure {
  readonly median?: RunFigure & { readonly parts: readonly FigurePart[] };
  readonly runs?: readonly RunFigure[];
}

export interface JudgedThreshold extends WorstFigure {
  readonly text: string;
  readonly limit: number | null;
  readonly percentile?: number;
  readonly verdict: 'met' | 'missed' | 'open';
}

/** A failing run, with the Cause and the Fix that `command` gives. */
export interface ExplainedRun {
  readonly seed: number;
  readonly command: string;
  readonly cause: string | undefined;
  /** Only if no variant passes. `options` apply it. */
  readonly fix?: { readonly text: string; readonly options?: readonly string[] } | undefined;
}

/** The members of `AfterRun` are the worst after the named faults, and absent in the search of a range. */
export interface FaultVariant extends AfterRun {
  /** In a range, the value as text. */
  readonly name: string;
  readonly configuration: string;
  readonly settings: readonly StudySetting[];
  /** The value in the range. Null without a range. */
  readonly value: number | null;
  readonly isCurrent: boolean;
  readonly verdict: Exclude<Verdict, 'WARN'>;
  /** What breaks, or is not measured. Null for a PASS. */
  readonly failure: string | null;
  /** For a FAIL: what breaks, without the fault and the details. */
  readonly briefFailure?: string;
  /** Set for one variant that fails under named faults or a timeline. */
  readonly explainedRun?: ExplainedRun;
  /** The command that shows the failure, or else a run. */
  readonly command: string;
  readonly seeds: number;
  readonly runs: number;
  readonly runsWithFailover: number;
  /** Write downtime, then lost writes. */
  readonly figures: readonly VariantFigure[];
  /** Its value from each list of several, such as `{ title: 'quorum 2', name: 'quorum', text: '2' }`. */
  readonly varied?: readonly { readonly title: string; readonly name?: string; readonly text: string }[];
  /** If no list has the current configuration: its value of each varied setting on which its nodes agree. */
  readonly currentValues?: Readonly<Record<string, string>>;
  /** The number of runs that end clearly otherwise than most, and the worst of them. */
  readonly otherEndings?: {
    readonly count: number;
    readonly seed: number;
    readonly text: string;
    readonly cause: string | null;
    readonly command: string;
  };
  /** One clause for each command of the timeline that got an error in the typical run. */
  readonly rejectedCommands?: readonly string[];
  /** The clients that only measure loss, if the worst loss is theirs. */
  readonly lossOnlyClients?: readonly string[];
  readonly requirements: readonly JudgedThreshold[];
}

export interface FaultAnswer {
  readonly schema: 'sentinelsim/fault-study/1';
  readonly source: string;
  readonly question: string;
  readonly deployment: string;
  /** The answer first. */
  readonly sentences: readonly string[];
  /** Whether any value or variant meets the thresholds. */
  readonly verdict: Verdict;
  /** Set for a WARN whose reason is in `sentences`: a target is worse, or a timeline is not survived. */
  readonly warnsOfRuns?: true;
  /** What else fails, or is not checked, with the values or variants that pass. */
  readonly knownFailures: readonly StudyFailure[];
  /** Ascending. Empty without a range, and unless `end` is `firm`. */
  readonly ranges: readonly PassingRange[];
  /** What `ranges` becomes if these assumed speeds are halved. Not confirmed with more seeds. */
  readonly atHalfSpeed?: { readonly speeds: readonly string[]; readonly ranges: readonly PassingRange[] };
  readonly searched: (PassingRange & { readonly unit: RangeUnit }) | null;
  /** In a range, each value that was tried, ascending. */
  readonly variants: readonly FaultVariant[];
  readonly faults: readonly string[];
  /** Set if the runs follow a scenario's own timeline. */
  readonly hasTimeline?: true;
  /** `budget`: the time limit was reached. `stopped`: interrupted. */
  readonly end: 'firm' | 'budget' | 'stopped';
  readonly setup: Assumptions;
  readonly runs: number;
  readonly seed: number;
  readonly command: string;
}

/** The definition of a study: the variants of a deployment, the faults of a year, and the requirements. */

import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import type { YearlyFault } from '../../../experiment/faults/yearlyRates.ts';
import type { Requirement } from '../../../experiment/requirements/evaluateRequirement.ts';
import type { Diagnostic } from '../../../util/parsing/diagnostic.ts';
import type { Configuration } from './configuration.ts';
import type { GoalAnswer } from './goalAnswer.ts';
import type { StudySetup } from './studyResult.ts';
import type { StudySetting } from './studySetting.ts';
import type { ValueRange } from './valueRange.ts';

export interface Variant {
  readonly name: string;
  /** The name of the variant's deployment if there are several, or the name that a study file gives it. */
  readonly label: string | null;
  /** True if a study file lists the variant under `variants`. */
  readonly isNamed: boolean;
  readonly settings: readonly StudySetting[];
  /** True if the variant equals the deployment's current configuration. */
  readonly isCurrent: boolean;
  /** The path of the deployment. `reading` holds the options it was loaded with. */
  readonly path: string;
  /** Set if `path` is a scenario file rather than a deployment. */
  readonly isFromScenario?: true;
  readonly reading: LoadOptions;
  /** The variant's cluster with its machines and its client. The timeline is empty. */
  readonly scenario: Scenario;
  /** How `test` loads the variant, without the study's assumptions. */
  readonly origin?: Pick<Configuration, 'source' | 'settings'>;
}

export interface ParsedStudyRequirement extends Requirement {
  /** True if the limit applies to a whole year, false if it applies to one master crash. */
  readonly isYearly: boolean;
}

export interface Study {
  readonly question: string;
  /** Description of the deployment, e.g. `redis-ha: 1 master, 2 replicas and 3 Sentinels`. */
  readonly deployment: string;
  readonly variants: readonly Variant[];
  /** The settings whose values differ between variants. */
  readonly varied: readonly string[];
  /** True if several deployments are compared. Differences are then reported against the first. */
  readonly isComparison: boolean;
  /** True if the user has named no variant, so that the others are only suggestions. */
  readonly isAboutCurrent?: boolean;
  /** The same variants under the timelines of their scenarios. */
  readonly timelines?: FaultStudy;
  /** Why the timelines cannot run, as a sentence. */
  readonly timelineError?: string;
  readonly faults: readonly YearlyFault[];
  readonly requirements: readonly ParsedStudyRequirement[];
  /** The thresholds that name a fault. Only the `test` of a leading variant checks them. */
  readonly testThresholds?: readonly string[];
  /** Set if a search has already chosen and tested the first variant. The year then only adds its figures. */
  readonly goalSearch?: GoalAnswer;
  /**
   * True if a varied setting affects reads from replicas. Time without a readable replica then counts as
   * downtime when the variants are ranked.
   */
  readonly isRead: boolean;
  readonly application: { readonly name: string; readonly writesPerSecond: number };
  readonly setup: StudySetup;
  readonly assumptions: readonly string[];
  /** The assumptions that every report must show. */
  readonly caveats: readonly string[];
  /** Diagnostics from loading the deployments. */
  readonly notes: readonly Diagnostic[];
  /** Identifies the simulator build. It is part of the cache key, so builds do not share cached results. */
  readonly build: string;
  readonly seed: number;
  /**
   * The run limit per variant. It is approximate: runs are planned in whole rounds (one run per range of
   * fault durations), and every fault gets its initial rounds even if they exceed the limit.
   */
  readonly runs: number;
  /**
   * Plans all runs up front instead of choosing them from earlier results, so that several computers can
   * split the study without communicating.
   */
  readonly isFixed?: boolean;
  /** The study's wall-clock budget. Runs that are already planned still finish. Null means no limit. */
  readonly timeMs: number | null;
  readonly command: string;
}

export interface FaultStudyExtent {
  /** As for `run --fault`. Empty: the runs of `test`. */
  readonly fault: readonly string[];
  /** The seeds that confirm a limit or judge a variant. Null: the default. */
  readonly runs: number | null;
  readonly seed: number;
  readonly timeMs: number | null;
  readonly command: string;
}

export interface FaultStudy extends FaultStudyExtent {
  readonly question: string | null;
  readonly configurations: readonly Configuration[];
  readonly range: ValueRange | null;
  readonly require: readonly string[];
  /** True if several targets are compared with the first. */
  readonly isComparison?: boolean;
  /** True if the user has named no variant and no range. The current configuration then decides the verdict. */
  readonly isAboutCurrent?: boolean | undefined;
  /** True if only a target's timeline asks for this study, and neither `--fault` nor a range. */
  readonly isImplied?: boolean;
}

/** What is asked: variants of a deployment, the faults of a year, and what must hold. */

import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import type { Fault } from '../../experiment/faults/yearlyRates.ts';
import type { Requirement } from '../../experiment/requirements/requirements.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import type { StudySetting } from './answer.ts';

export interface Variant {
  readonly name: string;
  readonly settings: readonly StudySetting[];
  /** What the deployment has now. */
  readonly isCurrent: boolean;
  /** Where it was read from, and what was said beside the path. */
  readonly path: string;
  readonly reading: LoadOptions;
  /** With its machines and its application; nothing happens in it yet. */
  readonly scenario: Scenario;
}

export interface StudyRequirement extends Requirement {
  /** Of a year, in place of a crash of the master. */
  readonly isYearly: boolean;
}

export interface Study {
  readonly question: string;
  /** `redis-ha: 1 master, 2 replicas and 3 Sentinels`. */
  readonly deployment: string;
  readonly variants: readonly Variant[];
  /** Deployments are compared: differences are told against the first. */
  readonly isComparison: boolean;
  readonly faults: readonly Fault[];
  readonly requirements: readonly StudyRequirement[];
  /** What is varied is felt by those who read from replicas: their time counts too. */
  readonly isRead: boolean;
  readonly application: { readonly name: string; readonly writesPerSecond: number };
  readonly assumptions: readonly string[];
  /** What was noticed while the deployments were read. */
  readonly notes: readonly Diagnostic[];
  /** What simulates: another build plays all runs anew. */
  readonly build: string;
  readonly seed: number;
  /** Of each variant, in whole rounds; the first is always played. */
  readonly runs: number;
  /** No result decides what is played, so that machines can share the runs without a word between them. */
  readonly isFixed?: boolean;
  /** No new round begins after so long; null: no limit. */
  readonly timeMs: number | null;
  readonly command: string;
}

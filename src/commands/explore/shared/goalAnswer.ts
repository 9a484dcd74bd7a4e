/** The result of a search for settings that meet the thresholds. Every report is built from this JSON alone. */

import type { Change } from '../../../domain/deployment/loadOptions.ts';
import type { Verdict } from '../../../domain/verdict/verdict.ts';
import type { Assumptions } from '../../../experiment/assumptions.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import type { StudyFailure } from './studyFailures.ts';

export interface GoalEdit {
  /** An instruction, without a full stop. */
  readonly text: string;
  /** The lines to change. Empty for an option of the client. */
  readonly at: readonly Position[];
}

export interface GoalCheck {
  readonly text: string;
  /** The worst figure as text, now and with the edits. */
  readonly before: string;
  readonly after: string;
  readonly isMet: boolean;
}

export interface GoalAnswer {
  readonly verdict: Verdict;
  /** The answer first. */
  readonly sentences: readonly string[];
  readonly knownFailures: readonly StudyFailure[];
  /** As for `--change`. After a FAIL, those of the nearest result. */
  readonly changes: readonly Change[];
  /** The changes, and the repairs that `--change` cannot express. */
  readonly edits: readonly GoalEdit[];
  /** Set if `changes` alone do not give the result. */
  readonly needsRepairs?: true;
  /** The thresholds, and the built-in checks that fail before or after. */
  readonly checks: readonly GoalCheck[];
  /** The fewest checks that no settings were found to meet together. Empty if the goal is met. */
  readonly conflict: readonly string[];
  /** What becomes worse, as sentences. */
  readonly costs: readonly string[];
  readonly end: 'firm' | 'budget' | 'stopped';
  readonly setup: Assumptions;
  readonly runs: number;
  /** The command that tests the result. */
  readonly command: string;
  /** The edits that the command cannot express, as instructions without a full stop. */
  readonly commandLacks?: readonly string[];
}

/**
 * Types for the lint rules of `sentinelsim check`: when a rule applies, what the problem costs in an outage,
 * and how to fix it.
 */

import type { CauseNames } from '../domain/causes/cause.ts';
import { type Cause, withNames } from '../domain/causes/cause.ts';
import type { Denial } from '../domain/causes/denialAdvice.ts';
import type { SettingMove } from '../domain/deployment/changes/tradeOffs.ts';
import type { BadOutcome } from '../domain/verdict/outcomes.ts';
import type { Diagnostic, Position } from '../util/parsing/diagnostic.ts';
import type { FindingFault } from './findingFault.ts';
import type { LintContext } from './lintContext.ts';
import type { RepairId } from './repairs/repair.ts';
import type { BrokenLinks, WriteObstacle } from './writeObstacles.ts';

export type Severity = Diagnostic['severity'];

/** How a fix moves a setting that is a trade-off. */
export interface SettingAdvice extends SettingMove {
  /** The `--vary` arguments that compare both sides. Empty if a simulated year cannot show the difference. */
  readonly vary: readonly string[];
}

/** What a violation does after one fault or none. `src/verdict/check/severity.ts` makes the fatal ones errors. */
export type Consequence =
  | 'stops-writes'
  | 'loses-data'
  /** Fatal if writes depend on these links. */
  | { readonly breaks: BrokenLinks }
  /** Fatal if the deployment has such an obstacle even with all links working. */
  | { readonly explains: (obstacle: WriteObstacle) => boolean };

/** One violation of a rule. */
export interface Hit {
  readonly at: Position;
  /** One sentence that states the problem, using the names in this deployment. Other commands quote it alone. */
  readonly message: string;
  /** The sentences that follow it, such as its consequence. */
  readonly detail?: string | undefined;
  /** Overrides the rule's default severity. */
  readonly severity?: Severity;
  readonly consequence?: Consequence;
  /** With `loses-data`: only the writes since the last snapshot are lost, not the data set. */
  readonly keepsSnapshot?: boolean;
  /** Set if few deployments have this hit, although most have one of its rule. */
  readonly isUnusual?: boolean;
  /** Overrides the rule's outcome. */
  readonly outcome?: BadOutcome;
  /** The nodes that certainly do not start, which a run then leaves down. */
  readonly stoppedNodes?: readonly string[];
  /** The rules whose findings merely follow from this one. */
  readonly entails?: readonly string[];
  /** An id that allows this hit without the other hits of its rule. */
  readonly allowId?: string;
  /** Set if a run would not reproduce the problem, so that other commands must refuse the deployment. */
  readonly preventsSimulation?: boolean;
  /** Overrides the rule's cause. */
  readonly cause?: Cause;
  /** An instruction with this deployment's names and values, for an edit that no repair words. */
  readonly fix?: string | undefined;
  /** The refused login from which the fix is derived. A repair words it only if it does all that is needed. */
  readonly denial?: Denial | undefined;
  /** Sentences that follow the fix: a condition, or another way out. */
  readonly remark?: string | undefined;
  /** Overrides the rule's repairs. */
  readonly repairs?: readonly RepairId[];
  /** The trade-off settings that the fix moves, the main one first. */
  readonly advice?: readonly SettingAdvice[];
}

/** A hit with the outage to simulate. `fault` is null if no run can show this particular hit. */
export interface SimulatedHit extends Hit {
  readonly fault: FindingFault | null;
  /** Set if the hit depends on what scripts do, and so holds only if the run of `fault` shows a cost. */
  readonly needsProof?: true;
  /** If several hits share this value, only the first proven one is reported. */
  readonly alternativeOf?: object;
}

/** Why a rule's cost is not simulated. */
type NotSimulatedReason =
  | 'harmless'
  | 'other-rule'
  | 'depends-on-the-line'
  | 'not-simulated'
  | 'needs-attacker'
  | 'needs-manual-recovery'
  | 'at-the-start'
  | 'depends-on-load'
  | 'outside-of-redis';

/** Where the general fix stands. A rule cannot reword that of a known cause. */
type GeneralFix =
  /** The known cause that a violation is. `explain` sets the rule's findings against its symptoms. */
  | { readonly cause: Cause; readonly causes?: never; readonly fix?: never; readonly leadsTo?: never }
  /** Each hit names one of these. */
  | {
      readonly cause?: never;
      readonly causes: readonly Cause[];
      readonly fix?: never;
      readonly leadsTo?: never;
    }
  /** Any other defect has its rule as its only record. `leadsTo` is a known cause that it can bring about. */
  | { readonly cause?: never; readonly causes?: never; readonly fix: string; readonly leadsTo?: Cause };

interface RuleMetadata {
  readonly id: string;
  readonly severity: Severity;
  /** When the rule applies, in one sentence. */
  readonly when: string;
  /** What the problem costs in an outage. */
  readonly costs: string;
  /** What a violation can lead to even if it is no error. No command then gives a plain PASS. */
  readonly outcome?: BadOutcome;
  /** The rows of the table of repairs that `--fix` applies. */
  readonly repairs?: readonly RepairId[];
  /** The evidence for the rule: Redis functions, documentation, or rule ids from docs/reference/protocol-rules.md. */
  readonly source: string;
}

/** A rule whose hits name an outage, which `check` simulates to measure the cost. */
export type SimulatedRule = RuleMetadata &
  GeneralFix & {
    readonly find: (context: LintContext) => readonly SimulatedHit[];
  };

export type StaticRule = RuleMetadata &
  GeneralFix & {
    readonly notSimulated: NotSimulatedReason;
    readonly find: (context: LintContext) => readonly Hit[];
  };

export type LintRule = SimulatedRule | StaticRule;

export const fullMessageOf = ({ message, detail = '' }: Pick<Hit, 'message' | 'detail'>): string =>
  `${message} ${detail.trim()}`.trimEnd();

/** The general fix of a rule, or of a hit that has its own cause. */
export function defaultFixOf(rule: LintRule, cause = rule.cause, names?: CauseNames): string {
  const causes = cause === undefined || cause === rule.leadsTo ? rule.causes : [cause];
  return causes?.map(({ prevention, fix }) => withNames(prevention ?? fix, names)).join(' ') ?? rule.fix!;
}

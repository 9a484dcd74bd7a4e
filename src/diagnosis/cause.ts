/** Finds the Cause of a run: its gravest harm, the faults that mattered, the reasons and the defects. */

import { isTopology } from '../domain/deployment/deployment.ts';
import { hasUnknownRoles } from '../domain/verdict/notChecked.ts';
import type { BadOutcome } from '../domain/verdict/outcomes.ts';
import { afterRunOf, isOperatorAction } from '../experiment/followUps/afterRun.ts';
import { type FigureName, figuresOf, sizeOf } from '../explain/figures.ts';
import { conditionNamed } from '../simulation/conditions/writeConditions.ts';
import { aimOf } from './cure.ts';
import type { Defect, FoundDefects } from './defects/defect.ts';
import type { DefectSources } from './defects/findDefects.ts';
import { findDefects } from './defects/findDefects.ts';
import { harmReasonOf, type Reason, unnecessaryFailoverReason } from './harmReasons.ts';
import { type Harm, harmsOf, mainConditionOf } from './harms.ts';
import type { ReplayedRun } from './replay.ts';
import type { TimelineStep } from './steps.ts';
import { findFollowUpTrigger, findTrigger, type Trigger } from './trigger.ts';
import { undoneFailoverOf } from './undoneFailover.ts';

export interface RunCause extends FoundDefects {
  /** The harm that decides the verdict, or else the gravest. Undefined if the run has done no harm. */
  readonly harm: Harm | undefined;
  readonly trigger: Trigger | undefined;
  /** Why the harm occurred, as the state of the run shows it, in order of time. */
  readonly reasons: readonly Reason[];
  /**
   * Set if `trigger` and `reasons` explain a requested failover that the Sentinels undid, instead of `harm`.
   */
  readonly isUndone?: true;
  /** Set if some of several steps have made a follow-up fault worse. `text` names that fault. */
  readonly followUp?: { readonly text: string; readonly trigger: Trigger };
}

export interface CauseInput extends DefectSources {
  /** The figures whose thresholds the run misses. */
  readonly missed?: readonly FigureName[];
}

/** The part of the Cause that needs no search for defects: the harm, its trigger and its reasons. */
function observedCauseOf(harm: Harm | undefined, run: ReplayedRun): RunCause {
  if (harm === undefined) return { harm, trigger: undefined, reasons: [], defects: [] };
  const earlier = harm.figure === 'falseFailovers' ? undefined : unnecessaryFailoverReason(run);
  const reasons = [earlier, harmReasonOf(harm.figure, run)].filter((each) => each !== undefined);
  const figure = sizeOf(figuresOf(run)[aimOf(harm)]) > 0 ? aimOf(harm) : harm.figure;
  const trigger = figure === 'failedSteps' ? undefined : findTrigger(figure, run);
  return { harm, trigger, reasons, defects: [] };
}

function stepsIn(trigger: Trigger | undefined): TimelineStep[] {
  return [trigger?.step ?? [], trigger?.omissions.flatMap(({ steps }) => steps) ?? []].flat();
}

/** Clears the `cause` of each defect that the trigger or a reason already states. */
function withoutRepeats(
  defects: readonly Defect[],
  { trigger, reasons }: RunCause,
  run: ReplayedRun,
): Defect[] {
  const isAlreadyStated = ({ choice, rule, atMs }: Defect): boolean => {
    if (atMs !== undefined) return stepsIn(trigger).some((step) => step.atMs === atMs);
    if (choice === 'client') return conditionNamed(mainConditionOf(run)).isOfClient === true;
    // In a topology, a reason cannot cite the line of its setting, but a finding can.
    if (rule !== undefined && isTopology(run.prepared.scenario.deployment)) return false;
    return choice !== undefined && reasons.some(({ setting }) => setting === choice);
  };
  return defects.map((each) => (isAlreadyStated(each) ? { ...each, cause: undefined } : each));
}

function causeOfHarm(run: ReplayedRun, { missed = [], ...sources }: CauseInput): RunCause {
  const [harm] = harmsOf(run, missed);
  if (hasUnknownRoles(run.prepared.scenario.deployment) || run.document.unsimulatedCommands)
    return { harm: harm && { ...harm, needsFix: false }, trigger: undefined, reasons: [], defects: [] };
  const undone = missed.length === 0 ? undoneFailoverOf(run) : undefined;
  if (undone !== undefined) {
    const found = findDefects(run, { figure: 'undoneFailovers', needsFix: true }, sources);
    return { harm, ...undone, ...found, isUndone: true };
  }
  const found = findDefects(run, harm, sources);
  // The harm is that of an ordinary failover, so its trigger and reasons are unrelated to the defects.
  if (found.defects.length > 0 && !harm?.needsFix) return { harm, ...found, trigger: undefined, reasons: [] };
  const observed = observedCauseOf(harm, run);
  return { ...observed, ...found, defects: withoutRepeats(found.defects, observed, run) };
}

function followUpCauseOf(run: ReplayedRun, missed: readonly FigureName[]): RunCause['followUp'] {
  const { prepared, document } = run;
  const { timeline, next } = prepared.scenario;
  if (missed.some((name) => name !== 'spoiltFailover') || next !== undefined) return undefined;
  if (timeline.length < 2 || !timeline.some(isOperatorAction) || document.unsimulatedCommands)
    return undefined;
  const { followUp } = afterRunOf(prepared, document.seed);
  const trigger = followUp && findFollowUpTrigger(followUp, run);
  return trigger && { text: followUp.text, trigger };
}

/** Finds the Cause of a run. This is expensive: it simulates the run again, with and without its suspects. */
export function diagnoseCause(run: ReplayedRun, input: CauseInput = {}): RunCause {
  const cause = causeOfHarm(run, input);
  const followUp = followUpCauseOf(run, input.missed ?? []);
  if (followUp === undefined) return cause;
  if (cause.harm?.needsFix || cause.isUndone) return { ...cause, followUp };
  return { ...cause, trigger: undefined, reasons: [], followUp };
}

/** The times of the events that the Cause names. */
export function eventsOfCause({ trigger, followUp, reasons, defects }: RunCause): number[] {
  return [
    ...[...defects, ...stepsIn(trigger), ...stepsIn(followUp?.trigger)].map(({ atMs }) => atMs),
    ...reasons.flatMap(({ eventsAtMs }) => eventsAtMs),
  ].filter((atMs) => atMs !== undefined);
}

const FIGURE_BY_OUTCOME: Partial<Record<BadOutcome, FigureName>> = {
  'data-lost': 'lostWrites',
  'writes-stop': 'downtimeMs',
};

export const figureOfOutcome = (outcome: BadOutcome): FigureName =>
  FIGURE_BY_OUTCOME[outcome] ?? 'unsyncedReplicas';

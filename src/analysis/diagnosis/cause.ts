/** Finds the Cause of a run: its gravest harm, the action that triggered it, the reasons and the defects. */

import { isTopology } from '../../domain/deployment/deployment.ts';
import { hasUnknownRoles } from '../../domain/verdict/notChecked.ts';
import type { BadOutcome } from '../../domain/verdict/outcomes.ts';
import { conditionNamed } from '../../simulation/conditions/writeConditions.ts';
import { joinSentences } from '../../util/text/format.ts';
import { type FigureName, LOSS_FIGURES } from '../explain/figures.ts';
import type { Defect, FoundDefects } from './defects/defect.ts';
import { defectsFixText, defectText, NO_DEFECTS } from './defects/defect.ts';
import type { DefectSources } from './defects/findDefects.ts';
import { findDefects } from './defects/findDefects.ts';
import { harmReasonOf, type Reason, unnecessaryFailoverReason } from './harmReasons.ts';
import { type Harm, harmsOf, mainConditionOf } from './harms.ts';
import type { Replay } from './replay.ts';
import { findTrigger, type Trigger } from './trigger.ts';
import { undoneFailoverOf } from './undoneFailover.ts';

export interface RunCause extends FoundDefects {
  /** The gravest harm. Undefined if the run has done no harm. */
  readonly harm: Harm | undefined;
  readonly trigger: Trigger | undefined;
  /** Why the harm occurred, as the state of the run shows it, in order of time. */
  readonly reasons: readonly Reason[];
  /**
   * Set if `trigger` and `reasons` explain a requested failover that the Sentinels undid, instead of `harm`.
   */
  readonly isUndone?: true;
  /** The reasons for further harms. With `isUndone`, the reason for `harm`. */
  readonly also?: { readonly text: string; readonly isMinor: boolean } | undefined;
}

export interface CauseInput extends DefectSources {
  /** The figures whose thresholds the run misses. */
  readonly missed?: readonly FigureName[];
}

/** The harms to report beside the gravest: a loss or else a replication problem, and a spoilt failover. */
function furtherHarmsOf([harm, ...others]: readonly Harm[], run: Replay): Harm[] {
  if (harm === undefined) return [];
  const coversReplicas =
    harm.figure === 'unsyncedReplicas' ||
    (harm.figure === 'downtimeMs' &&
      conditionNamed(mainConditionOf(run)).settings?.includes('min-replicas-to-write'));
  const isNew = ({ figure }: Harm): boolean =>
    !coversReplicas && (figure === 'unsyncedReplicas' || figure === 'fullResyncs');
  const loss = others.find(
    ({ figure }) => LOSS_FIGURES.includes(figure) && !LOSS_FIGURES.includes(harm.figure),
  );
  const spoilt = others.find(({ figure }) => figure === 'spoiltFailover');
  return [loss ?? others.find(isNew), spoilt].filter((each) => each !== undefined);
}

/** The part of the Cause that needs no search for defects: the harm, its trigger and its reasons. */
function observedCauseOf(harm: Harm | undefined, run: Replay): RunCause {
  if (harm === undefined) return { harm, trigger: undefined, reasons: [], defects: [] };
  const earlier = harm.figure === 'falseFailovers' ? undefined : unnecessaryFailoverReason(run);
  const reasons = [earlier, harmReasonOf(harm.figure, run)].filter((each) => each !== undefined);
  const trigger = harm.figure === 'failedSteps' ? undefined : findTrigger(harm.figure, run);
  return { harm, trigger, reasons, defects: [] };
}

/**
 * Explains a further harm: the defects that the Cause does not have yet, then the reason. Only for a replica
 * that stays out of sync are suspects replayed, and their fix follows.
 */
function explainFurtherHarm(
  harm: Harm,
  { defects, reasons }: RunCause,
  run: Replay,
  sources: DefectSources,
): RunCause['also'] {
  const reason = harmReasonOf(harm.figure, run);
  if (reason === undefined) return undefined;
  const isAlreadyStated = reasons.some(({ subject }) => subject !== undefined && subject === reason.subject);
  if (harm.figure === 'spoiltFailover' && isAlreadyStated) return undefined;
  const isLoss = LOSS_FIGURES.includes(harm.figure);
  const needsFix = harm.needsFix && harm.figure === 'unsyncedReplicas';
  const found = isLoss || needsFix ? findDefects(run, { ...harm, needsFix }, sources) : NO_DEFECTS;
  const isNew = ({ cause, choice }: Defect): boolean =>
    defects.every((each) => each.cause !== cause) && (choice === undefined || choice !== reason.setting);
  const own = found.evidence === 'likely' ? [] : found.defects.filter(isNew);
  const fix = needsFix ? defectsFixText({ ...found, defects: own }) : undefined;
  const text = joinSentences([...own.map(defectText), reason.text, fix]);
  return { text, isMinor: !isLoss && !harm.needsFix };
}

/** Clears the `cause` of each defect that the trigger or a reason already states. */
function withoutRepeats(defects: readonly Defect[], { trigger, reasons }: RunCause, run: Replay): Defect[] {
  const isAlreadyStated = ({ choice, rule, atMs }: Defect): boolean => {
    if (atMs !== undefined) return atMs === trigger?.atMs || atMs === trigger?.commandAtMs;
    if (choice === 'client') return conditionNamed(mainConditionOf(run)).isOfClient === true;
    // In a topology, a reason cannot cite the line of its setting, but a finding can.
    if (rule !== undefined && isTopology(run.prepared.scenario.deployment)) return false;
    return choice !== undefined && reasons.some(({ setting }) => setting === choice);
  };
  return defects.map((each) => (isAlreadyStated(each) ? { ...each, cause: undefined } : each));
}

/** Finds the Cause of a run. This is expensive: it simulates the run again, with and without its suspects. */
export function diagnoseCause(run: Replay, { missed = [], ...sources }: CauseInput = {}): RunCause {
  const harms = harmsOf(run, missed);
  const [harm] = harms;
  const observed = observedCauseOf(harm, run);
  if (hasUnknownRoles(run.prepared.scenario.deployment) || run.document.unsimulatedCommands)
    return { harm: harm && { ...harm, needsFix: false }, trigger: undefined, reasons: [], defects: [] };
  const undone = missed.length === 0 ? undoneFailoverOf(run) : undefined;
  if (undone !== undefined) {
    const text = joinSentences(observed.reasons.map((each) => each.text));
    const found = findDefects(run, { figure: 'undoneFailovers', needsFix: true }, sources);
    return { harm, ...undone, ...found, also: { text, isMinor: !harm?.needsFix }, isUndone: true };
  }
  const found = findDefects(run, harm, sources);
  const further = furtherHarmsOf(harms, run).flatMap(
    (each) => explainFurtherHarm(each, { ...observed, ...found }, run, sources) ?? [],
  );
  const notable = further.filter(({ isMinor }) => !isMinor);
  const also =
    notable.length > 1
      ? { text: joinSentences(notable.map(({ text }) => text)), isMinor: false }
      : (notable[0] ?? further[0]);
  // The harm is that of an ordinary failover, so its trigger and reasons are unrelated to the defects.
  if (found.defects.length > 0 && !harm?.needsFix)
    return { ...observed, ...found, trigger: undefined, reasons: [], also };
  return { ...observed, ...found, defects: withoutRepeats(found.defects, observed, run), also };
}

/** The times of the events that the Cause names. */
export function eventsOfCause({ trigger, reasons, defects }: RunCause): number[] {
  return [
    ...defects.map(({ atMs }) => atMs),
    trigger?.atMs,
    trigger?.commandAtMs,
    ...reasons.flatMap(({ eventsAtMs }) => eventsAtMs),
  ].filter((atMs) => atMs !== undefined);
}

const FIGURE_BY_OUTCOME: Partial<Record<BadOutcome, FigureName>> = {
  'data-lost': 'lostWrites',
  'writes-stop': 'downtimeMs',
};

export const figureOfOutcome = (outcome: BadOutcome): FigureName =>
  FIGURE_BY_OUTCOME[outcome] ?? 'unsyncedReplicas';

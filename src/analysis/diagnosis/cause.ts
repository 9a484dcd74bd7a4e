/** The Cause of a run, for every command and the library. Each field has one source, and no step overwrites another. */

import { resyncLoopOf } from '../../domain/metrics/resyncs.ts';
import { sentinelLoginProblem } from '../../domain/scenario/clientCredentials.ts';
import { hasUnknownRoles } from '../../domain/verdict/notChecked.ts';
import type { BadOutcome } from '../../domain/verdict/outcomes.ts';
import { conditionNamed } from '../../simulation/conditions/writeConditions.ts';
import { lineText } from '../../util/parsing/diagnostic.ts';
import { joinSentences } from '../../util/text/format.ts';
import type { PermanentProblem } from '../explain/explanation.ts';
import { type FigureName, LOSS_FIGURES } from '../explain/figures.ts';
import { notSimulated } from '../explain/fixText.ts';
import { outputLimitFix } from '../explain/outputLimitFix.ts';
import { FixSearch } from './fixes/findFixes.ts';
import type { Reload } from './fixes/fix.ts';
import { harmReasonOf, type Reason, unnecessaryFailoverReason } from './harmReasons.ts';
import { type Harm, harmsOf, isSerious, mainConditionOf } from './harms.ts';
import { type LikelyCause, likelyCauseOfRun } from './likelyCause.ts';
import { blockerOfRun } from './noFailover.ts';
import type { Replay } from './replay.ts';
import { type Defect, defectText, replayedDefectOf, suspectsOf } from './runSuspects.ts';
import { type Trigger, triggerOf } from './trigger.ts';
import { undoneFailoverOf } from './undoneFailover.ts';

export interface RunCause {
  /** The gravest. Undefined if the run has done no harm. */
  readonly harm: Harm | undefined;
  readonly trigger: Trigger | undefined;
  /** From the state of the run, in order of time. */
  readonly reasons: readonly Reason[];
  /** What lies behind them. */
  readonly defects: readonly Defect[];
  /** Set if a rule of `check` has found the defect. */
  readonly problem?: Problem | undefined;
  /** Set if it explains an undone action, which precedes `harm`. */
  readonly isUndone?: true;
  /** The reason for a second harm. */
  readonly also?: { readonly text: string; readonly isMinor: boolean } | undefined;
}

export type Problem = PermanentProblem & Partial<Pick<LikelyCause, 'losesData' | 'setting'>>;

export interface CauseInput {
  /** The figures whose thresholds the run misses. */
  readonly missed?: readonly FigureName[];
  /** Needed only for a suspect that edits a file. */
  readonly reload?: Reload;
  /** The finding of `check` that fits the run, if the caller has looked for it. */
  readonly problem?: Problem | null;
}

/** No ideal part concerns these. */
const LESSER_HARMS: readonly FigureName[] = ['failoverMs', 'falseFailovers', 'fullResyncs', 'readDowntimeMs'];

export function mayHaveDefect(harm: Harm | undefined, run: Replay): harm is Harm {
  // A change would apply to the old version of a rollout.
  if (!harm?.needsFix || run.prepared.scenario.next !== undefined) return false;
  return !LESSER_HARMS.includes(harm.figure) && isSerious(harm.figure, run);
}

function secondHarmOf([harm, ...others]: readonly Harm[], run: Replay): RunCause['also'] {
  const tellsOfReplica =
    harm?.figure === 'unsyncedReplicas' ||
    (harm?.figure === 'downtimeMs' &&
      conditionNamed(mainConditionOf(run)).settings?.includes('min-replicas-to-write'));
  const isNew = ({ figure }: Harm): boolean =>
    !tellsOfReplica && (figure === 'unsyncedReplicas' || figure === 'fullResyncs');
  const loss = others.find(
    ({ figure }) => LOSS_FIGURES.includes(figure) && !LOSS_FIGURES.includes(harm!.figure),
  );
  const spoilt = others.find(({ figure }) => figure === 'spoiltFailover');
  const outage = others.find(
    ({ figure, needsFix }) => harm!.figure === 'spoiltFailover' && figure === 'downtimeMs' && needsFix,
  );
  const next = spoilt ?? loss ?? outage ?? others.find(isNew);
  const reason = next && harmReasonOf(next.figure, run);
  if (reason === undefined) return undefined;
  return { text: reason.text, isMinor: next !== loss && !next!.needsFix };
}

/** What the run itself shows: everything but the defect. */
export function observedCauseOf(run: Replay, missed: readonly FigureName[] = []): RunCause {
  const harms = harmsOf(run, missed);
  const [harm] = harms;
  if (harm === undefined) return { harm, trigger: undefined, reasons: [], defects: [] };
  const earlier = harm.figure === 'falseFailovers' ? undefined : unnecessaryFailoverReason(run);
  const reasons = [earlier ?? [], harmReasonOf(harm.figure, run) ?? []].flat();
  const trigger = harm.figure === 'failedSteps' ? undefined : triggerOf(harm.figure, run);
  return { harm, trigger, reasons, defects: [], also: secondHarmOf(harms, run) };
}

function sentinelLoginDefectOf(run: Replay): Defect | undefined {
  const { clients, deployment } = run.prepared.scenario;
  if (mainConditionOf(run) !== 'no-sentinel-answer') return undefined;
  const client = clients.find(({ name }) => name === run.breakdown()!.client)!;
  const problem = sentinelLoginProblem(client, deployment);
  return problem
    ? { text: `the client ${client.name} ${problem.text}`, fix: notSimulated(problem.fix) }
    : undefined;
}

/** A further replica would hide a resync loop, and not end it. */
function resyncLoopDefectOf({ document, prepared }: Replay): Defect | undefined {
  const last = resyncLoopOf(document, document.actions.at(-1)?.t ?? 0).at(-1);
  const fix = last?.cause.endsWith('-limit') ? outputLimitFix(prepared, last.replica) : undefined;
  return fix === undefined ? undefined : { text: 'this is a resync loop', fix };
}

/** A defect for which `check` has no rule. */
function otherDefectOf({ harm }: RunCause, run: Replay, reload: Reload): Defect | undefined {
  if (!harm?.needsFix) return undefined;
  if (!LOSS_FIGURES.includes(harm.figure)) {
    const evident = sentinelLoginDefectOf(run) ?? resyncLoopDefectOf(run);
    if (evident !== undefined) return evident;
  }
  if (!mayHaveDefect(harm, run)) return undefined;
  return replayedDefectOf(new FixSearch(run, reload), suspectsOf(run, harm.figure, reload), harm.figure);
}

function defectOfProblem({ why, at, fix }: Problem): Defect {
  return { text: `${why} (${lineText(at)})`, at, fix: fix.replace(/\.$/, '') };
}

function withProblem(observed: RunCause, problem: Problem): RunCause {
  const defect = defectOfProblem(problem);
  // An ordinary failover has nothing to do with the defect, which has then shown in another way.
  if (!observed.harm?.needsFix)
    return { ...observed, trigger: undefined, reasons: [], defects: [defect], problem };
  const isCited = observed.reasons.some(
    ({ setting }) => setting !== undefined && setting === problem.setting,
  );
  return { ...observed, defects: [isCited ? { fix: defect.fix } : defect], problem };
}

export function causeOf(
  run: Replay,
  {
    missed = [],
    reload = () => run.prepared,
    problem = blockerOfRun(run) ?? likelyCauseOfRun(run),
  }: CauseInput = {},
): RunCause {
  const observed = observedCauseOf(run, missed);
  const { harm } = observed;
  if (hasUnknownRoles(run.prepared.scenario.deployment))
    return { harm: harm && { ...harm, needsFix: false }, trigger: undefined, reasons: [], defects: [] };
  // A defect that loses data does not explain an outage.
  const isBeside = problem?.losesData && harm?.figure === 'downtimeMs' && harm.needsFix;
  if (problem && !isBeside) return withProblem(observed, problem);
  const undone = missed.length === 0 ? undoneFailoverOf(run, reload) : undefined;
  if (undone !== undefined) {
    const text = joinSentences(observed.reasons.map((each) => each.text));
    return { harm, ...undone, also: { text, isMinor: !harm?.needsFix }, isUndone: true };
  }
  const also = problem ? { text: defectText(defectOfProblem(problem)), isMinor: false } : observed.also;
  return { ...observed, defects: [otherDefectOf(observed, run, reload) ?? []].flat(), also };
}

/** Clauses without a final full stop. Undefined if nothing is known. */
export function causeText({ trigger, reasons, defects }: RunCause): string | undefined {
  const start = reasons[0]?.masterFaultAtMs === trigger?.atMs ? undefined : trigger?.text;
  return joinSentences([start, ...reasons.map(({ text }) => text), ...defects.map(defectText)]) || undefined;
}

/** The times of the events that the Cause names. */
export function eventsOfCause({ trigger, reasons }: RunCause): number[] {
  return [
    trigger?.atMs ?? [],
    trigger?.commandAtMs ?? [],
    ...reasons.map(({ eventsAtMs }) => eventsAtMs),
  ].flat();
}

const FIGURE_BY_OUTCOME: Partial<Record<BadOutcome, FigureName>> = {
  'data-lost': 'lostWrites',
  'writes-stop': 'downtimeMs',
};

export const figureOfOutcome = (outcome: BadOutcome): FigureName =>
  FIGURE_BY_OUTCOME[outcome] ?? 'unsyncedReplicas';

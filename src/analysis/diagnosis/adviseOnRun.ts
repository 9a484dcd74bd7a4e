/** The Cause of the gravest harm of one run, and its fixes. */

import { resyncLoopOf } from '../../domain/metrics/resyncs.ts';
import type { DowntimeBreakdown } from '../../simulation/conditions/breakdown.ts';
import { conditionNamed } from '../../simulation/conditions/writeConditions.ts';
import { lineText } from '../../util/parsing/diagnostic.ts';
import { capitalizeWord } from '../../util/text/format.ts';
import type { PermanentProblem, TriedFix } from '../explain/explanation.ts';
import { type FigureName, isSameHarm, LOSS_FIGURES } from '../explain/figures.ts';
import { notSimulated } from '../explain/fixText.ts';
import { outputLimitFix } from '../explain/outputLimitFix.ts';
import { FixSearch, STOPS_WRITES } from './fixes/findFixes.ts';
import type { Reload } from './fixes/fix.ts';
import { harmReasonOf, harmRemedyOf, minorityFailoverReason } from './harmReasons.ts';
import { type Harm, harmsOf, isSerious, mainConditionOf } from './harms.ts';
import type { Replay } from './replay.ts';
import { type RunCause, replayedCause, suspectsOf, versionSuspectsOf } from './runSuspects.ts';

export interface RunAdvice {
  /** Undefined if the run has done no harm. */
  readonly harm: Harm | undefined;
  readonly breakdown: DowntimeBreakdown | null;
  readonly cause: RunCause | undefined;
  /** Set if `cause` is the given defect of the files. */
  readonly isDefect?: true;
  /** The reason for the next harm that could lead a report. */
  readonly also: string | undefined;
  /** Set if the harm goes away on another version than the assumed one. */
  readonly version?: string | undefined;
  /** The best first. Those against `harm` precede the others. */
  readonly fixes: readonly TriedFix[];
  /** The number of replayed changes, if none helps although the harm is serious. Otherwise 0. */
  readonly failedTries: number;
}

export interface AdviceInput {
  /** A finding of `check` that fits the run, with its fix replayed. */
  readonly defect?: (PermanentProblem & { readonly losesData?: boolean }) | undefined;
  /** The figures whose thresholds the run misses. */
  readonly missed?: readonly FigureName[];
}

/** The lasting fix, or the action of an operator, that a short report shows. */
export function bestFixOf(
  { harm, fixes }: Pick<RunAdvice, 'harm' | 'fixes'>,
  kind: 'lasting' | 'immediate',
): TriedFix | undefined {
  return fixes
    .filter(({ limit }) => !limit?.startsWith(STOPS_WRITES))
    .find(
      ({ aim, isImmediate = false }) =>
        isImmediate === (kind === 'immediate') && isSameHarm(aim, harm!.figure),
    );
}

/** What the run shows without a search. */
export function observe(run: Replay, missed: readonly FigureName[]): RunAdvice {
  const [harm, ...others] = harmsOf(run, missed);
  const reason = harm && harmReasonOf(harm.figure, run);
  const text = joinSentences([minorityFailoverReason(run), reason]);
  // The breakdown tells of the downtime.
  const next = others.find(
    ({ figure, needsFix }) =>
      LOSS_FIGURES.includes(figure) ||
      figure === 'unsyncedReplicas' ||
      (figure === 'fullResyncs' && needsFix && !text.includes('full resync')),
  );
  const also = next && harmReasonOf(next.figure, run);
  return {
    harm,
    breakdown: run.breakdown(),
    cause: text === '' ? undefined : { text },
    also: also === undefined || text.includes(also) ? undefined : also,
    fixes: [],
    failedTries: 0,
  };
}

export function joinSentences(clauses: readonly (string | undefined)[]): string {
  const [first = '', ...rest] = new Set(clauses.filter((each) => each !== undefined));
  return [first, ...rest.map(capitalizeWord)].join('. ');
}

/** A defect that loses data does not explain an outage. */
function withDefect(advice: RunAdvice, defect: AdviceInput['defect']): RunAdvice {
  if (defect === undefined) return advice;
  const text = `${defect.why} (${lineText(defect.at)})`;
  if (defect.losesData && advice.harm?.figure === 'downtimeMs' && advice.harm.needsFix)
    return { ...advice, also: text };
  return { ...advice, cause: { text, fix: defect.fix.replace(/\.$/, '') }, isDefect: true };
}

function withFixes(advice: RunAdvice, search: FixSearch): RunAdvice {
  const { harm, cause, isDefect } = advice;
  const found = { ...advice, fixes: search.find(harm!.figure) };
  const best = bestFixOf(found, 'lasting');
  if (best === undefined || isDefect) return found;
  // The reason for a loss tells what happened, and its fix which setting allowed that.
  const weakness = LOSS_FIGURES.includes(harm!.figure) ? best.cause : undefined;
  const text = joinSentences([cause?.text, weakness]);
  return text === '' ? found : { ...found, cause: { text } };
}

/** A defect for which `check` has no rule comes before the mechanism too. */
function withReplayedCause(advice: RunAdvice, search: FixSearch, run: Replay, reload: Reload): RunAdvice {
  const { figure } = advice.harm!;

  // A replayed fix is better advice than a general one on the client's library.
  const best = bestFixOf(advice, 'lasting');
  const condition = conditionNamed(figure === 'downtimeMs' ? mainConditionOf(run) : '');
  // An option of the client would only hide a defect of the proxy.
  if (best?.client !== undefined && condition.name !== 'proxy') return advice;
  const reason = advice.cause?.text;
  const suspect = replayedCause(search, suspectsOf(run, reload, best === undefined), figure, reason);
  if (suspect === undefined) return advice;
  if (reason !== undefined && suspect.text.startsWith(reason)) return { ...advice, cause: suspect };
  // A setting that governs the part is no defect in itself, so the report keeps what made it matter.
  if (condition.settings?.some((name) => suspect.text.startsWith(`${name} `)))
    return { ...advice, cause: { ...suspect, text: joinSentences([reason, suspect.text]) } };
  // No breakdown tells how the writes were lost.
  const loss = LOSS_FIGURES.includes(figure) ? harmReasonOf(figure, run) : undefined;
  return { ...advice, cause: { ...suspect, text: joinSentences([suspect.text, loss]) } };
}

function withVersion(advice: RunAdvice, search: FixSearch, run: Replay): RunAdvice {
  const version = replayedCause(search, versionSuspectsOf(run.prepared), advice.harm!.figure);
  return { ...advice, version: version?.text };
}

/** Without a confirmed fix, there may be a remedy that no replay can try. */
function withRemedy(advice: RunAdvice, run: Replay, triedCount: number): RunAdvice {
  const { harm, cause, fixes } = advice;
  if (cause?.fix !== undefined || bestFixOf(advice, 'lasting') !== undefined) return advice;
  const remedy = harmRemedyOf(harm!.figure, run);
  if (cause && remedy) return { ...advice, cause: { ...cause, fix: notSimulated(remedy) } };
  return {
    ...advice,
    failedTries:
      fixes.every(({ isImmediate }) => isImmediate) && harm!.figure !== 'unsyncedReplicas' ? triedCount : 0,
  };
}

/** A further replica would hide a resync loop, and not end it. */
function resyncLoopFixOf({ document, prepared }: Replay): string | undefined {
  const last = resyncLoopOf(document, document.actions.at(-1)?.t ?? 0).at(-1);
  return last?.cause.endsWith('-limit') ? outputLimitFix(prepared, last.replica) : undefined;
}

/** No ideal part concerns these, and they may have no cure. */
const LESSER_HARMS: readonly FigureName[] = ['falseFailovers', 'fullResyncs', 'readDowntimeMs'];

export function adviseOnRun(
  run: Replay,
  reload: Reload,
  { defect, missed = [] }: AdviceInput = {},
): RunAdvice {
  const observed = withDefect(observe(run, missed), defect);
  if (!observed.harm?.needsFix) return observed;
  // Against lost data, settings and the order of the starts are alternatives to the edit.
  const isSettled = run.prepared.isDeployment || (defect?.isFixConfirmed && !defect.losesData);
  if (observed.isDefect && isSettled) return observed;
  // A setting would change the old version, and so undo the change that is deployed.
  if (run.prepared.scenario.next !== undefined) return observed;

  const search = new FixSearch(run, reload);
  const fixed = withFixes(observed, search);
  if (observed.isDefect) return withVersion(fixed, search, run);
  const loopFix = LOSS_FIGURES.includes(observed.harm.figure) ? undefined : resyncLoopFixOf(run);
  if (fixed.cause && loopFix)
    return { ...fixed, cause: { text: `${fixed.cause.text}. This is a resync loop`, fix: loopFix } };
  if (LESSER_HARMS.includes(observed.harm.figure)) return fixed;
  const explained = isSerious(observed.harm.figure, run)
    ? withVersion(withReplayedCause(fixed, search, run, reload), search, run)
    : fixed;
  return withRemedy(explained, run, search.triedCount);
}

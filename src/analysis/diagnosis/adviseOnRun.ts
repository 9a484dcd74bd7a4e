/** The Cause of one run with its rows and fixes. */

import type { DowntimeBreakdown } from '../../simulation/conditions/breakdown.ts';
import type { TriedFix } from '../explain/explanation.ts';
import { clearlyImproves, type FigureName, figuresOf, isSameHarm, sizeOf } from '../explain/figures.ts';
import { withOtherValues } from '../verdict/unknownValues.ts';
import { mayHaveDefect, type RunCause } from './cause.ts';
import { FixSearch } from './fixes/findFixes.ts';
import type { Reload } from './fixes/fix.ts';
import { type LossPart, lossPartsOf } from './lossParts.ts';
import { type Replay, replay } from './replay.ts';
import { defectFixText, defectText, replayedDefectOf, versionSuspectsOf } from './runSuspects.ts';

export interface RunAdvice extends RunCause {
  readonly breakdown: DowntimeBreakdown | null;
  /** Empty unless the headline counts lost writes. */
  readonly losses: readonly LossPart[];
  readonly evictedKeys: number;
  /** Set if the harm goes away on another version than the assumed one. */
  readonly version?: string | undefined;
  /** The best first. Those against `harm` precede the others. */
  readonly fixes: readonly TriedFix[];
  /** The number of replayed changes, if none helps although the harm is serious. Otherwise 0. */
  readonly failedTries: number;
}

/** The lasting fix, or the action of an operator, against the gravest harm. */
export function bestFixOf(
  { harm, fixes }: Pick<RunAdvice, 'harm' | 'fixes'>,
  kind: 'lasting' | 'immediate',
): TriedFix | undefined {
  return fixes.find(
    ({ aim, stopsWrites, isImmediate = false }) =>
      !stopsWrites && isImmediate === (kind === 'immediate') && isSameHarm(aim, harm!.figure),
  );
}

export const defectFixesOf = ({ defects }: RunCause): string[] => defects.map(defectFixText).filter(Boolean);

function needsSearch({ harm, problem, isUndone }: RunCause, { prepared }: Replay): boolean {
  if (isUndone) return false;
  // A setting would change the old version, and so undo the change that is deployed.
  if (!harm?.needsFix || prepared.scenario.next !== undefined) return false;
  if (problem === undefined) return true;
  // Against lost data, settings and the order of the starts are alternatives to the edit.
  return !prepared.isDeployment && (!problem.isFixConfirmed || problem.losesData === true);
}

/** The real value of an unknown directive may already do what a fix would. */
function mayRestOnUnknownValue(run: Replay, figure: FigureName): boolean {
  const others = withOtherValues(run.prepared);
  if (others === null) return true;
  return others.some((other) =>
    clearlyImproves(figure, figuresOf(run), figuresOf(replay(other, run.document.seed))),
  );
}

export function adviseOnRun(run: Replay, cause: RunCause, reload: Reload): RunAdvice {
  const losses = sizeOf(figuresOf(run).lostWrites) > 0 ? lossPartsOf(run) : [];
  const advice = {
    ...cause,
    breakdown: run.breakdown(),
    losses,
    evictedKeys: run.evictedKeys(),
    fixes: [],
    failedTries: 0,
  };
  if (!needsSearch(cause, run)) return advice;
  const { figure } = cause.harm!;
  if (mayRestOnUnknownValue(run, figure)) return advice;
  const search = new FixSearch(run, reload);
  const fixes = search.find(figure, cause.reasons[0]?.setting);
  if (figure === 'failoverMs' && fixes.every(({ aim }) => aim !== figure))
    return { ...advice, fixes, failedTries: search.triedCount };
  if (!mayHaveDefect(cause.harm, run)) return { ...advice, fixes };
  const version = replayedDefectOf(search, versionSuspectsOf(run.prepared), figure);
  const hasFix = defectFixesOf(cause).length > 0 || fixes.some(({ isImmediate }) => !isImmediate);
  return {
    ...advice,
    fixes,
    version: version && defectText(version),
    failedTries: hasFix || figure === 'unsyncedReplicas' ? 0 : search.triedCount,
  };
}

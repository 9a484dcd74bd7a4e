/** The Cause of one run with its rows and fixes. */

import type { DowntimeBreakdown } from '../../simulation/conditions/breakdown.ts';
import { conditionNamed } from '../../simulation/conditions/writeConditions.ts';
import type { TriedFix } from '../explain/explanation.ts';
import { clearlyImproves, type FigureName, figuresOf, isSameHarm, sizeOf } from '../explain/figures.ts';
import { placementFixes } from '../search/checkAdvice.ts';
import { withOtherValues } from '../verdict/unknownValues.ts';
import type { RunCause } from './cause.ts';
import { defectsFixText } from './defects/defect.ts';
import { decidingVersionOf } from './defects/findDefects.ts';
import { FixSearch } from './fixes/findFixes.ts';
import type { Reload } from './fixes/fix.ts';
import { mainConditionOf } from './harms.ts';
import { type LossPart, lossPartsOf } from './lossParts.ts';
import { type Replay, replay } from './replay.ts';

export interface RunAdvice extends RunCause {
  readonly breakdown: DowntimeBreakdown | null;
  /** Empty unless the headline counts lost writes. */
  readonly losses: readonly LossPart[];
  readonly evictedKeys: number;
  /** Set if the harm goes away on another version than the assumed one. */
  readonly version?: string | undefined;
  /** The best first. Those against `harm` precede the others. */
  readonly fixes: readonly TriedFix[];
  /** Set if only another placement would help, which no replay can try on hosts that the user has named. */
  readonly placementFix?: string | undefined;
  /** Set if the harm may rest on an unknown value, so that no fix is sought. */
  readonly isHarmUncertain?: true;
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

/** For a choice that the reasons have told, the search of this run has the better advice. */
export function defectFixesOf(cause: RunCause & Partial<Pick<RunAdvice, 'fixes'>>): string[] {
  const { harm, defects, fixes = [] } = cause;
  const isTold = defects.every((each) => each.choice !== undefined && each.cause === undefined);
  const best = isTold ? bestFixOf({ harm, fixes }, 'lasting') : undefined;
  if (best?.options.length || best?.client) return [];
  return [defectsFixText(cause)].filter(Boolean);
}

function needsSearch(cause: RunCause, run: Replay): boolean {
  const { harm, defects, isUndone } = cause;
  const { isDeployment, scenario } = run.prepared;
  // A setting would change the old version of a rollout, and so undo the change that is deployed.
  if (isUndone || !harm?.needsFix || scenario.next !== undefined) return false;
  // The built-in failover test is no incident, so the fix of a finding is all that it needs.
  return !isDeployment || defects.every(({ rule, choice }) => rule === undefined || choice !== undefined);
}

/** The real value of an unknown directive may already do what a fix would. */
function mayRestOnUnknownValue(run: Replay, figure: FigureName): boolean {
  const others = withOtherValues(run.prepared);
  if (others === null) return true;
  return others.some((other) =>
    clearlyImproves(figure, figuresOf(run), figuresOf(replay(other, run.document.seed))),
  );
}

export function adviseOnRun(run: Replay, cause: RunCause, reload: Reload | null): RunAdvice {
  const losses = sizeOf(figuresOf(run).lostWrites) > 0 ? lossPartsOf(run) : [];
  const advice = {
    ...cause,
    breakdown: run.breakdown(),
    losses,
    evictedKeys: run.evictedKeys(),
    version: cause.isUndone ? undefined : decidingVersionOf(run, cause.harm),
    fixes: [],
    failedTries: 0,
  };
  if (!needsSearch(cause, run)) return advice;
  const { figure } = cause.harm!;
  if (mayRestOnUnknownValue(run, figure)) return { ...advice, isHarmUncertain: true };
  const search = new FixSearch(run, reload);
  // The fix of such a defect undoes the command already.
  const isActionKnown = cause.defects.some(({ atMs }) => atMs !== undefined);
  const fixes = search
    .find(figure, cause.reasons[0]?.setting)
    .filter(({ omittedEntries, entry }) => !isActionKnown || !omittedEntries || entry);
  const found = { ...advice, fixes };
  const best = bestFixOf(found, 'lasting');
  const hasFix = defectFixesOf(found).length > 0 || (best !== undefined && !best.endsFault);
  if (hasFix) return found;
  const isOfHosts =
    figure === 'downtimeMs' && conditionNamed(mainConditionOf(run)).settings?.includes('hosts');
  const [placementFix] = isOfHosts ? placementFixes(run.prepared.scenario) : [];
  return { ...found, placementFix, failedTries: search.triedCount };
}

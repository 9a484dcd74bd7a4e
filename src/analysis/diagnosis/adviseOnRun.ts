/**
 * Advice on one run: its Cause, the parts of its downtime and lost writes, and the fixes that replays
 * confirm.
 */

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
  /** A sentence, set if the Redis version is only assumed and the harm does not occur on another version. */
  readonly version?: string | undefined;
  /** The best first. Fixes for `harm` precede fixes for other figures. */
  readonly fixes: readonly TriedFix[];
  /**
   * Advice to move nodes, if no replayed fix helps. It is not simulated, since the user has named the hosts.
   */
  readonly placementFix?: string | undefined;
  /** Set if the harm may depend on a directive whose value is unknown. No fix is searched for then. */
  readonly isHarmUncertain?: true;
  /** The number of fixes that were replayed, if none of them fixes the harm. Otherwise 0. */
  readonly failedTries: number;
}

/** The best fix for the gravest harm: a `lasting` change, or an `immediate` action of an operator. */
export function bestFixOf(
  { harm, fixes }: Pick<RunAdvice, 'harm' | 'fixes'>,
  kind: 'lasting' | 'immediate',
): TriedFix | undefined {
  return fixes.find(
    ({ aim, stopsWrites, isImmediate = false }) =>
      !stopsWrites && isImmediate === (kind === 'immediate') && isSameHarm(aim, harm!.figure),
  );
}

/**
 * The fix text of the defects, in a list of at most one. Empty if each defect is a user's choice that the
 * reasons already name, and the search has found a setting or client option to change: that is better advice.
 */
export function defectFixesOf(cause: RunCause & Partial<Pick<RunAdvice, 'fixes'>>): string[] {
  const { harm, defects, fixes = [] } = cause;
  const areNamedByReasons = defects.every((each) => each.choice !== undefined && each.cause === undefined);
  const best = areNamedByReasons ? bestFixOf({ harm, fixes }, 'lasting') : undefined;
  if (best?.options.length || best?.client) return [];
  return [defectsFixText(cause)].filter(Boolean);
}

function needsSearch(cause: RunCause, run: Replay): boolean {
  const { harm, defects, isUndone } = cause;
  const { isDeployment, scenario } = run.prepared;
  // In a rollout, a fix would change only the old version, and so undo the change that is being deployed.
  if (isUndone || !harm?.needsFix || scenario.next !== undefined) return false;
  // The built-in failover test needs no search if a lint finding explains the harm: the finding has a fix.
  return !isDeployment || defects.every(({ rule, choice }) => rule === undefined || choice !== undefined);
}

/**
 * True if the harm may depend on an unknown directive: its other values cannot be tried, or one clearly
 * helps.
 */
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
  // If a defect is a timeline action, its fix covers that action, so fixes that only omit entries are
  // dropped.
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

/** Advice on one run: its Cause, the parts of its downtime and lost writes, and the fixes that replays confirm. */

import type { FollowUp } from '../domain/runResult/followUp.ts';
import type { TriedFix } from '../explain/explanation.ts';
import { clearlyImproves, type FigureName, figuresOf, sizeOf } from '../explain/figures.ts';
import type { DowntimeBreakdown } from '../simulation/conditions/breakdown.ts';
import { lazy } from '../util/memoize.ts';
import { withOtherValues } from '../verdict/unknownValues.ts';
import type { RunCause } from './cause.ts';
import { costOf, stopsWritesForGood } from './cost.ts';
import { cureOf, defectsFixText, isEditReplayed } from './defects/defect.ts';
import { type FixKind, FixSearch } from './fixes/findFixes.ts';
import type { Reload } from './fixes/fix.ts';
import type { LossPart } from './lossParts.ts';
import { chargedLossPartsOf } from './lossSettings.ts';
import { type ReplayedRun, shortReplay } from './replay.ts';

export interface DefectFix {
  readonly text: string;
  readonly cost: FollowUp | undefined;
}

export interface RunAdvice extends RunCause {
  readonly breakdown: DowntimeBreakdown | null;
  /** Empty unless the headline counts lost writes. */
  readonly losses: readonly LossPart[];
  readonly evictedKeys: number;
  /** The functions below take replays, so each result is computed when it is first asked for. */
  defectFix(): DefectFix | undefined;
  /** The best one after which no follow-up fault stops writes permanently. */
  bestFix(kind: FixKind): TriedFix | undefined;
  /** The first few of each kind, the best first. */
  fixes(): readonly TriedFix[];
  /** The number of fixes that were replayed, if none of them fixes the harm. Otherwise 0. */
  failedTries(): number;
}

const MAX_FIXES: Readonly<Record<FixKind, number>> = { lasting: 3, immediate: 2 };

/** A real edit of the deployment has a cost. An ideal part is not what the fix advises, and an action is no setting. */
export function defectFixOf(run: ReplayedRun, cause: RunCause): DefectFix | undefined {
  const hasCost = isEditReplayed(cause) && cause.defects.every(({ atMs }) => atMs === undefined);
  const text = defectsFixText(cause, hasCost);
  if (text === '') return undefined;
  return { text, cost: hasCost ? costOf(run, cureOf(cause)!.prepared) : undefined };
}

function needsSearch({ harm, defects, isUndone }: RunCause, run: ReplayedRun): boolean {
  const { isDeployment, scenario } = run.prepared;
  // In a rollout, a fix would change only the old version, and so undo the change that is being deployed.
  if (isUndone || !harm?.needsFix || scenario.next !== undefined) return false;
  // The built-in failover test needs no search if a lint finding explains the harm: the finding has a fix.
  if (isDeployment && defects.some(({ rule, choice }) => rule !== undefined && choice === undefined))
    return false;
  return !mayRestOnUnknownValue(run, harm.figure);
}

/** True if the other values of an unknown directive cannot be tried, or one clearly helps. */
function mayRestOnUnknownValue(run: ReplayedRun, figure: FigureName): boolean {
  const others = withOtherValues(run.prepared);
  if (others === null) return true;
  return others.some((other) =>
    clearlyImproves(figure, figuresOf(run), figuresOf(shortReplay(other, run.document.seed))),
  );
}

export function adviseOnRun(run: ReplayedRun, cause: RunCause, reload: Reload | null): RunAdvice {
  const { harm, defects, reasons } = cause;
  const search = lazy(() =>
    needsSearch(cause, run) ? new FixSearch(run, harm!, reload, reasons[0]?.setting) : null,
  );
  // The fix of a defect that is an action covers those that only leave actions out.
  const isActionKnown = defects.some(({ atMs }) => atMs !== undefined);

  function firstFixes(kind: FixKind, count: number, isWanted = (_: TriedFix): boolean => true): TriedFix[] {
    const fixes: TriedFix[] = [];
    for (const fix of search()?.confirmed(kind) ?? []) {
      if (isWanted(fix) && !(isActionKnown && fix.omittedEntries && !fix.entry)) fixes.push(fix);
      if (fixes.length === count) break;
    }
    return fixes;
  }
  const bestFix = (kind: FixKind): TriedFix | undefined => firstFixes(kind, 1, (fix) => !fix.stopsWrites)[0];

  // A choice of the user that the reasons already name is better advised by a value that `--change` can try.
  const isChoice = defects.every((each) => each.choice !== undefined && each.cause === undefined);
  const defectFix = lazy(() => {
    const best = defects.length > 0 && isChoice ? bestFix('lasting') : undefined;
    return best?.options.length || best?.client ? undefined : defectFixOf(run, cause);
  });
  return {
    ...cause,
    breakdown: run.breakdown(),
    losses: sizeOf(figuresOf(run).lostWrites) > 0 ? chargedLossPartsOf(run) : [],
    evictedKeys: run.evictedKeys(),
    defectFix,
    bestFix,
    fixes: () => (['lasting', 'immediate'] as const).flatMap((kind) => firstFixes(kind, MAX_FIXES[kind])),
    failedTries: () => (defectFix() || bestFix('lasting') ? 0 : (search()?.triedCount ?? 0)),
  };
}

/** The fix of the defects, unless a follow-up fault would then stop writes permanently. */
export const unlessHarmful = (fix: DefectFix | undefined): DefectFix | undefined =>
  stopsWritesForGood(fix?.cost) ? undefined : fix;

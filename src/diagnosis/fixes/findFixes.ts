/** Replays an incident with each fix that may suit it, and orders those that cure it. */

import { isNodeCount, nodeCountsText } from '../../domain/deployment/changes/nodeCounts.ts';
import { hasMixedPods } from '../../domain/deployment/changes/podChanges.ts';
import {
  saferAlternativeTo,
  unmeasuredTradeOff,
  withPrecaution,
} from '../../domain/deployment/changes/tradeOffs.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { costText } from '../../domain/runResult/followUpText.ts';
import { hasTimeline } from '../../domain/scenario/preparedRun.ts';
import { exceededLimitOf } from '../../domain/scenario/scenarioLimits.ts';
import type { TriedFix } from '../../explain/explanation.ts';
import {
  clearlyImproves,
  differenceIn,
  type FigureName,
  figuresOf,
  LOSS_FIGURES,
  NEXT_CRASH_FIGURES,
} from '../../explain/figures.ts';
import { largePartsOf } from '../../simulation/conditions/breakdown.ts';
import { lazy, memoize } from '../../util/memoize.ts';
import { formatDowntime } from '../../util/text/format.ts';
import { costOf, stopsWritesForGood } from '../cost.ts';
import { aimOf, type ChangedRun, CureTrials } from '../cure.ts';
import { separateFailoverPartOf } from '../failoverPart.ts';
import { nextCrashPartOf } from '../harmReasons.ts';
import { type Harm, hasLoss } from '../harms.ts';
import type { ReplayedRun } from '../replay.ts';
import { hasWorstEnd } from '../runEnd.ts';
import { actionFixes, omissionFixes } from './actionFixes.ts';
import { applyFix, type Fix, optionsOf, type Reload } from './fix.ts';
import { extendedFixes, partFixes, remainingPartOf } from './partFixes.ts';
import { clientFixes, lossFixes, resyncFixes, unnecessaryFailoverFixes } from './settingFixes.ts';
import { outageFixes, repointFixes, startOrderFixes } from './timelineFixes.ts';

/** A `lasting` change prevents the next incident. An `immediate` action is for this one. */
export type FixKind = 'lasting' | 'immediate';

interface FixTrial {
  readonly fix: Fix;
  readonly change: ChangedRun;
  readonly run: ReplayedRun;
}

/** The search ends after this many simulated events, but not before `MIN_TRIED` fixes were tried. */
const BUDGET_EVENTS = 1_000_000;
const MIN_TRIED = 4;

function* candidatesOf(run: ReplayedRun, harm: FigureName): Generator<Fix> {
  if (harm === 'failoverMs') yield* partFixes(run, [separateFailoverPartOf(run)!]);
  const nextPart = NEXT_CRASH_FIGURES.includes(harm) ? nextCrashPartOf(run) : undefined;
  if (nextPart !== undefined) yield* partFixes(run, [nextPart]);
  const canEdit = hasTimeline(run.prepared);
  const isLoss = LOSS_FIGURES.includes(harm);
  if (canEdit) yield* [...actionFixes(run), ...omissionFixes(run)];
  if (isLoss && canEdit) yield* startOrderFixes(run);
  yield* unnecessaryFailoverFixes(run);
  if (isLoss) yield* lossFixes(run);
  yield* clientFixes(run);
  yield* partFixes(run, largePartsOf(run.breakdown()));
  if (canEdit) yield* [...outageFixes(run), ...repointFixes(run)];
  yield* resyncFixes(run);
}

const kindOf = ({ actsAtMs }: Fix): FixKind => (actsAtMs === undefined ? 'lasting' : 'immediate');

/** The values of a setting are tried from the mildest, and a stricter one must be clearly better. */
function compareFigures(a: FixTrial, b: FixTrial): number {
  const [first, second] = [figuresOf(a.run), figuresOf(b.run)];
  const isSameSetting = a.fix.group === b.fix.group && kindOf(a.fix) === 'lasting';
  const losses = hasLoss(a.run) || hasLoss(b.run) ? LOSS_FIGURES : [];
  for (const name of [...losses, 'totalDowntimeMs'] as const) {
    if (isSameSetting && !clearlyImproves(name, first, second) && !clearlyImproves(name, second, first))
      continue;
    const difference = differenceIn(name, first, second);
    if (difference !== 'undecided') return difference === 'worse' ? -1 : 1;
  }
  return 0;
}

/** What speaks against a fix, the weightiest first. `setting` is the one that the Cause names. */
function drawbacksOf({ fix, change, run }: FixTrial, setting: string | undefined): boolean[] {
  return [
    change.weakensSafety === true,
    hasWorstEnd(run),
    !fix.correctsAction,
    fix.group === 'omission',
    !fix.change?.some(({ name }) => name === setting?.toLowerCase()),
  ];
}

function bestFirst(trials: readonly FixTrial[], setting: string | undefined): FixTrial[] {
  const keyOf = memoize((trial: FixTrial) => drawbacksOf(trial, setting).map(Number).join(''));
  return trials.toSorted((a, b) => Number(keyOf(a)) - Number(keyOf(b)) || compareFigures(a, b));
}

/** Empty unless the edit of one number of nodes also changes the other. */
function scalingText({ change = [] }: Fix, scaled: Deployment): string {
  if (!change.some(({ name }) => isNodeCount(name)) || !hasMixedPods(scaled)) return '';
  return ` (scaling the pods gives ${nodeCountsText(scaled)})`;
}

/** Searches for the fixes of one incident. `original` is its run without a fix. */
export class FixSearch {
  readonly #original: ReplayedRun;
  readonly #harm: Harm;
  readonly #reload: Reload | null;
  readonly #setting: string | undefined;
  readonly #trials: CureTrials;
  readonly #curing = {
    lasting: lazy(() => this.#tryAll('lasting')),
    immediate: lazy(() => this.#tryAll('immediate')),
  };
  triedCount = 0;

  /** `setting` is the one that the Cause names. */
  constructor(original: ReplayedRun, harm: Harm, reload: Reload | null, setting: string | undefined) {
    this.#original = original;
    this.#harm = harm;
    this.#reload = reload;
    this.#setting = setting;
    this.#trials = new CureTrials(original, aimOf(harm));
  }

  #trialOf(fix: Fix): FixTrial | null {
    const prepared = applyFix(this.#original.prepared, fix, this.#reload);
    if (prepared === null || exceededLimitOf(prepared.scenario) !== null) return null;
    this.triedCount++;
    const { client, actsAtMs, actsAfterOnset, moves = [] } = fix;
    const weakensSafety = moves.some((move) => saferAlternativeTo(move) !== undefined);
    const change = { prepared, client: client?.name, actsAtMs, actsAfterOnset, weakensSafety };
    return { fix, change, run: this.#trials.replayOf(prepared) };
  }

  #tryAll(kind: FixKind): FixTrial[] {
    const { figure } = this.#harm;
    const untilEvents = this.#trials.events + BUDGET_EVENTS;
    const candidates = [...candidatesOf(this.#original, figure)].filter((fix) => kindOf(fix) === kind);
    const curing: FixTrial[] = [];
    // The loop also visits the candidates that it adds.
    for (const [index, fix] of candidates.entries()) {
      if (this.#trials.events > untilEvents && index >= MIN_TRIED) break;
      const trial = this.#trialOf(fix);
      if (trial === null) continue;
      if (this.#trials.cures(trial.change)) curing.push(trial);
      if (figure === 'downtimeMs') candidates.push(...extendedFixes(fix, trial.run));
    }
    return bestFirst(curing, this.#setting);
  }

  /** Null unless the judge confirms it. */
  readonly #triedFixOf = memoize(({ fix, change, run }: FixTrial): TriedFix | null => {
    const cure = this.#trials.confirm(change);
    if (cure === null) return null;
    const { text, cause, endsFault, entry, omittedEntries, client } = fix;
    const isImmediate = kindOf(fix) === 'immediate';
    const aim = aimOf(this.#harm);
    const rest = aim === 'downtimeMs' && !isImmediate && !client ? remainingPartOf(run) : undefined;
    const cost = fix.change || client ? costOf(this.#original, change.prepared) : undefined;
    const tradeOff = fix.tradeOff ? `Trade-off: ${fix.tradeOff}` : unmeasuredTradeOff(fix.moves ?? []);
    return {
      text: withPrecaution(text + scalingText(fix, change.prepared.scenario.deployment), fix.change ?? []),
      options: optionsOf(fix),
      ...(entry && { entry }),
      ...(omittedEntries && { omittedEntries }),
      ...(client && { client: client.name }),
      aim,
      effects: cure.effects,
      ...(tradeOff && { tradeOff }),
      ...(cause && { cause }),
      ...(cost && { limit: costText(cost) }),
      ...(stopsWritesForGood(cost) && { stopsWrites: true }),
      ...(endsFault && { endsFault }),
      ...(rest && { rest: `for ${formatDowntime(rest.ms)} of the rest, ${rest.text}` }),
      ...(isImmediate && { isImmediate }),
      ...(cure.isLastResort && { isLastResort: true }),
    };
  });

  /** The confirmed fixes, the best first, and one of each group. Each is confirmed when it is asked for. */
  *confirmed(kind: FixKind): Generator<TriedFix> {
    const groups = new Set<string>();
    const lastResorts: TriedFix[] = [];
    for (const trial of this.#curing[kind]()) {
      const fix = groups.has(trial.fix.group) ? null : this.#triedFixOf(trial);
      if (fix?.isLastResort) lastResorts.push(fix);
      if (fix === null || fix.isLastResort) continue;
      if (!fix.stopsWrites) groups.add(trial.fix.group);
      yield fix;
    }
    if (groups.size === 0) yield* lastResorts.slice(0, 1);
  }
}

/** Replays an incident with each fix that may suit it, and keeps those that clearly help. */

import {
  briefTradeOff,
  saferAlternativeTo,
  withPrecaution,
} from '../../../domain/deployment/changes/tradeOffs.ts';
import { lostDatasetText } from '../../../domain/metrics/lostDataset.ts';
import { PairedComparison } from '../../../domain/metrics/pairedComparison.ts';
import { hasTimeline, type PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { exceededLimitOf } from '../../../domain/scenario/scenarioLimits.ts';
import { promptFailoverMs } from '../../../domain/scenario/timeSpans.ts';
import { searchChangesSync, type Tried } from '../../../experiment/changeSearch.ts';
import { hasExtraMaster } from '../../../simulation/run/clusterHealth.ts';
import { lazy } from '../../../util/memoize.ts';
import type { TriedFix } from '../explanation.ts';
import {
  clearlyImproves,
  differenceIn,
  type Effect,
  effectsOf,
  effectsText,
  FIGURE_NAMES,
  type FigureName,
  type Figures,
  figuresOf,
  isSameHarm,
  LOSS_FIGURES,
  sizeOf,
  unitOf,
} from './figures.ts';
import { applyFix, type Fix, optionsOf, type Reload } from './fix.ts';
import { type Replay, replay } from './replay.ts';
import {
  clientFixes,
  downtimeFixes,
  lossFixes,
  resyncFixes,
  unnecessaryFailoverFixes,
} from './settingFixes.ts';
import { outageFixes, plannedFailoverFixes, startOrderFixes } from './timelineFixes.ts';
import { type Variant, variantsOf, withSharedFaults } from './variants.ts';

const MAX_FIXES = 3;
/** A fix is confirmed on so many other seeds that show the same harm, out of the next `SEARCHED_SEEDS`. */
const CONFIRMING_SEEDS = 2;
const SEARCHED_SEEDS = 4;
/** No further fix is tried after so many simulated events, unless fewer than `MIN_TRIED` were. */
const BUDGET_EVENTS = 1_000_000;
const MIN_TRIED = 4;
/** A crash can lose the writes in flight, whatever the settings are. */
const MINOR_LOSS_WRITES = 3;

export interface RunCause {
  /** The figure that it explains. */
  readonly aim: FigureName;
  readonly text: string;
  /** Its own advice, which no option applies. */
  readonly fix?: string;
}

export interface FoundFixes {
  readonly cause?: RunCause;
  /** The best first. */
  readonly fixes: readonly TriedFix[];
  /** The number of replayed changes, if none helps although the harm is serious. Otherwise 0. */
  readonly failedTries: number;
}

interface Trial {
  readonly fix: Fix;
  readonly run: Replay;
  readonly before: Figures;
  readonly after: Figures;
  /** The most important figure that the fix clearly improves. */
  readonly aim: FigureName;
  readonly limit?: string | undefined;
}

function* candidatesOf(run: Replay): Generator<Fix> {
  const figures = figuresOf(run);
  const canEdit = hasTimeline(run.prepared);
  const hasAnyLoss = LOSS_FIGURES.some((name) => sizeOf(figures[name]) > 0);
  if (hasAnyLoss && canEdit) yield* [...startOrderFixes(run), ...plannedFailoverFixes(run)];
  for (const fix of unnecessaryFailoverFixes(run)) yield { ...fix, alsoAims: 'falseFailovers' };
  if (hasAnyLoss) yield* lossFixes(run);
  yield* clientFixes(run);
  if (canEdit) yield* outageFixes(run);
  yield* downtimeFixes(run);
  yield* resyncFixes(run);
}

/** A fix after which writes stay down so much longer than without it counts as stopping them permanently. */
const maxOutageMsAfter = (original: Replay): number => sizeOf(figuresOf(original).downtimeMs) + 60_000;

/** True if the run ends in a state that is worse than any figure. */
export function endsWorse(original: Replay, fixed: Replay): boolean {
  const statesOf = (run: Replay) => [
    sizeOf(figuresOf(run).downtimeMs) === Infinity,
    hasExtraMaster(run.document, run.prepared.scenario.deployment),
    lostDatasetText(run.document, run.prepared.scenario.deployment, run.datasetKeys) !== null,
  ];
  const before = statesOf(original);
  return statesOf(fixed).some((isBad, index) => isBad && !before[index]);
}

/** True for more than an ordinary failover costs. */
function isSerious(name: FigureName, run: Replay): boolean {
  const size = sizeOf(figuresOf(run)[name]);
  if (unitOf(name) === 'ms') return size > promptFailoverMs(run.prepared.scenario.deployment);
  return size > (LOSS_FIGURES.includes(name) ? MINOR_LOSS_WRITES : 0);
}

const hasLoss = (run: Replay): boolean => LOSS_FIGURES.some((name) => isSerious(name, run));

export const worstHarmOf = (run: Replay): FigureName | undefined =>
  ([...LOSS_FIGURES, 'downtimeMs', 'failedSteps'] as const).find((name) => isSerious(name, run));

function compareTrials(a: Trial, b: Trial): number {
  const [first, second] = [figuresOf(a.run), figuresOf(b.run)];
  const isMinor = [first, second].every(({ lostWrites }) => sizeOf(lostWrites) <= MINOR_LOSS_WRITES);
  const difference = FIGURE_NAMES.filter((name) => name !== 'lostWrites' || !isMinor)
    .map((name) => differenceIn(name, first, second))
    .find((each) => each !== 'undecided');
  return difference === undefined ? 0 : difference === 'worse' ? -1 : 1;
}

/**
 * True if the fix does not aim at the loss, and loses data that the other one keeps. A loss that it merely leaves as it
 * is does not count if only this fix shortens a long outage.
 */
function losesMoreThan({ aim, run, before, after }: Trial, other: Trial): boolean {
  const isNeeded =
    sizeOf(before.downtimeMs) > promptFailoverMs(run.prepared.scenario.deployment) &&
    !clearlyImproves(aim, other.before, other.after);
  return (
    !LOSS_FIGURES.includes(aim) &&
    LOSS_FIGURES.some(
      (name) =>
        sizeOf(after[name]) > MINOR_LOSS_WRITES &&
        clearlyImproves(name, after, other.after) &&
        (!isNeeded || clearlyImproves(name, after, before)),
    )
  );
}

const figureNamesFor = ({ alsoAims }: Fix): FigureName[] => FIGURE_NAMES.concat(alsoAims ?? []);

function triedFixOf({ fix, run, before, after, aim, limit }: Trial): TriedFix {
  const { text, cause, isImmediate, move, tradeOff, entry, client } = fix;
  const cost = move ? briefTradeOff(move).slice(0, -1) : tradeOff && `Trade-off: ${tradeOff}`;
  return {
    text: withPrecaution(text, fix.change ?? []),
    options: optionsOf(fix),
    ...(entry && { entry }),
    ...(client && { client: client.name }),
    aim,
    // Without data, a full resync costs nothing.
    effects: effectsOf(before, after, figureNamesFor(fix)).filter(
      ({ figure }) => figure !== 'fullResyncs' || figure === aim || run.datasetKeys > 0,
    ),
    ...(cost && { tradeOff: cost }),
    ...(cause && { cause }),
    ...(limit && { limit }),
    ...(isImmediate && { isImmediate }),
  };
}

/** `original` is the replay of the incident as it is. */
export class FixSearch {
  readonly #original: Replay;
  readonly #reload: Reload;
  readonly #seed: number;
  /** The incident as it is, with the following seeds. */
  readonly #others: readonly (() => Replay)[];
  readonly #variants: readonly (Variant & { unfixed(): Replay })[];
  #events = 0;
  triedCount = 0;

  constructor(original: Replay, reload: Reload) {
    this.#original = original;
    this.#reload = reload;
    this.#seed = original.document.seed;
    this.#others = Array.from({ length: SEARCHED_SEEDS }, (_, index) =>
      lazy(() => replay(original.prepared, this.#seed + 1 + index)),
    );
    this.#variants = variantsOf(original.prepared).map((variant) => ({
      ...variant,
      unfixed: lazy(() => this.#replay(variant.apply(original.prepared))),
    }));
  }

  #replay(prepared: PreparedRun): Replay {
    const run = replay(prepared, this.#seed, maxOutageMsAfter(this.#original));
    this.#events += run.events;
    return run;
  }

  #try(fix: Fix): Trial | null {
    const original = this.#original;
    const prepared = applyFix(original.prepared, fix, this.#reload);
    if (prepared === null || exceededLimitOf(prepared.scenario) !== null) return null;
    const run = this.#replay(prepared);
    this.triedCount++;
    const [before, after] = [figuresOf(original, fix.client?.name), figuresOf(run, fix.client?.name)];
    const aim = figureNamesFor(fix).find(
      (name) =>
        clearlyImproves(name, before, after) && (name !== 'fullResyncs' || /^(repl|client)-/.test(fix.group)),
    );
    // A client that cannot write loses no writes.
    if (aim === undefined || endsWorse(original, run) || (after.downtimeMs?.isOpen && aim !== 'lostKeys'))
      return null;
    const shared = withSharedFaults(prepared, original.prepared.scenario.deployment);
    if (shared !== null && !clearlyImproves(aim, before, figuresOf(this.#replay(shared)))) return null;
    return { fix, run, before, after, aim };
  }

  /** The first variant of the incident in which a change of settings does not help, or does harm. */
  #limitOf({ fix, run, after, aim }: Trial): string | undefined {
    for (const { condition, isOtherFault, apply, unfixed } of fix.change ? this.#variants : []) {
      const prepared = apply(run.prepared);
      if (exceededLimitOf(prepared.scenario) !== null) continue;
      const fixed = this.#replay(prepared);
      const now = figuresOf(fixed);
      const old = lazy(() => figuresOf(unfixed()));
      if (now.downtimeMs?.isOpen && !old().downtimeMs?.isOpen) return `writes stop ${condition}`;
      const isLossBack = LOSS_FIGURES.includes(aim) && !hasLoss(run);
      const figure = (isOtherFault ? [] : [aim, ...LOSS_FIGURES]).find(
        (name) =>
          isSerious(name, fixed) &&
          clearlyImproves(name, now, after) &&
          (name === aim
            ? isLossBack || differenceIn(name, old(), now) !== 'better'
            : clearlyImproves(name, now, old())),
      );
      if (figure)
        return `it fails ${condition}: ${effectsText([{ figure, before: old()[figure], after: now[figure] }])}`;
    }
    return undefined;
  }

  /** The effect of a changed run on the harm, if it removes that harm with other seeds too. */
  cure(prepared: PreparedRun, aim: FigureName): Effect[] | null {
    if (this.#events > 2 * BUDGET_EVENTS) return null;
    const run = this.#replay(prepared);
    const [before, after] = [figuresOf(this.#original), figuresOf(run)];
    const isCured =
      clearlyImproves(aim, before, after) &&
      (!isSerious(aim, run) || sizeOf(after[aim]) < before[aim]!.value / 3) &&
      !endsWorse(this.#original, run) &&
      this.#isConfirmed({ fix: { text: '', group: '' }, run, before, after, aim });
    return isCured ? [{ figure: aim, before: before[aim], after: after[aim] }] : null;
  }

  /** A race can decide one replay, so the fix must help with other seeds too, where they show the harm. */
  #isConfirmed({ fix, run, before, after, aim }: Trial): boolean {
    const comparison = new PairedComparison(fix.actsAfterOnset ? 1 : CONFIRMING_SEEDS);
    comparison.add(sizeOf(before[aim]), sizeOf(after[aim]), unitOf(aim));
    let count = 0;
    for (const other of this.#others) {
      const harmed = figuresOf(other(), fix.client?.name);
      if (sizeOf(harmed[aim]) < Math.min(sizeOf(before[aim]), before[aim]!.value) / 2) continue;
      const fixed = replay(run.prepared, other().document.seed, maxOutageMsAfter(other()));
      const figures = figuresOf(fixed, fix.client?.name);
      const isHelped = clearlyImproves(aim, harmed, figures) && !endsWorse(other(), fixed);
      // A seed with the same harm that the fix does not help counts against it.
      comparison.add(Number(isHelped), Number(!isHelped));
      if (comparison.result === 'better' || ++count >= CONFIRMING_SEEDS) break;
    }
    return comparison.result === 'better';
  }

  /** `hasRestartFix`: an edit of the files already keeps the data. */
  find(hasRestartFix: boolean): TriedFix[] {
    const { ranked } = searchChangesSync<Fix, Trial | undefined>(
      {
        candidates: () => [...candidatesOf(this.#original)].map((fix) => [fix]),
        judge: ([fix]) => this.#try(fix!),
        compare: (a: Tried<Fix, Trial | undefined>, b) => compareTrials(a.outcome!, b.outcome!),
        isOver: () => this.#events > BUDGET_EVENTS && this.triedCount >= MIN_TRIED,
      },
      { changes: [], outcome: undefined },
    );
    const trials = ranked.map(({ outcome }) => outcome!);
    const weakensSafety = ({ fix }: Trial) => saferAlternativeTo(fix.move) !== undefined;
    const kept: Trial[] = [];
    const ordered = [
      ...trials.filter((each) => !weakensSafety(each)),
      ...trials.filter((each) => weakensSafety(each) && !hasLoss(each.run)),
    ];
    for (const [index, trial] of ordered.entries()) {
      const isRedundant = kept.some(
        (each) =>
          each.fix.group === trial.fix.group ||
          losesMoreThan(trial, each) ||
          (weakensSafety(trial) &&
            !(Number(trial.fix.change?.[0]?.value) > 0) &&
            each.aim === trial.aim &&
            each.fix.change !== undefined),
      );
      // The last place is kept for a figure that no other fix improves.
      const isWanted = ({ aim }: Trial) =>
        !kept.some((each) => clearlyImproves(aim, each.before, each.after));
      const mustYield =
        kept.length === MAX_FIXES - 1 && !isWanted(trial) && ordered.slice(index).some(isWanted);
      if (kept.length < MAX_FIXES && !isRedundant && !mustYield && this.#isConfirmed(trial)) kept.push(trial);
    }
    const harm = worstHarmOf(this.#original);
    // WAIT changes every write of the application, so a setting that removes most of the loss comes first.
    const isSecondChoice = (trial: Trial): boolean =>
      weakensSafety(trial) ||
      (trial.fix.group === 'wait' &&
        kept.some(
          ({ fix, aim, before, after }) =>
            fix.move && aim === trial.aim && 5 * sizeOf(after[aim]) <= sizeOf(before[aim]),
        ));
    const rankOf = (trial: Trial): number =>
      [
        isSecondChoice(trial),
        trial.limit,
        harm && !isSameHarm(trial.aim, harm),
        trial.fix.isImmediate,
      ].findLastIndex(Boolean);
    // A fix that repeats that edit is tried all the same, because it rules out those that lose more.
    return kept
      .filter(({ fix }) => !(hasRestartFix && fix.group === 'appendonly' && fix.change?.length === 1))
      .map((trial) => ({ ...trial, limit: this.#limitOf(trial) }))
      .sort((a, b) => rankOf(a) - rankOf(b) || compareTrials(a, b))
      .map(triedFixOf);
  }
}

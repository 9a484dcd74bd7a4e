/** Replays an incident with each fix that may suit it, and keeps those that clearly help. */

import { briefTradeOff, withPrecaution } from '../../../domain/deployment/changes/tradeOffs.ts';
import { PairedComparison } from '../../../domain/metrics/pairedComparison.ts';
import { crashResultText } from '../../../domain/runResult/nextCrashText.ts';
import { hasTimeline, type PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { exceededLimitOf } from '../../../domain/scenario/scenarioLimits.ts';
import { largePartsOf } from '../../../simulation/conditions/breakdown.ts';
import { lazy } from '../../../util/memoize.ts';
import { formatDowntime, withoutFullStop } from '../../../util/text/format.ts';
import type { TriedFix } from '../../explain/explanation.ts';
import {
  clearlyImproves,
  differenceIn,
  effectsOf,
  effectsText,
  FIGURE_NAMES,
  type FigureName,
  figuresOf,
  LOSS_FIGURES,
  NEXT_CRASH_FIGURES,
  sizeOf,
  unitOf,
} from '../../explain/figures.ts';
import { lostMsOf } from '../../search/runEnding.ts';
import { separateFailoverPartOf } from '../failoverPart.ts';
import { nextCrashPartOf } from '../harmReasons.ts';
import { hasLoss, isSerious, mainConditionOf } from '../harms.ts';
import { maxOutageMsAfter, otherSeedsOf, type Replay, replay } from '../replay.ts';
import { actionFixes, omissionFixes } from './actionFixes.ts';
import { applyFix, type Fix, optionsOf, type Reload } from './fix.ts';
import { extendedFixes, partFixes, remainingPartOf } from './partFixes.ts';
import { MINOR_LOSS_MS, rankTrials, selectTrials, type Trial } from './rankTrials.ts';
import { endDifferenceOf, endsWorse, hasWorstEnd } from './runEnd.ts';
import { clientFixes, lossFixes, resyncFixes, unnecessaryFailoverFixes } from './settingFixes.ts';
import { outageFixes, repointFixes, startOrderFixes } from './timelineFixes.ts';
import { nextMasterRunsOf, type Variant, variantsOf, withSharedFaults } from './variants.ts';

/**
 * A fix is replayed with up to this many other seeds that show the same harm, out of the next
 * `SEARCHED_SEEDS`.
 */
const CONFIRMING_SEEDS = 2;
const SEARCHED_SEEDS = 4;
/** The search ends after this many simulated events, but not before `MIN_TRIED` fixes were tried. */
const BUDGET_EVENTS = 1_000_000;
const MIN_TRIED = 4;

function* candidatesOf(run: Replay, harm: FigureName): Generator<Fix> {
  if (harm === 'failoverMs') yield* partFixes(run, [separateFailoverPartOf(run)!]);
  const nextPart = NEXT_CRASH_FIGURES.includes(harm) ? nextCrashPartOf(run) : undefined;
  if (nextPart !== undefined) yield* partFixes(run, [nextPart]);
  const figures = figuresOf(run);
  const canEdit = hasTimeline(run.prepared);
  const hasAnyLoss = LOSS_FIGURES.some((name) => sizeOf(figures[name]) > 0);
  if (canEdit) yield* [...actionFixes(run), ...omissionFixes(run)];
  if (hasAnyLoss && canEdit) yield* startOrderFixes(run);
  for (const fix of unnecessaryFailoverFixes(run)) yield { ...fix, alsoAims: 'falseFailovers' };
  if (hasAnyLoss) yield* lossFixes(run);
  yield* clientFixes(run);
  yield* partFixes(run, largePartsOf(run.breakdown()));
  if (canEdit) yield* [...outageFixes(run), ...repointFixes(run)];
  yield* resyncFixes(run);
}

/**
 * True if the fix raises a graver harm than `aim`. Lost writes are graver than downtime if they span more
 * time than the fix saves. Both are graver than the other figures.
 */
function raisesGraverHarm(aim: FigureName, original: Replay, fixed: Replay): boolean {
  if (LOSS_FIGURES.includes(aim)) return false;
  const [before, after] = [figuresOf(original), figuresOf(fixed)];
  const addedLossMs = hasLoss(fixed) ? lostMsOf(fixed) - lostMsOf(original) : 0;
  if (aim === 'downtimeMs')
    return addedLossMs > 0 && addedLossMs > sizeOf(before.totalDowntimeMs) - sizeOf(after.totalDowntimeMs);
  return addedLossMs > 0 || differenceIn('totalDowntimeMs', before, after) === 'worse';
}

const LAYOUT_SETTINGS: readonly string[] = ['replicas', 'sentinels', 'hosts', 'sites'];

const figureNamesFor = ({ alsoAims }: Fix, aim: FigureName): FigureName[] =>
  [...new Set([...FIGURE_NAMES, alsoAims, aim])].filter((name) => name !== undefined);

function costOf({ tradeOff, moves = [] }: Fix): string | undefined {
  if (tradeOff !== undefined) return `Trade-off: ${tradeOff}`;
  return moves.length > 0 ? withoutFullStop(briefTradeOff(...moves)) : undefined;
}

function triedFixOf({ fix, run, before, after, aim, limit, stopsWrites }: Trial): TriedFix {
  const { text, cause, isImmediate, endsFault, entry, omittedEntries, client } = fix;
  const rest = aim === 'downtimeMs' && !isImmediate && !client ? remainingPartOf(run) : undefined;
  const cost = costOf(fix);
  return {
    text: withPrecaution(text, fix.change ?? []),
    options: optionsOf(fix),
    ...(entry && { entry }),
    ...(omittedEntries && { omittedEntries }),
    ...(client && { client: client.name }),
    aim,
    // Without data, a full resync costs nothing.
    effects: effectsOf(before, after, figureNamesFor(fix, aim)).filter(
      ({ figure }) => figure !== 'fullResyncs' || figure === aim || run.datasetKeys > 0,
    ),
    ...(cost && { tradeOff: cost }),
    ...(cause && { cause }),
    ...(limit && { limit }),
    ...(stopsWrites && { stopsWrites }),
    ...(endsFault && { endsFault }),
    ...(rest && { rest: `for ${formatDowntime(rest.ms)} of the rest, ${rest.text}` }),
    ...(isImmediate && { isImmediate }),
  };
}

/** Searches for the fixes of one incident. `original` is its replay without a fix. */
export class FixSearch {
  readonly #original: Replay;
  readonly #reload: Reload | null;
  readonly #seed: number;
  /** Replays of the incident without a fix, with the following seeds. */
  readonly #others: readonly (() => Replay)[];
  readonly #variants: readonly (Variant & { unfixed(): Replay })[];
  #events = 0;
  triedCount = 0;

  constructor(original: Replay, reload: Reload | null) {
    this.#original = original;
    this.#reload = reload;
    this.#seed = original.document.seed;
    this.#others = otherSeedsOf(original).slice(0, SEARCHED_SEEDS);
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

  #replayWith(fix: Fix): Replay | null {
    const prepared = applyFix(this.#original.prepared, fix, this.#reload);
    if (prepared === null || exceededLimitOf(prepared.scenario) !== null) return null;
    this.triedCount++;
    return this.#replay(prepared);
  }

  /** Null unless the fix clearly helps. */
  #judge(fix: Fix, run: Replay, harm: FigureName): Trial | null {
    const original = this.#original;
    const [before, after] = [figuresOf(original, fix.client?.name), figuresOf(run, fix.client?.name)];
    const aim = [harm, ...figureNamesFor(fix, harm)].find(
      (name) =>
        clearlyImproves(name, before, after) && (name !== 'fullResyncs' || /^(repl|client)-/.test(fix.group)),
    );
    // Reject a fix after which writes do not resume, unless it saves keys: it avoids lost writes only
    // trivially.
    if (aim === undefined || endsWorse(original, run) || (after.downtimeMs?.isOpen && aim !== 'lostKeys'))
      return null;
    if (raisesGraverHarm(aim, original, run)) return null;
    const losesWrites =
      fix.isImmediate &&
      hasLoss(run) &&
      !LOSS_FIGURES.includes(aim) &&
      lostMsOf(run) > lostMsOf(original) + MINOR_LOSS_MS;
    // Reject an action that loses writes which waiting has kept. If the original run ends without a master,
    // its loss is unknown, so the action stays, with a warning.
    if (losesWrites && before.lostWrites !== null) return null;
    const tradeOff = 'it discards writes, so do it only if the last master cannot return';
    const trial = { fix: losesWrites ? { ...fix, tradeOff } : fix, run, before, after, aim };
    return this.#holdsWithSharedFaults(trial) ? trial : null;
  }

  /** The timeline does not name nodes that the fix adds, so the fix must also help if the faults hit them. */
  #holdsWithSharedFaults({ run, before, aim }: Trial): boolean {
    const prepared = withSharedFaults(run.prepared, this.#original.prepared.scenario.deployment);
    if (prepared === null) return true;
    const shared = this.#replay(prepared);
    return clearlyImproves(aim, before, figuresOf(shared)) && (hasLoss(run) || !hasLoss(shared));
  }

  /** Only a Fix against a loss, or what ends an outage now, may weaken the cluster against the next crash. */
  #leavesClusterNoWorse({ fix, run, aim }: Trial): boolean {
    const difference = endDifferenceOf(this.#original, run);
    if (difference !== 'weaker') return difference === 'no-worse';
    return LOSS_FIGURES.includes(aim) || (fix.isImmediate === true && hasWorstEnd(this.#original));
  }

  /**
   * Describes the first variant of the incident in which a change of settings does not help, or does harm.
   */
  #findLimit({ fix, run, after, aim }: Trial): Pick<Trial, 'limit' | 'stopsWrites'> {
    for (const { condition, isOtherFault, apply, unfixed } of fix.change ? this.#variants : []) {
      const prepared = apply(run.prepared);
      if (exceededLimitOf(prepared.scenario) !== null) continue;
      const fixed = this.#replay(prepared);
      const now = figuresOf(fixed);
      const old = lazy(() => figuresOf(unfixed()));
      if (now.downtimeMs?.isOpen && !old().downtimeMs?.isOpen)
        return { limit: `writes stop ${condition}`, stopsWrites: true };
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
        return {
          limit: `it does not help ${condition}: ${effectsText([{ figure, before: old()[figure], after: now[figure] }])}`,
        };
    }
    return {};
  }

  #withLimit(trial: Trial): Trial {
    const limited = { ...trial, ...this.#findLimit(trial) };
    if (limited.stopsWrites || endDifferenceOf(this.#original, trial.run) !== 'weaker') return limited;
    return {
      ...limited,
      limit: [crashResultText(trial.run.nextCrash()!), limited.limit].filter(Boolean).join(', and '),
    };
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
      // Skip a seed with another kind of outage, in which an operator would act differently.
      if (!isHelped && fix.isImmediate && mainConditionOf(other()) !== mainConditionOf(this.#original))
        continue;
      // A seed with the same harm that the fix does not help counts against it.
      comparison.add(Number(isHelped), Number(!isHelped));
      if (comparison.result === 'better' || ++count >= CONFIRMING_SEEDS) break;
    }
    return comparison.result === 'better';
  }

  /**
   * True unless the fix changes the layout, and writes stop when another host or site has the master and is
   * lost. A new layout could merely move the nodes away from this one fault.
   */
  #holdsForNextMaster({ fix, run }: Trial): boolean {
    if (!fix.change?.some(({ name }) => LAYOUT_SETTINGS.includes(name))) return true;
    const { prepared, document } = this.#original;
    return nextMasterRunsOf(run.prepared, prepared.scenario, document)
      .filter(({ scenario }) => exceededLimitOf(scenario) === null)
      .every((each) => !figuresOf(replay(each, this.#seed)).downtimeMs?.isOpen);
  }

  #tryCandidates(harm: FigureName): Trial[] {
    const trials: Trial[] = [];
    const candidates = [...candidatesOf(this.#original, harm)];
    // The loop also visits the candidates that it adds.
    for (const fix of candidates) {
      if (this.#events > BUDGET_EVENTS && this.triedCount >= MIN_TRIED) break;
      const run = this.#replayWith(fix);
      if (run === null) continue;
      const trial = this.#judge(fix, run, harm);
      if (trial !== null) trials.push(trial);
      if (harm === 'downtimeMs') candidates.push(...extendedFixes(fix, run));
    }
    return trials;
  }

  /**
   * The confirmed fixes, the best first. Those for `harm` precede the others. `setting` is the one that the
   * Cause names.
   */
  find(harm: FigureName, setting?: string): TriedFix[] {
    const isConfirmed = (trial: Trial): boolean =>
      this.#isConfirmed(trial) && this.#holdsForNextMaster(trial) && this.#leavesClusterNoWorse(trial);
    const selected = selectTrials(this.#tryCandidates(harm), harm, setting, isConfirmed);
    const limited = selected.map((trial) => this.#withLimit(trial));
    return rankTrials(limited, harm, setting).map(triedFixOf);
  }
}

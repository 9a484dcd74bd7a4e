/**
 * Finds a few changes with which the probes pass. It repairs the checks in a fixed order, and a change may break
 * only later ones. So of two thresholds that pull one setting apart, the later must be met by another setting.
 */

import { searchChanges, type Tried } from '../../../experiment/changeSearch.ts';
import { subjectOf } from '../../../verdict/search/recordedSearch.ts';
import type { Check } from '../../../verdict/search/searchPlan.ts';
import { keyOf, limitOfCheck, type Probes, type TunedValues } from './probes.ts';
import type { Tunable } from './tunables.ts';

/** Those that the fewest settings can help come first. */
const ORDER = [
  'keeps-data',
  'failovers',
  'fullResyncs',
  'lostWrites',
  'takes-over',
  'writes-go-on',
  'comes-back',
  'failover',
  'inSync',
  'downtime',
];
/** A figure has a margin below this share of its threshold. */
export const SAFE_SHARE = 0.92;
/** A threshold of zero leaves no margin in the figure, so the value keeps this factor from the first that passes. */
const SAFE_FACTOR = 1.15;
/** A smaller gain is chance. */
const BETTER_SHARE = 0.97;
const MAX_EXPANSIONS = 6;

export interface SettingSelection {
  readonly choice: TunedValues;
  /** Undefined if all checks pass. Otherwise `choice` is the nearest that was found. */
  readonly missed: Check | undefined;
}

/** The figure of each check must stay within its limit. A change may break only later ones. */
export type CheckLimits = ReadonlyMap<Check, number>;

export function limitsOf(checks: readonly Check[], share = 1): CheckLimits {
  const rankOf = (check: Check) => ORDER.indexOf(subjectOf(check));
  const sorted = checks.toSorted((a, b) => rankOf(a) - rankOf(b) || limitOfCheck(a) - limitOfCheck(b));
  return new Map(sorted.map((check) => [check, share * limitOfCheck(check)]));
}

interface RatedSelection extends SettingSelection {
  /** The figure of the missed check. */
  readonly figure: number;
}

type TunedValue = [Tunable, number];

export const withValue = (choice: TunedValues, tunable: Tunable, value: number): TunedValues =>
  new Map(choice).set(tunable, value);
const without = (choice: TunedValues, tunable: Tunable): TunedValues =>
  new Map([...choice].filter(([each]) => each !== tunable));
export const lastResortsIn = ({ choice }: Pick<SettingSelection, 'choice'>): number =>
  [...choice.keys()].filter((each) => each.isLastResort).length;

/** The values beyond `from`, the nearest first. */
const valuesBeyond = (
  { values }: Tunable,
  from: readonly number[],
  direction: 'raise' | 'lower',
): number[] =>
  direction === 'raise'
    ? values.filter((each) => each > Math.min(...from))
    : values.filter((each) => each < Math.max(...from)).reverse();

export class SettingSearch {
  readonly #probes: Probes;
  readonly #tunables: readonly Tunable[];
  readonly #checks: readonly Check[];
  readonly #limits: CheckLimits;
  readonly #isOver: () => boolean;

  constructor(probes: Probes, tunables: readonly Tunable[], limits: CheckLimits, isOver: () => boolean) {
    this.#probes = probes;
    this.#tunables = tunables;
    this.#checks = [...limits.keys()];
    this.#limits = limits;
    this.#isOver = isOver;
  }

  async firstMissed(choice: TunedValues, checks = this.#checks, share = 1): Promise<Check | undefined> {
    for (const check of checks) {
      const limit = share * this.#limits.get(check)!;
      if ((await this.#probes.measure(choice, check, limit)) > limit) return check;
    }
    return undefined;
  }

  async #judge(choice: TunedValues): Promise<RatedSelection> {
    const missed = await this.firstMissed(choice);
    return { choice, missed, figure: missed ? await this.#probes.measure(choice, missed) : 0 };
  }

  /** Moves one setting until the missed check passes, or else as far as that helps. Null if it does not help. */
  async #move(
    { choice, missed, figure }: RatedSelection,
    tunable: Tunable,
    direction: 'raise' | 'lower',
  ): Promise<TunedValues | null> {
    const { step, isUnordered } = tunable;
    const from = choice.has(tunable) ? [choice.get(tunable)!] : tunable.current;
    const earlier = this.#checks.slice(0, this.#checks.indexOf(missed!));
    const limit = this.#limits.get(missed!)!;
    const figureBelow = async (value: number, bar: number) => {
      const enough = Math.min(Number.MAX_VALUE, Math.max(limit, BETTER_SHARE * bar));
      const measured = await this.#probes.measure(withValue(choice, tunable, value), missed!, enough);
      return measured <= enough ? measured : null;
    };
    let values = valuesBeyond(tunable, from, direction);
    // The faults of a test grow with down-after, so a higher one can outlast only a named fault.
    if (tunable.name === 'down-after-milliseconds' && direction === 'raise' && !missed!.requirement?.faults)
      values = values.filter((ms) => ms <= 5000);
    const isUseless = async (value: number) => (await figureBelow(value, figure)) === null;
    if (
      !isUnordered &&
      values.length > 2 &&
      (await isUseless(values.at(-1)!)) &&
      (await isUseless(values[1]!))
    )
      return null;
    let [best, bestFigure, allowed] = [null as TunedValues | null, figure, from[0]!];
    while (values.length > 0 && bestFigure > limit && !this.#isOver()) {
      const value = values.shift()!;
      const measured = await figureBelow(value, bestFigure);
      if (measured === null) {
        allowed = value;
        continue;
      }
      const moved = withValue(choice, tunable, value);
      if ((await this.firstMissed(moved, earlier)) === undefined)
        [best, bestFigure, allowed] = [moved, measured, value];
      else if (!isUnordered) {
        const middle =
          step && Number.isFinite(allowed) ? step * Math.round((allowed + value) / 2 / step) : value;
        values = middle === value || middle === allowed ? [] : [middle, value];
      }
    }
    return best;
  }

  /** Continues from the nearest candidate, and allows a last resort only if nothing else passes. */
  async find(from: TunedValues = new Map()): Promise<SettingSelection> {
    const progressOf = ({ missed }: RatedSelection) =>
      missed ? this.#checks.indexOf(missed) : this.#checks.length;
    const nearestFirst = (a: RatedSelection, b: RatedSelection) =>
      progressOf(b) - progressOf(a) || a.figure - b.figure || 0;
    const start = { changes: [...from], outcome: await this.#judge(from) };
    if (start.outcome.missed === undefined) return start.outcome;
    const tried: RatedSelection[] = [];
    for (const allowsLastResort of [false, true]) {
      const seen = new Set([keyOf(from)]);
      const { found, ranked } = await searchChanges<TunedValue, RatedSelection>(
        {
          candidates: (parent) => this.#movesFrom(parent, allowsLastResort, seen),
          judge: (settings) => this.#judge(new Map(settings)),
          compare: ({ outcome: a }, { outcome: b }) =>
            lastResortsIn(a) - lastResortsIn(b) || nearestFirst(a, b),
          isGoal: ({ missed }) => missed === undefined,
          maxExpansions: MAX_EXPANSIONS,
          isOver: this.#isOver,
        },
        start,
      );
      if (found !== null) return found.outcome;
      tried.push(...ranked.map(({ outcome }) => outcome));
    }
    const builtIn = this.#checks.filter(({ requirement }) => requirement === null);
    let nearest = start.outcome;
    // A further change must bring the figure clearly nearer.
    for (const each of tried.toSorted((a, b) => a.choice.size - b.choice.size)) {
      if (lastResortsIn(each) > lastResortsIn(start.outcome)) continue;
      const isNearer = nearestFirst({ ...each, figure: each.figure / SAFE_SHARE }, nearest) < 0;
      if (isNearer && (await this.firstMissed(each.choice, builtIn)) === undefined) nearest = each;
    }
    return nearest;
  }

  *#movesFrom(
    { outcome: parent }: Tried<TunedValue, RatedSelection>,
    allowsLastResort: boolean,
    seen: Set<string>,
  ): Generator<Promise<TunedValue[] | null>> {
    const unlessSeen = (choice: TunedValues | null) =>
      choice === null || seen.has(keyOf(choice)) || !seen.add(keyOf(choice)) ? null : [...choice];
    for (const tunable of this.#tunables.filter((each) => allowsLastResort || !each.isLastResort))
      for (const direction of ['lower', 'raise'] as const)
        if (!this.#isOver() && tunable[direction]?.includes(subjectOf(parent.missed!)))
          yield this.#move(parent, tunable, direction).then(unlessSeen);
  }

  /** Moves each setting back towards the files, as far as leaves a margin. */
  async withMargins(start: TunedValues): Promise<TunedValues> {
    let choice = start;
    for (const tunable of choice.keys())
      if (!tunable.isUnordered && !tunable.isLastResort) choice = await this.#withMargin(choice, tunable);
    return choice;
  }

  /** The value nearest to the files that has a margin, or else the middle one of those that pass. */
  async #withMargin(choice: TunedValues, tunable: Tunable): Promise<TunedValues> {
    const direction = choice.get(tunable)! < Math.max(...tunable.current) ? 'lower' : 'raise';
    const passing: number[] = [];
    let reason = await this.firstMissed(without(choice, tunable));
    if (reason === undefined) return without(choice, tunable);
    for (const value of valuesBeyond(tunable, tunable.current, direction)) {
      const moved = withValue(choice, tunable, value);
      const missed = await this.firstMissed(moved);
      if (missed !== undefined && passing.length > 0) break;
      reason = missed ?? reason;
      if (missed !== undefined) continue;
      passing.push(value);
      const hasMargin =
        limitOfCheck(reason) > 0
          ? (await this.firstMissed(moved, [reason], SAFE_SHARE)) === undefined
          : tunable.step === undefined || Math.max(value / passing[0]!, passing[0]! / value) >= SAFE_FACTOR;
      if (hasMargin) return moved;
      if (passing.length === 3) break;
    }
    return passing.length === 0 ? choice : withValue(choice, tunable, passing[passing.length >> 1]!);
  }
}

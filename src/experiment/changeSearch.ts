/**
 * The search for changes that help: repairs, remedies for operations, the settings of a goal, and the fixes of an
 * incident. It tries candidates on a few runs, continues from the best, and reduces a set of changes that reaches the
 * goal to those that it needs. Only that set is confirmed, which takes more runs.
 */

type Awaitable<Value> = Value | Promise<Value>;

export interface Tried<Change, Outcome> {
  readonly changes: readonly Change[];
  readonly outcome: Outcome;
}

export interface ChangeSearch<Change, Outcome> {
  /** Whole sets of changes to try after `from`, the likeliest first. They are taken one at a time; null is skipped. */
  candidates(from: Tried<Change, Outcome>): Iterable<Awaitable<readonly Change[] | null>>;
  /** Null if the changes cannot be simulated, or are of no use. */
  judge(changes: readonly Change[], from: Tried<Change, Outcome>): Awaitable<Outcome | null>;
  /** Negative if `a` is better. Equal candidates keep their order. */
  compare?(a: Tried<Change, Outcome>, b: Tried<Change, Outcome>): number;
  /** Without it, all candidates are tried and ranked. */
  isGoal?(outcome: Outcome): boolean;
  /** Judges on further runs. If it rejects a set of changes, the search goes on. */
  confirm?(changes: readonly Change[]): Awaitable<boolean>;
  /** How many sets of changes the search continues from, the start included. Default: 1. */
  readonly maxExpansions?: number;
  /** Continues from the first candidate that is better, without trying the others. */
  readonly isGreedy?: boolean;
  /** True once the budget is spent, or the user has interrupted. */
  isOver?(): boolean;
}

export interface SearchedChanges<Change, Outcome> {
  /** The first confirmed set that reaches the goal, without the changes that it does not need. */
  readonly found: Tried<Change, Outcome> | null;
  /** Every candidate with an outcome, the best first. */
  readonly ranked: readonly Tried<Change, Outcome>[];
}

/** Yields each value that may be a promise, and gets its result back. So one algorithm serves both kinds of caller. */
type ResumableSearch<Result> = Generator<unknown, Result, unknown>;

function* resolved<Value>(value: Awaitable<Value>): ResumableSearch<Value> {
  return (yield value) as Value;
}

async function runAsync<Result>(steps: ResumableSearch<Result>): Promise<Result> {
  let step = steps.next();
  while (!step.done) step = steps.next(await step.value);
  return step.value;
}

function runSync<Result>(steps: ResumableSearch<Result>): Result {
  let step = steps.next();
  while (!step.done) {
    if (step.value instanceof Promise) throw new Error('a synchronous search got a promise');
    step = steps.next(step.value);
  }
  return step.value;
}

/** The fewest of the changes that reach the goal, or all of them if only those are confirmed. */
function* confirming<Change, Outcome>(
  search: ChangeSearch<Change, Outcome>,
  whole: Tried<Change, Outcome>,
): ResumableSearch<Tried<Change, Outcome> | null> {
  let fewest = whole;
  for (const change of whole.changes.toReversed()) {
    const changes = fewest.changes.filter((each) => each !== change);
    const outcome = changes.length === 0 ? null : yield* resolved(search.judge(changes, whole));
    if (outcome !== null && search.isGoal!(outcome)) fewest = { changes, outcome };
  }
  for (const each of new Set([fewest, whole]))
    if (yield* resolved(search.confirm?.(each.changes) ?? true)) return each;
  return null;
}

function* searching<Change, Outcome>(
  search: ChangeSearch<Change, Outcome>,
  start: Tried<Change, Outcome>,
): ResumableSearch<SearchedChanges<Change, Outcome>> {
  const { compare = () => 0, maxExpansions = 1, isGreedy = false } = search;
  const tried: Tried<Change, Outcome>[] = [];
  const open = [start];
  const resultOf = (found: Tried<Change, Outcome> | null) => ({ found, ranked: tried.toSorted(compare) });
  for (let count = 0; count < maxExpansions && open.length > 0; count++) {
    const from = open.sort(compare).shift()!;
    for (const candidate of search.candidates(from)) {
      const changes = yield* resolved(candidate);
      if (search.isOver?.()) return resultOf(null);
      const outcome = changes === null ? null : yield* resolved(search.judge(changes, from));
      if (changes === null || outcome === null) continue;
      const next = { changes, outcome };
      if (isGreedy && compare(next, from) >= 0) continue;
      tried.push(next);
      const found = search.isGoal?.(outcome) ? yield* confirming(search, next) : null;
      if (found !== null) return resultOf(found);
      open.push(next);
      if (isGreedy) break;
    }
  }
  return resultOf(null);
}

/** `start` has the outcome without any candidate. */
export const searchChanges = <Change, Outcome>(
  search: ChangeSearch<Change, Outcome>,
  start: Tried<Change, Outcome>,
): Promise<SearchedChanges<Change, Outcome>> => runAsync(searching(search, start));

/** For a search whose functions return no promise. */
export const searchChangesSync = <Change, Outcome>(
  search: ChangeSearch<Change, Outcome>,
  start: Tried<Change, Outcome>,
): SearchedChanges<Change, Outcome> => runSync(searching(search, start));

/** Drops each change without which the rest is still enough, by default the last first. */
export async function minimizeChanges<Change>(
  changes: readonly Change[],
  isEnough: (rest: readonly Change[]) => Awaitable<boolean>,
  order: Iterable<Change> = changes.toReversed(),
): Promise<readonly Change[]> {
  let kept = changes;
  for (const change of order) {
    const rest = kept.filter((each) => each !== change);
    if (await isEnough(rest)) kept = rest;
  }
  return kept;
}

/**
 * The search behind every repair. It selects repairs on a few failing runs, and confirms them with the outages of
 * `check` and the whole test. What fails there joins those runs: it pulls in another repair, or rejects its cause.
 */

import { searchChanges } from '../../experiment/changeSearch.ts';
import { isStartError } from '../../lint/findingOutcome.ts';
import type { RepairCandidate } from '../../lint/repairs/repair.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import type { RecordedSearch } from '../../verdict/search/recordedSearch.ts';
import type { TestRun } from '../../verdict/search/replayRun.ts';
import { titleOf } from '../../verdict/search/searchPlan.ts';
import type { Defect } from '../defects/defect.ts';
import type { Revision } from '../remedies/revision.ts';
import { RepairSelector, type SelectedRepairs, type WithheldRepair, without } from '../remedies/selection.ts';
import { additionsFor } from './additions.ts';
import { findingRegression, outageRegression, type RevisionSymptom, testRegression } from './regressions.ts';
import { startErrorsOf } from './startErrors.ts';
import { failedChecksOf, type Trials } from './trials.ts';

export interface RepairGoal {
  /** `failures` are the failed checks and the errors. `findings` are those of any severity. */
  readonly repairs: 'start-errors' | 'failures' | 'findings' | SelectedRepairs;
  readonly allowsUnsafe: boolean;
  /** The search for further repairs ends once this share of the budget is spent. Confirmations go on. */
  readonly budgetShare: number;
}

export interface FoundRepairs {
  readonly revision: Revision;
  readonly withheld: readonly WithheldRepair[];
}

/** A symptom that takes only a few runs to look for. Without `run`, it is an outage that no longer ends. */
interface QuickSymptom extends RevisionSymptom {
  readonly run?: TestRun & { readonly check: string };
}

/** A check is given up once this many of its runs have failed with repairs that seemed to work. */
const MAX_PROBES_PER_CHECK = 5;
const REPEATS = 20;

const isError = ({ severity }: LintFinding): boolean => severity === 'error';

class RepairSearch {
  readonly #selector: RepairSelector;
  readonly #trials: Trials;
  readonly #goal: RepairGoal;
  /** Files that do not start hide their other defects, so the comparison begins after the repairs of the start. */
  readonly #start: SelectedRepairs;
  readonly #reference: Revision;
  /** The checks that may go on failing. */
  readonly #accepted = new Set<string>();
  #probes: readonly QuickSymptom[] = [];

  constructor(selector: RepairSelector, start: SelectedRepairs, goal: RepairGoal, trials: Trials) {
    this.#selector = selector;
    this.#trials = trials;
    this.#goal = goal;
    this.#start = start;
    this.#reference = selector.revisionOf(start);
  }

  get #canSearch(): boolean {
    return this.#trials.canSearch(this.#goal.budgetShare);
  }

  #probeOf(run: NonNullable<QuickSymptom['run']>, text: string): QuickSymptom {
    const isIn = async (revision: Revision) =>
      (await this.#trials.failedChecks(revision, run))?.includes(run.check) ?? revision.prepared() === null;
    return { run, text, isIn };
  }

  /** Takes only the first failing run, so that a whole test and one that stopped there lead to the same repairs. */
  #probesOf({ plan, summary }: RecordedSearch): QuickSymptom[] {
    const probes = summary.findings.flatMap(({ check, verdict, counterexample }) =>
      verdict === 'falsified' && !this.#accepted.has(check.name)
        ? this.#probeOf(
            { plan, index: counterexample?.index ?? 0, check: check.name },
            `"${titleOf(check)}" would fail`,
          )
        : [],
    );
    const first = Math.min(...probes.map(({ run }) => run!.index));
    return probes.filter(({ run }) => run!.index === first);
  }

  /** Ends early once `limit` probes have failed. */
  async #failing(
    revision: Revision,
    limit = Number.POSITIVE_INFINITY,
    probes = this.#probes,
  ): Promise<QuickSymptom[]> {
    const failing: QuickSymptom[] = [];
    for (const probe of probes)
      if (failing.length < limit && (await probe.isIn(revision))) failing.push(probe);
    return failing;
  }

  /** A trade-off that clears one built-in check of a run, while another still fails, only hides a symptom. */
  async #hidesSymptom(before: Revision, after: Revision): Promise<boolean> {
    for (const { run, isIn } of this.#probes) {
      if (!run?.plan.questions.includes(run.check) || !(await isIn(before)) || (await isIn(after))) continue;
      const failed = await this.#trials.failedChecks(after, run);
      if (failed?.some((name) => run.plan.questions.includes(name))) return true;
    }
    return false;
  }

  /** Adds repairs for as long as fewer probes fail with them. */
  async #grow(start: SelectedRepairs): Promise<SelectedRepairs> {
    const selector = this.#selector;
    const failing = await this.#failing(selector.revisionOf(start));
    if (failing.length === 0 || !this.#canSearch) return start;
    const runs = failing.flatMap(({ run }) => run ?? []);
    const isPlan = this.#goal.repairs === 'failures';
    const broken = runs.find(({ plan, check }) => plan.questions.includes(check));
    const defects = isPlan && broken ? await this.#trials.defectsOf(selector.revisionOf(start), broken) : [];
    const isRejected = ({ repairs = [] }: Defect): boolean =>
      repairs.some(({ key }) => selector.withheld.has(key));
    const additions = additionsFor(selector, this.#reference, {
      defects: defects.some(isRejected) ? [] : defects,
      triesEachPlain: runs.length < failing.length,
      triesTradeOffs: isPlan && runs.length > 0,
      mayWeakenSafety: broken === undefined,
    });
    const { ranked } = await searchChanges<RepairCandidate, number>(
      {
        candidates: ({ changes, outcome }) =>
          outcome === 0 ? [] : additions.map((each) => [...changes, ...each]),
        judge: async (changes, from) => {
          const [before, after] = [selector.revisionOf(from.changes), selector.revisionOf(changes)];
          const { length } = await this.#failing(after, from.outcome);
          const hasTradeOff = changes.slice(from.changes.length).some(({ isTradeOff }) => isTradeOff);
          return length < from.outcome && hasTradeOff && (await this.#hidesSymptom(before, after))
            ? null
            : length;
        },
        compare: (a, b) => a.outcome - b.outcome,
        isGreedy: true,
        maxExpansions: failing.length,
        isOver: () => !this.#canSearch,
      },
      { changes: start, outcome: failing.length },
    );
    return ranked[0]?.changes ?? start;
  }

  /** The repairs of the goal, and the fewest others with which as many probes pass as possible. */
  async #select(): Promise<SelectedRepairs> {
    const selector = this.#selector;
    const { repairs } = this.#goal;
    const complete = (selection: SelectedRepairs) =>
      selector.withRepairsOf(selection, repairs === 'findings' ? () => true : isError);
    const asked = complete([...this.#start, ...(typeof repairs === 'string' ? [] : repairs)]);
    const wanted = repairs === 'failures' ? selector.withRevertsFor(asked, isError) : asked;
    const grown = complete(await this.#grow(wanted));
    const full = selector.revisionOf(grown);
    const failing = await this.#failing(full);
    const passing = this.#probes.filter((each) => !failing.includes(each));
    // An error is not repaired while its rule still warns about another node.
    const rules = this.#reference.findings().flatMap((each) => (isError(each) ? each.rule : []));
    const errorsOf = (revision: Revision) =>
      revision
        .findings()
        .filter((each) => isError(each) || (each.severity === 'warning' && rules.includes(each.rule)))
        .map(({ rule, severity, fault }) => `${rule.id} ${severity} ${fault?.group?.master.node.name}`);
    const keysOf = (revision: Revision) => revision.repairs.map(({ candidate }) => candidate.key);
    const kept = repairs === 'failures' ? [] : keysOf(selector.revisionOf(wanted));
    const minimal = await selector.minimize(
      grown,
      async (each) =>
        kept.every((key) => keysOf(each).includes(key) || !keysOf(full).includes(key)) &&
        (each.prepared() !== null || full.prepared() === null) &&
        (await this.#failing(each, 1, passing)).length === 0 &&
        errorsOf(each).every((error) => errorsOf(full).includes(error)),
    );
    return repairs === 'findings' ? selector.apply(complete(minimal)).effective : minimal;
  }

  /** Rejects the repair without which the symptom is gone, or else the first with which it appears. */
  async #reject(selection: SelectedRepairs, { text, isIn }: RevisionSymptom): Promise<boolean> {
    const selector = this.#selector;
    const suspects = this.#start.reduce(without, selection);
    const shows = (each: SelectedRepairs) => isIn(selector.revisionOf([...this.#start, ...each]));
    const findCause = async () => {
      const tradeOffs = suspects.filter(({ isTradeOff }) => isTradeOff);
      for (const each of new Set([...suspects, ...tradeOffs].reverse()))
        if (this.#trials.hasBudget() && !(await shows(without(suspects, each)))) return each;
      for (const [index, each] of suspects.entries())
        if (this.#trials.hasBudget() && (await shows(suspects.slice(0, index + 1)))) return each;
      return suspects.at(-1);
    };
    const cause = await findCause();
    if (cause !== undefined) selector.withhold(selection, cause, text);
    return cause !== undefined;
  }

  /** Whether the check had passed. A step that does not repair failures must not reveal any either. */
  async #isRegression({ isIn }: QuickSymptom, check: string): Promise<boolean> {
    if (await isIn(this.#reference)) return false;
    const first = await this.#trials.test(this.#reference, true);
    if (first !== null && failedChecksOf(first).includes(check)) return false;
    const before = await this.#trials.test(this.#reference);
    return (
      before !== null &&
      !failedChecksOf(before).includes(check) &&
      (this.#goal.repairs !== 'failures' || before.summary.exercised.includes(check))
    );
  }

  /** A change of timing can make a run pass by chance. Returns the same fault with another seed, if that still fails. */
  async #findRecurrence(revision: Revision): Promise<QuickSymptom | null> {
    const probes = this.#probes.filter(({ run }) => run?.plan.questions.includes(run.check));
    for (let repeat = 1; repeat <= REPEATS && probes.length > 0; repeat++) {
      const { run, text } = probes[repeat % probes.length]!;
      if (run!.plan.space.kind !== 'single') break;
      const probe = this.#probeOf({ ...run!, repetition: (run!.repetition ?? 0) + repeat }, text);
      if (await probe.isIn(revision)) return probe;
    }
    return null;
  }

  /** What still fails in the revision, looking at the cheapest evidence first. */
  async #findProbes(revision: Revision, selection: SelectedRepairs): Promise<QuickSymptom[]> {
    const mayBeChance = this.#goal.repairs === 'failures' && selection.some(({ isTradeOff }) => isTradeOff);
    const selector = this.#selector;
    // Files that did not start recovered from nothing, so no outage speaks against the repair of an error.
    const before =
      selector.base.prepared() === null
        ? selector.revisionOf(selector.withRepairsOf(this.#start, isError))
        : selector.base;
    const probe =
      (mayBeChance ? await this.#findRecurrence(revision) : null) ??
      (await outageRegression(before, revision, this.#trials));
    if (probe !== null) return [probe];
    return this.#probesOf((await this.#trials.test(revision, this.#accepted.size === 0))!);
  }

  /** No repair helps against the probe. Returns it if it is a regression, and otherwise lets its check fail. */
  async #giveUp(probe: QuickSymptom): Promise<RevisionSymptom | 'retry'> {
    const check = probe.run?.check;
    this.#probes = this.#probes.filter(({ run }) => run?.check !== check);
    if (check === undefined || (await this.#isRegression(probe, check))) return probe;
    this.#accepted.add(check);
    return 'retry';
  }

  /** A symptom is a regression that no other repair removes. After `retry`, the probes have changed. */
  async #confirm(
    revision: Revision,
    selection: SelectedRepairs,
  ): Promise<RevisionSymptom | 'retry' | 'confirmed'> {
    if (revision.prepared() === null) return 'confirmed';
    const [unrepaired] = await this.#failing(revision, 1);
    if (unrepaired !== undefined) return this.#giveUp(unrepaired);
    const found = await this.#findProbes(revision, selection);
    const recurring = found.find(
      ({ run }) =>
        this.#probes.filter((each) => each.run?.check === run?.check).length >= MAX_PROBES_PER_CHECK,
    );
    this.#probes = [...found, ...this.#probes];
    if (found.length > 0) return recurring === undefined ? 'retry' : this.#giveUp(recurring);
    const { base } = this.#selector;
    return (revision === base ? null : await testRegression(base, revision, this.#trials)) ?? 'confirmed';
  }

  async run(): Promise<Revision> {
    const [selector, trials, reference] = [this.#selector, this.#trials, this.#reference];
    const isPlan = this.#goal.repairs === 'failures';
    if (!isPlan && (await this.#select()).length === 0) return reference;
    const before = await trials.test(reference, isPlan);
    if (before !== null && isPlan) this.#probes = this.#probesOf(before);
    else for (const check of before === null ? [] : failedChecksOf(before)) this.#accepted.add(check);
    while (trials.hasBudget()) {
      const selection = await this.#select();
      const revision = selector.revisionOf(selection);
      const outcome = findingRegression(reference, revision) ?? (await this.#confirm(revision, selection));
      if (outcome === 'confirmed') return revision;
      if (outcome !== 'retry' && !(await this.#reject(selection, outcome))) return reference;
    }
    this.#probes = [];
    const untested = await this.#select();
    for (const each of this.#start.reduce(without, untested).toReversed())
      selector.withhold(untested, each, 'the limit of runs was reached before it was tested');
    return reference;
  }
}

/** The fewest repairs that remove the start errors which can be removed. */
function startRepairsOf(selector: RepairSelector): Promise<SelectedRepairs> {
  const hasErrors = startErrorsOf(selector.base).length > 0;
  const all = hasErrors ? selector.withRepairsOf([], isStartError) : [];
  const starts = startErrorsOf(selector.revisionOf(all)).length === 0;
  // A wrong address of the master is worth new addresses only if the result can then be tested.
  const countOf = (revision: Revision) =>
    startErrorsOf(revision)
      .filter(({ rule }) => starts || rule.id !== 'master-not-found')
      .reduce((sum, { repeats }) => sum + 1 + repeats.length, 0);
  return selector.minimize(all, async (each) => countOf(each) <= countOf(selector.revisionOf(all)));
}

export async function findRepairs(base: Revision, goal: RepairGoal, trials: Trials): Promise<FoundRepairs> {
  const selector = new RepairSelector(base, goal.allowsUnsafe);
  const start = await startRepairsOf(selector);
  const revision =
    goal.repairs === 'start-errors'
      ? selector.revisionOf(start)
      : await new RepairSearch(selector, start, goal, trials).run();
  return { revision, withheld: [...selector.withheld.values()] };
}

/** What `test` advises and `check --fix` writes first. It leaves runs for the repairs of warnings. */
export const findPlan = (base: Revision, trials: Trials): Promise<FoundRepairs> =>
  findRepairs(base, { repairs: 'failures', allowsUnsafe: true, budgetShare: 0.5 }, trials);

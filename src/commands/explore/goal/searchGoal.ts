/**
 * Finds settings that meet all thresholds. As in the search for repairs, they are chosen on a few failing runs and
 * confirmed with a whole test, whose failures join those runs. That search also repairs what no tuning can.
 */

import { isDeepStrictEqual } from 'node:util';
import { deploymentSource, Revision } from '../../../diagnosis/remedies/revision.ts';
import { findPlan } from '../../../diagnosis/repair/findRepairs.ts';
import { newFindingsOf } from '../../../diagnosis/repair/repairCosts.ts';
import { failedChecksOf, Trials } from '../../../diagnosis/repair/trials.ts';
import type { Change } from '../../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { hasUnknownRoles } from '../../../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { withChanges } from '../../../library/defineCluster.ts';
import { contextOfDeployment } from '../../../lint/repairs/repair.ts';
import type { LintFinding } from '../../../lint/runRules.ts';
import { InterruptedError } from '../../../util/environmentError.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { EVIDENCE, gatherEvidence } from '../../../verdict/evidence.ts';
import { type Check, checksOf, type SearchPlan } from '../../../verdict/search/searchPlan.ts';
import type { SplitVote } from '../../../verdict/search/splitVote.ts';
import { type DeploymentTest, type TestSetup, testDeployment } from '../../../verdict/testDeployment.ts';
import { isBesideQuestion, isInFiles } from '../shared/studyFailures.ts';
import { lastResortsIn } from './chooseSettings.ts';
import { failsBeyondSplitVotes, narrowThresholdsOf, repetitionsAfter } from './nearThresholds.ts';
import { changesOf, limitOfCheck, Probes, type TunedValues } from './probes.ts';
import { SettingChooser } from './settingChooser.ts';
import { tunablesOf } from './tunables.ts';

export interface GoalHost {
  readonly seed: number;
  readonly setupOf: (seed: number) => TestSetup;
  /** True after the time limit or an interruption. */
  readonly isOver: () => boolean;
  /** Called with the best settings so far, before their whole test. */
  readonly onCandidate: (changes: readonly Change[]) => void;
}

interface Tuning {
  readonly changes: readonly Change[];
  readonly prepared: PreparedRun;
  /** The whole test with the changes. */
  readonly after: DeploymentTest;
  /** Empty if the changes meet the goal, or if the search has ended without an answer. */
  readonly conflict: readonly Check[];
  readonly hasLastResort: boolean;
}

export interface GoalResult extends Tuning {
  readonly before: DeploymentTest;
  /** The deployment with the repairs, to which `changes` apply. */
  readonly repaired: Revision;
  readonly knownFailures: readonly KnownFailure[];
  /** The codes of the known failures that runs show without the edits too. */
  readonly earlierCodes: readonly string[];
  /** What `check` reports only after the edits. */
  readonly newFindings: readonly LintFinding[];
  /** The cost of a split vote with the result, if that meets the goal. */
  readonly splitVote: SplitVote | null;
  readonly runs: number;
}

const MAX_CONFIRMATIONS = 8;
/** More than the seeds that one test uses. */
const SEED_DISTANCE = 1000;

const hasFailed = (test: DeploymentTest): boolean => failedChecksOf(test).length > 0;

/** Ctrl-C must not lose what the search has found. */
const unlessInterrupted = <Result>(work: Promise<Result>, fallback: Result): Promise<Result> =>
  work.catch((error) => (error instanceof InterruptedError ? fallback : Promise.reject(error)));

class GoalSearch {
  readonly #host: GoalHost;
  readonly #counters: { readonly runs: number }[] = [];
  #tests = 0;

  constructor(host: GoalHost) {
    this.#host = host;
  }

  get runs(): number {
    return this.#counters.reduce((sum, { runs }) => sum + runs, 0);
  }

  /** The repairs that `test` advises with only the thresholds among `checks`. */
  async repair(written: Revision, setup: TestSetup, checks: readonly Check[]): Promise<Revision> {
    const requirements = checks.flatMap(({ requirement }) => requirement ?? []);
    const planOf = (prepared: PreparedRun) => ({ ...setup.planOf(prepared), requirements });
    const trials = new Trials({ ...setup, planOf }, written);
    this.#counters.push(trials);
    return (await findPlan(written, trials)).revision;
  }

  /** Each call has new seeds. */
  async test(
    prepared: PreparedRun,
    stopsAtFirstFailure = false,
    narrow = (plan: SearchPlan) => plan,
  ): Promise<DeploymentTest> {
    const setup = this.#host.setupOf(this.#host.seed + SEED_DISTANCE * this.#tests++);
    const plan = narrow(await interruptibly(() => setup.planOf(prepared)));
    const test = await testDeployment(prepared, setup, { plan, stopsAtFirstFailure });
    this.#counters.push(test.summary);
    return test;
  }

  async #confirm(prepared: PreparedRun): Promise<DeploymentTest> {
    const whole = await this.test(prepared, true);
    if (hasFailed(whole)) return whole;
    const { count, narrow } = repetitionsAfter(whole);
    for (let done = 0; done < count; done++) {
      const test = await this.test(prepared, true, narrow);
      if (failsBeyondSplitVotes(test)) return test;
    }
    return whole;
  }

  async tune(base: PreparedRun, before: DeploymentTest): Promise<Tuning> {
    const { setupOf, isOver, onCandidate } = this.#host;
    const probes = new Probes(base, setupOf);
    this.#counters.push(probes);
    const chooser = new SettingChooser(probes, tunablesOf(base.scenario), isOver);
    /** With `before` as its test, a result is unconfirmed. */
    const resultOf = (choice: TunedValues, after = before, conflict: readonly Check[] = []): Tuning => ({
      changes: changesOf(choice),
      prepared: probes.prepare(choice)!,
      after,
      conflict,
      hasLastResort: lastResortsIn({ choice }) > 0,
    });
    const tested = async (choice: TunedValues, test: (prepared: PreparedRun) => Promise<DeploymentTest>) => {
      onCandidate(changesOf(choice));
      return unlessInterrupted(test(probes.prepare(choice)!), before);
    };
    let latest = resultOf(new Map());
    if (hasFailed(before) && hasUnknownRoles(base.scenario.deployment)) return latest;
    /** A result that meets the goal, while the search goes on for one with a margin. */
    let narrow: Tuning | undefined;
    for (let count = 0; count < MAX_CONFIRMATIONS && !isOver(); count++) {
      probes.learnFrom(latest.after, latest === narrow ? narrowThresholdsOf(latest.after) : []);
      const builtIn = probes.checks.filter(({ requirement }) => requirement === null);
      const defect = await chooser.missedAmong(builtIn);
      if (defect !== undefined) return narrow ?? resultOf(new Map(), before, [defect]);
      const { choice, missed } = await chooser.choose(probes.checks);
      if (isOver()) return narrow ?? (choice.size === 0 ? latest : resultOf(choice));
      if (missed === undefined) {
        const final = await chooser.withShorterTie(choice, probes.checks);
        if (narrow && isDeepStrictEqual(changesOf(final), narrow.changes)) return narrow;
        latest = resultOf(final, await tested(final, (each) => this.#confirm(each)));
        if (hasFailed(latest.after)) continue;
        if (narrow || choice.size === 0 || narrowThresholdsOf(latest.after).length === 0) return latest;
        narrow = latest;
        continue;
      }
      if (narrow) return narrow;
      const thresholds = probes.checks.filter(({ requirement }) => requirement !== null);
      const nearest = await chooser.nearest(builtIn, thresholds);
      const after =
        nearest.size === 0 || isOver() ? before : await tested(nearest, (each) => this.test(each));
      // The probes have missed a run in which the first threshold fails, so it may yet be met.
      const first = thresholds[0]!;
      const isSurprise =
        after !== before &&
        failedChecksOf(after).includes(first.name) &&
        (await probes.measure(nearest, first)) <= limitOfCheck(first);
      latest = resultOf(nearest, after);
      if (isSurprise && count < MAX_CONFIRMATIONS - 1) continue;
      let conflict = thresholds;
      for (const check of conflict.toSorted((a, b) => Number(a === missed) - Number(b === missed))) {
        const others = conflict.filter((each) => each !== check);
        if ((await chooser.missedAmong([...builtIn, ...others])) !== undefined) conflict = others;
      }
      return { ...latest, conflict };
    }
    return narrow ?? latest;
  }
}

function revisionOf(base: PreparedRun): Revision {
  const source = deploymentSource(base.path, base.reading ?? {});
  const context = unlessInputError(source.loadContext);
  return new Revision(
    { ...source, edits: 'memory', ...(context === null && { lint: () => [] }) },
    context ?? contextOfDeployment(base.scenario.deployment),
    { loaded: () => base },
  );
}

/** Lets `check` see settings that no file has. */
const revisionWith = ({ source, context, files }: Revision, { scenario }: PreparedRun): Revision =>
  new Revision(source, contextOfDeployment(scenario.deployment, context), { files });

export const isMet = ({ after, conflict }: Tuning): boolean => conflict.length === 0 && !hasFailed(after);

/** `client` selects the library, if the user has named one. */
export async function searchGoal(
  base: PreparedRun,
  client: readonly Change[],
  host: GoalHost,
): Promise<GoalResult> {
  const search = new GoalSearch(host);
  const setup = host.setupOf(host.seed);
  const tuneWith = async (prepared: PreparedRun, changes: readonly Change[]) => {
    const start = changes.length === 0 ? prepared : withChanges(prepared, changes);
    const before = await search.test(start);
    const tuning = await search.tune(start, before);
    const all = [
      ...changes.filter(({ name }) => tuning.changes.every((each) => each.name !== name)),
      ...tuning.changes,
    ];
    return { ...tuning, before, changes: all };
  };
  const written = revisionOf(base);
  let repaired = written;
  let tuning = await tuneWith(base, client);
  const { before } = tuning;
  const hasDefect = before.summary.findings.some(
    ({ check, verdict }) => verdict === 'falsified' && check.requirement === null,
  );
  if (!isMet(tuning) && hasDefect && !hasUnknownRoles(base.scenario.deployment) && !host.isOver()) {
    repaired = await search.repair(written, setup, []);
    if (repaired.repairs.length > 0) tuning = await tuneWith(repaired.prepared()!, client);
  }
  // A defect can pass the built-in checks, and still break a threshold, or leave only a last resort to meet it.
  const isRepairable = () =>
    repaired.findings().some(({ severity, repairs }) => severity !== 'note' && repairs.length > 0);
  const open = isMet(tuning) && tuning.hasLastResort ? checksOf(before.plan) : tuning.conflict;
  if (open.some(({ requirement }) => requirement !== null) && !host.isOver() && isRepairable()) {
    const further = await search.repair(written, setup, open);
    const retuned = further.repairs.length > 0 && (await tuneWith(further.prepared()!, client));
    if (retuned && isMet(retuned) && !(isMet(tuning) && retuned.hasLastResort))
      [repaired, tuning] = [further, retuned];
  }
  // Known failures come from the files, which lack the repairs that were made in memory.
  const reports = (revision: Revision, id: string) => revision.findings().some(({ rule }) => rule.id === id);
  const isRepaired = ({ source, code }: KnownFailure) =>
    source === 'check' && repaired !== written && reports(written, code) && !reports(repaired, code);
  const resultOf = (
    final: Tuning,
    knownFailures: readonly KnownFailure[],
    splitVote: SplitVote | null = null,
  ) => ({
    ...final,
    before,
    repaired,
    splitVote,
    earlierCodes: [],
    knownFailures: knownFailures.filter((each) => !isRepaired(each)),
    newFindings: newFindingsOf(revisionWith(written, base), revisionWith(repaired, final.prepared)),
    runs: search.runs,
  });
  if (!isMet(tuning) || setup.stop.aborted)
    return resultOf(
      tuning,
      gatherEvidence('test', { prepared: tuning.prepared }, [EVIDENCE.refutingInput, EVIDENCE.unreadFiles]),
    );
  async function withOwnLibrary(): Promise<GoalResult> {
    const { ownLibraries, knownFailures, splitVote } = await tuning.after.judge(repaired.files);
    const library = ownLibraries.find(({ failure }) => failure !== null)?.application;
    const withLibrary =
      library &&
      (await tuneWith(repaired.prepared()!, [...tuning.changes, { name: 'client', value: library.text }]));
    if (!withLibrary || !isMet(withLibrary)) return resultOf(tuning, knownFailures, splitVote);
    const ofOtherLibraries = knownFailures.filter(({ source }) => source === 'library').slice(1);
    const own = await withLibrary.after.judge(repaired.files);
    return resultOf(withLibrary, [...ofOtherLibraries, ...own.knownFailures], own.splitVote);
  }
  async function withEarlierCodes(result: GoalResult): Promise<GoalResult> {
    if (!result.knownFailures.some((each) => isBesideQuestion(each) && !isInFiles(each))) return result;
    const { knownFailures } = result.after === before ? result : await before.judge();
    return { ...result, earlierCodes: knownFailures.map(({ code }) => code) };
  }
  return unlessInterrupted(withOwnLibrary().then(withEarlierCodes), resultOf(tuning, []));
}

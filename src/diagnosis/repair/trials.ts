/** Tries revisions on single runs, outages and the whole test, within one budget of runs. */

import { setImmediate } from 'node:timers/promises';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import {
  type OperationCase,
  type OperationResults,
  runOperations,
} from '../../experiment/runner/operationRuns.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { lazy, memoize } from '../../util/memoize.ts';
import { recoversFrom } from '../../verdict/check/outageRecovery.ts';
import { figureOfCheck } from '../../verdict/search/checkAdvice.ts';
import { maxFailingEventsOf, maxReplayEventsOf } from '../../verdict/search/eventLimits.ts';
import { builtInChecksOf } from '../../verdict/search/judgeRun.ts';
import type { RecordedSearch } from '../../verdict/search/recordedSearch.ts';
import { replayRun, type TestRun, withDeployment } from '../../verdict/search/replayRun.ts';
import { checksOf, type SearchPlan } from '../../verdict/search/searchPlan.ts';
import type { RunOutcome } from '../../verdict/search/tally.ts';
import {
  type DeploymentTest,
  type JudgedTest,
  type TestSetup,
  testDeployment,
} from '../../verdict/testDeployment.ts';
import type { Defect } from '../defects/defect.ts';
import { cureOf } from '../defects/defect.ts';
import { findDefects } from '../defects/findDefects.ts';
import { harmsOf } from '../harms.ts';
import type { Revision } from '../remedies/revision.ts';
import { shortReplay } from '../replay.ts';
import { type ComparedOutage, outageKeyOf } from './comparedOutages.ts';

/** The budget of all repairs together. A large test raises it to `MIN_TESTS` times its own runs. */
export const MAX_REPAIR_RUNS = 1500;
const MIN_TESTS = 5;

export const failedChecksOf = ({ summary }: RecordedSearch): string[] =>
  summary.findings.flatMap(({ check, verdict }) => (verdict === 'falsified' ? check.name : []));

const failedNamesOf = (plan: SearchPlan, verdicts: RunOutcome['verdicts']): string[] =>
  checksOf(plan).flatMap(({ name }, index) => (verdicts[index]!.violation === null ? [] : name));

export class Trials {
  readonly #setup: TestSetup;
  readonly #base: Revision;
  readonly #results = new Map<Revision, DeploymentTest>();
  /** The tests that were stopped at their first failure. */
  readonly #stopped = new Map<Revision, DeploymentTest>();

  #budget: number | null = null;
  #replayedEvents = 0;
  #maxReplayedEvents = Infinity;
  runs = 0;

  /** `result` is the test of the files as written, which does not count against the budget. */
  constructor(setup: TestSetup, base: Revision, result?: DeploymentTest) {
    this.#setup = setup;
    this.#base = base;
    if (result !== undefined) this.remember(base, result);
  }

  remember(revision: Revision, result: DeploymentTest): void {
    this.#results.set(revision, result);
    this.#rememberRuns(revision, result);
    this.#setBudget(result.plan);
  }

  #rememberRuns(revision: Revision, { plan, outcomes }: DeploymentTest): void {
    // A replay takes a percentile as a limit on each run.
    if (plan.requirements.some(({ percentile }) => percentile !== null)) return;
    const deployment = revision.prepared()?.scenario.deployment;
    if (deployment === undefined) return;
    const { known } = this.#replays(deployment)(plan);
    for (const { index, verdicts } of outcomes) known.set(`${index} 0`, failedNamesOf(plan, verdicts));
  }

  /** Whether further repairs may be tried on single runs. */
  canSearch(share: number): boolean {
    return this.hasBudget(share) && this.#replayedEvents < this.#maxReplayedEvents;
  }

  #setBudget(plan: SearchPlan): void {
    this.#maxReplayedEvents = maxReplayEventsOf(plan);
    this.#budget ??= Math.max(MAX_REPAIR_RUNS, MIN_TESTS * this.#setup.optionsOf(plan).runs);
  }

  /** Whether less than this share of the budget is spent. Loading edited files counts as a run. */
  hasBudget(share = 1): boolean {
    const spent = this.runs + this.#base.loads.count;
    return !this.#setup.stop.aborted && spent < share * (this.#budget ?? MAX_REPAIR_RUNS);
  }

  /** Null if the revision cannot be simulated. With `stopsAtFirstFailure`, a failed result is incomplete. */
  async test(revision: Revision, stopsAtFirstFailure = false): Promise<DeploymentTest | null> {
    const [stopped, prepared] = [this.#stopped.get(revision), revision.prepared()];
    const known = this.#results.get(revision) ?? (stopsAtFirstFailure ? stopped : undefined);
    if (known !== undefined || prepared === null) return known ?? null;
    const { planOf, progress } = this.#setup;
    const plan = stopped?.plan ?? planOf(prepared);
    this.#setBudget(plan);
    const options = {
      maxFailingEvents: maxFailingEventsOf(plan),
      stopsAtFirstFailure,
      plan,
      omitsWorstRuns: false,
      progress: (runs: number) => progress(this.runs + runs),
    };
    const result = await testDeployment(prepared, this.#setup, options);
    this.#rememberRuns(revision, result);
    if (revision !== this.#base) this.runs += result.summary.runs;
    if (!stopsAtFirstFailure || failedChecksOf(result).length === 0) this.#results.set(revision, result);
    else this.#stopped.set(revision, result);
    return result;
  }

  /** Null if a check fails, or the revision cannot be simulated. */
  readonly judged = memoize(async (revision: Revision): Promise<JudgedTest | null> => {
    const result = await this.test(revision, true);
    return result === null || failedChecksOf(result).length > 0 ? null : result.judge(revision.files);
  });

  readonly #recoveries = memoize((_: Revision) => new Map<string, boolean | null>());

  readonly #failovers = memoize((_: Revision) => new Map<number, OperationResults['failovers']>());

  #comesBack(revision: Revision, operation: OperationCase, seed: number): boolean | null {
    const known = this.#failovers(revision);
    const options = { cases: [operation], failovers: known.get(seed), acceptsUnhealthy: true };
    const { results, failovers } = runOperations(revision.prepared()!, seed, options);
    if (operation.isAfterFailover) known.set(seed, failovers);
    return results[0]!.runs === 0 ? null : (results[0]!.failure?.isServing ?? true);
  }

  /** Null if the outage cannot be simulated on the revision. */
  async recovers(revision: Revision, outage: ComparedOutage, seed: number): Promise<boolean | null> {
    await setImmediate();
    const deployment = revision.prepared()?.scenario.deployment;
    if (deployment === undefined || this.#setup.stop.aborted) return null;
    const known = this.#recoveries(revision);
    const key = `${outageKeyOf(outage)} ${seed}`;
    if (!known.has(key)) {
      known.set(
        key,
        'fault' in outage
          ? recoversFrom(deployment, outage.fault, seed)
          : this.#comesBack(revision, outage, seed),
      );
      this.#setup.progress(++this.runs);
    }
    return known.get(key)!;
  }

  /** The checks that fail when the run is repeated on the revision. Null if it cannot be repeated there. */
  async failedChecks(revision: Revision, run: TestRun): Promise<string[] | null> {
    await setImmediate();
    const deployment = revision.prepared()?.scenario.deployment;
    if (deployment === undefined) return null;
    const { known, replay } = this.#replays(deployment)(run.plan);
    const key = `${run.index} ${run.repetition ?? 0}`;
    if (!known.has(key)) known.set(key, replay(run));
    return known.get(key)!;
  }

  readonly #replays = memoize((deployment: Deployment) =>
    memoize((plan: SearchPlan) => {
      const checks = {
        ...plan,
        requirements: plan.requirements.map((each) => ({ ...each, percentile: null })),
        evaluateProperties: this.#setup.optionsOf(plan).evaluateProperties,
      };
      const baseOf = lazy(() => {
        if (plan.space.kind === 'clusters') return null;
        const { redis, sentinels } = plan.space.base.scenario.deployment;
        const names = [...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
        const hasAllNodes = [...redis, ...sentinels].every(({ name }) => names.includes(name));
        return hasAllNodes ? withDeployment(plan.space.base, deployment) : null;
      });
      const replay = (run: TestRun): string[] | null => {
        const base = baseOf();
        if (base === null) return null;
        const { verdicts, events } = replayRun(run, base, checks);
        this.#replayedEvents += events;
        this.#setup.progress(++this.runs);
        return failedNamesOf(plan, verdicts);
      };
      return { known: new Map<string, string[] | null>(), replay, baseOf };
    }),
  );

  readonly #defects = memoize((_: Deployment) => new Map<string, readonly Defect[]>());

  /** Those that replays show in the run, if it is repeated on the revision. Runs that fail one check share them. */
  async defectsOf(revision: Revision, run: TestRun & { readonly check: string }): Promise<readonly Defect[]> {
    const deployment = revision.prepared()?.scenario.deployment;
    const base = deployment && this.#replays(deployment)(run.plan).baseOf();
    if (!base) return [];
    const known = this.#defects(deployment);
    if (!known.has(run.check)) {
      const { prepared, seed } = replayRun(run, base, builtInChecksOf(base)).run;
      const missed = checksOf(run.plan).flatMap(
        (each) => (each.name === run.check && figureOfCheck(each)) || [],
      );
      const found = await interruptibly(() => {
        const failed = shortReplay(prepared, seed);
        return findDefects(failed, harmsOf(failed, missed)[0], { revision });
      });
      known.set(run.check, cureOf(found) ? found.defects : []);
    }
    return known.get(run.check)!;
  }
}

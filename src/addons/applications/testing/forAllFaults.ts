/** A property test of application code: fast-check draws the faults, and shrinks those of a failing run. */

import fc from 'fast-check';
import { withHostNamesFreeFor } from '../../../domain/deployment/placement.ts';
import { SITUATION_NAMES, type Situation } from '../../../domain/metrics/situations.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { entryValue } from '../../../domain/scenario/timelineSyntax.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { FAULT_GROUPS, type FaultGroup } from '../../../experiment/arbitraries/faultKinds.ts';
import { failureSiteOf } from '../../../experiment/shrinking/failureSite.ts';
import { LENGTH_SAMPLE, longestFaultsOf } from '../../../experiment/shrinking/faultLengths.ts';
import { SituationCoverage } from '../../../library/coverage.ts';
import { nextRunOf, sampleText, withNextRun } from '../../../library/furtherRuns.ts';
import { notCheckedIn } from '../../../library/notCheckedIn.ts';
import { startedRuns } from '../../../library/startedRuns.ts';
import type { ClusterTarget } from '../../../load/clusterTarget.ts';
import {
  aDuration,
  aString,
  aWholeNumber,
  durationUs,
  listOf,
  type OptionChecks,
  oneOf,
} from '../../../util/parsing/options.ts';
import type { ClusterOptions, TestDuration } from './arguments.ts';
import { readCall, SHARED_OPTIONS } from './arguments.ts';
import {
  ALL_KINDS,
  type ApplicationFaultKind,
  applicationFaults,
  drawableKinds,
} from './faults/applicationFaults.ts';
import { counterexampleError, coveredRunOf, type FailedRun } from './faults/counterexample.ts';
import type { Replay } from './faults/counterexampleError.ts';
import { shrinkFailedRun } from './faults/shrinkFailedRun.ts';
import { ModelGapError } from './runtime/modelGaps.ts';
import { type Body, HOME_HOST, outsideSimulations, runTest } from './withCluster.ts';

export interface FaultOptions extends Pick<ClusterOptions, 'apps' | 'timeLimit' | 'allowUnsimulated'> {
  /** Decides the faults and seeds of all runs. Default: 1. */
  readonly seed?: number;
  /** Default: 50. */
  readonly numRuns?: number;
  /** At least one run must reach each of these before the body ends. Until then, further runs are drawn. */
  readonly mustReach?: readonly Situation[];
  /** No further run is drawn beyond this number. Default: `numRuns` + 200. */
  readonly maxRuns?: number;
  /** The most faults in one run. Default: 3. */
  readonly maxFaults?: number;
  /** Default: crashes, pauses, partitions, hosts down and planned failovers; on Kubernetes also the faults of pods. */
  readonly kinds?: readonly (ApplicationFaultKind | FaultGroup)[];
  /** No fault begins earlier. Default: the start of the body. */
  readonly from?: TestDuration;
  /** No fault begins later. Default: the time that the body takes without faults. */
  readonly until?: TestDuration;
  /** The folder for the failed run. Default: `found`. */
  readonly out?: string;
}

export interface FaultsResult {
  runs: number;
  /** With `mustReach`, the number of runs that reached each situation. */
  readonly reached?: Readonly<Record<Situation, number>>;
  /** What is not checked: parts of the input, and scripts that a run could not simulate. Left out if nothing. */
  readonly knownFailures?: readonly KnownFailure[];
}

const OPTIONS: OptionChecks<FaultOptions> = {
  ...SHARED_OPTIONS,
  numRuns: aWholeNumber(1),
  mustReach: listOf(oneOf('situation', SITUATION_NAMES)),
  maxRuns: aWholeNumber(1),
  maxFaults: aWholeNumber(1),
  kinds: listOf(oneOf('kind of fault', [...ALL_KINDS, ...Object.keys(FAULT_GROUPS)]), false),
  from: aDuration,
  until: aDuration,
  out: aString,
};
const MAX_SHRINK_RUNS = 200;
const MAX_RUN_SEED = 999_999;

async function attempt(prepared: PreparedRun, replay: Replay, body: Body<unknown>) {
  const { run, outcome } = await runTest(prepared, { ...replay, isPartOfSearch: true }, body);
  const failure = (error: unknown): FailedRun => ({ run, error, replay });
  if ('error' in outcome && outcome.error instanceof ModelGapError) throw outcome.error;
  if ('error' in outcome) return { run, failed: failure(outcome.error) };
  return { run, failed: outcome.value === false ? failure(new Error('The body returned false.')) : null };
}

function readOptions(options: FaultOptions, { scenario }: PreparedRun) {
  const { seed = 1, numRuns = 50, maxFaults = 3, kinds, from = 0, until, out = 'found' } = options;
  const fromMs = Math.floor(durationUs(from, 'from') / 1000);
  const untilMs = until === undefined ? null : Math.floor(durationUs(until, 'until') / 1000);
  if (untilMs !== null && untilMs < fromMs) throw new TypeError('The option until is earlier than from.');
  return {
    seed,
    numRuns,
    maxFaults,
    kinds: drawableKinds(scenario.deployment, kinds),
    fromMs,
    untilMs,
    folder: out,
  };
}

async function search(
  prepared: PreparedRun,
  options: FaultOptions,
  body: Body<unknown>,
): Promise<FaultsResult> {
  const { seed, numRuns, untilMs, folder, ...space } = readOptions(options, prepared);
  const { timeLimit, allowUnsimulated, mustReach, maxRuns } = options;
  const shared = {
    ...(timeLimit === undefined ? {} : { timeLimit }),
    ...(allowUnsimulated === undefined ? {} : { allowUnsimulated }),
  };
  const replayOf = (runSeed: number, hosts: readonly string[], timeline: Replay['timeline']): Replay => {
    const apps = hosts.filter((name) => name !== HOME_HOST);
    return { seed: runSeed, ...(apps.length === 0 ? {} : { apps }), timeline, ...shared };
  };

  // A run without faults shows which hosts the body uses, and how long it takes.
  const calm = await attempt(prepared, replayOf(seed, options.apps ?? [], []), body);
  if (calm.failed !== null)
    throw counterexampleError(calm.failed, { seed, failedRun: 0, shrinkRuns: 0, folder });
  const { simulation, connections } = calm.run;
  const apps = [...new Set([...(options.apps ?? []), ...connections.map(({ record }) => record.host)])];
  const timelines = applicationFaults({
    ...space,
    deployment: withHostNamesFreeFor(apps, simulation.cluster.scenario.deployment),
    apps,
    untilMs: untilMs ?? Math.max(space.fromMs, Math.floor(simulation.nowUs / 1000)),
  });

  let smallest: FailedRun | null = null;
  let aborted: { readonly error: unknown } | null = null;
  let shrinkRuns = 0;
  const notChecked = new Map<string, KnownFailure>();
  const coverage = new SituationCoverage(mustReach);
  // Many shrinking steps change a number that the timeline does not depend on.
  const passedByInput = new Map<string, boolean>();
  const passes = async (replay: Replay): Promise<boolean> => {
    const key = JSON.stringify(replay);
    if (passedByInput.has(key)) return passedByInput.get(key)!;
    if (aborted !== null) return true;
    if (smallest !== null && shrinkRuns === MAX_SHRINK_RUNS) return true;
    if (smallest !== null) shrinkRuns++;
    const { run, failed } = await attempt(prepared, replay, body);
    for (const each of notCheckedIn(run.simulation, run.isPartOfSearch)) notChecked.set(each.text, each);
    if (mustReach && smallest === null) coverage.addCase([coveredRunOf(run)]);
    // A smaller run in which something else fails would hide the failure that was found.
    const counts =
      failed !== null && (smallest === null || failureSiteOf(failed.error) === failureSiteOf(smallest.error));
    passedByInput.set(key, !counts);
    if (counts) smallest = failed;
    return !counts;
  };
  const property = fc.asyncProperty(fc.noShrink(fc.nat(MAX_RUN_SEED)), timelines, (runSeed, timeline) =>
    passes(replayOf(runSeed, apps, timeline.map(entryValue))).catch((error: unknown) => {
      // While a failure shrinks, a run that cannot be judged is only no step towards a smaller one.
      if (smallest === null) aborted = { error };
      return smallest !== null;
    }),
  );
  // Unbiased, because fast-check otherwise starts with tiny numbers: short faults at time zero.
  let details = await fc.check(property, { seed, numRuns, unbiased: true });
  while (coverage.unreached.length > 0) {
    const next = nextRunOf(details, maxRuns);
    if (next === null) break;
    details = withNextRun(details, await fc.check(property, { ...next, unbiased: true }));
  }
  if (!details.failed) {
    coverage.assertComplete(sampleText(details));
    return {
      runs: details.numRuns,
      ...(mustReach && { reached: coverage.reached }),
      ...(notChecked.size > 0 && { knownFailures: [...notChecked.values()] }),
    };
  }
  if (smallest === null) throw aborted!.error;
  const { seed: runSeed } = (smallest as FailedRun).replay;
  const site = failureSiteOf((smallest as FailedRun).error);
  const maxLengthsUs = longestFaultsOf(fc.sample(timelines, { ...LENGTH_SAMPLE, seed }));
  const { failed, otherSeeds } = await shrinkFailedRun(
    { prepared, seed: runSeed, apps, timeline: details.counterexample![1], failed: smallest, maxLengthsUs },
    async (otherSeed, timeline) => {
      if (otherSeed === runSeed) shrinkRuns++;
      const replay = replayOf(otherSeed, apps, timeline.map(entryValue));
      const each = await attempt(prepared, replay, body).catch(() => null);
      return each?.failed && failureSiteOf(each.failed.error) === site ? each.failed : null;
    },
  );
  throw counterexampleError(failed, { seed, failedRun: details.numRuns, shrinkRuns, folder, otherSeeds });
}

/**
 * Runs `body` once without faults, then under random ones. A run fails if the body throws or returns false.
 * @throws CounterexampleError with the smallest failing timeline and an explanation.
 */
export function forAllFaults(body: Body<unknown>): Promise<FaultsResult>;
export function forAllFaults(
  targetOrOptions: ClusterTarget | FaultOptions | undefined,
  body: Body<unknown>,
): Promise<FaultsResult>;
export function forAllFaults(
  target: ClusterTarget | undefined,
  options: FaultOptions,
  body: Body<unknown>,
): Promise<FaultsResult>;
export function forAllFaults(...args: unknown[]): Promise<FaultsResult> {
  const started = startedRuns() ?? { openSearches: 0 };
  started.openSearches++;
  return outsideSimulations('forAllFaults', async () => {
    try {
      const { prepared, options, body } = readCall<FaultOptions, Body<unknown>>(
        'forAllFaults',
        args,
        OPTIONS,
      );
      return await search(prepared, options, body);
    } finally {
      started.openSearches--;
    }
  });
}

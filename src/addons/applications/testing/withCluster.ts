/** Runs a test's body against a simulated cluster, in virtual time. */

import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { mustBeAwaited } from '../../../library/awaitedCalls.ts';
import { faultyCommandText } from '../../../library/injectedCommands.ts';
import { notCheckedIn } from '../../../library/notCheckedIn.ts';
import { startedRuns } from '../../../library/startedRuns.ts';
import { warnOfKnownFailures } from '../../../library/warnOfKnownFailures.ts';
import type { ClusterTarget } from '../../../load/clusterTarget.ts';
import { anObject, durationUs, listOf } from '../../../util/parsing/options.ts';
import { ExternalSimulation } from '../external/externalSimulation.ts';
import { type ClusterOptions, readCall, SHARED_OPTIONS } from './arguments.ts';
import { inventedEndpoints } from './connectionSettings.ts';
import { applicationRunOf } from './faults/counterexample.ts';
import { patchDateConstructor } from './patches/clocks.ts';
import { patchFetch } from './patches/fetch.ts';
import { installPatches } from './patches/installPatches.ts';
import { reserveEndpoints } from './patches/reservedEndpoints.ts';
import { simulatedContext } from './runtime/context.ts';
import { failOnModelGaps, isAllowedCommand, ModelGapError } from './runtime/modelGaps.ts';
import { checkNodeInternals } from './runtime/nodeInternals.ts';
import { ApplicationTestRun, type BodyOutcome } from './runtime/testRun.ts';
import { contextOn, createTestCluster, inject, SPARE_HOSTS, type TestCluster } from './testCluster.ts';

export type Body<Value> = (cluster: TestCluster) => Value;

/** The host of the body. */
export const HOME_HOST = 'app';

/** A failure of the body is part of the outcome. Only invalid options are thrown. */
export async function runTest<Value>(
  prepared: PreparedRun,
  { isPartOfSearch = false, ...options }: ClusterOptions & { readonly isPartOfSearch?: boolean },
  body: Body<Value>,
): Promise<{ readonly run: ApplicationTestRun; readonly outcome: BodyOutcome<Awaited<Value>> }> {
  const { seed = 1, apps, timeline = [], timeLimit, allowUnsimulated } = options;
  checkNodeInternals();
  const external = new ExternalSimulation(prepared, seed, {
    hosts: [HOME_HOST, ...(apps ?? [])],
    spareHosts: SPARE_HOSTS,
  });
  const run = new ApplicationTestRun(
    external,
    timeLimit === undefined ? null : durationUs(timeLimit, 'timeLimit'),
  );
  run.isPartOfSearch = isPartOfSearch;
  failOnModelGaps(run, allowUnsimulated ?? []);
  for (const entry of timeline) inject(run, entry, 'timeline', isPartOfSearch);
  const home = contextOn(run, HOME_HOST);
  const invented = inventedEndpoints(run.simulation.cluster, home.host);
  installPatches();
  patchFetch();
  const undo = [reserveEndpoints(run, invented), patchDateConstructor()];
  if (!isPartOfSearch)
    startedRuns()?.ofApplications.push(applicationRunOf(run, { ...options, seed, timeline }));
  const outcome = await run.execute(home, () => body(createTestCluster(run, home)));
  for (const each of undo) each();
  warnOfKnownFailures(notCheckedIn(run.simulation, run.isPartOfSearch));
  if ('error' in outcome && outcome.error instanceof ModelGapError) return { run, outcome };
  const faulty = faultyCommandText(run.simulation, (name) => isAllowedCommand(allowUnsimulated ?? [], name));
  return { run, outcome: faulty === null ? outcome : { error: new ModelGapError(faulty) } };
}

/** To a simulation, another one that its body starts is real work. */
export function outsideSimulations<Value>(name: string, work: () => Promise<Value>): Promise<Value> {
  const run = simulatedContext()?.run;
  return mustBeAwaited(name, run === undefined ? work() : run.outside(work), run?.unusedCalls);
}

/**
 * Runs `body` against a simulated cluster and returns its value. Inside it, sockets lead to the simulated nodes,
 * and all clocks and timers are virtual. Without a target, the cluster has three servers and three Sentinels.
 */
export function withCluster<Value>(body: Body<Value>): Promise<Awaited<Value>>;
export function withCluster<Value>(
  targetOrOptions: ClusterTarget | ClusterOptions | undefined,
  body: Body<Value>,
): Promise<Awaited<Value>>;
export function withCluster<Value>(
  target: ClusterTarget | undefined,
  options: ClusterOptions,
  body: Body<Value>,
): Promise<Awaited<Value>>;
export function withCluster(...args: unknown[]): Promise<unknown> {
  return outsideSimulations('withCluster', async () => {
    const checks = { ...SHARED_OPTIONS, timeline: listOf(anObject) };
    const { prepared, options, body } = readCall<ClusterOptions, Body<unknown>>('withCluster', args, checks);
    const { outcome } = await runTest(prepared, options, body);
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  });
}

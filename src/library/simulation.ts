/** `Simulation` and `simulate` as the library exports them: they take any target, and check their arguments. */

import type { FinalView } from '../domain/runResult/runDocument.ts';
import { ACTION_NAMES } from '../domain/scenario/actionTable.ts';
import type { InjectedEntry } from '../domain/scenario/injectedEntry.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../domain/scenario/scenario.ts';
import type { KnownFailure, Verdict } from '../domain/verdict/verdict.ts';
import { type ClusterTarget, loadTarget } from '../load/clusterTarget.ts';
import { injectEntry } from '../simulation/run/injectEntry.ts';
import { runChecksOf, runVerdictOf } from '../simulation/run/runChecks.ts';
import { type RunResult, simulate as simulatePrepared } from '../simulation/run/simulate.ts';
import { Simulation } from '../simulation/run/simulation.ts';
import { lazy } from '../util/memoize.ts';
import { expecting, oneOf, warnOnce } from '../util/parsing/options.ts';
import { durationText } from '../util/text/durations.ts';
import { knownFailuresOfRun } from '../verdict/evidence.ts';
import { assertCommandsAreSound, watchInjected } from './injectedCommands.ts';
import { timelineValueOf } from './timelineValue.ts';

export interface SimulationResult extends RunResult {
  /** The verdict on this run's expectations and test steps. `WARN` if they hold, but a failure is known. */
  readonly verdict: Verdict | null;
  /** What stands against a PASS. */
  readonly knownFailures: readonly KnownFailure[];
}

export function readRunArguments(
  caller: string,
  target: ClusterTarget,
  seed: number,
  more: readonly never[] = [],
): PreparedRun {
  if (more.length > 0)
    throw new TypeError(`${caller} takes a target and a seed. Give options to prepare(target, options).`);
  expecting('a whole number', Number.isInteger)(seed, `${caller}: the seed`);
  return loadTarget(target, caller);
}

/**
 * Runs a scenario to its end. A deployment or a defined cluster gets the built-in failover test.
 * @throws InputError if the scenario exceeds a limit of docs/reference/limits.md.
 */
export function simulate(target: ClusterTarget, seed: number, ...more: never[]): SimulationResult {
  const prepared = readRunArguments('simulate', target, seed, more);
  const run = simulatePrepared(prepared, seed);
  // Most callers read only the document, and the evidence takes further runs.
  const knownFailures = lazy(() =>
    knownFailuresOfRun('simulate', { prepared, run }, runVerdictOf(runChecksOf(run.document, run.tests), [])),
  );
  return {
    ...run,
    get knownFailures() {
      return knownFailures();
    },
    get verdict() {
      return runVerdictOf(runChecksOf(run.document, run.tests), knownFailures());
    },
  };
}

/** Users know it as `Simulation`. */
export class TargetSimulation extends Simulation {
  constructor(target: ClusterTarget, seed: number, ...more: never[]) {
    super(readRunArguments('Simulation', target, seed, more), seed);
  }

  /**
   * Adds an entry in the notation of scenario files, such as `{ pause: '@master', for: '40s' }`, or of `--fault`. It takes
   * effect as the simulation advances: at its `at`, or else at once, but not before time zero.
   * @throws InputError if the entry is invalid, and RangeError if its time has passed.
   */
  inject(fault: InjectedEntry | string): void {
    const entry = timelineValueOf(this, fault, 'simulation.inject');
    watchInjected(this, injectEntry(this, entry, 'simulation.inject'));
  }

  override runTo(atUs: number = this.endUs): void {
    expecting('a number of microseconds', (value) => !Number.isNaN(Number(value)))(
      atUs,
      'simulation.runTo: the time',
    );
    if (Number.isFinite(atUs)) warnIfAfterEnd(atUs, this.endUs, 'simulation.runTo stops early');
    super.runTo(atUs);
    assertCommandsAreSound(this);
  }

  override add(entry: TimelineEntry): void {
    oneOf('action', ACTION_NAMES)(entry?.verb?.do, 'simulation.add');
    warnIfAfterEnd(entry.atUs, this.endUs, `The action ${entry.verb.do} never happens`);
    super.add(entry);
  }

  override look(node: string): readonly FinalView[] {
    oneOf('node', [...this.cluster.processByName.keys()])(node, 'simulation.look');
    return super.look(node);
  }
}

function warnIfAfterEnd(atUs: number, endUs: number, consequence: string): void {
  if (atUs > endUs)
    warnOnce(
      `${consequence}, because the scenario ends at ${durationText(endUs)}. Give it a longer duration, or use defineCluster().start(), which has no end.`,
    );
}

/**
 * Simulates failures and caches the outcomes, so that a candidate change that only moves a node to another
 * machine can reuse most runs.
 */

import { chunk } from 'es-toolkit';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { LibraryPlan, Scenario } from '../../domain/scenario/scenario.ts';
import type { Workers } from '../../experiment/pool/workers.ts';
import { createMirrorKey } from '../../experiment/runner/mirrorImages.ts';
import type { SampledOutcome } from '../../experiment/runner/nearLimit.ts';
import {
  outcomesDiffer,
  type PlannedRun,
  type SampleSize,
  sampleRuns,
} from '../../experiment/runner/sampleRuns.ts';
import { memoize } from '../../util/memoize.ts';
import { groupBy } from '../../util/sorted.ts';
import { type ComponentFailure, failureInjectionOf, type Topology } from './failures.ts';
import { type FailureTask, serializeScenario, survivalScenarioOf } from './failureTask.ts';
import type { FailureResult } from './survivalRows.ts';
import { behaviorOf } from './survivalRows.ts';
import { isRunSurvived, summarizeOutcomes } from './survivalSummary.ts';
import { analyzeSurvivors } from './survivors.ts';

export interface SurviveOptions {
  readonly seed: number;
  /** Runs per failure. */
  readonly runs: number;
  /** Lets double failures do with fewer runs. */
  readonly isAdaptive?: boolean;
  /** The client library. Default: the generic client. */
  readonly library?: LibraryPlan;
  readonly workers: Workers<FailureTask, SampledOutcome[]>;
  readonly stop: AbortSignal;
  /** Called with the number of newly finished runs. */
  readonly progress: (runs: number) => void;
}

/** A task is short, because Ctrl-C is noticed only between tasks. */
const MAX_RUNS_PER_TASK = 5;

/** Maps a fault injection, as JSON, to its outcomes by seed index. */
type OutcomeCache = Map<string, (SampledOutcome | undefined)[]>;

function groupMirrorImages(
  failures: readonly ComponentFailure[],
  { deployment, network }: Scenario,
): ComponentFailure[][] {
  const keyOf = createMirrorKey(
    deployment,
    network.overrides.flatMap(({ between }) => between.flat()),
  );
  const groups = groupBy(failures, ({ parts, form }) =>
    keyOf(parts.map(({ kind, ends }) => ({ effect: `${kind} ${form}`, nodes: ends.flat() }))),
  );
  return [...groups.values()];
}

const PILOT_SEEDS = 3;

interface SampleGoal {
  /** The most runs that a failure gets. */
  readonly runs: number;
  /** Set if the caller only asks whether each failure is survived, which one fatal run answers. */
  readonly stopsAtFatalRun?: true;
}

/** How many seeds each failure of `survive` gets. */
function createSizeRule(
  deployment: Deployment,
  { stopsAtFatalRun }: SampleGoal,
  isAdaptive: boolean,
): (outcomes: readonly SampledOutcome[], failure: ComponentFailure) => SampleSize {
  const kindOf = (outcome: SampledOutcome) => behaviorOf(summarizeOutcomes([outcome], true, deployment));
  return (outcomes, { parts }) => {
    const isFatal = outcomes.every((outcome) => !isRunSurvived(outcome, deployment));
    if (stopsAtFatalRun && isFatal) return 'pilot';
    // Single failures decide the verdict, and no pilot run rules out that a later seed is fatal.
    if (!isAdaptive || parts.length === 1 || outcomesDiffer(outcomes, kindOf)) return 'full';
    if (isFatal || !outcomes.some(({ isNearLimit }) => isNearLimit)) return 'pilot';
    // A candidate change has few seeds anyway, and one missed failure can decide whether it is suggested.
    return stopsAtFatalRun ? 'full' : 'shared';
  };
}

export class FailureRunner {
  /** What the runs so far have assumed about scripts that they could not simulate. */
  readonly scriptAssumptions = new Set<string>();
  readonly #base: Scenario;
  readonly #options: SurviveOptions;
  readonly #caches = new Map<string, OutcomeCache>();

  constructor(base: Scenario, options: SurviveOptions) {
    this.#base = base;
    this.#options = options;
  }

  async run(
    topology: Topology,
    failures: readonly ComponentFailure[],
    goal: SampleGoal,
  ): Promise<FailureResult[]> {
    const { deployment } = topology;
    const { library, isAdaptive = false } = this.#options;
    const scenario = survivalScenarioOf(topology, this.#base, library);
    const groups = isAdaptive ? groupMirrorImages(failures, scenario) : failures.map((each) => [each]);
    const samples = await sampleRuns(groups, {
      seeds: goal.runs,
      pilotSeeds: goal.stopsAtFatalRun ? 1 : PILOT_SEEDS,
      sizeFor: createSizeRule(deployment, goal, isAdaptive),
      simulate: (runs) => this.#outcomesOf(scenario, runs),
    });
    return failures.flatMap((failure) => {
      const outcomes = samples.get(failure)!;
      // The analysis was interrupted before this failure ran.
      if (outcomes.length === 0) return [];
      const { isMasterLost, canFailOver } = analyzeSurvivors(failure, deployment);
      const summary = summarizeOutcomes(outcomes, canFailOver, deployment);
      return [{ failure, summary, isMasterLost }];
    });
  }

  /** Simulates the runs that are not cached yet. Empty if the analysis is interrupted. */
  async #outcomesOf(
    scenario: Scenario,
    runs: readonly PlannedRun<ComponentFailure>[],
  ): Promise<SampledOutcome[]> {
    const { workers, seed, stop, progress } = this.#options;
    const cluster = serializeScenario(scenario);
    const cache: OutcomeCache = this.#caches.get(cluster) ?? new Map();
    this.#caches.set(cluster, cache);
    const entryOf = memoize((failure: ComponentFailure) => {
      const injection = failureInjectionOf(failure, scenario.deployment);
      const key = JSON.stringify(injection);
      if (!cache.has(key)) cache.set(key, []);
      return { injection, outcomes: cache.get(key)! };
    });
    const uncached = runs.filter(({ fault, seedIndex }) => entryOf(fault).outcomes[seedIndex] === undefined);
    const tasks = [...groupBy(uncached, ({ seedIndex }) => seedIndex)].flatMap(([seedIndex, sameSeed]) =>
      chunk(sameSeed, MAX_RUNS_PER_TASK).map(
        (chunk): FailureTask => ({
          cluster,
          injections: chunk.map(({ fault }) => entryOf(fault).injection),
          seed: seed + seedIndex,
        }),
      ),
    );
    let done = 0;
    for await (const outcomes of workers.results(tasks, stop)) {
      for (const outcome of outcomes) {
        const { fault, seedIndex } = uncached[done++]!;
        entryOf(fault).outcomes[seedIndex] = outcome;
        for (const text of outcome.scriptAssumptions) this.scriptAssumptions.add(text);
      }
      progress(outcomes.length);
    }
    return stop.aborted ? [] : runs.map(({ fault, seedIndex }) => entryOf(fault).outcomes[seedIndex]!);
  }
}

/** The runs that one call of a predicate starts. They follow its promises, so properties can run side by side. */

import { AsyncLocalStorage } from 'node:async_hooks';
import type { Scenario } from '../domain/scenario/scenario.ts';
import type { ArbitraryRun } from '../experiment/arbitraries/printableRun.ts';
import { processWide } from '../util/processWide.ts';
import type { CoveredRun } from './coverage.ts';
import type { SetUp } from './setUp.ts';

/** A run of `cluster.start`. */
export interface StartedRun {
  /** The calls of `coverBoth`. */
  readonly covered: readonly (readonly [label: string, isTrue: boolean])[];
  /** @throws Error for a faulty command that the run has not sent. */
  end(): void;
  coverage(): CoveredRun;
  /** The run up to now. */
  replay(): ArbitraryRun;
  toScenario(): string;
  setUp(): SetUp | null;
  /** True if a failure is about the present state, and not about the figures. */
  isOfMoment(): boolean;
}

/** A run of `withCluster`. It cannot be simulated again without the code under test, so it reports on itself. */
export interface ApplicationRun {
  readonly scenario: Scenario;
  isOver(): boolean;
  coverage(): CoveredRun;
  accountLines(): string[];
  /** Returns the text for the user. */
  save(folder: string): string;
}

export interface StartedRuns {
  readonly ofClusters: StartedRun[];
  readonly ofApplications: ApplicationRun[];
  /** The calls of `forAllFaults` that have not ended. They report their own runs. */
  openSearches: number;
}

/** `sentinelsim/testing` also has a CommonJS build, with its own copy of this module. */
const storage = processWide('started runs', () => new AsyncLocalStorage<StartedRuns>());

/** Undefined outside a predicate. */
export const startedRuns = (): StartedRuns | undefined => storage.getStore();

/** Calls `predicate`. The lists grow for as long as it starts runs, also after an `await`. */
export function collectRuns<Result>(predicate: () => Result): [Result, StartedRuns] {
  const started: StartedRuns = { ofClusters: [], ofApplications: [], openSearches: 0 };
  return [storage.run(started, predicate), started];
}

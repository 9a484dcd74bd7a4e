/** Repeats the built-in failover test of a deployment of pods in the fastest and the slowest cluster. */

import {
  type Corner,
  cornerChangesOf,
  cornersOf,
  inCorner,
} from '../../domain/deployment/changes/timingCorners.ts';
import { lostWritesOf } from '../../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { failoverTestScenario } from '../../simulation/run/failoverTest.ts';
import { type RunCheck, runChecksOf, unmetChecksOf } from '../../simulation/run/runChecks.ts';
import { type RunResult, simulate } from '../../simulation/run/simulate.ts';

export interface CornerTest {
  readonly corner: Corner;
  /** The values of `--change` with which `run` repeats it. */
  readonly changes: readonly string[];
  readonly seed: number;
  readonly downtimeMs: number;
  /** Null if the run does not end with one master. */
  readonly lostWrites: number | null;
  readonly unmet: readonly RunCheck[];
  /** Those of `unmet` that the run with drawn times meets. */
  readonly newlyUnmet: readonly RunCheck[];
}

const unmetIn = ({ document, tests }: RunResult) => unmetChecksOf(runChecksOf(document, tests));

/** Uses the seed of `drawn`, so that only the times differ. Empty for a scenario, which runs as written. */
export function simulateCornerTests(prepared: PreparedRun, drawn: RunResult): CornerTest[] {
  if (!prepared.isDeployment) return [];
  const { deployment, clients, expect } = prepared.scenario;
  const { seed } = drawn.document;
  return cornersOf(deployment).map((corner) => {
    const scenario = { ...failoverTestScenario(inCorner(deployment, corner)), clients, expect };
    const result = simulate({ ...prepared, scenario }, seed);
    const unmet = unmetIn(result);
    // The other clients are pinned to one server, or behind a proxy.
    const tested = result.document.clients.filter(({ name }) =>
      clients.some((each) => each.name === name && each.discover !== null),
    );
    return {
      corner,
      changes: cornerChangesOf(deployment, corner),
      seed,
      downtimeMs: writeDowntimeOf({ clients: tested })?.ms ?? 0,
      lostWrites: lostWritesOf(tested),
      unmet,
      newlyUnmet: unmet.filter(({ text }) => unmetIn(drawn).every((each) => each.text !== text)),
    };
  });
}

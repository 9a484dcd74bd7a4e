/** Says why pods do not survive a failure, where the numbers of surviving nodes do not explain it. */

import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { measureFault, replayTimelineOf } from '../../experiment/runner/measureFault.ts';
import { describeUnhealthyState } from '../../simulation/run/finalState.ts';
import { simulateLazily } from '../../simulation/run/simulate.ts';
import { failureInjectionOf } from './failures.ts';
import type { SurvivalRow } from './survivalRows.ts';

/** Describes the first run of the row's first failure that does not recover. Null without pods. */
export function explainPodFailure(
  { failures, summary }: SurvivalRow,
  base: Scenario,
  firstSeed: number,
  runs: number,
): string | null {
  const { deployment } = base;
  if (deployment.kubernetes === undefined || summary.stuck === 0) return null;
  const injections = [failureInjectionOf(failures[0]!, deployment)];
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    if (!measureFault(base, injections, seed).isStuck) continue;
    const { document } = simulateLazily(
      prepareScenario({ ...base, ...replayTimelineOf(base, injections, seed) }),
      seed,
    );
    const problem = describeUnhealthyState(document, deployment);
    return problem === null ? null : `At the end of the run with seed ${seed}, ${problem}.`;
  }
  return null;
}

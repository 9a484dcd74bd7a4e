/** The verdict of `run`, and the further runs that it rests on. */

import { DATA_LOSS_RULE } from '../../domain/deployment/allowedRules.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { startFailuresOf } from '../../domain/verdict/notChecked.ts';
import type { CheckOutcome, KnownFailure, Verdict } from '../../domain/verdict/verdict.ts';
import { type Application, selectApplications } from '../../experiment/runner/applications.ts';
import { runChecksOf, runVerdictOf } from '../../simulation/run/runChecks.ts';
import { scriptAssumptionsIn } from '../../simulation/run/scriptAssumptions.ts';
import { type RunResult, simulate } from '../../simulation/run/simulate.ts';
import { type Forecasts, forecastsOf } from '../clients/libraryForecasts.ts';
import { type CornerTest, simulateCornerTests } from '../pods/cornerTests.ts';
import { type PodRestart, podRestartChecksOf, simulatePodRestarts } from '../pods/podRestarts.ts';
import { libraryFailuresOf, pinnedApplicationFailures } from './clientFailures.ts';
import { podRestartDegradations } from './podFailures.ts';

export interface FurtherEvidence {
  readonly podRestarts: readonly PodRestart[];
  readonly cornerTests: readonly CornerTest[];
  /** The forecasts for the requested libraries, or else for the project's own. */
  readonly forecasts: Forecasts | null;
  readonly knownFailures: readonly KnownFailure[];
}

export type VerdictContext = Partial<Omit<FurtherEvidence, 'forecasts'>>;

/** The verdict of the command: on the checks of its runs, and on what further runs have shown. */
export function overallVerdictOf(
  checks: readonly CheckOutcome[],
  { podRestarts = [], cornerTests = [], knownFailures = [] }: VerdictContext,
): Verdict | null {
  const inCorners = cornerTests.flatMap(({ unmet }) => unmet);
  return runVerdictOf([...checks, ...podRestartChecksOf(podRestarts), ...inCorners], knownFailures);
}

function ownForecastsOf(prepared: PreparedRun, result: RunResult, requested: readonly Application[]) {
  const own = selectApplications(requested, prepared.scenario.deployment).filter(({ isOwn }) => isOwn);
  return forecastsOf(prepared, result, own);
}

/** For a command whose client asks the Sentinels. One failover test shows how the project's other clients fare. */
export function applicationFailuresOf(
  prepared: PreparedRun,
  seed: number,
  hasNamedLibrary: boolean,
): KnownFailure[] {
  if (!prepared.isDeployment) return [];
  const result = simulate(prepared, seed);
  return [
    ...libraryFailuresOf(hasNamedLibrary ? null : ownForecastsOf(prepared, result, [])),
    ...pinnedApplicationFailures(result.document, result.tests, prepared.scenario.deployment.pinned ?? []),
  ];
}

/** Known failures only qualify a PASS, so they are not gathered if the only run does not pass. */
export async function furtherEvidenceOf(
  prepared: PreparedRun,
  result: RunResult,
  requested: readonly Application[],
  isOnlyRun: boolean,
): Promise<FurtherEvidence> {
  const { document, tests } = result;
  const { deployment } = prepared.scenario;
  const podRestarts = simulatePodRestarts(prepared, document.seed);
  const cornerTests = simulateCornerTests(prepared, result);
  const forecasts = ownForecastsOf(prepared, result, requested);
  const verdict = overallVerdictOf(runChecksOf(document, tests), { podRestarts, cornerTests });
  if (verdict === null || (isOnlyRun && verdict !== 'PASS'))
    return { podRestarts, cornerTests, forecasts, knownFailures: startFailuresOf(deployment) };
  // A scenario's own topology has only the settings that its timeline needs, so it mostly omits persistence.
  const isTopology = !prepared.isDeployment && deployment.redis.every(({ lines }) => lines === undefined);
  // The rules of `check` load on demand, because a run that fails needs none.
  const { knownFailuresOf } = await import('./knownFailures.ts');
  const knownFailures = knownFailuresOf(prepared, {
    failures: [
      ...libraryFailuresOf(forecasts),
      ...podRestartDegradations(podRestarts),
      ...pinnedApplicationFailures(document, tests, deployment.pinned ?? []),
    ],
    scriptAssumptions: [
      ...scriptAssumptionsIn(document, deployment),
      ...podRestarts.flatMap(({ runs }) => runs.flatMap((run) => run.scriptAssumptions ?? [])),
    ],
  }).filter(({ code }) => !isTopology || code !== DATA_LOSS_RULE);
  return { podRestarts, cornerTests, forecasts, knownFailures };
}

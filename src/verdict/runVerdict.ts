/** The verdict of `run`, and the further runs that it rests on. */

import type { CheckOutcome, KnownFailure, Verdict } from '../domain/verdict/verdict.ts';
import type { RunWithThresholds } from '../experiment/requirements/runThresholds.ts';
import { type ApplicationUnderTest, selectApplications } from '../experiment/runner/applications.ts';
import { runChecksOf, runVerdictOf } from '../simulation/run/runChecks.ts';
import type { RunResult } from '../simulation/run/simulate.ts';
import { type Forecasts, forecastsOf } from './clients/libraryForecasts.ts';
import { EVIDENCE, gatherEvidence, knownFailuresOfRun } from './evidence.ts';
import { type CornerTest, simulateCornerTests } from './pods/cornerTests.ts';
import { type PodRestart, podRestartChecksOf, simulatePodRestarts } from './pods/podRestarts.ts';

export interface FurtherEvidence {
  readonly podRestarts: readonly PodRestart[];
  readonly cornerTests: readonly CornerTest[];
  /** The forecasts for the requested libraries, or else for the project's own. */
  readonly forecasts: Forecasts | null;
  readonly knownFailures: readonly KnownFailure[];
  /** What these runs have shown beside their checks. A report has it with any verdict. */
  readonly cautions: readonly KnownFailure[];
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

const CAUTIONS = [EVIDENCE.podRestarts, EVIDENCE.directConnections];

export function furtherEvidenceOf(
  { prepared, namedRuns }: RunWithThresholds,
  run: RunResult,
  requested: readonly ApplicationUnderTest[],
  { runs, require }: { readonly runs: number; readonly require?: readonly string[] },
): FurtherEvidence {
  const { deployment } = prepared.scenario;
  const podRestarts = simulatePodRestarts(prepared, run.document.seed);
  const cornerTests = simulateCornerTests(prepared, run);
  const own = selectApplications(requested, deployment).filter(({ isOwn }) => isOwn);
  const forecasts = forecastsOf(prepared, run, own);
  const verdict = overallVerdictOf(runChecksOf(run.document, run.tests), { podRestarts, cornerTests });
  const facts = {
    prepared,
    namedRuns,
    run,
    podRestarts,
    otherClients: requested,
    hasThresholds: require !== undefined,
    ...(forecasts && { forecasts }),
  };
  const knownFailures = knownFailuresOfRun('run', facts, verdict, runs);
  const isUnjudged = verdict === null && prepared.isDeploymentWithFaults;
  const cautions = gatherEvidence('run', facts, isUnjudged ? [EVIDENCE.applications] : CAUTIONS);
  return { podRestarts, cornerTests, forecasts, knownFailures, cautions };
}

/** Adds what one more run of a batch has shown. */
export function withFailures<Context extends VerdictContext>(
  context: Context,
  failures: readonly KnownFailure[],
): Context {
  const { knownFailures = [] } = context;
  const added = failures.filter(({ code, allow }) =>
    knownFailures.every((each) => each.code !== code || each.allow !== allow),
  );
  return { ...context, knownFailures: [...added, ...knownFailures] };
}

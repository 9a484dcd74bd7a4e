/** Runs the analyses whose results the report of one run shows, and decides on its footer. */

import { type Footer, unreadOptionItems } from '../../cli/footer.ts';
import { clientArgs } from '../../cli/options/deploymentOptions.ts';
import { requireArgs } from '../../cli/options/questionOptions.ts';
import { type PodRuns, podRunAssumptions, runDependenceOf } from '../../cli/runScreen/cornerTexts.ts';
import type { ReportContext } from '../../cli/runScreen/reportContext.ts';
import { suggestedCommand } from '../../cli/suggestedCommand.ts';
import { diagnoseRun } from '../../diagnosis/diagnoseRun.ts';
import type { Reload } from '../../diagnosis/fixes/fix.ts';
import { hasFailover } from '../../diagnosis/noFailover.ts';
import { hasDefaultOptions } from '../../domain/clients/libraryChoice.ts';
import { formOf } from '../../domain/clients/optionFixes.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { isNeverServed } from '../../domain/metrics/writeOutage.ts';
import { sentinelLoginProblem } from '../../domain/scenario/clientCredentials.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import { idsToAllow } from '../../domain/verdict/acceptance.ts';
import { UNSIMULATED_SCRIPT } from '../../domain/verdict/notChecked.ts';
import { assumptionsOfRun } from '../../experiment/assumptions.ts';
import { type ApplicationUnderTest, selectApplications } from '../../experiment/runner/applications.ts';
import { waitSummaries } from '../../explain/clientWaitFinding.ts';
import { evidenceOfRun } from '../../explain/evidence.ts';
import { runChecksOf } from '../../simulation/run/runChecks.ts';
import { scriptAssumptionsIn } from '../../simulation/run/scriptAssumptions.ts';
import type { RunResult } from '../../simulation/run/simulate.ts';
import { capitalize } from '../../util/text/format.ts';
import { findWorkingFailover, forecastsOf } from '../../verdict/clients/libraryForecasts.ts';
import { slowDnsWarning } from '../../verdict/clients/slowDns.ts';
import { exhaustedResourcesOf } from '../../verdict/exhaustedResources.ts';
import type { FurtherEvidence } from '../../verdict/runVerdict.ts';
import { overallVerdictOf } from '../../verdict/runVerdict.ts';
import type { RunRequest } from './arguments.ts';
import { replayNotesOf } from './replayNotes.ts';

/** More libraries than this would crowd the generic client out of the footer. The table names them all. */
const MAX_ASSUMED_LIBRARIES = 2;

/** `requested` are the libraries named by `--client`. */
export function analyseRun(
  request: RunRequest,
  prepared: PreparedRun,
  result: RunResult,
  requested: readonly ApplicationUnderTest[],
  { forecasts, ...evidence }: FurtherEvidence,
  reload: Reload,
): ReportContext {
  const { deployment, clients } = prepared.scenario;
  const { podRestarts, knownFailures } = evidence;
  const diagnosis = diagnoseRun(prepared, result, reload, podRestarts);
  const own = selectApplications(requested, deployment).filter(({ isOwn }) => isOwn);
  const shown = request.verbose ? [...own, ...otherLibraries(own, deployment)] : own;
  const canCompareLibraries = findWorkingFailover(result) !== undefined;
  // Clients that only write and model no client library need no analysis of their waits: their recorded
  // errors explain each one.
  const needsWaits = request.verbose && clients.some(({ library, task }) => library || task);
  const libraryWarning = (): string | null => {
    if (!canCompareLibraries)
      return requested.length === 0
        ? null
        : '--client was not simulated, because no failover restores writes.';
    // An application that connects to one fixed server has a caution of its own.
    const isLibraryUnknown = prepared.isDeployment && shown.length === 0 && !deployment.pinned?.length;
    return isLibraryUnknown && request.verbose
      ? 'Some client libraries keep waiting for a paused master. Check yours with --client NAME.'
      : null;
  };
  return {
    deployment,
    tests: result.tests,
    ...evidence,
    exhaustedResources: exhaustedResourcesOf(prepared.scenario, result.document),
    datasetKeys: keysAtTimeZeroOf(prepared.scenario),
    ...diagnosis,
    replayNotes: request.verbose ? replayNotesOf(prepared, result.document, diagnosis.original) : [],
    waits: needsWaits ? waitSummaries(evidenceOfRun(prepared, request.seed)) : new Map(),
    applications: () => (request.verbose ? forecastsOf(prepared, result, shown) : forecasts),
    furtherWarnings: () =>
      [
        ...(request.verbose ? loginWarnings(prepared, result) : []),
        ...libraryLimits(prepared, own),
        // The headline quotes the first known failure.
        knownFailures[0]?.code === UNSIMULATED_SCRIPT ? null : scriptWarning(prepared, result),
        libraryWarning(),
        hasFailover(result) && request.verbose ? slowDnsWarning(deployment) : null,
      ].filter((text) => text !== null),
    footer: {
      ...footerOf(request, prepared, canCompareLibraries ? own : [], evidence),
      allowIds: idsToAllow(
        overallVerdictOf(runChecksOf(result.document, result.tests), evidence),
        knownFailures,
      ),
    },
  };
}

/** Names the clients that the Sentinels turn away. */
function loginWarnings({ scenario }: PreparedRun, { document }: RunResult): string[] {
  return scenario.clients.flatMap((client) => {
    const problem = sentinelLoginProblem(client, scenario.deployment);
    const isUnserved = document.clients.some((each) => each.name === client.name && isNeverServed(each));
    return problem !== null && isUnserved
      ? [`${client.name} ${problem.text}. Fix: ${problem.fix} (not simulated).`]
      : [];
  });
}

/** Names the first script that the run could not follow. Replicas mostly have the same one. */
function scriptWarning({ scenario }: PreparedRun, { document }: RunResult): string | null {
  const [first, ...others] = scriptAssumptionsIn(document, scenario.deployment);
  if (first === undefined) return null;
  return `${capitalize(first)}.${others.length === 0 ? '' : ` --json lists ${others.length} more under unmodelled.`}`;
}

function libraryLimits({ scenario }: PreparedRun, own: readonly ApplicationUnderTest[]): Set<string> {
  return new Set(
    [...scenario.clients, ...own].flatMap(({ library }) => (library && formOf(library).limit) ?? []),
  );
}

/** The modelled libraries, except those that `own` has with default options. */
function otherLibraries(
  own: readonly ApplicationUnderTest[],
  deployment: Deployment,
): ApplicationUnderTest[] {
  const plain = own.filter(({ library }) => hasDefaultOptions(library));
  return selectApplications([], { ...deployment, libraries: [] }).filter(
    ({ library }) => !plain.some((each) => each.library.like === library.like),
  );
}

function footerOf(
  request: RunRequest,
  prepared: PreparedRun,
  libraries: readonly ApplicationUnderTest[],
  podRuns: PodRuns,
): Footer {
  const { scenario, isDeployment } = prepared;
  const libraryClients =
    libraries.length > MAX_ASSUMED_LIBRARIES
      ? []
      : libraries.map(({ library }) => ({ ...scenario.clients[0]!, library }));
  const clients = [...scenario.clients, ...libraryClients];
  const command = (name: string, ...more: readonly string[]) => suggestedCommand(name, request, more);
  // `explain` and `lab` need Sentinels. `lab` takes no `--client`, so it would show another run.
  const isExplainable = scenario.deployment.sentinels.length > 0;
  const suitsLab = isExplainable && !isDeployment && clientArgs(request).length === 0;
  const seed = request.seed === 1 ? [] : ['--seed', String(request.seed)];
  return {
    assumptions: assumptionsOfRun({ ...prepared, scenario: { ...scenario, clients } }),
    alsoAssumes: [
      `seed ${request.seed}`,
      ...(request.client?.length ? [] : unreadOptionItems(prepared.scenario)),

      ...podRunAssumptions(podRuns),
    ],
    dependence: runDependenceOf(scenario.deployment, podRuns),
    next: [
      ...(request.verbose || isExplainable ? [] : ['--verbose']),
      ...(isExplainable
        ? [command('explain', ...clientArgs(request), ...requireArgs(request), ...seed)]
        : []),
      ...(isDeployment ? [command('check')] : []),
      ...(suitsLab ? [command('lab', ...seed)] : []),
    ],
  };
}

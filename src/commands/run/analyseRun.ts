/** Runs the analyses whose results the report of one run shows, and decides on its footer. */

import { lintContextOf } from '../../analysis/check/loadLintContext.ts';
import { problemWithoutFaults } from '../../analysis/check/problemWithoutFaults.ts';
import { findWorkingFailover, forecastsOf } from '../../analysis/clients/libraryForecasts.ts';
import { slowDnsWarning } from '../../analysis/clients/slowDns.ts';
import { waitSummaries } from '../../analysis/explain/clientWaitFinding.ts';
import { evidenceOfRun } from '../../analysis/explain/evidence.ts';
import { explainRun, whyNoFailover } from '../../analysis/explain/explain.ts';
import type { Explanation, NoFailover } from '../../analysis/explain/explanation.ts';
import type { FoundFixes } from '../../analysis/explain/fixes/findFixes.ts';
import type { Reload } from '../../analysis/explain/fixes/fix.ts';
import { outlookAfterDuration } from '../../analysis/explain/fixes/outlook.ts';
import { replay } from '../../analysis/explain/fixes/replay.ts';
import { adviseOnRun } from '../../analysis/repair/adviseOnRun.ts';
import { withReplayedFix } from '../../analysis/repair/replayFileFix.ts';
import { exhaustedResourceTexts } from '../../analysis/verdict/exhaustedResources.ts';
import { likelyCauseOfRun } from '../../analysis/verdict/likelyCause.ts';
import type { FurtherEvidence } from '../../analysis/verdict/runVerdict.ts';
import { type Footer, unreadOptionItems } from '../../cli/footer.ts';
import { clientArgs } from '../../cli/options/deploymentOptions.ts';
import { requireArgs } from '../../cli/options/questionOptions.ts';
import { suggestedCommand } from '../../cli/suggestedCommand.ts';
import { hasDefaultOptions } from '../../domain/clients/libraryChoice.ts';
import { formOf } from '../../domain/clients/optionFixes.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { isNeverServed, writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import { sentinelLoginProblem } from '../../domain/scenario/clientCredentials.ts';
import { hasTimeline, type PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import { UNSIMULATED_SCRIPT } from '../../domain/verdict/notChecked.ts';
import { isAccepted } from '../../domain/verdict/verdict.ts';
import { assumptionsOfRun } from '../../experiment/assumptions.ts';
import { type Application, selectApplications } from '../../experiment/runner/applications.ts';
import { runChecksOf, runVerdictOf } from '../../simulation/run/runChecks.ts';
import { worstOutcomeOf } from '../../simulation/run/runOutcome.ts';
import { scriptAssumptionsIn } from '../../simulation/run/scriptAssumptions.ts';
import type { RunResult } from '../../simulation/run/simulate.ts';
import { lazy } from '../../util/memoize.ts';
import { capitalize } from '../../util/text/format.ts';
import type { RunRequest } from './arguments.ts';
import { replayNotesOf } from './replayNotes.ts';
import { type PodRuns, podRunAssumptions, runDependenceOf } from './report/cornerTexts.ts';
import { hasFailed } from './report/masterOutcome.ts';
import type { ReportContext } from './report/reportContext.ts';

/** More libraries than this would crowd the generic client out of the footer. The table names them all. */
const MAX_ASSUMED_LIBRARIES = 2;

/** `requested` are the libraries named by `--client`. */
export function analyseRun(
  request: RunRequest,
  prepared: PreparedRun,
  result: RunResult,
  requested: readonly Application[],
  { forecasts, ...evidence }: FurtherEvidence,
  reload: Reload,
): Omit<ReportContext, 'replay' | 'speed'> {
  const { deployment, clients } = prepared.scenario;
  const { podRestarts, knownFailures } = evidence;
  const isReplaced = hasFailover(result);
  const original = lazy(() => replay(prepared, request.seed));
  const explanation = lazy(() => explainRun(prepared, request.seed, lintContextOf));
  const endsWithoutWrites = hasTimeline(prepared) && writeDowntimeOf(result.document)?.isOpen === true;
  const noFailover = (isReplaced && !endsWithoutWrites ? [] : noFailoverReasons(prepared, explanation)).map(
    ({ lasting, ...reason }) => ({
      ...reason,
      lasting: lasting && withReplayedFix(lasting, original(), reload),
    }),
  );
  const hasBlocker = noFailover.some(({ lasting }) => lasting);
  const likelyCause = hasBlocker ? null : likelyCauseOfRun(prepared, result, podRestarts);
  const verdict = runVerdictOf(runChecksOf(result.document, result.tests), knownFailures);
  const needsFixes =
    (hasTimeline(prepared) ||
      (result.tests.some(hasFailed) && !hasBlocker && !likelyCause && knownFailures.length === 0)) &&
    !noFailover.some(({ lasting }) => lasting?.isFixConfirmed) &&
    (verdict === null || !isAccepted(verdict));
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
    return isLibraryUnknown
      ? 'Some client libraries keep waiting for a paused master. Check yours with --client NAME.'
      : null;
  };
  return {
    deployment,
    tests: result.tests,
    ...evidence,
    exhaustedResources: exhaustedResourceTexts(prepared.scenario, result.document).filter(
      (text) => text !== knownFailures[0]?.text,
    ),
    datasetKeys: keysAtTimeZeroOf(prepared.scenario),
    problemWithoutFaults:
      result.tests.some(hasFailed) ||
      (request.fault !== undefined &&
        (!isReplaced || worstOutcomeOf(result.document, deployment) !== undefined))
        ? problemWithoutFaults(prepared.scenario)
        : null,
    noFailover,
    likelyCause: likelyCause && withReplayedFix(likelyCause, original(), reload),
    replayNotes: replayNotesOf(prepared, result.document, original),
    fixes: () =>
      needsFixes
        ? {
            ...(noFailover.length > 0 && !hasBlocker && abortCauseOf(result, explanation)),
            ...adviseOnRun(original(), reload, likelyCause !== null),
          }
        : null,
    outlook: outlookAfterDuration(prepared, result.document),
    waits: needsWaits ? waitSummaries(evidenceOfRun(prepared, request.seed)) : new Map(),
    applications: () => (request.verbose ? forecastsOf(prepared, result, shown) : forecasts),
    furtherWarnings: () =>
      [
        ...loginWarnings(prepared, result),
        ...libraryLimits(prepared, own),
        // The headline quotes the first known failure.
        knownFailures[0]?.code === UNSIMULATED_SCRIPT ? null : scriptWarning(prepared, result),
        libraryWarning(),
        isReplaced ? slowDnsWarning(deployment) : null,
      ].filter((text) => text !== null),
    footer: footerOf(request, prepared, canCompareLibraries ? own : [], evidence),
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

function libraryLimits({ scenario }: PreparedRun, own: readonly Application[]): Set<string> {
  return new Set(
    [...scenario.clients, ...own].flatMap(({ library }) => (library && formOf(library).limit) ?? []),
  );
}

/** The modelled libraries, except those that `own` has with default options. */
function otherLibraries(own: readonly Application[], deployment: Deployment): Application[] {
  const plain = own.filter(({ library }) => hasDefaultOptions(library));
  return selectApplications([], { ...deployment, libraries: [] }).filter(
    ({ library }) => !plain.some((each) => each.library.like === library.like),
  );
}

function footerOf(
  request: RunRequest,
  prepared: PreparedRun,
  libraries: readonly Application[],
  podRuns: PodRuns,
): Footer {
  const { scenario, isDeployment } = prepared;
  const libraryClients =
    libraries.length > MAX_ASSUMED_LIBRARIES
      ? []
      : libraries.map(({ library }) => ({ ...scenario.clients[0]!, library }));
  const clients = [...scenario.clients, ...libraryClients];
  const command = (name: string, ...more: readonly string[]) => suggestedCommand(name, request, more);
  // `explain` and `lab` need Sentinels. They take no `--client`, so they would show another run of a `--fault`.
  const isExplainable =
    scenario.deployment.sentinels.length > 0 &&
    (request.fault === undefined || clientArgs(request).length === 0);
  const seed = request.seed === 1 ? [] : ['--seed', String(request.seed)];
  return {
    assumptions: assumptionsOfRun({ ...prepared, scenario: { ...scenario, clients } }),
    alsoAssumes: [
      ...(request.client?.length ? [] : unreadOptionItems(prepared.scenario)),
      `seed ${request.seed}`,
      ...podRunAssumptions(podRuns),
    ],
    dependence: runDependenceOf(scenario.deployment, podRuns),
    next: [
      ...(request.verbose ? [] : ['--verbose']),
      ...(isExplainable ? [command('explain', ...requireArgs(request), ...seed)] : []),
      ...(isDeployment ? [command('check')] : isExplainable ? [command('lab', ...seed)] : []),
    ],
  };
}

function noFailoverReasons(prepared: PreparedRun, explanation: () => Explanation): NoFailover[] {
  if (prepared.scenario.deployment.sentinels.length > 0) return whyNoFailover(explanation());
  const because = 'there is no Sentinel';
  return [{ master: '', text: `No failover: ${because}.`, because, lasting: null }];
}

/** The abort itself, and the replicas that it has rejected. */
const MAX_ABORT_STEPS = 4;

/** Why the first attempt of the longest outage was given up. A cause that a replay shows takes its place. */
function abortCauseOf({ document }: RunResult, explanation: () => Explanation): Pick<FoundFixes, 'cause'> {
  const [from, to] = writeDowntimeOf(document)?.gap ?? [0, 0];
  const attempt = document.failovers.find(
    ({ abortedAt }) => abortedAt !== null && abortedAt > from && abortedAt < to,
  );
  const texts = (attempt ? explanation().findings : [])
    .flatMap(({ steps }) => steps)
    .filter(({ at, because }) => at === attempt!.abortedAt && because !== '')
    .map(({ node, what, because }) => `${node} ${what}: ${because.split('. ')[0]}`);
  return texts.length === 0
    ? {}
    : { cause: { aim: 'downtimeMs', text: texts.slice(0, MAX_ABORT_STEPS).join('. ') } };
}

/** Whether every tested master was replaced or, without a failover test, whether any replica was promoted. */
function hasFailover({ document, tests }: RunResult): boolean {
  return tests.length > 0
    ? tests.every(({ heir }) => heir !== null)
    : document.failovers.some(({ promotedAt }) => promotedAt !== null);
}

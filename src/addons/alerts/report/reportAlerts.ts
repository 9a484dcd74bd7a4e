/** Gives the result of `alerts` in the requested format. */

import type { CommandHost } from '../../../cli/command.ts';
import { EXIT_OK, exitStatusOf } from '../../../cli/exitStatus.ts';
import type { Footer } from '../../../cli/footer.ts';
import { printText } from '../../../cli/printing.ts';
import { linesLeftAfter } from '../../../cli/reportLength.ts';
import { suggestedCommand } from '../../../cli/suggestedCommand.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { idsToAllow } from '../../../domain/verdict/acceptance.ts';
import { type KnownFailure, verdictFields } from '../../../domain/verdict/verdict.ts';
import { assumptionsOfRun } from '../../../experiment/assumptions.ts';
import { pluralize } from '../../../util/text/format.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import { summarizeAlertTimes } from '../alertTimes.ts';
import type { AlertRunResult } from '../alertWorker.ts';
import type { AlertsRequest } from '../arguments.ts';
import { hasSidecarExporter } from '../sidecarExporters.ts';
import { alertingVerdictOf, assessAlerts, type FaultResults } from '../verdicts.ts';
import type { AlertView } from './alertScreen.ts';
import { faultAlertsText } from './faultAlertsText.ts';
import { alertNames, scenarioAlertsText } from './scenarioAlertsText.ts';

export interface AlertsResult extends Pick<AlertView, 'ruleSet' | 'setup'> {
  readonly target: string;
  readonly prepared: PreparedRun;
  readonly results: readonly AlertRunResult[];
  /** Empty for a scenario. */
  readonly byFault: FaultResults;
  readonly knownFailures: readonly KnownFailure[];
  /** The lines that are on the screen already. */
  readonly warningLines: readonly string[];
}

function exporterItems({ scenario: { deployment } }: PreparedRun): string[] {
  if (deployment.kubernetes === undefined) return [];
  const isSidecar = deployment.redis.some(({ name }) => hasSidecarExporter(deployment, name));
  return [isSidecar ? 'exporters in the pods (from your files)' : 'exporters outside the pods'];
}

function footerOf(
  request: AlertsRequest,
  target: string,
  prepared: PreparedRun,
  byFault: FaultResults,
): Footer {
  const { runs, seed, verbose } = request;
  const { isDeployment } = prepared;
  const fewest = Math.min(runs, ...byFault.map(([, { length }]) => length));
  const seeds = runs === 1 ? `seed ${seed}` : `seeds ${seed} to ${seed + runs - 1}`;
  return {
    assumptions: assumptionsOfRun(prepared),
    alsoAssumes: [
      `${fewest < runs ? `${fewest} or ` : ''}${pluralize(runs, 'run')}${isDeployment ? ' per fault' : ''}, ${seeds}`,
      ...exporterItems(prepared),
    ],
    next: [
      ...(verbose ? [] : [isDeployment ? '--verbose (faults per alert)' : '--verbose (complete lists)']),
      suggestedCommand(isDeployment ? 'survive' : 'run', { ...request, target }),
    ],
  };
}

/** The text to print and the exit status. */
type AlertReport = readonly [text: string, status: number];

function scenarioReport(
  { json, runs }: AlertsRequest,
  results: readonly AlertRunResult[],
  view: AlertView,
): AlertReport {
  const { ruleSet } = view;
  const alerts = summarizeAlertTimes(
    results.flatMap(({ fired, firedAtOtherPhases }) => [fired, ...firedAtOtherPhases]),
  );
  const silent = alertNames(ruleSet).filter((name) => alerts.every(({ alert }) => alert !== name));
  const { unjudged } = ruleSet;
  const text = json ? JSON.stringify({ alerts, silent, unjudged }) : scenarioAlertsText(alerts, runs, view);
  return [text, EXIT_OK];
}

function faultsReport(
  request: AlertsRequest,
  results: FaultResults,
  view: AlertView,
  knownFailures: readonly KnownFailure[],
): AlertReport {
  const { ruleSet } = view;
  const verdicts = assessAlerts(results, ruleSet);
  const verdict = alertingVerdictOf(verdicts, knownFailures);
  const { useful, ...rest } = verdicts;
  const footer = { ...view.footer, allowIds: idsToAllow(verdict, knownFailures) };
  const text = request.json
    ? JSON.stringify({
        ...verdictFields(verdict, knownFailures),
        ...rest,
        useful: Object.fromEntries(useful),
        unjudged: ruleSet.unjudged,
      })
    : faultAlertsText(verdicts, { ...view, footer }, knownFailures);
  return [text, exitStatusOf(verdict, request)];
}

/** Returns the exit status. */
export function reportAlerts(
  { target, prepared, ruleSet, setup, results, byFault, knownFailures, warningLines }: AlertsResult,
  request: AlertsRequest,
  { output }: CommandHost,
): number {
  const view: AlertView = {
    ruleSet,
    setup,
    isVerbose: request.verbose === true,
    footer: footerOf(request, target, prepared, byFault),
    maxLines: linesLeftAfter(warningLines),
    paint: createPaint(output.colour),
  };
  const [text, status] = prepared.isDeployment
    ? faultsReport(request, byFault, view, knownFailures)
    : scenarioReport(request, results, view);
  printText(output, text);
  return status;
}

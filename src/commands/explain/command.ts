/** `sentinelsim explain`: explains logs, a run result, a scenario or a deployment, or looks up an event or a rule. */

import { isatty } from 'node:tty';
import type { CommandHost } from '../../cli/command.ts';
import { exitStatusOf } from '../../cli/exitStatus.ts';
import {
  eventDescription,
  eventNames,
  glossaryText,
  matchesSearch,
} from '../../cli/explanation/eventGlossary.ts';
import { announceLongWork } from '../../cli/longWork.ts';
import { requestedApplications } from '../../cli/options/deploymentOptions.ts';
import { warnOfUnusedQuestion } from '../../cli/options/questionOptions.ts';
import { type Output, printText, printToStderr, printWarnings } from '../../cli/printing.ts';
import { SCREEN_LINES } from '../../cli/screen.ts';
import { UsageError } from '../../cli/usageError.ts';
import { diagnoseRun, type RunDiagnosis } from '../../diagnosis/diagnoseRun.ts';
import { explainWithFixes } from '../../diagnosis/explainWithFixes.ts';
import type { Reload } from '../../diagnosis/fixes/fix.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { assertWithinLimits } from '../../domain/scenario/scenarioLimits.ts';
import { uncheckedOptionTexts } from '../../domain/verdict/notChecked.ts';
import {
  builtInFaultsOf,
  withNamedFault,
  withSharedThresholds,
  withThresholds,
} from '../../experiment/requirements/runThresholds.ts';
import { explainDocument } from '../../explain/explain.ts';
import { readRunDocument } from '../../input/runResults/readRunDocument.ts';
import { withFurtherChanges } from '../../load/furtherChanges.ts';
import { reportIgnoredOptions } from '../../load/ignoredOptions.ts';
import { prepare } from '../../load/prepare.ts';
import { type RunResult, simulate } from '../../simulation/run/simulate.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { sentinelsimCommand } from '../../util/text/shellCommand.ts';
import { createPaint } from '../../util/text/terminalColours.ts';
import { PAGE_WIDTH } from '../../util/text/wrap.ts';
import { gatherEvidence, REFUTING_ROWS } from '../../verdict/evidence.ts';
import type { ExplainRequest } from './arguments.ts';
import { readExplainInput } from './explainInput.ts';
import type { ExplainOutcome, IncidentReader } from './incidentReader.ts';
import { type IncidentThreshold, judgeThresholds } from './judgeThresholds.ts';
import { explanationJson } from './report/explanationJson.ts';
import { printExplanation } from './report/printExplanation.ts';
import { asRuleId, findRules, loadRules, ruleDescription, rulesText } from './report/ruleGlossary.ts';
import { simulationScreen, verboseSimulationText } from './report/simulationScreen.ts';
import { thresholdLines } from './report/thresholdLines.ts';

const DEFAULT_SEED = 1;

/** Runs the command `lab`. */
export type OpenLab = (
  request: Omit<ExplainRequest, 'command' | 'lab'> & { readonly command: 'lab'; readonly port: number },
  host: CommandHost,
) => Promise<number>;

export async function explainCommand(
  request: ExplainRequest,
  host: CommandHost,
  incidents: IncidentReader,
  openLab: OpenLab,
): Promise<number> {
  const { labTarget, fault, hasFailed } = explainTarget(request, host.output, incidents);
  const status = exitStatusOf(hasFailed ? 'FAIL' : null, request);
  const { lab, ...options } = request;
  if (!lab || labTarget === null) return status;
  return (
    (await openLab(
      { ...options, ...(fault && { fault }), target: labTarget, command: 'lab', port: 0 },
      host,
    )) || status
  );
}

export function explainTarget(
  request: ExplainRequest,
  output: Output,
  incidents: IncidentReader,
): ExplainOutcome {
  const { target, glossary, seed, json } = request;
  if (target === undefined) {
    warnOfUnusedQuestion(output, request, '--glossary');
    const word = typeof glossary === 'string' ? glossary : '';
    const id = asRuleId(word);
    if (id === null) printEvents(word, json, output);
    else printRules(id, json, output);
    return { labTarget: null };
  }
  if (target === '-' && isatty(0)) printToStderr(output, 'Paste the logs or replies, then press Ctrl-D.');
  const input = readExplainInput(target, request, incidents);
  if (input.kind === 'incident') return input.explain(request, output);
  if (input.kind === 'run-result') {
    reportIgnoredOptions(request, 'a run result', target);
    const { run, of } = readRunDocument(input.path, seed ?? null);
    const runCount = seed === undefined ? of : 1;
    // The text report says this in its footer.
    if (json && runCount > 1) printToStderr(output, `${target} contains ${of} runs. This is the first.`);
    printExplanation(
      incidents.explainLogs(run) ?? explainDocument(run),
      { runCount, ineffectiveActions: run.ineffectiveActions, failures: run.failures },
      request,
      output,
    );
    return { labTarget: input.path };
  }
  const outcome = explainSimulation(input.prepared, { ...request, target }, output);
  const [log] = pathKind(target) === 'folder' ? incidents.incidentFilesIn(target, 1) : [];
  if (log !== undefined)
    printToStderr(
      output,
      `This is a simulation. To explain real logs, name them: ${sentinelsimCommand('explain', [log])}`,
    );
  return outcome;
}

function explainSimulation(
  loaded: PreparedRun,
  request: ExplainRequest & { readonly target: string },
  output: Output,
): ExplainOutcome {
  const { target, require = [] } = request;
  const load = (options: ExplainRequest) => prepare(target, { ...options, sentinelsOptional: true });
  const applications = requestedApplications(request, loaded);
  const plan = withThresholds(loaded, require, applications);
  const withFault = withNamedFault(request, loaded);
  if (withFault !== request) return explainSimulation(load(withFault), withFault, output);
  if (applications.length > 0 && request.fault === undefined) {
    const withCrashes = { ...request, fault: builtInFaultsOf(loaded) };
    return explainSimulation(load(withCrashes), withCrashes, output);
  }
  const prepared = withSharedThresholds(plan.prepared, plan.namedRuns);
  assertWithinLimits(prepared);
  announceLongWork(output, [prepared.scenario], 1);
  const seed = request.seed ?? prepared.scenario.seed ?? DEFAULT_SEED;
  const thresholds = judgeThresholds(plan, require, seed);
  const reload: Reload = (change) =>
    withThresholds(load(withFurtherChanges(request, change)), require, applications).prepared;
  const result = simulate(prepared, seed);
  printText(
    output,
    simulationText(result, diagnoseRun(prepared, result, reload), thresholds, request, output),
  );
  return {
    labTarget: target,
    fault: request.fault,
    hasFailed: thresholds.some(({ status }) => status !== 'passed'),
  };
}

function simulationText(
  result: RunResult,
  diagnosis: RunDiagnosis,
  thresholds: readonly IncidentThreshold[],
  { json, verbose, client }: ExplainRequest,
  output: Output,
): string {
  const { prepared } = diagnosis.original();
  const { scenario } = prepared;
  // The short screen has these below its headline.
  const facts = { prepared, run: result };
  const unknown = json || verbose ? gatherEvidence('run', facts, REFUTING_ROWS).map(({ text }) => text) : [];
  const warnings = printWarnings(output, [...unknown, ...uncheckedOptionTexts(scenario)]);
  const { ineffectiveActions, unsimulatedCommands } = result.document;
  const { nextCrash, followUp } = diagnosis;
  if (json)
    return explanationJson(
      {
        ...explainWithFixes(diagnosis),
        ...(thresholds.length > 0 && { thresholds }),
      },
      { ineffectiveActions, unsimulatedCommands, nextCrash, followUp },
    );
  const paint = createPaint(output.colour);
  const head = thresholdLines(thresholds, paint);
  const maxLines = Math.max(SCREEN_LINES - head.length - warnings.length, SCREEN_LINES / 2);
  const body = verbose
    ? verboseSimulationText(diagnosis, paint, client !== undefined)
    : simulationScreen(result, diagnosis, output, maxLines, client !== undefined);
  // An action without effect is told first.
  if (ineffectiveActions) return [body, '', ...head].join('\n').trimEnd();
  return [...head, body].join('\n');
}

function lookUpError(message: string, word: string, candidates: readonly string[]): UsageError {
  const hint = typoSuggestion(word, candidates);
  return new UsageError(`error: ${message}${hint === '' ? '' : `; ${hint}`}`);
}

function printEvents(word: string, json: true | undefined, output: Output): void {
  const shown = eventNames().filter((name) => matchesSearch(name, word));
  if (shown.length === 0) {
    const events = eventNames().map((name) => name.replace(/^[+-]/, ''));
    const ruleIds = loadRules().map(({ id }) => id);
    throw lookUpError(`no event or rule matches ${word}`, word, [...events, ...ruleIds]);
  }
  const meanings = Object.fromEntries(shown.map((name) => [name, eventDescription(name)]));
  const text = glossaryText(PAGE_WIDTH, word, createPaint(output.colour).bold);
  printText(output, json ? JSON.stringify(meanings) : text);
}

function printRules(id: string, json: true | undefined, output: Output): void {
  const all = loadRules();
  const rules = findRules(all, id);
  if (rules.length === 0) {
    const candidates = all.flatMap((rule) => [rule.id, rule.id.replace(/-\d+$/, '')]);
    throw lookUpError(`unknown rule ID ${id}`, id, candidates);
  }
  const meanings = Object.fromEntries(rules.map((rule) => [rule.id, ruleDescription(rule)]));
  printText(output, json ? JSON.stringify(meanings) : rulesText(rules, createPaint(output.colour)));
}

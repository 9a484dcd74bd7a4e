/** `sentinelsim run`: simulates one or more seeds and prints the results. */

import { uniqBy } from 'es-toolkit';
import { acceptRow } from '../../cli/acceptRow.ts';
import { afterLines } from '../../cli/afterRow.ts';
import { briefDiagnosticLines } from '../../cli/briefDiagnostics.ts';
import type { CommandHost } from '../../cli/command.ts';
import { EXIT_INTERRUPTED, EXIT_OK, exitStatusOf } from '../../cli/exitStatus.ts';
import { announceLongWork } from '../../cli/longWork.ts';
import { type ClientOption, clientArgs, requestedApplications } from '../../cli/options/deploymentOptions.ts';
import { type RequireOption, requireArgs } from '../../cli/options/questionOptions.ts';
import {
  type Output,
  printChunk,
  printDiagnostics,
  printRunResult,
  printText,
  printToStderr,
  printWarnings,
  speedText,
} from '../../cli/printing.ts';
import { linesLeftAfter, MAX_WARNING_LINES } from '../../cli/reportLength.ts';
import { defectInstructionsOf, isCauseMinor } from '../../cli/runScreen/adviceRows.ts';
import { cornerFields, podFailures, runDependenceOf } from '../../cli/runScreen/cornerTexts.ts';
import { testOutcomeOf } from '../../cli/runScreen/masterOutcome.ts';
import { runScreenText } from '../../cli/runScreen/runScreen.ts';
import { unmetMark } from '../../cli/runScreen/unmetChecks.ts';
import { dataLossAdvice, scopeTexts } from '../../cli/runScreen/verdict.ts';
import { configWarningsOf, isLoadNote, withCautions } from '../../cli/runScreen/warnings.ts';
import { runSeeds } from '../../cli/runSeeds.ts';
import { EXIT_CLOSED_PIPE, isStdoutClosed } from '../../cli/standardStreams.ts';
import { suggestedCommand } from '../../cli/suggestedCommand.ts';
import { defectFixOf, unlessHarmful } from '../../diagnosis/adviseOnRun.ts';
import { causeText } from '../../diagnosis/causeText.ts';
import { diagnoseRun } from '../../diagnosis/diagnoseRun.ts';
import type { Reload } from '../../diagnosis/fixes/fix.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { GROWING_LOSS, isLossGrowing } from '../../domain/metrics/growingLoss.ts';
import { rejectedCommandTexts } from '../../domain/runResult/actions/rejectedCommands.ts';
import type { AfterRun } from '../../domain/runResult/followUp.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { hasTimeline } from '../../domain/scenario/preparedRun.ts';
import { assertFitsInLab, assertWithinLimits } from '../../domain/scenario/scenarioLimits.ts';
import { SECRETS_NOTICE } from '../../domain/secrets/secretsNotice.ts';
import { idsToAllow } from '../../domain/verdict/acceptance.ts';
import { scenarioNotesOf } from '../../domain/verdict/notChecked.ts';
import { withIndependentFailures } from '../../domain/verdict/otherValues.ts';
import { type Verdict, verdictFields } from '../../domain/verdict/verdict.ts';
import { assumptionsOfRun } from '../../experiment/assumptions.ts';
import { afterRunOf } from '../../experiment/followUps/afterRun.ts';
import {
  type RunWithThresholds,
  separateThresholdsOf,
  withNamedRuns,
  withSharedThresholds,
} from '../../experiment/requirements/runThresholds.ts';
import { staleReadsOf } from '../../experiment/runner/staleReads.ts';
import { embedScenario } from '../../lab/embeddedScenario.ts';
import { withFurtherChanges } from '../../load/furtherChanges.ts';
import { breakdownOf, largestPartTexts } from '../../simulation/conditions/breakdown.ts';
import { missedSelectionOf } from '../../simulation/run/missedTargets.ts';
import { runChecksOf, unmetChecksOf } from '../../simulation/run/runChecks.ts';
import { type RunResult, simulate } from '../../simulation/run/simulate.ts';
import { withEventTimes } from '../../simulation/run/simulation.ts';
import { unfinishedPartOf } from '../../simulation/run/unfinishedTimeline.ts';
import { writeOutput } from '../../util/files/outputFiles.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { escapeLine } from '../../util/text/escapes.ts';
import { EVIDENCE, gatherEvidence } from '../../verdict/evidence.ts';
import { afterRunsOf } from '../../verdict/followUpFailures.ts';
import type { VerdictContext } from '../../verdict/runVerdict.ts';
import { furtherEvidenceOf, overallVerdictOf, withFailures } from '../../verdict/runVerdict.ts';
import { independentFailuresOfRun } from '../../verdict/unknownValues.ts';
import { analyseRun } from './analyseRun.ts';
import type { RunRequest } from './arguments.ts';
import { withNamedProperty } from './namedProperty.ts';
import { prepareRun } from './prepareRun.ts';
import { reportParagraphs } from './report/runReport.ts';
import { notableSeeds, runsSummaryText, type SeedSummary, worstRunOf } from './report/runsSummary.ts';
import { createRunTask, judgedRunJson } from './runTask.ts';

/** Runs the command and returns the exit status. `interrupted` stops a batch of runs early. */
export async function runCommand(
  given: RunRequest,
  { worker, labFolder, output, interrupted }: CommandHost,
): Promise<number> {
  const plan = prepareRun(given);
  const { prepared } = plan;
  const request = {
    ...plan.request,
    seed: given.hasSeed ? given.seed : (prepared.scenario.seed ?? given.seed),
  };
  assertWithinLimits(prepared);
  if (request.lab) assertFitsInLab(prepared);
  if (request.trace !== undefined) {
    const { traceLines } = await import('../../explain/trace/traceLines.ts');
    for (const line of traceLines(prepared, request.seed)) {
      if (isStdoutClosed()) break;
      await printChunk(output, `${line}\n`);
    }
    return EXIT_OK;
  }
  announceLongWork(output, [prepared.scenario], request.runs);
  let outcome: RunCommandOutcome;
  try {
    outcome =
      request.runs === 1
        ? {
            status: await runOnce(request, plan, output),
            notableSeeds: new Map([[request.seed, '']]),
          }
        : await runMany(request, plan, worker, output, interrupted);
  } finally {
    if (!request.quiet) printLoadNotes(request, notesOf(request, prepared), output);
  }
  if (request.lab) {
    const { seedInputs } = await import('./labInputs.ts');
    const { openInLab } = await import('../../lab/report/serveLab.ts');
    await openInLab(seedInputs(prepared, outcome.notableSeeds), labFolder, output, interrupted);
  }
  return outcome.status;
}

interface RunCommandOutcome {
  readonly status: number;
  /**
   * The seeds that the output mentions, each with its description. The description is empty for a single run.
   */
  readonly notableSeeds: ReadonlyMap<number, string>;
}

/** Returns a shell command that reproduces one run. */
export function replayCommand(
  { target, ...options }: LoadOptions & ClientOption & RequireOption & { readonly target: string },
  seed: number,
): string {
  return suggestedCommand('run', { ...options, target }, [
    ...clientArgs(options),
    ...requireArgs(options),
    '--seed',
    String(seed),
  ]);
}

/** A fix is replayed with the clients of the run. */
function reloaderOf(request: RunRequest): Reload {
  const same = request.fault === undefined ? { ...request, client: [] } : request;
  return (change) => prepareRun(withFurtherChanges(same, change)).prepared;
}

async function runOnce(
  request: RunRequest,
  { prepared, namedRuns }: RunWithThresholds,
  output: Output,
): Promise<number> {
  const requested = request.fault === undefined ? requestedApplications(request, prepared) : [];
  const startedAt = performance.now();
  const simulated = simulate(prepared, request.seed);
  const speed = speedText(simulated.simulatedMs, performance.now() - startedAt);
  const result = withNamedRuns((await withNamedProperty(prepared, simulated)) ?? simulated, namedRuns);
  if (!request.quiet) printOmissions(prepared, result, output);
  const { document, tests } = result;
  const evidence = furtherEvidenceOf({ prepared, namedRuns }, result, requested, request);
  const isStored = request.json || request.out !== undefined;
  const hasReader = prepared.scenario.clients.some(({ readsUs }) => readsUs !== null);
  const needsStaleReads = isStored || (!request.quiet && (request.verbose || hasReader));
  const staleReads = needsStaleReads && hasTimeline(prepared) ? staleReadsOf(prepared, document) : null;
  const breakdown = isStored && breakdownOf(prepared, document);
  const fields = {
    ...cornerFields(prepared.scenario.deployment, evidence),
    ...(staleReads && { staleReads }),
    ...(breakdown && { breakdown }),
    ...(isStored && afterRunOf(prepared, request.seed)),
  };
  const text = isStored
    ? judgedRunJson(result, evidence, embedScenario(prepared, request.withSecrets), fields)
    : '';
  if (request.out !== undefined) writeOutput('--out', `${text}\n`);
  const checks = runChecksOf(document, tests);
  const verdict = overallVerdictOf(checks, evidence);
  const failures = [
    ...reasonLines(verdict, evidence),
    ...unmetChecksOf(checks).map((check) => `${unmetMark(check)} ${check.text}`),
    ...podFailures(evidence).map((failure) => `✗ ${failure}`),
  ];
  const replay = replayCommand(request, request.seed);
  if (request.json) {
    await printRunResult(output, `${text}\n`);
    printPodFailures(podFailures(evidence), output);
  } else if (!request.quiet) {
    const context = {
      ...analyseRun(
        request,
        withSharedThresholds(prepared, namedRuns),
        result,
        requested,
        evidence,
        reloaderOf(request),
      ),
      replay,
      speed,
      staleReads,
      separateThresholds: separateThresholdsOf(prepared, namedRuns),
    };
    if (request.verbose) {
      let separator = '';
      for (const paragraph of reportParagraphs(document, context, output)) {
        printText(output, separator + paragraph);
        separator = '\n';
      }
    } else printText(output, runScreenText(document, context, output, reportLineLimit(request, prepared)));
  } else if (failures.length > 0) {
    printText(output, [...failures, replay].join('\n'));
  }
  return exitStatusOf(verdict, request);
}

/** Names the parts of the scenario that had no effect on this run. */
function printOmissions(prepared: PreparedRun, { document }: RunResult, output: Output): void {
  const { scenario } = withEventTimes(prepared, document.seed);
  const unfinished = unfinishedPartOf(document, scenario);
  const texts = [...new Set(rejectedCommandTexts(document.actions))].slice(0, MAX_WARNING_LINES);
  if (unfinished !== null) texts.push(`The run ends ${unfinished}. Set a longer duration.`);
  const missed = missedSelectionOf(document, scenario);
  if (missed !== null) texts.push(`The timeline needs ${missed}.`);
  if (scenario.property !== undefined && document.expectations.length === 0)
    texts.push(
      `${scenario.property} is not checked: only a single run checks a property, and only a built-in one.`,
    );
  for (const text of texts) printToStderr(output, `warning: ${escapeLine(text)}`);
}

/** The reasons for the verdict besides its checks, where `--quiet` hides the headline. */
function reasonLines(verdict: Verdict | null, { knownFailures = [] }: VerdictContext): string[] {
  const reasons = verdictFields(verdict, knownFailures).knownFailures;
  return [...reasons.map(({ text }) => `! ${text}`), ...acceptRow(idsToAllow(verdict, knownFailures))];
}

/** These failures come from further runs, so no run result shows why the exit status is 1. */
function printPodFailures(failures: readonly string[], output: Output): void {
  for (const failure of failures) printToStderr(output, `✗ ${failure}`);
}

function briefLoadNoteLines(notes: readonly Diagnostic[]): string[] {
  return briefDiagnosticLines(notes.filter(isLoadNote), MAX_WARNING_LINES - 1);
}

/** The lines of the default screen that the load notes on stderr leave free. */
function reportLineLimit(request: RunRequest, prepared: PreparedRun): number {
  return linesLeftAfter(briefLoadNoteLines(notesOf(request, prepared)));
}

function notesOf(request: RunRequest, prepared: PreparedRun): Diagnostic[] {
  return scenarioNotesOf(prepared.scenario, requestedApplications(request, prepared));
}

/** Prints the diagnostics that the report does not have among its warnings. */
function printLoadNotes({ json, verbose }: RunRequest, notes: readonly Diagnostic[], output: Output): void {
  if (json) printDiagnostics(output, notes);
  else if (verbose) printDiagnostics(output, notes.filter(isLoadNote));
  else printWarnings(output, briefLoadNoteLines(notes));
}

interface Batch extends Required<VerdictContext>, AfterRun {
  readonly first: RunResult;
  readonly runs: readonly SeedSummary[];
  readonly verdict: Verdict | null;
}

/** The paragraphs of a summary besides its figures: the diagnosis of the worst run, and lint warnings. */
function summaryTexts(
  request: RunRequest,
  prepared: PreparedRun,
  { first, runs, podRestarts, knownFailures, verdict, nextCrash }: Batch,
) {
  if (runs.length === 0) return { details: [], warnings: [], advice: {} };
  const worst = worstRunOf(runs);
  const isSpoiltFirst = nextCrash?.isSpoilt && worst.unmet.length === 0 && worst.worstOutcome === undefined;
  const seed = isSpoiltFirst ? nextCrash.seed! : worst.seed;
  const result = seed === request.seed ? first : simulate(prepared, seed);
  const { document, tests } = result;
  const { deployment } = prepared.scenario;
  const diagnosis = diagnoseRun(prepared, result, reloaderOf(request), podRestarts);
  const { noFailover, outlook, problemWithoutFaults } = diagnosis;
  const blockers = tests
    .filter(
      ({ name, isWatched }) =>
        !isWatched || noFailover.some(({ master, lasting }) => lasting && master === name),
    )
    .map((test) => testOutcomeOf(document, test, noFailover, tests.length === 1))
    .flatMap(({ text, details }) => [text, ...details]);
  // Without a harm that needs a fix, the advice takes no search.
  const hidesCause =
    !request.verbose && !diagnosis.cause().harm?.needsFix && isCauseMinor(diagnosis.advice(), document);
  const details = [
    ...(outlook ? [`With seed ${seed}, ${outlook}.`] : []),
    ...(hidesCause ? largestPartTexts(prepared, seed) : []),
    ...scopeTexts(verdict, { tests, podRestarts }),
    ...blockers,
    ...(isLossGrowing(document, deployment) ? [GROWING_LOSS] : []),
    ...dataLossAdvice({ deployment, tests, podRestarts, knownFailures }),
  ];
  const cause = hidesCause ? undefined : causeText(diagnosis.cause());
  return {
    problemWithoutFaults,
    details: withCautions(details, deployment, tests),
    explainedSeed: seed,
    advice: {
      cause: cause && `With seed ${seed}: ${cause}`,
      fixes: defectInstructionsOf(unlessHarmful(defectFixOf(diagnosis.original(), diagnosis.cause()))),
    },
    warnings: configWarningsOf({ ...diagnosis, deployment, tests }, request.verbose === true),
  };
}

async function runMany(
  request: RunRequest,
  { prepared, namedRuns }: RunWithThresholds,
  worker: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<RunCommandOutcome> {
  const first = withNamedRuns(simulate(prepared, request.seed), namedRuns);
  if (!request.quiet) printOmissions(prepared, first, output);
  let { forecasts: _, ...context } = furtherEvidenceOf({ prepared, namedRuns }, first, [], request);
  const data = {
    prepared,
    namedRuns,
    hasThresholds: request.require !== undefined,
    wantsJson: request.json || request.out !== undefined,
    withSecrets: request.withSecrets,
    context,
  };
  const work = { name: 'run', data, perform: createRunTask, scenarios: [prepared.scenario] };
  const runs: SeedSummary[] = [];
  const startedAt = performance.now();
  let simulatedMs = 0;
  const head = { notice: request.withSecrets && SECRETS_NOTICE, schema: 'sentinelsim/runs/1' };
  if (request.json) await printChunk(output, `${JSON.stringify(head).slice(0, -1)},"runs":[`);
  for await (const run of runSeeds(work, request, worker, output, interrupted)) {
    if (request.out !== undefined) writeOutput('--out', `${run.text}\n`);
    if (request.json && runs.length > 0) await printChunk(output, ',');
    if (request.json) await printRunResult(output, run.text!);
    runs.push(run.summary);
    context = withFailures(context, run.failures);
    simulatedMs += run.simulatedMs;
    if (request.out === undefined && isStdoutClosed()) break;
  }
  const speed = speedText(simulatedMs, performance.now() - startedAt);
  for (const { seed, unmet } of uniqBy(runs, (run) => run.unmet.map(({ text }) => text).join())) {
    const independent = independentFailuresOfRun({ prepared, namedRuns }, seed, unmet);
    context = { ...context, knownFailures: withIndependentFailures(context.knownFailures, independent) };
  }
  const afterRun = interrupted.aborted ? {} : afterRunsOf(prepared, runs);
  context = withFailures(context, gatherEvidence('run', { prepared, afterRun }, [EVIDENCE.followUps]));
  const checks = [...runChecksOf(first.document, first.tests), ...runs.flatMap(({ unmet }) => unmet)];
  const verdict = overallVerdictOf(checks, context);
  const fields = {
    ...verdictFields(interrupted.aborted ? null : verdict, context.knownFailures),
    ...cornerFields(prepared.scenario.deployment, context),
    ...afterRun,
  };
  if (request.json) await printChunk(output, `],${JSON.stringify(fields).slice(1)}\n`);
  else
    printSummary(
      request,
      withSharedThresholds(prepared, namedRuns),
      output,
      { ...context, ...afterRun, first, runs, verdict },
      speed,
      interrupted.aborted,
    );
  if (request.json || request.quiet) printPodFailures(podFailures(context), output);
  if (interrupted.aborted) {
    printToStderr(output, `interrupted after ${runs.length} of ${request.runs} runs`);
    return { status: EXIT_INTERRUPTED, notableSeeds: new Map() };
  }
  // Runs that were skipped because nobody reads them might have failed.
  const status = exitStatusOf(verdict, request) || (runs.length < request.runs ? EXIT_CLOSED_PIPE : EXIT_OK);
  return { status, notableSeeds: notableSeeds(runs) };
}

function printSummary(
  request: RunRequest,
  prepared: PreparedRun,
  output: Output,
  batch: Batch,
  speed: string,
  isInterrupted: boolean,
): void {
  const { runs } = batch;
  if (request.quiet) {
    for (const text of reasonLines(batch.verdict, batch)) printText(output, text);
    for (const { unmet, seed } of runs.filter((run) => run.unmet.length > 0)) {
      const texts = unmet.map(({ text }) => text).join(', ');
      printText(output, `${unmetMark(unmet[0]!)} ${texts}   ${replayCommand(request, seed)}`);
    }
    return;
  }
  const context = {
    ...batch,
    ...summaryTexts(request, prepared, batch),
    scenario: prepared.scenario.name,
    after: afterLines(batch, prepared.scenario.deployment, !prepared.isDeployment),
    hasChecks: runChecksOf(batch.first.document, batch.first.tests).length > 0,
    isInterrupted,
    replay: (seed: number) => replayCommand(request, seed),
    speed,
    assumptions: assumptionsOfRun(prepared),
    dependence: runDependenceOf(prepared.scenario.deployment, batch),
  };
  const maxLines = reportLineLimit(request, prepared) - Number(isInterrupted);
  const options = { colour: output.colour, isVerbose: request.verbose === true, maxLines };
  printText(output, runsSummaryText(runs, context, options));
}

/** `sentinelsim compare`: compares recordings of a real cluster with simulated runs of the same scenario. */

import type { CommandHost } from '../../cli/command.ts';
import { EXIT_INTERRUPTED, exitStatusOf } from '../../cli/exitStatus.ts';
import { announceLongWork } from '../../cli/longWork.ts';
import { printBriefDiagnostics, printText, printToStderr } from '../../cli/printing.ts';
import { runSeeds } from '../../cli/runSeeds.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { assumptionsOfRun } from '../../experiment/assumptions.ts';
import { prepare } from '../../load/prepare.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import { pluralize } from '../../util/text/format.ts';
import type { CompareRequest } from './arguments.ts';
import { comparedDocumentSchema, RunNormalizer } from './comparedDocument.ts';
import { compareRuns, comparisonVerdictOf } from './compareRuns.ts';
import { coverageOf, type RunObservations, restrictToCoverage } from './observedRun.ts';
import { readRecordings } from './readRecordings.ts';
import { comparisonJson } from './report/comparisonJson.ts';
import { comparisonText } from './report/comparisonText.ts';

/** Runs the command and returns the exit status. `interrupted` stops the work early. */
export async function compareCommand(
  request: CompareRequest,
  { worker, output, interrupted }: CommandHost,
): Promise<number> {
  const prepared = prepare(request.scenario);
  const { scenario } = prepared;
  const { documents, warnings } = readRecordings(request.recordings, scenario);
  const observer = new RunNormalizer(scenario);
  const servers = new Set(scenario.deployment.redis.map(({ name }) => name));
  const recorded = documents.map((document) => observer.normalize(document));
  const coverage = coverageOf(recorded, servers);
  announceLongWork(output, [scenario], request.runs);
  const work = { name: 'compare', data: prepared, perform: createCompareTask, scenarios: [scenario] };
  const simulated: RunObservations[] = [];
  for await (const run of runSeeds(work, request, worker, output, interrupted)) simulated.push(run);
  if (interrupted.aborted) {
    printToStderr(output, `Interrupted after ${simulated.length} of ${pluralize(request.runs, 'run')}.`);
    return EXIT_INTERRUPTED;
  }
  const measures = compareRuns(
    recorded,
    simulated.map((run) => restrictToCoverage(run, coverage, servers)),
  );
  const { runs, seed, least } = request;
  const head = { scenario: scenario.name, recordings: recorded.length, runs, seed, coverage, least };
  const detail = request.all ? 'all' : request.verbose ? 'verbose' : 'default';
  if (request.json) printText(output, comparisonJson(measures, head));
  else {
    const context = { target: request.scenario, assumptions: assumptionsOfRun(prepared) };
    printText(output, comparisonText(measures, { ...head, ...context, detail, colour: output.colour }));
  }
  printBriefDiagnostics(output, warnings, request.json === true || detail !== 'default');
  return exitStatusOf(comparisonVerdictOf(measures, least), request);
}

/** Returns a function that simulates one seed and extracts the measures to compare. */
export function createCompareTask(prepared: PreparedRun): (seed: number) => RunObservations {
  const observer = new RunNormalizer(prepared.scenario);
  return (seed) => observer.normalize(comparedDocumentSchema.parse(simulate(prepared, seed).document));
}

/** `sentinelsim survive`: simulates every single and double failure and prints the results. */
import { writeFileSync } from 'node:fs';
import { reportUnwritable } from '../../../analysis/study/planStudy.ts';
import { enumerateFailures, topologiesOf } from '../../../analysis/survive/failures.ts';
import { createSurviveTaskHandler, survivalScenarioOf } from '../../../analysis/survive/failureTask.ts';
import { survive } from '../../../analysis/survive/survive.ts';
import { Workers } from '../../../experiment/pool/workers.ts';
import { prepare } from '../../../input/load/prepare.ts';
import { fileStart, type Problems, throwIfErrors } from '../../../util/parsing/problems.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import { surviveJson } from '../../report/survive/json.ts';
import { survivePage } from '../../report/survive/page.ts';
import { surviveText } from '../../report/survive/text.ts';
import type { SurviveRequest } from '../arguments/surviveArguments.ts';
import { openOutputFile } from '../outputFiles.ts';
import { type Output, printConfigWarnings, printText, printToStderr, startProgress } from '../printing.ts';
import { EXIT_FAILED, EXIT_INTERRUPTED, EXIT_OK } from './runCommand.ts';

/**
 * Runs the command and returns the exit status. If interrupted it prints no table, because a partial one
 * would mislead.
 */
export async function surviveCommand(
  request: SurviveRequest,
  worker: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<number> {
  const prepared = prepare(request.target, request);
  const { scenario } = prepared;
  const topologies = topologiesOf(scenario.deployment);
  const problems: Problems = [];
  const { name } = scenario.deployment;
  for (const topology of topologies)
    reportUnwritable(
      { name, scenario: survivalScenarioOf(topology, scenario) },
      fileStart(request.target),
      problems,
    );
  throwIfErrors(problems);

  const { seed, runs, json } = request;
  const htmlFile = openOutputFile('--html', request.html);
  const workers = new Workers(createSurviveTaskHandler(), { name: 'survive', data: null }, worker);
  const bar = startProgress(
    output,
    runs * topologies.reduce((sum, topology) => sum + enumerateFailures(topology).length, 0),
  );
  let done = 0;
  const progress = (finishedRuns: number) => {
    done += finishedRuns;
    bar.update(done, 'then changes are tried');
  };
  const survivals = await survive(prepared, { seed, runs, workers, stop: interrupted, progress }).finally(
    async () => {
      bar.clear();
      workers.close();
    },
  );
  if (interrupted.aborted) {
    printToStderr(output, 'interrupted before every loss was played: --runs 5 is quicker');
    return EXIT_INTERRUPTED;
  }
  if (htmlFile !== null) writeFileSync(htmlFile, survivePage(survivals));
  printText(output, json ? surviveJson(survivals) : surviveText(survivals, createPaint(output.colour)));
  if (!json) printConfigWarnings(output, scenario.deployment.notes, request.target);
  return survivals.every(({ one }) => one.survived === one.all) ? EXIT_OK : EXIT_FAILED;
}

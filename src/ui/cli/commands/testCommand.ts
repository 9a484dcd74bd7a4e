/** The stage of `sentinelsim test`: search, save what was found, hand it to the printers. */

import { closeSync, writeSync } from 'node:fs';
import { catalogue } from '../../../../properties/catalogue.ts';
import { type SavedCounterexample, saveCounterexamples } from '../../../analysis/test/counterexamples.ts';
import type { SearchPlan } from '../../../analysis/test/plan.ts';
import { type Search, search } from '../../../analysis/test/search.ts';
import { readingWords } from '../../../domain/deployment/loadOptions.ts';
import { runsOfSingleFaults } from '../../../experiment/faults/singleFaults.ts';
import { prepare } from '../../../input/load/prepare.ts';
import { count } from '../../../util/text/numbers.ts';
import { createPaint } from '../../../util/text/paint.ts';
import { aboutProperty } from '../../report/test/aboutProperty.ts';
import { answersText } from '../../report/test/answersText.ts';
import { counterexampleLines } from '../../report/test/counterexampleBlock.ts';
import { annotations, searchJson, searchJunit } from '../../report/test/testOutputs.ts';
import { paceText, searchText } from '../../report/test/testReport.ts';
import { clientWords } from '../arguments/deploymentOptions.ts';
import { MOST_RUNS } from '../arguments/numbers.ts';
import type { TestRequest } from '../arguments/testArguments.ts';
import { judgeLaws } from '../judgeLaws.ts';
import { checkFolder, openFile } from '../outFiles.ts';
import { type Output, printComplaint, printRemarks, printText, startProgress } from '../printing.ts';
import { catalogued, planOf } from '../testPlan.ts';
import { EXIT_FAILED, EXIT_HELD, EXIT_INTERRUPTED } from './runCommand.ts';

const DEFAULT_RUNS = 200;

function usualRuns({ space }: SearchPlan): number {
  return space.kind === 'single' ? runsOfSingleFaults(space.base.scenario.deployment) : DEFAULT_RUNS;
}

/** Carries the request out and gives the exit status. `interrupted` ends the search early. */
export async function testCommand(
  request: TestRequest,
  worker: URL,
  labPages: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<number> {
  if (request.about) {
    for (const name of request.property) printText(output, aboutProperty(catalogued(name)));
    return EXIT_HELD;
  }
  const base = prepare(request.target, request);
  const plan = planOf(request, base);
  checkFolder('--out', request.out);
  const junit = openFile('--junit', request.junit);
  // First, so that the last line is the command that replays a failure.
  if (!request.quiet) printRemarks(output, base.scenario.deployment.notes, request.target);
  try {
    const { time: timeMs = null, workers: processes = null } = request;
    const runs = request.runs ?? (timeMs === null ? usualRuns(plan) : MOST_RUNS);
    const progress = startProgress(output, runs, request.runs === undefined ? timeMs : null);
    const extent = {
      runs,
      timeMs,
      processes,
      worker,
      judgeLaws,
      progress: request.quiet ? () => {} : progress.update,
    };
    const found = await search(plan, extent, interrupted).finally(progress.clear);
    const saved = saveCounterexamples(found.findings, plan, request.out);
    if (junit !== null) writeSync(junit, searchJunit(found, saved, request.target));
    if (process.env.GITHUB_ACTIONS === 'true') {
      for (const line of annotations(found, saved)) printComplaint(output, line);
    }
    if (found.interrupted) printComplaint(output, `interrupted after ${count(found.runs, 'run')}`);
    print(request, plan, found, saved, output);
    if (request.lab) {
      const { showFound } = await import('../foundExhibits.ts');
      await showFound(saved, found.findings, plan, labPages, output, interrupted);
    }
    return statusOf(found);
  } finally {
    if (junit !== null) closeSync(junit);
  }
}

function print(
  request: TestRequest,
  plan: SearchPlan,
  found: Search,
  saved: readonly SavedCounterexample[],
  output: Output,
): void {
  const { target, seed } = request;
  const paint = createPaint(output.colour);
  if (request.json) {
    printText(output, searchJson(found, saved, target, seed));
    printComplaint(output, paceText(found));
  } else if (request.quiet) {
    for (const each of saved.filter(({ finding }) => finding.verdict === 'falsified')) {
      printText(output, counterexampleLines(each, seed, paint).join('\n'));
    }
  } else {
    if (plan.questions.length > 0) {
      printText(output, answersText(found, saved, plan, paint));
      return;
    }
    const about = aboutText(request, plan, found);
    const context = {
      target,
      about,
      seed,
      next: nextWords(request, found),
      unasked: unaskedIn(request, plan),
    };
    printText(output, searchText(found, saved, context, paint));
  }
}

function aboutText({ seed }: TestRequest, { space }: SearchPlan, { runs }: Search): string {
  const faults = space.kind === 'around' && space.kinds.length === 0 ? 'without' : 'with';
  const seeds = runs === 0 ? '' : runs === 1 ? `, seed ${seed}` : `, seeds ${seed} to ${seed + runs - 1}`;
  return `${count(runs, 'run')} ${faults} random faults${seeds}`;
}

/** Only who asked for no law in particular is told what else there is. */
function unaskedIn(request: TestRequest, { properties }: SearchPlan): string[] {
  if (request.property.length > 0 || properties.length === 0) return [];
  return catalogue.filter(({ holds }) => !holds).map(({ name }) => name);
}

/** The same search on the seeds that come next, for a minute. */
function nextWords(request: TestRequest, found: Search): string[] {
  return [
    'sentinelsim',
    'test',
    request.target,
    ...readingWords(request),
    ...clientWords(request),
    ...(request.laws ? ['--laws'] : []),
    ...request.property.flatMap((name) => ['--property', name]),
    ...request.require.flatMap((text) => ['--require', text]),
    ...(request.faults === undefined ? [] : ['--faults', request.faults]),
    ...(request.maxFaults === undefined ? [] : ['--max-faults', String(request.maxFaults)]),
    '--seed',
    String(request.seed + found.runs),
    '--time',
    '60s',
  ];
}

function statusOf(found: Search): number {
  if (found.interrupted) return EXIT_INTERRUPTED;
  return found.findings.some(({ verdict }) => verdict === 'falsified') ? EXIT_FAILED : EXIT_HELD;
}

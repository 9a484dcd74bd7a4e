/** The stage of `sentinelsim explore`: play the study, and hand the answer to the printers. */
import { closeSync, writeSync } from 'node:fs';
import type { Answer } from '../../../analysis/study/answer.ts';
import { readDimension } from '../../../analysis/study/dimensions.ts';
import { explore } from '../../../analysis/study/explore.ts';
import { planStudy } from '../../../analysis/study/plan.ts';
import type { Study } from '../../../analysis/study/study.ts';
import { type Question, readFaultFile, readStudyFile } from '../../../analysis/study/studyFile.ts';
import { readingWords } from '../../../domain/deployment/loadOptions.ts';
import { PRESETS } from '../../../experiment/faults/yearlyRates.ts';
import { readApplication } from '../../../experiment/runner/applications.ts';
import { type Problems, throwErrors } from '../../../util/parsing/problems.ts';
import { createPaint } from '../../../util/text/paint.ts';
import { quoted } from '../../../util/text/shellCommand.ts';
import { studyCsv } from '../../report/study/csv.ts';
import { studyMarkdown } from '../../report/study/markdown.ts';
import { studyText, tableLines } from '../../report/study/text.ts';
import { clientWords } from '../arguments/deploymentOptions.ts';
import { DEFAULT_RUNS, type ExploreRequest } from '../arguments/exploreArguments.ts';
import { buildOf } from '../build.ts';
import { checkFolder, openFile } from '../outFiles.ts';
import { openPlayer } from '../players.ts';
import { type Output, printDiagnostics, printText, startProgress } from '../printing.ts';
import { startTable } from '../tableProgress.ts';
import { UsageError } from '../usageError.ts';
import { EXIT_FAILED, EXIT_HELD, EXIT_INTERRUPTED } from './runCommand.ts';
import { shardCommand } from './shardCommand.ts';

/** What options say, over what a study file says. */
function questionOf(request: ExploreRequest): Question {
  const problems: Problems = [];
  const { targets, faults, client = [], require, vary } = request;
  if (client.length > 1)
    throw new UsageError(
      'error: --client: one library at a time; to compare them: --vary client=ioredis,jedis',
    );
  const dimensions = vary.map((text) => readDimension(text, problems)).filter((each) => each !== null);
  throwErrors(problems);
  const { file = [], set = [], hosts = new Map(), change = [] } = request;
  const written = targets.length === 1 ? readStudyFile(targets[0]!) : null;
  const asked: Question = written ?? {
    question: null,
    places: targets.map((path) => ({ path, reading: { file, set, hosts, change } })),
    dimensions: [],
    named: [],
    faults: null,
    require: [],
    application: null,
  };
  return {
    ...asked,
    dimensions: [...asked.dimensions, ...dimensions],
    require: [...asked.require, ...require],
    faults: faults === undefined ? asked.faults : (PRESETS[faults] ?? readFaultFile(faults)),
    application: client[0] === undefined ? asked.application : readApplication(client[0]),
  };
}

const isInParts = ({ shard, from }: ExploreRequest) => shard !== undefined || from !== undefined;

function commandOf(request: ExploreRequest): string {
  const { targets, vary, require, faults, runs, seed } = request;
  return [
    'sentinelsim',
    'explore',
    ...targets,
    ...readingWords(request),
    ...clientWords(request),
    ...vary.flatMap((text) => ['--vary', text]),
    ...require.flatMap((text) => ['--require', text]),
    ...(faults === undefined ? [] : ['--faults', faults]),
    ...(runs === DEFAULT_RUNS ? [] : ['--runs', String(runs)]),
    ...(seed === 1 ? [] : ['--seed', String(seed)]),
    ...(isInParts(request) ? ['--shard', '1/1'] : []),
  ]
    .map(quoted)
    .join(' ');
}

async function play(
  study: Study,
  request: ExploreRequest,
  worker: URL,
  output: Output,
  stop: AbortSignal,
): Promise<Answer> {
  const player = await openPlayer(study, request, 'results.jsonl', worker, output, stop);
  const progress = startProgress(output, study.runs * study.variants.length, study.timeMs);
  const table = startTable(output, progress);
  let last: Answer | null = null;
  try {
    for await (const answer of explore(study, {
      player,
      stop,
      progress: progress.update,
      folder: request.out,
    })) {
      if (answer.end === 'underway') table.show(tableLines(answer, createPaint(output.colour)));
      last = answer;
    }
  } finally {
    table.clear();
    await player.close();
  }
  return last!;
}

function textOf(answer: Answer, { json, csv, md }: ExploreRequest, { colour }: Output): string {
  if (json) return JSON.stringify(answer);
  if (csv) return studyCsv(answer);
  return md ? studyMarkdown(answer) : studyText(answer, createPaint(colour));
}

/** The worst runs open in the lab: in the one at this address, else in the page itself. */
async function writePage(file: number, answer: Answer, site: string | undefined, pages: URL): Promise<void> {
  const { studyPage } = await import('../../report/study/studyPage.ts');
  const { linkedTo, within } = await import('../reportLab.ts');
  const { links, lab } = site === undefined ? within(answer, pages) : await linkedTo(answer, site);
  writeSync(file, studyPage(answer, links, lab));
  closeSync(file);
}

/** Carries the request out and gives the exit status. `interrupted` ends the study early, with the answer so far. */
export async function exploreCommand(
  request: ExploreRequest,
  worker: URL,
  labPages: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<number> {
  checkFolder('--out', request.out);
  const { seed, runs, for: timeMs = null } = request;
  const build = buildOf(worker);
  const extent = { seed, runs, timeMs, isFixed: isInParts(request), build, command: commandOf(request) };
  const study = planStudy(questionOf(request), extent);
  if (!request.quiet) printDiagnostics(output, study.notes);
  if (request.shard !== undefined && request.shard.of > 1)
    return shardCommand(study, request.shard, request, worker, output, interrupted);
  const page = openFile('--html', request.html);
  const answer = await play(study, request, worker, output, interrupted);
  if (page !== null) await writePage(page, answer, request.labSite, labPages);
  printText(output, textOf(answer, request, output));
  if (interrupted.aborted) return EXIT_INTERRUPTED;
  if (request.lab) {
    const { showWorst } = await import('../foundExhibits.ts');
    await showWorst(answer, labPages, output, interrupted);
  }
  return answer.recommended === null ? EXIT_FAILED : EXIT_HELD;
}

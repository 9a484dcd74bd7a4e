/** `sentinelsim lab`: loads the target, then serves or exports the lab page for it. */

import { differenceWith, isEqual } from 'es-toolkit';
import type { CommandHost } from '../../cli/command.ts';
import { announceLongWork } from '../../cli/longWork.ts';
import {
  type Output,
  printConfigWarnings,
  printDiagnostics,
  printText,
  printToStderr,
} from '../../cli/printing.ts';
import { loadOptionsToArgs } from '../../domain/scenario/shownOptions.ts';
import { SECRETS_NOTICE } from '../../domain/secrets/secretsNotice.ts';
import { scenarioNotesOf } from '../../domain/verdict/notChecked.ts';
import { lessonFilesIn, loadCourse } from '../../lab/course.ts';
import { createLabInput } from '../../lab/createLabInput.ts';
import type { PageInput } from '../../lab/labInput.ts';
import { loadLesson } from '../../lab/lesson.ts';
import { selfContainedPage } from '../../lab/report/exportLab.ts';
import { ensureLabIsBuilt } from '../../lab/report/labFiles.ts';
import { serveLab } from '../../lab/report/serveLab.ts';
import { type ExplainLogs, isRunDocument, loadDocumentInput } from '../../lab/runResultInput.ts';
import { inputWithSecrets, sharedInput } from '../../lab/sharedInput.ts';
import { hasDeploymentFiles } from '../../load/folderFormat.ts';
import { reportIgnoredOptions } from '../../load/ignoredOptions.ts';
import { prepare } from '../../load/prepare.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import { writeOutput } from '../../util/files/outputFiles.ts';
import { reportIgnoredFlags } from '../../util/parsing/ignoredFlags.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { pluralize } from '../../util/text/format.ts';
import type { LabRequest } from './arguments.ts';

const EXAMPLE = 'example:redis-ha';

const hasLoadOptions = (request: LabRequest) => loadOptionsToArgs(request).length > 0;

function reportRunFlags(request: LabRequest, where: string): void {
  const given = (['seed', 'at'] as const).filter((name) => request[name] !== undefined);
  reportIgnoredFlags(
    given.map((name) => `--${name}`),
    where,
  );
}

/** A folder with the files of a deployment stands for that deployment, as in every other command. */
function courseIn(folder: string, output: Output): string[] {
  const warnings: Problems = [];
  const lessons = lessonFilesIn(folder, warnings);
  printDiagnostics(output, warnings);
  if (lessons.length === 0 || !hasDeploymentFiles(folder)) return lessons;
  printToStderr(
    output,
    'This folder holds a deployment. To open its lessons as a course, move them to a folder of their own.',
  );
  return [];
}

const isRecorded = (input: PageInput): boolean => 'told' in input;

function exportNote(inputs: readonly PageInput[], shared: readonly PageInput[], request: LabRequest): string {
  if (request.withSecrets) return SECRETS_NOTICE;
  const note = 'The page works offline. You can send it or put it on a web server.';
  if (shared.filter(isRecorded).length === inputs.filter(isRecorded).length) return note;
  return `${note}\nIt has none of your scripts, so it shows a run that needs them as a recording. --with-secrets embeds them.`;
}

/** Runs the command and returns the exit status. */
export async function labCommand(
  request: LabRequest,
  { labFolder, output, interrupted }: CommandHost,
  explainLogs: ExplainLogs,
): Promise<number> {
  const { at, seed, ...forCourse } = request;
  const { port, export: file } = request;
  // The built lab holds the example with default options. Any other options require loading it again.
  const isDefault = at === undefined && seed === undefined && !hasLoadOptions(request);
  const target = request.target ?? (isDefault ? null : EXAMPLE);
  const lessons = target === null || request.file !== undefined ? [] : courseIn(target, output);
  if (lessons.length > 0) reportRunFlags(request, 'on a folder of lessons');
  const load = (path: string) => ({
    ...loadInput(path, request, output, explainLogs),
    ...(at !== undefined && { at }),
  });
  const inputs =
    lessons.length > 0
      ? loadCourse(lessons, (path) => loadInput(path, forCourse, output, explainLogs))
      : target === null
        ? []
        : [load(target)];
  if (file === undefined) {
    await serveLab(inputs, port, labFolder, output, interrupted);
    return 0;
  }
  await ensureLabIsBuilt(labFolder, output, interrupted);
  const shared = inputs.map((input) => (request.withSecrets ? inputWithSecrets(input) : sharedInput(input)));
  writeOutput('--export', selfContainedPage(shared, labFolder, request.target === undefined));
  const content =
    request.target === '-'
      ? 'the piped manifests'
      : lessons.length > 0
        ? pluralize(lessons.length, 'lesson')
        : (request.target ?? 'the example deployment and the lessons');
  printText(output, `Wrote ${file} with ${content}.\n${exportNote(inputs, shared, request)}`);
  return 0;
}

/** Loads Markdown as a lesson and JSON as a run result. Any other target is loaded as `run` loads it. */
function loadInput(target: string, request: LabRequest, output: Output, explainLogs: ExplainLogs): PageInput {
  if (isRunDocument(target)) {
    const input = loadDocumentInput(target, request.seed ?? null, {
      explainLogs,
      given: request,
      replay: ({ prepared, seed }) => {
        announceLongWork(output, [prepared.scenario], 1);
        return simulate(prepared, seed).document.events;
      },
    });
    const { set = [], change = [] } = input.prepared?.scenario.deployment.source?.reading ?? {};
    const unused = {
      set: differenceWith(request.set ?? [], set, isEqual),
      change: differenceWith(request.change ?? [], change, isEqual),
    };
    reportIgnoredOptions({ ...request, ...unused }, 'a run result', target);
    return input;
  }
  const load = (path: string) => {
    const prepared = prepare(path, request);
    printConfigWarnings(output, scenarioNotesOf(prepared.scenario), path, true, request);
    return prepared;
  };
  if (!/\.md$/i.test(target)) return createLabInput(load(target), request.seed);
  const warnings: Problems = [];
  const lesson = loadLesson(target, load, hasLoadOptions(request) ? undefined : simulate, warnings);
  printDiagnostics(output, warnings);
  if ('layout' in lesson) {
    reportRunFlags(request, 'on an exercise');
    return lesson;
  }
  const { seed = lesson.seed } = request;
  // The answer and the steps are only known to be true of the lesson's own run.
  return seed === lesson.seed && !hasLoadOptions(request)
    ? lesson
    : { ...lesson, course: undefined, seed, prediction: null, steps: [], parts: {} };
}

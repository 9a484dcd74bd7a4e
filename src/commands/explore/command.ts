/**
 * `sentinelsim explore`: runs a study, which compares variants of a configuration by their yearly downtime
 * and lost writes, and prints its result.
 */

import { buildIdOf } from '../../cli/buildId.ts';
import type { CommandHost } from '../../cli/command.ts';
import { announceLongWork, withTypicalFault } from '../../cli/longWork.ts';
import { clientArgs } from '../../cli/options/deploymentOptions.ts';
import { requireArgs } from '../../cli/options/questionOptions.ts';
import {
  createWarnOnce,
  type Output,
  printConfigWarnings,
  printToStderr,
  printWarnings,
  startProgress,
} from '../../cli/printing.ts';
import { MAX_WARNING_LINES, screenLinesOf } from '../../cli/reportLength.ts';
import { startProgressTable } from '../../cli/tableProgress.ts';
import { shownClientText } from '../../domain/clients/shownClient.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { isHiddenValue, loadOptionsToArgs } from '../../domain/scenario/shownOptions.ts';
import { SECRETS_NOTICE } from '../../domain/secrets/secretsNotice.ts';
import { scenarioNotesOf } from '../../domain/verdict/notChecked.ts';
import { PRESETS } from '../../experiment/faults/yearlyRates.ts';
import { assertWritableFolder } from '../../util/files/folders.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { fileStart, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { pluralize } from '../../util/text/format.ts';
import { sentinelsimCommand } from '../../util/text/shellCommand.ts';
import { OMITTED } from '../../util/text/shownWords.ts';
import { createPaint } from '../../util/text/terminalColours.ts';
import { DEFAULT_OUT, type ExploreRequest } from './arguments.ts';
import { exploreFaults } from './faults/command.ts';
import { isFaultStudy, planFaultStudy } from './faults/faultStudy.ts';
import { findGoalSettings, goalTargetOf } from './goal/command.ts';
import { yearRequestOf } from './goal/goalYear.ts';
import { assertRunsWithoutFiles } from './jobs/storedJobs.ts';
import { type ExploreResult, reportExplore } from './report/reportExplore.ts';
import { shardCommand } from './shard/command.ts';
import { CLIENT, parseDimension } from './shared/dimensions.ts';
import type { RequestedFaults } from './shared/readFaults.ts';
import type { Study } from './shared/studyDefinition.ts';
import { readFaultFile, readStudyFile, type StudyRequest } from './shared/studyFile.ts';
import type { Answer } from './shared/studyResult.ts';
import { assertStudySize, variantCountOf } from './shared/studySize.ts';
import { unitWarningsOf } from './shared/unitWarnings.ts';
import { openExecutor } from './studyExecutor.ts';
import { explore, maxRunsOf } from './yearly/explore.ts';
import { planStudy, type StudyRunOptions } from './yearly/planStudy.ts';
import { interimTableLines } from './yearly/report/text.ts';

/** Adds the load options of the command line to those that a study file gives for a deployment. */
function withLoadOptions(
  own: LoadOptions,
  { file = [], profile = [], set = [], hosts = new Map(), change = [] }: LoadOptions,
) {
  return {
    ...own,
    file: [...(own.file ?? []), ...file],
    profile: [...(own.profile ?? []), ...profile],
    set: [...(own.set ?? []), ...set],
    hosts: new Map([...(own.hosts ?? []), ...hosts]),
    change: [...(own.change ?? []), ...change],
  };
}

/** Combines the study file, if any, with the command-line options, which extend or override it. */
function questionOf(request: ExploreRequest): StudyRequest {
  const problems: Problems = [];
  const { targets, faults, client = [], require, vary } = request;
  const clients = [...new Set(client)];
  const dimensions = vary.map((text) => parseDimension(text, problems)).filter((each) => each !== null);
  throwIfErrors(problems);
  if (clients.length > 1) {
    const at = fileStart('--client');
    dimensions.push(clients.map((value) => ({ name: CLIENT, value, nameAt: at, valueAt: at })));
  }
  const fromFile = targets.length === 1 ? readStudyFile(targets[0]!) : null;
  const base: StudyRequest = fromFile ?? {
    question: null,
    sources: targets.map((path) => ({ path, reading: {} })),
    dimensions: [],
    namedVariants: [],
    faults: null,
    require: [],
    application: null,
  };
  return {
    ...base,
    sources: base.sources.map(({ path, reading }) => ({ path, reading: withLoadOptions(reading, request) })),
    dimensions: [...base.dimensions, ...dimensions],
    require: [...base.require, ...require],
    ...(faults === undefined ? {} : { podFaults: undefined, ...requestedFaults(faults) }),
    application: clients[0] === undefined ? base.application : { text: clients[0], isStored: false },
  };
}

function requestedFaults(presetOrFile: string): RequestedFaults {
  const preset = PRESETS[presetOrFile];
  return preset === undefined ? readFaultFile(presetOrFile) : { faults: preset };
}

const isSharded = ({ shard, from }: ExploreRequest) => shard !== undefined || from !== undefined;

/** True if an option needs the runs of a year, even where timelines decide the verdict. */
const needsYear = ({ json, csv, lab, labSite, on, out }: ExploreRequest): boolean =>
  Boolean(json || csv || lab || labSite || on) || out !== DEFAULT_OUT;

function shownDimension(text: string): string {
  const [name = '', values = ''] = text.split(/=(.*)/s);
  const isFreeText = values.split(',').some((value) => isHiddenValue(name, value));
  return isFreeText ? `${name}=${OMITTED}` : shownClientText(text);
}

function reproduceCommand(request: ExploreRequest): string {
  const { targets, vary, require, faults, runs, seed } = request;
  return sentinelsimCommand('explore', [
    ...targets,
    ...loadOptionsToArgs(request),
    ...clientArgs(request),
    ...vary.flatMap((text) => ['--vary', shownDimension(text)]),
    ...requireArgs({ require }),
    ...(faults === undefined ? [] : ['--faults', faults]),
    ...(request.hasOwnRuns ? ['--runs', String(runs)] : []),
    ...(seed === 1 ? [] : ['--seed', String(seed)]),
    ...(isSharded(request) ? ['--shard', '1/1'] : []),
  ]);
}

/** Planning starts the cluster of every variant once, so a large grid is announced before it is planned. */
const MANY_VARIANTS = 200;

function announceManyVariants(question: StudyRequest, extent: StudyRunOptions, output: Output): boolean {
  assertStudySize(question, extent);
  const count = variantCountOf(question);
  if (count < MANY_VARIANTS) return false;
  const runs = extent.timeMs === null ? ` of up to ${pluralize(extent.runs, 'run')} each` : '';
  printToStderr(
    output,
    `note: ${pluralize(count, 'variant')}${runs} can take minutes to hours. Fewer values are faster.`,
  );
  return true;
}

/** Says nothing if the user has set the time, or if other machines do the work. */
function announceLongStudy(
  { variants, runs, timeMs }: Study,
  { shard, from, on, workers }: ExploreRequest,
  output: Output,
): void {
  if (timeMs !== null || from !== undefined || on !== undefined) return;
  const scenarios = variants.map(({ scenario }) => withTypicalFault(scenario));
  announceLongWork(
    output,
    scenarios,
    Math.ceil((runs * variants.length) / (shard?.of ?? 1)),
    workers,
    'up to ',
  );
}

async function runStudy(
  study: Study,
  request: ExploreRequest,
  worker: URL,
  output: Output,
  stop: AbortSignal,
): Promise<Answer> {
  const { on, withSecrets } = request;
  if (on !== undefined && withSecrets) printToStderr(output, `Each job on the queue: ${SECRETS_NOTICE}`);
  else if (on !== undefined) assertRunsWithoutFiles(study.variants.map(({ scenario }) => scenario));
  const executor = await openExecutor(study, request, 'results.jsonl', worker, createWarnOnce(output), stop);
  const progress = startProgress(output, maxRunsOf(study), study.timeMs, 'up to ');
  const table = startProgressTable(output, progress);
  let last: Answer | null = null;
  try {
    for await (const answer of explore(study, {
      player: executor,
      withSecrets,
      workers: request.workers,
      stop,
      progress: progress.update,
      folder: request.out,
    })) {
      if (answer.end === 'underway') table.show(interimTableLines(answer, createPaint(output.colour)));
      last = answer;
    }
  } finally {
    table.clear();
    await executor.close();
  }
  return last!;
}

/** After this many lines, the warnings of further deployments are only counted. */
const ENOUGH_WARNING_LINES = MAX_WARNING_LINES - 2;

/** Prints the diagnostics of each deployment, and returns what it printed. */
function printDeploymentWarnings(
  { variants }: Study,
  { sources }: StudyRequest,
  { verbose }: ExploreRequest,
  output: Output,
): string[] {
  const printed: string[] = [];
  const noted = sources.flatMap((source) => {
    const variant = variants.find(({ path }) => path === source.path);
    const notes = variant === undefined ? [] : scenarioNotesOf(variant.scenario);
    return notes.length === 0 ? [] : [{ ...source, notes }];
  });
  for (const [index, { path, reading, notes }] of noted.entries()) {
    if (!verbose && screenLinesOf(printed) >= ENOUGH_WARNING_LINES) {
      const rest = pluralize(noted.length - index, 'more deployment');
      printed.push(...printWarnings(output, [`--verbose shows the warnings of ${rest}`]));
      break;
    }
    printed.push(...printConfigWarnings(output, notes, path, verbose, reading));
  }
  return printed;
}

/**
 * Runs the command and returns the exit status. `interrupted` stops the study early and prints the partial
 * result.
 */
export async function exploreCommand(request: ExploreRequest, host: CommandHost): Promise<number> {
  return reportExplore(await runExplore(request, host), request, host);
}

/** With a goal or a timeline, the requested format decides whether a year is simulated too. */
export async function runExplore(request: ExploreRequest, host: CommandHost): Promise<ExploreResult> {
  const { worker, output, interrupted } = host;
  const { seed, runs, fault = [] } = request;
  const timeMs = request.time ?? null;
  const build = buildIdOf(worker);
  const extent = {
    seed,
    runs,
    timeMs,
    isFixed: isSharded(request),
    build,
    command: reproduceCommand(request),
  };
  const question = questionOf(request);
  if (!request.quiet) printWarnings(output, unitWarningsOf(question.dimensions));
  const goalTarget = await interruptibly(() => goalTargetOf(question, request));
  const goalSearch = goalTarget && (await findGoalSettings(goalTarget, question, request, host));
  if (goalSearch && (interrupted.aborted || !(request.html || needsYear({ ...request, out: DEFAULT_OUT })))) {
    return { kind: 'goal', answer: goalSearch, target: goalTarget };
  }
  if (!goalSearch && isFaultStudy(question, fault)) {
    const plan = () => planFaultStudy(question, { ...extent, fault, runs: request.hasOwnRuns ? runs : null });
    return exploreFaults(await interruptibly(plan), request, host);
  }
  assertWritableFolder(request.out, '--out');
  const isAnnounced = announceManyVariants(question, extent, output);
  const study = await interruptibly(() =>
    goalSearch
      ? planStudy(yearRequestOf(question, goalSearch.changes), {
          ...extent,
          runs: request.hasOwnRuns ? runs : 1,
          goalSearch,
        })
      : planStudy(question, { ...extent, hasOwnRuns: request.hasOwnRuns === true }),
  );
  if (study.timelines && !needsYear(request)) return exploreFaults(study.timelines, request, host);
  if (!isAnnounced) announceLongStudy(study, request, output);
  const warningLines = request.quiet ? [] : printDeploymentWarnings(study, question, request, output);
  if (request.shard !== undefined && request.shard.of > 1)
    return {
      kind: 'shard',
      status: await shardCommand(study, request.shard, request, worker, output, interrupted),
    };
  const answer = await runStudy(study, request, worker, output, interrupted);
  return { kind: 'year', answer, warningLines };
}

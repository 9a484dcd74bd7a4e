/** Rehearses a runbook on one deployment, whether or not that starts. */

import { dirname, join, resolve } from 'node:path';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { findProjectFiles } from '../../input/compose/parser/findFiles.ts';
import { withStandIns } from '../../simulation/run/trialClients.ts';
import { unlessInputError } from '../../util/parsing/diagnostic.ts';
import { pathKind, withFileOverrides } from '../../util/parsing/readFiles.ts';
import { formatList } from '../../util/text/format.ts';
import type { RunbookEnd } from './crashAfterRunbook.ts';
import { endOfRunbook } from './crashAfterRunbook.ts';
import { definitionsElsewhere, documentedFiles } from './deployment/documentedSetup.ts';
import { type DeploymentChoice, folderOf, rootOf } from './deployment/findDeployment.ts';
import { type LoadedDeployment, loadForRehearsal, type StartProblem } from './deployment/loadForRehearsal.ts';
import { withRunServers } from './deployment/serverOverlay.ts';
import { type Judgement, skipped } from './evaluation/stepJudge.ts';
import type { HostSetting } from './host/hostSetting.ts';
import { openHost } from './host/openHost.ts';
import { findLeftovers } from './leftoverState.ts';
import type { Runbook, RunbookStep } from './parser/runbook.ts';
import { requiredVariablesOf } from './parser/shellText.ts';
import { playRunbook, type RunbookPlay, type Stage } from './playRunbook.ts';

export interface StepResult extends Judgement {
  /** Set if the step fails only because of the state that this earlier step left. */
  readonly leftBy?: number;
}

export interface Rehearsal {
  readonly results: ReadonlyMap<RunbookStep, StepResult>;
  readonly startProblem: StartProblem | null;
  /** Tries the next crash, which ends the use of the play's host. */
  end?(): Promise<RunbookEnd | undefined>;
  /** Null if nothing of the deployment can be simulated. */
  readonly simulated: {
    readonly prepared: PreparedRun;
    readonly stage: Stage;
    readonly play: RunbookPlay;
  } | null;
}

/** The folder in which the reader types: the document's own, or for one in docs/ or scripts/ the project's. */
function workingFolderOf({ file, kind }: Runbook, root: string, projectFolder: string): string {
  const own = resolve(dirname(file));
  if (!own.startsWith(root)) return projectFolder;
  return kind === 'makefile' || projectFolder.startsWith(own) ? own : root;
}

const SOME_KEYS = { keys: 100, valueBytes: 10, assumed: true } as const;

function stageOf(
  runbook: Runbook,
  loaded: LoadedDeployment,
  seed: number,
  scriptArgs: readonly string[],
  more: HostSetting = {},
): Stage {
  const given = loaded.prepared!;
  // The clients of the failover test would add keys that the document does not expect.
  const clients = given.isDeployment ? [] : given.scenario.clients;
  const prepared = { ...given, scenario: withStandIns({ ...given.scenario, clients }) };
  const folder = folderOf(prepared.path);
  const root = rootOf(runbook.file, prepared.path);
  const own = resolve(dirname(runbook.file));
  const verb = loaded.startProblem?.isLimit === true ? 'could not be simulated' : 'does not start';
  const setting: HostSetting = {
    root,
    searchFolders: [...(own.startsWith(root) ? [own] : []), folder, root],
    isLenient: true,
    fileOverrides: loaded.fileOverrides,
    absentServices: new Map(loaded.leftOut.map((name) => [name, `${name} ${verb}`])),
    isDefinedElsewhere: definitionsElsewhere(root),
    ...more,
  };
  const { variables } = withFileOverrides(loaded.fileOverrides, () => findProjectFiles([folder], []));
  return {
    scriptArgs,
    withKeys() {
      const { scenario } = given;
      const dataset = scenario.dataset.keys > 0 ? scenario.dataset : SOME_KEYS;
      return stageOf(
        runbook,
        { ...loaded, prepared: { ...given, scenario: { ...scenario, dataset } } },
        seed,
        scriptArgs,
        more,
      );
    },
    missingNodes:
      loaded.leftOut.length === 0 ? undefined : `the simulation lacks ${formatList(loaded.leftOut)}`,
    openHost() {
      const host = openHost(prepared, seed, setting);
      host.shell.cwd = workingFolderOf(runbook, root, folder);
      const dotEnv = join(folder, '.env');
      if (pathKind(dotEnv) === 'missing') host.addFile(dotEnv, loaded.fileOverrides.get(dotEnv));
      // A document that uses a variable of `.env` without setting it expects the reader to have exported it.
      for (const name of requiredVariablesOf(runbook.text)) {
        const value = variables.get(name);
        if (value !== undefined) host.shell.export(name, value);
      }
      return host;
    },
  };
}

const WRITES_FILES = /\b(?:cp|mv|sed|tee|cat|make)\s|\.sh\b|>\s*\S+\.conf/;
const STARTS_PROJECT = /(?:compose|\$\{?\w*(?:COMPOSE|DC)\w*\}?)\b.*\sup\b/;

/** The step that meets a failed start: the first `up`, or else the first that runs any command. */
function findStartStep({ runs }: RunbookPlay): RunbookStep | undefined {
  const recordsOf = (run: (typeof runs)[number]) => run.lineResults.flatMap(({ records }) => records);
  return (
    runs.find((run) => recordsOf(run).some(({ args }) => args.includes('up'))) ??
    runs.find((run) => recordsOf(run).length > 0)
  )?.step;
}

function startResultOf(
  step: RunbookStep,
  { causes, isLimit, isOldFormat }: StartProblem,
  consequence: string,
  own?: Judgement,
): Judgement {
  if (isLimit) return skipped(`the deployment could not be simulated (${causes.join('; ')})`);
  if (isOldFormat && own !== undefined && step.lines.some(({ text }) => text.includes('docker-compose ')))
    return {
      ...own,
      what: `${own.what} (needs docker-compose 1, because the file has format 1)`,
      isNoCommand: false,
    };
  const what = `the deployment does not start (${causes.join('; ')}); ${consequence}`;
  return {
    verdict: 'wrong',
    what,
    findings: [{ kind: 'error', line: step.line, what }, ...(own?.findings ?? [])],
  };
}

function withoutSimulation({ steps }: Runbook, problem: StartProblem): Map<RunbookStep, StepResult> {
  const start = steps.find(
    ({ lines, skipReason }) => skipReason === null && lines.some(({ text }) => STARTS_PROJECT.test(text)),
  );
  const reason = `the deployment ${problem.isLimit ? 'could not be simulated' : 'does not start'}${start === undefined ? ` (${problem.causes[0]})` : ''}`;
  return new Map(
    steps.map((step) => [
      step,
      step === start
        ? startResultOf(step, problem, 'later steps are skipped')
        : skipped(step.skipReason ?? reason),
    ]),
  );
}

/** Loads the deployment. If it does not start, tries it with the files that the document writes before `up`. */
async function loadAsPrepared(
  runbook: Runbook,
  choice: DeploymentChoice,
  seed: number,
  scriptArgs: readonly string[],
): Promise<LoadedDeployment> {
  const files = documentedFiles(choice, runbook.text);
  const loaded = loadForRehearsal(choice, files);
  if (loaded.prepared === null || loaded.startProblem === null || !WRITES_FILES.test(runbook.text))
    return loaded;
  const { host } = await playRunbook(runbook, stageOf(runbook, loaded, seed, scriptArgs));
  const written = [...(host.filesAtFirstStart ?? [])].filter(([path]) => !files.has(path));
  if (written.length === 0) return loaded;
  const after = unlessInputError(() => loadForRehearsal(choice, new Map([...files, ...written])));
  return after?.prepared == null ? loaded : after;
}

/** @throws InputError if there is no deployment at the chosen path. */
export async function rehearseOn(
  runbook: Runbook,
  choice: DeploymentChoice,
  seed: number,
  scriptArgs: readonly string[],
): Promise<Rehearsal> {
  const loaded = await loadAsPrepared(runbook, choice, seed, scriptArgs);
  const { prepared, startProblem, leftOut } = loaded;
  if (prepared === null)
    return { results: withoutSimulation(runbook, startProblem!), startProblem, simulated: null };
  const plainStage = stageOf(runbook, loaded, seed, scriptArgs);
  let stage = plainStage;
  let play = await playRunbook(runbook, stage);
  const withServers = withRunServers(loaded, play.host);
  if (withServers !== null) {
    stage = stageOf(runbook, withServers.loaded, seed, scriptArgs, { runServices: withServers.runServices });
    play = await playRunbook(runbook, stage);
  }
  const results = new Map<RunbookStep, StepResult>(play.judgements);
  for (const [step, { n, sentence }] of await findLeftovers(runbook, play, stage)) {
    const [first, ...others] = results.get(step)!.findings;
    const what = `${first!.what}. ${sentence}`;
    results.set(step, { verdict: 'wrong', what, findings: [{ ...first!, what }, ...others], leftBy: n });
  }
  const start = startProblem === null ? undefined : findStartStep(play);
  if (start !== undefined) {
    const consequence =
      leftOut.length === 0
        ? 'later steps assume that this is fixed'
        : `later steps run without ${formatList(leftOut)}`;
    const isOwnFailure = startProblem!.isLimit && results.get(start)!.verdict === 'wrong';
    if (!isOwnFailure)
      results.set(start, startResultOf(start, startProblem!, consequence, results.get(start)));
  }
  const end = () => endOfRunbook(runbook, play, stage);
  return { results, startProblem, end, simulated: { prepared, stage: plainStage, play } };
}

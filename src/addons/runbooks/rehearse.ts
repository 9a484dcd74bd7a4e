/** Entry point of `rehearse`: runs a runbook against a simulated deployment and evaluates each step. */

import { relative, resolve } from 'node:path';
import { uniqBy } from 'es-toolkit';
import { dependsOnFailedLookups } from '../../domain/deployment/failedLookups.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { AfterRun } from '../../domain/runResult/followUp.ts';
import { afterText } from '../../domain/runResult/followUpText.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { unlessAllowed } from '../../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import { type Assumptions, assumptionsOf } from '../../experiment/assumptions.ts';
import { failoverTestScenario } from '../../simulation/run/failoverTest.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { LIMITS } from '../../util/limits.ts';
import { InputError } from '../../util/parsing/diagnostic.ts';
import { requireText } from '../../util/parsing/readFiles.ts';
import { COMMAND_EVIDENCE, gatherEvidence } from '../../verdict/evidence.ts';
import { isNextCrashFailure } from '../../verdict/followUpFailures.ts';
import { answerChecklist, type CheckedStatement, findFalseClaims } from './checklist/answerChecklist.ts';
import { collectEvidence } from './checklist/evidence.ts';
import { findDeploymentFor } from './deployment/findDeployment.ts';
import { clusterSnapshotOf } from './host/containers/clusterSnapshot.ts';
import { healthOf, type RunningContainer } from './host/containers/runningContainer.ts';
import { lostDataOf } from './lostData.ts';
import { isMakefile, parseMakefileRunbook } from './parser/parseMakefile.ts';
import { parseMarkdownRunbook } from './parser/parseMarkdown.ts';
import { parseScriptRunbook } from './parser/parseScript.ts';
import type { CommandLine, Runbook, RunbookStep } from './parser/runbook.ts';
import { lacksArguments } from './playRunbook.ts';
import { type Rehearsal, rehearseOn, type StepResult } from './rehearseOn.ts';
import { shownCommandsOf } from './shown/shownCommands.ts';

/** How many further Compose projects of a document are simulated. */
const OTHER_PROJECTS_MAX = 4;

export interface Heading {
  readonly line: number;
  /** The number that it starts with, such as `3.2`. */
  readonly number: string | null;
}

export interface StepReport extends StepResult {
  /** Step number, starting at 1. */
  readonly n: number;
  /** Path of the runbook, as the user gave it. */
  readonly document: string;
  readonly line: number;
  /** The heading above the step. Only Markdown has them. */
  readonly heading: Heading | null;
  /** True if the step is skipped because it holds nothing to follow, such as sample output. */
  readonly isNoCommand: boolean;
  /** The parsed form of the step's commands. */
  readonly commands: readonly CommandLine[];
}

/** The result of a rehearsal. It is plain data, because it is sent from a worker thread. */
export interface RehearsalReport {
  readonly file: string;
  /** The user's text, which only `--with-secrets` prints. */
  readonly source: Pick<Runbook, 'text' | 'steps'>;
  readonly deployment: string;
  /** The path and the further Compose files that the deployment was loaded from. */
  readonly path: string;
  readonly files: readonly string[];
  /** True if the runbook is a script that reads arguments and was given none. */
  readonly lacksArguments: boolean;
  readonly hasSentinels: boolean;
  readonly steps: readonly StepReport[];
  /** The `- [ ]` items with their answers. */
  readonly checklist: readonly CheckedStatement[];
  /** The false claims in the runbook's prose. */
  readonly claims: readonly CheckedStatement[];
  readonly simulatedMs: number;
  /** False if the deployment was loaded as if its start-up errors were fixed. */
  readonly startsAsWritten: boolean;
  /** Null if nothing of the deployment could be simulated. */
  readonly assumptions: Assumptions | null;
  /** True if a slow DNS failure, which is not simulated, could prevent a failover. */
  readonly needsFastDns: boolean;
  readonly knownFailures: readonly KnownFailure[];
  /** The ids that the user allows. */
  readonly allow: readonly string[];
  readonly afterRun: AfterRun;
  /** The sentences of the row `After`. Empty without a next crash. */
  readonly after: string;
  readonly seed: number;
}

function readRunbook(file: string): Runbook {
  const text = requireText(file, 'a Markdown file or a shell script', LIMITS.runbookBytes);
  if (isMakefile(file)) return parseMakefileRunbook(file, text);
  return /\.(?:ba|z|k)?sh$/.test(file) || text.startsWith('#!')
    ? parseScriptRunbook(file, text)
    : parseMarkdownRunbook(file, text);
}

function publishedPortsOf(containers: readonly RunningContainer[]): string[] {
  const ports = containers.filter(({ nodes }) => nodes.length > 0).flatMap(({ service }) => service.ports);
  return [...new Set(ports.flatMap(({ published }) => (published === null ? [] : [String(published)])))];
}

function headingOf({ section, title }: RunbookStep): Heading | null {
  if (!section) return null;
  return { line: section, number: /^(?:step )?(\d{1,2}(?:\.\d{1,2})*)[.):]?\s/i.exec(title)?.[1] ?? null };
}

/**
 * Steps run with the clients of a scenario, and checklist items with those of the failover test. The commands
 * name their own targets, so placement on hosts plays no part.
 */
function rehearsalAssumptionsOf({ scenario }: PreparedRun): Assumptions {
  const clients = [...scenario.clients, ...failoverTestScenario(scenario.deployment).clients];
  return { ...assumptionsOf({ ...scenario, clients }), hosts: null };
}

async function checkStatements(
  runbook: Runbook,
  { simulated }: Rehearsal,
  seed: number,
): Promise<Pick<RehearsalReport, 'checklist' | 'claims'>> {
  if (simulated === null || simulated.stage.missingNodes !== undefined) {
    const what = 'the deployment is not fully simulated';
    return { checklist: runbook.checklist.map((item) => ({ ...item, holds: null, what })), claims: [] };
  }
  if (runbook.kind !== 'markdown') return { checklist: [], claims: [] };
  const { runtime } = simulated.stage.openHost();
  const evidence = collectEvidence(runtime.deployment, simulated.prepared.path, seed, {
    unhealthy: runtime.containers
      .filter((container) => healthOf(container) === 'unhealthy')
      .map(({ name }) => name),
    start: clusterSnapshotOf(runtime),
    published: publishedPortsOf(runtime.containers),
    text: runbook.text,
  });
  return { checklist: answerChecklist(runbook, evidence), claims: findFalseClaims(runbook, evidence) };
}

/**
 * Rehearses a Markdown runbook on the other Compose projects that it starts. From its `up` to the next one, a
 * project with Redis judges the steps that the main project could not.
 */
async function withOtherProjects(
  runbook: Runbook,
  main: Rehearsal,
  seed: number,
): Promise<ReadonlyMap<RunbookStep, StepResult>> {
  const results = new Map(main.results);
  if (main.simulated === null || runbook.kind !== 'markdown') return results;
  const { host, runs } = main.simulated.play;
  const projects = new Map(
    host.composeStarts.flatMap((files) => (files?.length ? [[files.join(), files] as const] : [])),
  );
  for (const [key, [path = '', ...file]] of [...projects].slice(0, OTHER_PROJECTS_MAX)) {
    const other = await rehearseOn(runbook, { path: relative('', path), options: { file } }, seed, []).catch(
      (error) => {
        if (error instanceof InputError) return null;
        throw error;
      },
    );
    if (other?.simulated == null) continue;
    for (const [index, { step, composeStartCount }] of runs.entries()) {
      const since = Math.min(runs[index - 1]?.composeStartCount ?? 0, composeStartCount - 1);
      const isItsTurn = host.composeStarts
        .slice(Math.max(0, since), composeStartCount)
        .every((files) => files?.join() === key);
      const result = other.results.get(step)!;
      const isJudged = results.get(step)!.verdict !== 'skip';
      if (result.verdict !== 'skip' && (isJudged ? isItsTurn && composeStartCount > 0 : true))
        results.set(step, result);
    }
  }
  return results;
}

/** Without a `path`, the deployment is searched for from the document's folder. */
export async function rehearse(
  file: string,
  path: string | null,
  options: LoadOptions,
  seed: number,
  scriptArgs: readonly string[] = [],
): Promise<RehearsalReport> {
  const runbook = readRunbook(file);
  const choice = path === null ? findDeploymentFor(runbook, options) : { path, options };
  const rehearsal = await rehearseOn(runbook, choice, seed, scriptArgs);
  const results = path === null ? await withOtherProjects(runbook, rehearsal, seed) : rehearsal.results;
  const { prepared, play, stage } = rehearsal.simulated ?? {};
  const deployment = prepared?.scenario.deployment;
  const { cause, stateGaps = [], ...afterRun } = (await rehearsal.end?.()) ?? {};
  const unsimulated = play?.ends.flatMap(
    ({ host }) => host.runtime.simulation.said.unsimulatedCommands ?? [],
  );
  const facts = {
    afterRun: stateGaps.length === 0 ? afterRun : {},
    unsimulatedCommands: [...new Set(unsimulated)],
  };
  const after = deployment ? afterText(afterRun, masterGroupsOf(deployment).length > 1) : '';
  const gaps = uniqBy([...stateGaps, ...(play?.ends.flatMap((end) => end.stateGaps) ?? [])], ({ id }) => id);
  const evidence = prepared ? gatherEvidence('rehearse', { prepared, ...facts }) : [];
  if (deployment)
    evidence.unshift(...gaps.map(({ reason, id }) => COMMAND_EVIDENCE.skippedStep.warn(reason, id)));
  const loss = play && (await lostDataOf(runbook, play, stage!));
  if (deployment && loss)
    evidence.unshift(...unlessAllowed(deployment, [COMMAND_EVIDENCE.lostData.warn(loss)]));
  return {
    file,
    source: { text: runbook.text, steps: runbook.steps },
    deployment: deployment?.name ?? relative('', resolve(choice.path)),
    path: choice.path,
    files: choice.options.file ?? [],
    hasSentinels: deployment?.sentinels.length !== 0 || rehearsal.startProblem !== null,
    lacksArguments: lacksArguments(runbook, scriptArgs),
    steps: runbook.steps.map((step) => {
      const { n, line } = step;
      const result = results.get(step)!;
      const isNoCommand = step.skipReason !== null && !step.hasPlaceholder;
      const commands: CommandLine[] = shownCommandsOf(runbook, step);
      return { n, document: file, line, heading: headingOf(step), commands, isNoCommand, ...result };
    }),
    ...(await checkStatements(runbook, rehearsal, seed)),
    simulatedMs: play?.simulatedMs ?? 0,
    startsAsWritten: rehearsal.startProblem === null,
    assumptions: prepared === undefined ? null : rehearsalAssumptionsOf(prepared),
    needsFastDns: deployment !== undefined && dependsOnFailedLookups(deployment),
    knownFailures: evidence.map((each) => (isNextCrashFailure(each) ? { ...each, cause } : each)),
    allow: deployment?.allow ?? [],
    afterRun,
    after: stateGaps.length === 0 ? after : `${after} That is without the steps that were not simulated.`,
    seed,
  };
}

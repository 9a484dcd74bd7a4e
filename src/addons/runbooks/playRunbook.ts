/** Plays a runbook once on one deployment, and judges its steps. */

import { basename, dirname, join, resolve } from 'node:path';
import { isAllowed } from '../../domain/deployment/allowedRules.ts';
import { isDisruption } from './evaluation/clusterContext.ts';
import { isRepeated } from './evaluation/goals.ts';
import { findLockedOutNodes, findLockoutStep } from './evaluation/passwordLockouts.ts';
import { type Judgement, StepJudge, skipped } from './evaluation/stepJudge.ts';
import { type StateGap, stateGapOf } from './evaluation/uncertainty.ts';
import type { DockerHost } from './host/dockerHost.ts';
import { readsArguments } from './parser/parseScript.ts';
import type { Runbook, RunbookStep } from './parser/runbook.ts';
import { RunbookExecutor } from './runbookExecutor.ts';
import type { StepRun } from './stepRun.ts';

/** How often a step is run if the text says to repeat it until it succeeds. */
const ATTEMPTS_MAX = 5;
/** How many statements of a script may be left out to get past them. */
const OMISSIONS_MAX = 8;

export interface Stage {
  /** Creates a host whose cluster is at time zero. */
  openHost(): DockerHost;
  /** The same, with keys at time zero. */
  withKeys(): Stage;
  /** Why the cluster lacks nodes. Undefined if it is whole. */
  readonly missingNodes: string | undefined;
  readonly scriptArgs: readonly string[];
}

export interface PlayEnd {
  readonly host: DockerHost;
  readonly runs: readonly StepRun[];
  /** Why the state of the cluster is unknown, without what the user allows. */
  readonly stateGaps: readonly StateGap[];
  readonly hasChangedFiles: boolean;
}

export interface RunbookPlay {
  /** The host at the end. In a Makefile, each target has its own, and this is the last. */
  readonly host: DockerHost;
  /** One for each host. */
  readonly ends: readonly PlayEnd[];
  readonly runs: readonly StepRun[];
  readonly judgements: ReadonlyMap<RunbookStep, Judgement>;
  readonly simulatedMs: number;
}

function fileGapsOf({ runtime, editedFiles }: DockerHost, installedFile: string | undefined): StateGap[] {
  const gaps = [...runtime.data.unknownFiles(), ...editedFiles.unknownFiles()].map((file) =>
    stateGapOf(`sentinelsim does not simulate the new content of ${file}`, file),
  );
  if (installedFile === undefined || runtime.hasContainers || runtime.data.isInDataFolder(installedFile))
    return gaps;
  return [
    stateGapOf(`sentinelsim does not know which node's file ${installedFile} is`, installedFile),
    ...gaps,
  ];
}

function openJudge(runbook: Runbook, stage: Stage, assumesDisruption = false) {
  const host = stage.openHost();
  const judge = new StepJudge(runbook, host, assumesDisruption);
  if (stage.missingNodes !== undefined)
    judge.uncertainty.open({ reason: stage.missingNodes, reach: 'state', step: null });
  const lockedOut = findLockedOutNodes(host.runtime);
  const firstEntries = host.runtime.writtenEntries();
  /** Adds the findings that only the end of the document shows. */
  const finish = (runs: readonly StepRun[], judgements: Map<RunbookStep, Judgement>): RunbookPlay => {
    const lockout = findLockoutStep(
      runs,
      findLockedOutNodes(host.runtime).filter((name) => !lockedOut.includes(name)),
    );
    if (lockout !== null && judge.uncertainty.doubtAbout(lockout.finding, runs.at(-1)!) === undefined) {
      const findings = [...judgements.get(lockout.run.step)!.findings, lockout.finding];
      judgements.set(lockout.run.step, { verdict: 'wrong', what: findings[0]!.what, findings });
    }
    const entries = host.runtime.writtenEntries();
    const hasChangedFiles =
      entries.length !== firstEntries.length || entries.some((each, index) => each !== firstEntries[index]);
    const gaps = [...judge.uncertainty.stateGaps, ...fileGapsOf(host, judge.uncertainty.installedFile)];
    const ends = [
      {
        host,
        runs,
        stateGaps: gaps.filter(({ id }) => !isAllowed(host.runtime.deployment, id)),
        hasChangedFiles,
      },
    ];
    return { host, ends, runs, judgements, simulatedMs: host.runtime.nowMs };
  };
  return { host, judge, executor: new RunbookExecutor(host), finish };
}

/** Plays some steps of a Markdown runbook or Makefile, one after another. */
export async function playSteps(
  runbook: Runbook,
  steps: readonly RunbookStep[],
  stage: Stage,
  assumesDisruption = false,
): Promise<RunbookPlay> {
  const { judge, executor, finish } = openJudge(runbook, stage, assumesDisruption);
  const runs: StepRun[] = [];
  const judgements = new Map<RunbookStep, Judgement>();
  for (const step of steps) {
    if (step.skipReason !== null) {
      judge.uncertainty.skip(step, step.skipReason);
      judgements.set(step, skipped(step.skipReason));
      continue;
    }
    for (let attempt = 1; ; attempt++) {
      const run = await executor.run(step);
      const judgement = judge.judge(run);
      const note = (what: string) => (attempt === 1 ? what : `after ${attempt} attempts, ${what}`);
      const findings = judgement.findings.map((finding) => ({ ...finding, what: note(finding.what) }));
      runs.push(run);
      judgements.set(step, { ...judgement, what: note(judgement.what), findings });
      if (attempt === ATTEMPTS_MAX || !findings.some(({ isMissedGoal }) => isMissedGoal) || !isRepeated(step))
        break;
    }
  }
  return finish(runs, judgements);
}

/** The targets of a Makefile have no order, so each gets a fresh cluster. */
async function playTargets(runbook: Runbook, stage: Stage): Promise<RunbookPlay> {
  const plays: RunbookPlay[] = [];
  for (const step of runbook.steps) plays.push(await playSteps(runbook, [step], stage));
  return {
    host: plays.at(-1)?.host ?? stage.openHost(),
    ends: plays.flatMap(({ ends }) => ends),
    runs: plays.flatMap(({ runs }) => runs),
    judgements: new Map(plays.flatMap(({ judgements }) => [...judgements])),
    simulatedMs: plays.reduce((sum, { simulatedMs }) => sum + simulatedMs, 0),
  };
}

const RANKS = { skip: 0, ok: 1, wrong: 2 } as const;

/** Combines the judgements of two parts of a step. */
function combined(first: Judgement | undefined, second: Judgement): Judgement {
  if (first === undefined || first.isNoCommand || RANKS[second.verdict] > RANKS[first.verdict]) return second;
  return { ...first, findings: [...first.findings, ...second.findings] };
}

export const lacksArguments = ({ kind, text }: Runbook, scriptArgs: readonly string[]): boolean =>
  kind === 'script' && scriptArgs.length === 0 && readsArguments(text);

/** `omitted` maps the line of each statement that is left out to the reason. */
async function playScript(
  runbook: Runbook,
  stage: Stage,
  omitted: ReadonlyMap<number, string>,
): Promise<RunbookPlay> {
  const { host, judge, executor, finish } = openJudge(runbook, stage);
  const isVisible = host.setting.searchFolders?.includes(resolve(dirname(runbook.file))) === true;
  const path = isVisible ? resolve(runbook.file) : join(host.folder, basename(runbook.file));
  const runs = (await executor.runScript(runbook, path, stage.scriptArgs, [...omitted.keys()])).map(
    (run) => ({
      ...run,
      lineResults: run.lineResults.map((result) => {
        const reason = omitted.get(result.line);
        return reason === undefined
          ? result
          : { ...result, gaps: [{ reason, reach: 'data' as const, recordCount: 0, isUsed: true }] };
      }),
    }),
  );
  const parts = runs.map((run) => judge.judge(run));
  const judgements = new Map<RunbookStep, Judgement>();
  for (const [index, { step }] of runs.entries())
    judgements.set(step, combined(judgements.get(step), parts[index]!));
  const [last, ending] = [runs.at(-1), parts.at(-1)];
  const statement = last?.lineResults.at(-1);
  const needsArguments =
    lacksArguments(runbook, stage.scriptArgs) &&
    host.records.length === 0 &&
    !omitted.has(statement?.line ?? 0) &&
    /usage|\$\{?[1-9#]/i.test(`${statement?.source} ${statement?.stdout}`);
  const hasFailed = last !== undefined && last.exitCode !== 0;
  const unreached = runbook.steps.filter((step) => !judgements.has(step));
  // The script ended at something that is unknown or none of Redis's business, so the real one may go on.
  const mayGoOn =
    hasFailed &&
    ending?.verdict !== 'wrong' &&
    !needsArguments &&
    unreached.some(({ skipReason }) => skipReason === null);
  if (
    mayGoOn &&
    statement !== undefined &&
    !omitted.has(statement.line) &&
    omitted.size < OMISSIONS_MAX &&
    !statement.records.some(isDisruption)
  ) {
    const isExplained = ending!.verdict === 'skip' && !ending!.isNoCommand;
    const reason = isExplained
      ? ending!.what
      : `line ${statement.line} ends the script in the simulation, with status ${last.exitCode}`;
    return playScript(runbook, stage, new Map([...omitted, [statement.line, reason]]));
  }
  const reasonFor = (step: RunbookStep): string => {
    const never = 'the step is never reached, because the script';
    if (needsArguments || (lacksArguments(runbook, stage.scriptArgs) && !hasFailed))
      return `${never} was given no arguments`;
    if (!hasFailed || runs.some((run) => run.step.n > step.n && run.step.n <= last.step.n))
      return `${never} takes another path`;
    return ending?.verdict === 'wrong'
      ? `${never} exits in step ${last.step.n}`
      : `the simulation of the script ends in step ${last.step.n}`;
  };
  for (const step of unreached) judgements.set(step, skipped(step.skipReason ?? reasonFor(step)));
  for (const [index, { step }] of runs.entries()) {
    const next = runs[index + 1]?.step;
    const calls = step.lines.some(({ text }) =>
      [...runbook.stepFunctions].some((name) =>
        new RegExp(`(?<![\\w-])${name}(?![\\w(-])`).test(text.replace(/#.*/, '')),
      ),
    );
    if (
      calls &&
      next !== undefined &&
      judgements.get(step)!.isNoCommand &&
      judgements.get(next)!.verdict === 'ok'
    )
      judgements.set(step, { verdict: 'ok', what: `runs step ${next.n}`, findings: [] });
  }
  return finish(runs, judgements);
}

export function playRunbook(runbook: Runbook, stage: Stage): Promise<RunbookPlay> {
  if (runbook.kind === 'script') return playScript(runbook, stage, new Map());
  return runbook.kind === 'makefile' ? playTargets(runbook, stage) : playSteps(runbook, runbook.steps, stage);
}

/** Runs the steps of a runbook on a simulated Docker host and records what each line did. */
import { posix } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { entryOf, listNames } from '../../platforms/containers/containerFiles.ts';
import { isDisruption } from './evaluation/clusterContext.ts';
import { restartProject } from './host/commands/restartProject.ts';
import { clusterSnapshotOf, eventualSnapshotOf } from './host/containers/clusterSnapshot.ts';
import { secondsToUs } from './host/containers/dockerRuntime.ts';
import { linkToProjectFolder } from './host/containers/hostFiles.ts';
import type { DockerHost } from './host/dockerHost.ts';
import type { ScriptResult } from './host/shell/hostSession.ts';
import { waitedSecondsOf } from './parser/blockLines.ts';
import type { CommandLine, Runbook, RunbookStep } from './parser/runbook.ts';
import type { LineResult, StepRun } from './stepRun.ts';

/** Simulated time between two steps, in seconds. It stands for the time that a reader takes. */
const STEP_PAUSE_S = 10;

/** Removes colour codes and carriage returns. */
const stripTerminalCodes = (text: string): string => stripVTControlCharacters(text).replaceAll('\r', '');

type StepEffects = Omit<StepRun, 'step' | 'lineResults' | 'exitCode' | 'stderr'>;

/** The lengths of the host's logs at some instant, and where data was kept then. */
interface LogPosition {
  readonly records: number;
  readonly gaps: number;
  readonly restorations: number;
  readonly keptData: readonly string[];
}

export class RunbookExecutor {
  readonly host: DockerHost;
  /** The section of the previous step. */
  #section: RunbookStep['section'];

  constructor(host: DockerHost) {
    this.host = host;
  }

  #position(): LogPosition {
    const { records, gaps, runtime } = this.host;
    return {
      records: records.length,
      gaps: gaps.length,
      restorations: runtime.data.restorations.length,
      keptData: runtime.keptData(),
    };
  }

  /** Starts to observe a step. The result ends the observation. */
  #observe(): () => StepEffects {
    const { runtime, records, composeStarts } = this.host;
    const [before, start] = [clusterSnapshotOf(runtime), this.#position()];
    return () => {
      const after = clusterSnapshotOf(runtime);
      const own = records.slice(start.records);
      const isUnsettled =
        !this.host.isSettled() ||
        [...after.nodes.values()].some(({ link }) => link === 'down') ||
        own.some(isDisruption);
      return {
        before,
        after,
        afterPause: after,
        eventual: isUnsettled && own.length > 0 ? eventualSnapshotOf(runtime) : after,
        switchedMs: this.#firstSwitchAfter(before.atMs),
        restorations: runtime.data.restorations.slice(start.restorations),
        isRestarted: false,
        composeStartCount: composeStarts.length,
      };
    };
  }

  /** Returns the time of the first `+switch-master` after `sinceMs`, in ms. Null if there was none. */
  #firstSwitchAfter(sinceMs: number): number | null {
    const { recorder, zeroUs } = this.host.runtime.simulation;
    const switchEvent = recorder.announcements.find(
      ({ event, atUs }) => event === '+switch-master' && atUs - zeroUs > 1000 * sinceMs,
    );
    return switchEvent === undefined ? null : (switchEvent.atUs - zeroUs) / 1000;
  }

  /**
   * Makes each missing folder that the text enters with `cd`, such as `/srv/redis` or `clone/docker`, a link to
   * the folder of the repository that its path ends with, or else to the repository.
   */
  #linkFolders(text: string): void {
    const { files, folder, setting, shell } = this.host;
    const root = setting.root ?? folder;
    for (const [, path = ''] of text.matchAll(/(?:^|[;&(])\s*cd\s+"?([\w./~-]+)"?(?=[\s;&)]|$)/g)) {
      if (/^(?:-|[./]*)$/.test(path)) continue;
      const parts = path.split('/').filter((part) => !/^\.*$/.test(part));
      const endings = parts.map((_, index) => posix.join(root, ...parts.slice(index)));
      const target = endings.find((each) => entryOf(files, each)?.kind === 'folder') ?? root;
      linkToProjectFolder(files, posix.resolve(shell.cwd, path.replace(/^~/, '/root')), target);
    }
  }

  /** Collects the results of the statements that `execute` runs. `onLine` is called as each starts. */
  async #collect(
    lines: readonly CommandLine[],
    execute: (onEnd: () => void) => Promise<ScriptResult>,
    onLine: (line: number) => void = () => {},
  ): Promise<{ execution: ScriptResult; lineResults: LineResult[] }> {
    const { shell, records, gaps } = this.host;
    for (const { text } of lines) this.#linkFolders(text);
    const starts: (LogPosition & Pick<LineResult, 'variables'>)[] = [];
    let end: LogPosition | null = null;
    shell.onLine = ({ line }, variables) => {
      onLine(line);
      starts.push({ ...this.#position(), variables: new Set(variables.keys()) });
    };
    const execution = await execute(() => {
      end = this.#position();
    });
    const lineResults = execution.lineOutputs.map(({ line, source, stdout, stderr }, index): LineResult => {
      const [from, to] = [starts[index]!, starts[index + 1] ?? end ?? this.#position()];
      const input = lines[line - 1];
      return {
        line: input?.line ?? 0,
        text: input?.text ?? '',
        source: input?.written ?? source,
        stdout: stripTerminalCodes(stdout),
        stderr: stripTerminalCodes(stderr),
        records: records.slice(from.records, to.records),
        gaps: gaps.slice(from.gaps, to.gaps),
        keptData: to.keptData,
        variables: from.variables,
      };
    });
    return { execution, lineResults };
  }

  /** Replaces a name such as `backup_YYYYMMDD.tar.gz` with a matching file in the current folder, if any. */
  #resolveDatePlaceholders(line: CommandLine): CommandLine {
    const text = line.text.replace(/[\w.-]*YYYY[\w.-]*/g, (name) => {
      const pattern = name
        .replace(/[.+]/g, '\\$&')
        .replace(/YYYY/g, '\\d{4}')
        .replace(/MM|DD|HH|SS/g, '\\d{2}');
      const { files, shell } = this.host;
      return listNames(files, shell.cwd).findLast((each) => new RegExp(`^${pattern}$`).test(each)) ?? name;
    });
    return { ...line, text };
  }

  /** Waits as long as the text before a step asks, beyond the pause that has passed already. */
  #waitAsTold({ before, lines }: RunbookStep): void {
    const told = before.map(({ text }) => waitedSecondsOf(text)).filter((seconds) => seconds !== null);
    if (told.length === 0 || lines.some(({ text }) => /\bsleep\b/.test(text))) return;
    const seconds = Math.max(...told);
    if (seconds > 0) this.host.runtime.advance(secondsToUs(Math.max(0, seconds - STEP_PAUSE_S)));
    else if (!this.host.isSettled()) this.host.waitUntilSettled();
  }

  /** Runs one step of a Markdown runbook or Makefile, then simulates the pause before the next step. */
  async run(step: RunbookStep): Promise<StepRun> {
    const { host } = this;
    // A section that starts nothing itself expects a running cluster, even if the previous one stopped it.
    const startsNodes = step.lines.some(({ text }) => /\b(?:up|start|cp|run)\b/.test(text));
    if (step.section !== this.#section && !startsNodes) restartProject(host, true);
    this.#section = step.section;
    this.#waitAsTold(step);
    const finish = this.#observe();
    const lines = step.lines.map((line) => this.#resolveDatePlaceholders(line));
    const text = lines.map((line) => line.text).join('\n');
    const { execution, lineResults } = await this.#collect(lines, () => host.shell.runInput(text));
    const result = { step, lineResults, exitCode: execution.exitCode, stderr: execution.stderr, ...finish() };
    host.runtime.advance(secondsToUs(STEP_PAUSE_S));
    if (restartProject(host)) return { ...result, isRestarted: true };
    return {
      ...result,
      afterPause: clusterSnapshotOf(host.runtime),
      switchedMs: this.#firstSwitchAfter(result.before.atMs),
    };
  }

  /** Runs a script without pauses, and splits the results wherever it passes from one step to another. */
  async runScript(
    { steps, text }: Runbook,
    path: string,
    scriptArgs: readonly string[],
    omittedLines: readonly number[],
  ): Promise<StepRun[]> {
    const lines = text.split('\n').map((each, index) => ({ text: each, line: index + 1 }));
    const runnable = steps.filter(({ skipReason }) => skipReason === null);
    const parts: { step: RunbookStep; from: number; finish: () => StepEffects; effects?: StepEffects }[] = [];
    const finishPart = () => {
      const part = parts.at(-1);
      if (part !== undefined) part.effects ??= part.finish();
    };
    let count = 0;
    const onLine = (line: number) => {
      // Messages and settings outside any step stay with the step that ran before them.
      const own = runnable.find((each) => each.lines.some((other) => other.line === line));
      const step = own ?? parts.at(-1)?.step ?? runnable[0];
      if (step !== undefined && step !== parts.at(-1)?.step) {
        finishPart();
        parts.push({ step, from: count, finish: this.#observe() });
      }
      count++;
    };
    const plan = { innerLines: runnable.map(({ line }) => line), omittedLines };
    const { execution, lineResults } = await this.#collect(
      lines,
      (onEnd) =>
        this.host.shell.runScript(path, text, scriptArgs, plan, () => {
          finishPart();
          onEnd();
        }),
      onLine,
    );
    // A script with a syntax error runs no statement.
    if (parts.length === 0 && runnable.length > 0)
      parts.push({ step: runnable[0]!, from: 0, finish: this.#observe() });
    finishPart();
    return parts.map(({ step, from, effects }, index) => {
      const next = parts[index + 1];
      const { exitCode, stderr } = next === undefined ? execution : { exitCode: 0, stderr: '' };
      return { step, lineResults: lineResults.slice(from, next?.from), exitCode, stderr, ...effects! };
    });
  }
}

/** Runs the steps of a runbook on a simulated Docker host and records what each line did. */
import { posix } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { listNames } from '../../containers/containerFiles.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { type ClusterSnapshot, clusterSnapshotOf } from '../../experiment/host/containers/clusterSnapshot.ts';
import type { RdbRestore } from '../../experiment/host/containers/dataFiles.ts';
import { secondsToUs } from '../../experiment/host/containers/dockerRuntime.ts';
import { linkToProjectFolder } from '../../experiment/host/containers/fileSystems.ts';
import type { CommandRecord, DockerHost } from '../../experiment/host/dockerHost.ts';
import { openHost } from '../../experiment/host/openHost.ts';
import type { ScriptResult } from '../../experiment/host/shell/shell.ts';
import type { CommandLine, Runbook, Step } from './parser/runbook.ts';

/**
 * Simulated time between two steps, in seconds. It stands for the time that a person following the runbook
 * takes.
 */
const STEP_PAUSE_S = 10;

/** Removes colour codes and carriage returns. */
const stripTerminalCodes = (text: string): string => stripVTControlCharacters(text).replaceAll('\r', '');

/** One executed line of a step, with its output and the commands that it ran. */
export interface LineResult {
  /** Line number in the runbook. */
  readonly line: number;
  readonly text: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly records: readonly CommandRecord[];
}

/** The result of running one step. */
export interface StepRun {
  readonly step: Step;
  readonly lineResults: readonly LineResult[];
  readonly exitCode: number;
  readonly stderr: string;
  readonly unsimulated: readonly string[];
  /**
   * The cluster before the step, right after it, and after the pause before the next step (`STEP_PAUSE_S`).
   */
  readonly before: ClusterSnapshot;
  readonly after: ClusterSnapshot;
  readonly afterPause: ClusterSnapshot;
  readonly restorations: readonly RdbRestore[];
  /** Time of the first `+switch-master` since the step began, in ms. Null if there was none. */
  readonly switchedMs: number | null;
}

type StepEffects = Pick<
  StepRun,
  'before' | 'after' | 'afterPause' | 'unsimulated' | 'restorations' | 'switchedMs'
>;

/** The cluster state and the lengths of the host's logs when a step began. */
interface StepStart {
  readonly before: ClusterSnapshot;
  readonly recordCount: number;
  readonly unsimulatedCount: number;
  readonly restorationCount: number;
}

export class RunbookExecutor {
  readonly host: DockerHost;
  #collectedCount = 0;
  #line = 0;
  /** Input line number → the commands that the line ran. */
  #recordsByLine = new Map<number, readonly CommandRecord[]>();

  constructor(prepared: PreparedRun, seed: number) {
    this.host = openHost(prepared, seed);
  }

  #collectRecords(): void {
    const { records } = this.host;
    this.#recordsByLine.set(this.#line, [
      ...(this.#recordsByLine.get(this.#line) ?? []),
      ...records.slice(this.#collectedCount),
    ]);
    this.#collectedCount = records.length;
  }

  #beginStep(): StepStart {
    const { records, unsimulated, data, runtime } = this.host;
    return {
      before: clusterSnapshotOf(runtime),
      recordCount: records.length,
      unsimulatedCount: unsimulated.length,
      restorationCount: data.restorations.length,
    };
  }

  #endStep({ before, unsimulatedCount, restorationCount }: StepStart): StepEffects {
    const { host } = this;
    const after = clusterSnapshotOf(host.runtime);
    return {
      before,
      switchedMs: this.#firstSwitchAfter(before.atMs),
      after,
      afterPause: after,
      unsimulated: host.unsimulated.slice(unsimulatedCount),
      restorations: host.data.restorations.slice(restorationCount),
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
   * Makes each folder that the text enters with `cd`, such as `/srv/redis`, a link to the project folder on
   * the simulated host, unless the path exists.
   */
  #linkFolders(text: string): void {
    const { files, folder } = this.host;
    for (const [, path = ''] of text.matchAll(/(?:^|[;&]\s*)cd\s+"?([\w./~-]+)"?/g)) {
      if (/^(?:-|[./]*)$/.test(path)) continue;
      linkToProjectFolder(files, posix.resolve(folder, path.replace(/^~/, '/root')), folder);
    }
  }

  /** Runs lines in the host's shell and calls `onLine` when each line starts. */
  async #runLines(
    lines: readonly CommandLine[],
    onLine: (line: number) => void,
    stepFunctions?: ReadonlySet<string>,
  ): Promise<{ execution: ScriptResult; lineResults: LineResult[] }> {
    const { host } = this;
    for (const { text } of lines) this.#linkFolders(text);
    this.#recordsByLine = new Map();
    this.#line = 0;
    this.#collectedCount = host.records.length;
    host.shell.onLine = (next) => {
      this.#collectRecords();
      onLine(next);
      this.#line = next;
      host.loopIterations = 0;
    };
    const execution = await host.shell.runInput(lines.map(({ text }) => text).join('\n'), stepFunctions);
    this.#collectRecords();
    const lineResults = execution.lineOutputs.map(({ line, stdout, stderr }): LineResult => {
      const input = lines[line - 1];
      const records = this.#recordsByLine.get(line) ?? [];
      return {
        line: input?.line ?? 0,
        text: input?.text ?? '',
        stdout: stripTerminalCodes(stdout),
        stderr: stripTerminalCodes(stderr),
        records,
      };
    });
    return { execution, lineResults };
  }

  /**
   * Replaces a name such as `backup_YYYYMMDD.tar.gz` with a matching file in the project folder, if there is
   * one.
   */
  #resolveDatePlaceholders(line: CommandLine): CommandLine {
    const text = line.text.replace(/[\w.-]*YYYY[\w.-]*/g, (name) => {
      const pattern = name
        .replace(/[.+]/g, '\\$&')
        .replace(/YYYY/g, '\\d{4}')
        .replace(/MM|DD|HH|SS/g, '\\d{2}');
      const { files, folder } = this.host;
      return listNames(files, folder).findLast((each) => new RegExp(`^${pattern}$`).test(each)) ?? name;
    });
    return { ...line, text };
  }

  /** Runs one step of a Markdown runbook, then simulates the pause before the next step. */
  async run(step: Step): Promise<StepRun> {
    const start = this.#beginStep();
    const { execution, lineResults } = await this.#runLines(
      step.lines.map((line) => this.#resolveDatePlaceholders(line)),
      () => {},
    );
    const result = {
      step,
      lineResults,
      exitCode: execution.exitCode,
      stderr: execution.stderr,
      ...this.#endStep(start),
    };
    if (this.#pauseBetweenSteps() === 'started-again') return result;
    return {
      ...result,
      afterPause: clusterSnapshotOf(this.host.runtime),
      switchedMs: this.#firstSwitchAfter(result.before.atMs),
    };
  }

  /** Runs a script without pauses and splits the results by step. */
  async runScript(
    { steps, text: source, stepFunctions }: Runbook,
    scriptArgs: readonly string[],
  ): Promise<StepRun[]> {
    this.host.shell.setArguments(scriptArgs);
    const lines = source.split('\n').map((text, index) => ({ text, line: index + 1 }));
    const effectsByStep = new Map<Step, StepEffects>();
    const stepAt = (line: number) => steps.findLast((step) => step.line <= line);
    let current: Step | undefined;
    let start = this.#beginStep();
    /** Steps that have run a command. Merely defining a step's function does not start the step. */
    const startedSteps = new Set<Step>();
    const finish = () => {
      if (current === undefined) return;
      const before = startedSteps.has(current) ? effectsByStep.get(current)!.before : start.before;
      effectsByStep.set(current, this.#endStep({ ...start, before }));
      if (this.host.records.length > start.recordCount) startedSteps.add(current);
    };
    const onLine = (line: number) => {
      const next = stepAt(line);
      if (next === current) return;
      finish();
      current = next;
      start = this.#beginStep();
    };
    const { execution, lineResults } = await this.#runLines(lines, onLine, stepFunctions);
    finish();
    const last = current;
    return steps.flatMap((step): StepRun[] => {
      const effects = effectsByStep.get(step);
      if (effects === undefined) return [];
      const stepResults = lineResults.filter(({ line }) => stepAt(line) === step);
      const [exitCode, stderr] = step === last ? [execution.exitCode, execution.stderr] : [0, ''];
      return [{ step, lineResults: stepResults, exitCode, stderr, ...effects }];
    });
  }

  /**
   * Simulates the pause between two steps. If the step removed all containers, as `docker compose down` does,
   * starts them again, so that later steps find a running cluster.
   */
  #pauseBetweenSteps(): 'as-it-was' | 'started-again' {
    const { runtime } = this.host;
    runtime.advance(secondsToUs(STEP_PAUSE_S));
    if (runtime.containers.length === 0 || runtime.containers.some((container) => !container.isRemoved))
      return 'as-it-was';
    runtime.start(runtime.containers.filter(({ service }) => this.host.isActive(service)));
    return 'started-again';
  }
}

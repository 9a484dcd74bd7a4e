/** The bash of the simulated host: the shell of containers, with the host's files, clock and commands. */

import { posix } from 'node:path';
import type { Container, Invocation } from '../../../../platforms/containers/container.ts';
import { entryOf, readFile } from '../../../../platforms/containers/containerFiles.ts';
import type { LoopRun } from '../../../../platforms/containers/shell/interpreter/commandUse.ts';
import {
  type Interpreter,
  onStatement,
} from '../../../../platforms/containers/shell/interpreter/interpreter.ts';
import { createProcessFileSystem } from '../../../../platforms/containers/shell/interpreter/processFileSystem.ts';
import {
  type ShellSession,
  sessionOf,
} from '../../../../platforms/containers/shell/interpreter/shellProcess.ts';
import type {
  QueryOutcome,
  ScriptHost,
  ShellProcess,
  Tool,
  ToolEntry,
} from '../../../../platforms/containers/shell/scriptHost.ts';
import { invocationOf } from '../../../../platforms/containers/shell/tools/processTools.ts';
import { LIMITS } from '../../../../util/limits.ts';
import { type BackgroundJob, runInBackground } from '../backgroundJobs.ts';
import type { DockerHost } from '../dockerHost.ts';
import { hostClockMs } from './hostClock.ts';
import type { CommandCall } from './hostCommand.ts';
import { type CommandResult, type ShellCommand, successResult } from './hostCommand.ts';
import type { HostSession, ScriptResult } from './hostSession.ts';
import { LineObserver, type LinePlan } from './lineObserver.ts';
import { loopGuard } from './loopGuard.ts';
import { standIn } from './standIn.ts';

/** Real runbooks run dozens of statements, not thousands. */
const MAX_STATEMENTS = 50_000;
const MAX_SIMULATED_US = LIMITS.sleepHours * 3600e6;
/** The time that a user takes to answer a prompt. */
const PROMPT_US = 10e6;
const FIRST_JOB_PID = 70_000;
const SHELL_SHEBANG = /^#!.*\b(?:ba|da|a|z|k)?sh\b/;

function machineOf({ files, folder }: DockerHost): Container {
  const [name, empty] = ['localhost', new Map<never, never>()];
  const environment = new Map(Object.entries({ HOME: '/root', USER: 'root' }));
  return {
    placement: {
      name,
      service: name,
      machine: name,
      addresses: [],
      extraHosts: empty,
      published: empty,
      version: null,
      needs: [],
      isRestarted: false,
    },
    hostname: name,
    address: '127.0.0.1',
    fullName: name,
    hosts: empty,
    isAlpine: false,
    installed: '',
    files,
    build: [],
    call: { words: ['bash'], environment, folder, isRoot: true, input: '' },
  };
}

function commandCallOf(call: Invocation, process: ShellProcess): CommandCall {
  const { isPiped, hasInput, isCondition } = process.use;
  return {
    args: call.words.slice(1),
    stdin: call.input,
    env: Object.fromEntries(call.environment),
    cwd: call.folder,
    fs: createProcessFileSystem(process),
    isStdoutTty: !isPiped,
    // `TYPED` marks a here-document that stands for what a reader types at a prompt.
    isStdinTty: !hasInput || call.environment.has('TYPED'),
    isCondition,
    remainingUs: process.remainingUs,
    run: (text, input = '', folder = call.folder) =>
      process.runProgram({ ...call, words: ['bash', '-c', text], input, folder }),
  };
}

/** Makes the commands of the simulated host available to the shell as tools. */
function toolOf(name: string, command: ShellCommand): Tool {
  return (args, context, process) =>
    command(commandCallOf(invocationOf([name, ...args], context, process), process));
}

export class HostShell implements ScriptHost, HostSession {
  readonly container: Container;
  readonly tools: readonly ToolEntry[];
  readonly hasExactDates = true;
  /** Called when an observed statement starts. */
  onLine: NonNullable<LinePlan['onLine']> = () => {};
  readonly #host: DockerHost;
  readonly #commands: Readonly<Record<string, ShellCommand>>;
  readonly #session: ShellSession;
  readonly #loopGuards = new WeakMap<LoopRun, () => boolean>();
  readonly #jobs = new Map<number, BackgroundJob>();
  #statements = 0;

  constructor(host: DockerHost, commands: Readonly<Record<string, ShellCommand>>) {
    this.#host = host;
    this.#commands = commands;
    this.container = machineOf(host);
    this.tools = Object.entries(commands).map(([name, command]) => [name, toolOf(name, command)]);
    this.#session = sessionOf(this);
  }

  get cwd(): string {
    return this.#session.folder;
  }

  set cwd(folder: string) {
    this.#session.folder = folder;
  }

  /** Sets and exports a variable for later inputs. */
  export(name: string, value: string): void {
    this.#session.export(name, value);
  }

  /** Runs input as in an interactive session: the working folder, variables and functions persist. */
  runInput(input: string): Promise<ScriptResult> {
    return this.#run(input, null, {});
  }

  /** Runs a script file, then its `EXIT` trap. `onEnd` is called between the two. */
  runScript(
    path: string,
    text: string,
    args: readonly string[],
    plan: LinePlan,
    onEnd: () => void,
  ): Promise<ScriptResult> {
    return this.#run(text, [path, ...args], { ...plan, onEnd });
  }

  /** An exception in the interpreter becomes a failed result instead of aborting the caller. */
  async #run(input: string, args: readonly string[] | null, plan: LinePlan): Promise<ScriptResult> {
    // The library does not expand an alias such as `r='redis-cli -a pw'` everywhere, so it becomes a function.
    const text = input.replace(/^(\s*)alias\s+([\w-]+)=(['"])(.*)\3\s*$/gm, '$1$2() { $4 "$@"; }');
    const observer = new LineObserver({ ...plan, onLine: this.onLine });
    this.#statements = 0;
    const { stdout, stderr, exitCode } = await this.#session
      .run(text, args, observer)
      .catch((error: Error) => ({ stdout: '', stderr: `bash: ${error.message}\n`, exitCode: 1 }));
    return { stdout, stderr, exitCode, lineOutputs: observer.outputs };
  }

  get elapsedUs(): number {
    return this.#host.runtime.nowMs * 1000;
  }

  get hasAnyProgram(): boolean {
    return this.#host.setting.isLenient === true;
  }

  /** A document may mean a script in another folder, and a repository may have lost its execute permission. */
  async runMissing(process: ShellProcess, call: Invocation): Promise<CommandResult | null> {
    const [name = '', ...args] = call.words;
    if (name === '.' || name === 'source') {
      this.#host.notFollowed(`the file ${args[0]} is missing`, 'output');
      return this.hasAnyProgram ? successResult() : null;
    }
    const { files } = this.container;
    const path = name.includes('/')
      ? this.#host.pathsFor(name, call.folder).find((each) => entryOf(files, each)?.kind === 'file')
      : undefined;
    if (path !== undefined && (path.endsWith('.sh') || SHELL_SHEBANG.test(readFile(files, path).text)))
      return process.runProgram({ ...call, words: ['bash', path, ...args] });
    if (!this.hasAnyProgram) return null;
    return standIn(this.#host, name.replace(/^\/usr\/bin\//, ''))(commandCallOf(call, process));
  }

  async serve(process: ShellProcess, call: Invocation): Promise<CommandResult> {
    const name = posix.basename(call.words[0]!);
    return (this.#commands[name] ?? standIn(this.#host, name))(commandCallOf(call, process));
  }

  watch(interpreter: Interpreter): void {
    onStatement(interpreter, () =>
      ++this.#statements > MAX_STATEMENTS ? Promise.reject(new Error('too many commands')) : null,
    );
  }

  endsLoop(_: ShellProcess, run: LoopRun): boolean {
    if (!this.#loopGuards.has(run)) this.#loopGuards.set(run, loopGuard(this.#host, run));
    return !this.#loopGuards.get(run)!();
  }

  /** The user confirms whatever the script asks. */
  readTerminal(): string {
    this.#host.runtime.advance(PROMPT_US);
    this.#host.notFollowed('the script asks for input', 'detail');
    return 'y\n';
  }

  async withFiles<Result>(use: () => Result): Promise<Result> {
    return use();
  }

  async sleep(_: ShellProcess, durationUs: number): Promise<string | undefined> {
    const remainingUs = Math.max(0, MAX_SIMULATED_US - this.elapsedUs);
    this.#host.runtime.advance(Math.ceil(Math.min(durationUs, remainingUs)));
    if (durationUs <= remainingUs) return undefined;
    return `ended early, because at most ${LIMITS.sleepHours} hours are simulated`;
  }

  async unixTimeUs(): Promise<number> {
    return Math.round(hostClockMs(this.#host, this.#host.runtime.nowMs) * 1000);
  }

  /** The host does not know the names of containers. */
  async addressesOf(): Promise<readonly string[]> {
    return [];
  }

  async namesOf(): Promise<readonly string[]> {
    return [];
  }

  async ownAddress(): Promise<string> {
    this.#host.notSimulated('the address of the host');
    return this.container.address;
  }

  async ownFullName(): Promise<string> {
    return this.container.fullName;
  }

  /** Only `/dev/tcp` gets here, because the host routes redis-cli itself. */
  async query(): Promise<QueryOutcome> {
    this.#host.notFollowed('sentinelsim does not simulate /dev/tcp on the host', 'output', true);
    return { replies: [], failure: null };
  }

  async startJob(_: ShellProcess, run: () => Promise<CommandResult>): Promise<number> {
    const job = await runInBackground(this.#host, run);
    const pid = FIRST_JOB_PID + this.#jobs.size;
    this.#jobs.set(pid, job);
    return pid;
  }

  async wait(_: ShellProcess, args: readonly string[]): Promise<CommandResult> {
    const named = args.flatMap((word) => this.#jobs.get(Number(word)) ?? []);
    const calls = (named.length > 0 ? named : [...this.#jobs.values()]).flatMap((job) => job.waitingCalls);
    const { runtime } = this.#host;
    while (calls.some(({ ended }) => ended === null) && runtime.simulation.step());
    runtime.advance(0);
    return { ...successResult(), exitCode: named.at(-1)?.status ?? 0 };
  }

  async signal(_: ShellProcess, signal: string, target: number | 'servers'): Promise<boolean> {
    if (target === 'servers' || !this.#jobs.has(target)) {
      if (target !== 0) this.#host.notSimulated('kill', 'state');
      return true;
    }
    if (/^(?:TERM|KILL)$/.test(signal))
      this.#jobs.set(target, { status: signal === 'KILL' ? 137 : 143, waitingCalls: [] });
    return true;
  }

  async takeTerm(): Promise<boolean> {
    return false;
  }

  log(): void {}

  async unsimulated(reason: string, missing?: { readonly program?: string }): Promise<void> {
    // The shell reports an unknown program as not found.
    if (missing?.program === undefined) this.#host.notFollowed(reason, 'output', true);
  }
}

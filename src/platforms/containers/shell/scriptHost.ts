/**
 * What a container's shell needs from its surroundings. The first start (`runStartScript`) and a running
 * simulation (`LiveHost`) each implement it.
 */

import type { IFileSystem } from 'just-bash/browser';
import type { Container, Invocation, SkippedCall } from '../container.ts';
import type { InvocationStep } from '../programs.ts';
import type { ScriptAnswer, ScriptRequest } from '../scriptSteps.ts';
import type { Streams } from './common/streams.ts';
import type { ExecResult } from './execResult.ts';
import type { CommandUse, LoopRun } from './interpreter/commandUse.ts';
import type { Dialect } from './interpreter/dialects.ts';
import type { InheritedOutputs } from './interpreter/inheritedOutputs.ts';
import type { Interpreter, ShellState } from './interpreter/interpreter.ts';
import type { Statement } from './interpreter/syntax.ts';

export type ScriptQuery = Omit<Extract<ScriptRequest, { do: 'query' }>, 'do'>;
export type QueryOutcome = Omit<Extract<ScriptAnswer, { kind: 'replies' }>, 'kind'>;

export interface ProcessOptions {
  readonly dialect?: Dialect;
  readonly isMain?: boolean;
  readonly isJob?: boolean;
  readonly timeoutUs?: number;
  /** Without these, the process reads the input of its call, and its output is in its result. */
  readonly streams?: Streams | undefined;
}

/** A process of a container: one in-memory shell that runs a script, a command or a background job. */
export interface ShellProcess {
  readonly host: ScriptHost;
  readonly call: Invocation;
  readonly parent: ShellProcess | null;
  readonly dialect: Dialect;
  /** Whether this is the container's PID 1. */
  readonly isMain: boolean;
  readonly isInBackground: boolean;
  /** When the nearest `timeout` command ends this process, in the host's elapsed time. */
  readonly deadlineUs: number;
  readonly remainingUs: number;
  /** Maps a signal name, or `EXIT`, to its command. */
  readonly traps: Map<string, string>;
  /** The process that this one waits for, or by which `exec` has replaced it. */
  readonly child: ShellProcess | null;
  /** True while the running command replaces this process. */
  isReplaced: boolean;
  readonly pid: number;
  /** The process ids of its background jobs. */
  readonly jobs: readonly number[];
  /** The signals whose traps run after the current command. */
  readonly pendingSignals: string[];
  readonly fs: IFileSystem;
  /** The file descriptors of the running command. */
  streams: Streams;
  /** Which of this process's outputs the running command has open. */
  outputs: InheritedOutputs;
  /** How the script uses the running command. */
  use: CommandUse;
  /** The text for which `grep` searches the output of the running command. */
  neededText: string | null;
  /** Set if the status of the last command is only assumed. It completes "it uses". */
  unknownStatus: string | null;
  killedBy: string | null;
  /** The signal that has ended this process or one that waits for it. Null while it may go on. */
  readonly fatalSignal: string | null;
  /** Whether the shell has a command of this name, which needs no file. */
  hasCommand(name: string): boolean;
  toolOf(name: string): Tool | undefined;
  /** Runs a program from this shell, and waits for it. */
  runProgram(call: Invocation, streams?: Streams): Promise<ExecResult>;
  /** Runs the server, script or tool to which `call` has resolved. */
  runStep(step: Exclude<InvocationStep, { do: 'call' }>, call: Invocation): Promise<ExecResult>;
  /** Runs one command in a new process. */
  runWords(call: Invocation, options: ProcessOptions): Promise<ExecResult>;
  /** Tells the host that the script uses something which is not simulated. */
  refuse(what: string): Promise<void>;
  /** Fails as a shell does, unless the real image may have the program. */
  missingProgram(program: string, call?: Invocation, args?: readonly string[]): Promise<ExecResult>;
  /** Starts a statement as a background job with a copy of the shell's state. Returns its process id. */
  startJob(statement: Statement, state: ShellState): Promise<number>;
}

export interface ScriptHost {
  readonly container: Container;
  /** The time since the script started, against which `timeout` counts. */
  readonly elapsedUs: number;
  /** Further tools, which replace those of the table with the same name. */
  readonly tools?: readonly ToolEntry[];
  /** True if every program counts as installed. */
  readonly hasAnyProgram?: boolean;
  /** True if a command that is not simulated is assumed to succeed. Otherwise it fails, and is always reported. */
  readonly skipsCommands?: boolean;
  /** True if `date` reads the clock for every format. */
  readonly hasExactDates?: boolean;
  /** Runs a program or a sourced file that the shell cannot find or execute. Null if that is an error. */
  runMissing?(process: ShellProcess, call: Invocation): Promise<ExecResult | null>;
  /** What `read` gets if its input is not redirected. */
  readTerminal?(): string;
  /** Runs a function that uses the container's files. It may be run more than once. */
  withFiles<Result>(use: () => Result): Promise<Result>;
  /** Returns early if the process is killed. May give a warning to print. */
  sleep(process: ShellProcess, durationUs: number): Promise<unknown>;
  unixTimeUs(): Promise<number>;
  addressesOf(name: string): Promise<readonly string[]>;
  namesOf(address: string): Promise<readonly string[]>;
  ownAddress(): Promise<string>;
  ownFullName(): Promise<string>;
  query(process: ShellProcess, query: ScriptQuery): Promise<QueryOutcome>;
  /** Runs a server until it ends. `isMain` is true if it replaces PID 1. */
  serve(process: ShellProcess, call: Invocation, isMain: boolean): Promise<ExecResult>;
  /** Starts `run`, which executes the background job `job`. Returns the job's process id. */
  startJob(job: ShellProcess, run: () => Promise<ExecResult>): Promise<number>;
  /** The `wait` command. */
  wait(process: ShellProcess, args: readonly string[]): Promise<ExecResult>;
  /** Sends a signal, named without `SIG`, to a process or to all servers. False if there is no such process. */
  signal(process: ShellProcess, signal: string, target: number | 'servers'): Promise<boolean>;
  /** Whether a SIGTERM has arrived for which PID 1 has not yet run its trap. */
  takeTerm(): Promise<boolean>;
  /** Called at each round of a `while` or `until` loop. True ends the loop. */
  endsLoop(process: ShellProcess, run: LoopRun): boolean;
  /** Called with what the container would write to its log. */
  log(text: string): void;
  /** The script needs something that is not simulated. If this returns, the script goes on without it. */
  unsimulated(reason: string, missing?: Omit<SkippedCall, 'reason'>): Promise<void>;
  /** Called for each interpreter before it runs. */
  watch?(interpreter: Interpreter): void;
}

export interface ToolContext {
  readonly name: string;
  readonly cwd: string;
  readonly fs: IFileSystem;
  readonly exportedEnv: Record<string, string>;
  /** Reading this uses the input up. */
  readonly stdin: string;
}

export type Tool = (
  args: readonly string[],
  context: ToolContext,
  process: ShellProcess,
) => ExecResult | Promise<ExecResult>;

/** Whether a container has a command, judged from its base image and installed packages. */
export type IsAvailable = (container: Container) => boolean;

export type ToolEntry = readonly [name: string, tool: Tool, isAvailable?: IsAvailable];

export const inBusyboxOr =
  (packages: RegExp): IsAvailable =>
  ({ isAlpine, installed }) =>
    isAlpine || packages.test(installed);

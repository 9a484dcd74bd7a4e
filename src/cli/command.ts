/** What a command exports, and what it gets. */
import type { Command as Program } from 'commander';
import type { FlagOverride } from './options/overriddenFlags.ts';
import type { Output } from './printing.ts';

/** The parsed arguments that code outside the command reads. */
export interface CommandRequest {
  readonly command: string;
  readonly target?: string;
  readonly targets?: readonly string[];
  readonly file?: readonly string[];
  readonly color?: boolean;
}

export interface CommandHost {
  readonly output: Output;
  readonly input: () => NodeJS.ReadStream;
  /** The module of the worker processes. If the file does not exist, all tasks run in this process. */
  readonly worker: URL;
  /** The folder of the built lab. */
  readonly labFolder: URL;
  /** Aborted by Ctrl-C, if the command stops gracefully. */
  readonly interrupted: AbortSignal;
}

export interface Command<Request extends CommandRequest = CommandRequest> {
  readonly name: Request['command'];
  /** Listed in the first group of `--help`. */
  readonly isPrimary?: true;
  /** `scriptArguments` are those after `--`, if the command `takesScriptArguments`. */
  register(program: Program, accept: (request: Request) => void, scriptArguments: readonly string[]): void;
  readonly takesScriptArguments?: true;
  readonly flagOverrides?: readonly FlagOverride[];
  /** Returns the exit status. Imports the command's code, because that takes longer than simulating one run. */
  run(request: Request, host: CommandHost): Promise<number>;
  /**
   * Whether there is something to finish after Ctrl-C. Other commands must not handle the signal: a handler
   * cannot run during a simulation, so a long one could not be interrupted.
   */
  stopsGracefully?(request: Request): boolean;
  /** How many runs V8 is tuned for; by default, thousands. */
  runCount?(request: Request): 'few' | 'hundreds' | 'thousands';
  /** What a worker process does for a job that has the command's name. */
  workerTask?(): Promise<(data: never) => (task: never) => unknown>;
  /** The paths that may hold a deployment; by default, the targets and `--file`. */
  deploymentPaths?(request: Request): readonly string[];
  /** The flags that rule out a pipe or a URL as the target, if one of them is given. */
  flagsNeedingFiles?(request: Request): string | null;
  readonly readsCommandsFromInput?: true;
  /** A target may be the URL of a running cluster. */
  readonly takesUrl?: true;
  /** Option → the file that it names, which the command writes with `writeOutput`. */
  outputFiles?(request: Request): Readonly<Record<string, string | undefined>>;
  /** Where scenarios are saved. They refer to the snapshot of a URL, so it goes there too. */
  scenarioFolder?(request: Request): { readonly path: string; readonly option: string } | null;
}

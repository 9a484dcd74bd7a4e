/**
 * The `sentinelsim` command: parses the arguments, dispatches to a subcommand and returns the exit status.
 */

import { withExamplePaths } from './cli/exampleTargets.ts';
import { EXIT_INTERRUPTED } from './cli/exitStatus.ts';
import { parseArguments, type Request } from './cli/parseArguments.ts';
import {
  createWarnOnce,
  type Output,
  printDiagnostics,
  printText,
  printToStderr,
  type Stream,
  wantsColour,
} from './cli/printing.ts';
import { standardStreams, stdoutFailure } from './cli/standardStreams.ts';
import { UsageError } from './cli/usageError.ts';
import { tuneV8ForManyRuns } from './cli/v8Flags.ts';
import type { ExplainRequest } from './commands/explain/arguments.ts';
import { COMMANDS_WITH_URL, URL_OPTION_NAMES } from './commands/explain/snapshot/arguments.ts';
import { QueueError, QueueInterruptedError } from './commands/explore/queue/queueError.ts';
import { isClusterUrl } from './input/snapshot/connectionOptions.ts';
import { distFile } from './util/distFile.ts';
import { EnvironmentError, isSystemError } from './util/environmentError.ts';
import { isInputError } from './util/parsing/diagnostic.ts';
import { onIgnoredFlags } from './util/parsing/ignoredFlags.ts';
import { isStream } from './util/parsing/streamPaths.ts';
import { VERSION } from './util/version.ts';

const EXIT_BAD_INPUT = 2;
const EXIT_INTERNAL = 70;
const LAB_FOLDER = distFile('lab/');

/** What a command needs from the process that runs it. */
export interface CommandHost {
  readonly out: Stream;
  readonly err: Stream;
  readonly input: () => NodeJS.ReadStream;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The module of the worker processes. If the file does not exist, all tasks run in this process. */
  readonly worker: URL;
  readonly onInterrupt: (listener: () => void) => void;
}

const plainOutput = ({ out, err }: Pick<CommandHost, 'out' | 'err'>): Output => ({ out, err, colour: false });

/** The paths that may hold a deployment. `explain` and `import` read their streams themselves, as logs. */
function deploymentPathsOf(request: Request, targets: readonly string[]): readonly string[] {
  if (request.command === 'explain' || request.command === 'import') return [];
  const more = 'file' in request && Array.isArray(request.file) ? request.file : [];
  if (request.command === 'rehearse') return [request.deployment ?? '', ...more];
  return [...(request.command === 'alerts' ? request.files : targets), ...more];
}

/** Reads a target that is a pipe, and replaces one that is the URL of a running cluster by a snapshot of it. */
async function withFilesAsTargets(request: Request, plain: Output): Promise<Request> {
  const targets = 'targets' in request ? request.targets : 'target' in request ? [request.target ?? ''] : [];
  const streams = deploymentPathsOf(request, targets).filter(isStream);
  if (streams.length > 0) (await import('./cli/streamTargets.ts')).readStreamTargets(request, streams);
  if (targets.some(isClusterUrl)) {
    const { withSnapshots } = await import('./commands/explain/snapshot/takeSnapshot.ts');
    return withSnapshots(request, plain);
  }
  const option =
    COMMANDS_WITH_URL.includes(request.command) && URL_OPTION_NAMES.find((name) => name in request);
  if (option) throw new UsageError(`error: --${option} applies only to a redis:// or rediss:// URL`);
  return request;
}

async function dispatch(args: readonly string[], host: CommandHost): Promise<number> {
  const plain = plainOutput(host);
  onIgnoredFlags(createWarnOnce(plain));
  const request = await withFilesAsTargets(withExamplePaths(parseArguments(args)), plain);
  if (request.command === 'text') {
    printText(plain, request.text);
    return 0;
  }
  if (!needsFewRuns(request)) tuneV8ForManyRuns(isBriefTest(request));
  const output = {
    ...plain,
    colour: 'color' in request && wantsColour(host.out, request.color, host.environment),
  };
  // Subcommands are imported on demand, because loading the code takes longer than simulating one run.
  if (request.command === 'import') {
    const { importCommand } = await import('./commands/explain/import/command.ts');
    return importCommand(request, output);
  }
  if (request.command === 'snapshot') {
    const { snapshotCommand } = await import('./commands/explain/snapshot/command.ts');
    return snapshotCommand(request, output);
  }
  const controller = new AbortController();
  // Only the first Ctrl-C is handled; a second one kills the process at once.
  if (stopsGracefully(request)) host.onInterrupt(() => controller.abort());
  if (request.command === 'lab') {
    const { labCommand } = await import('./commands/lab/command.ts');
    return labCommand(request, LAB_FOLDER, plain, controller.signal);
  }
  if (request.command === 'rehearse') {
    const { rehearseCommand } = await import('./commands/rehearse/command.ts');
    return rehearseCommand(request, output);
  }
  if (request.command === 'shell') {
    const { shellCommand } = await import('./commands/rehearse/shell/command.ts');
    return shellCommand(request, host.input(), output);
  }
  if (request.command === 'serve') {
    const { serveCommand } = await import('./commands/serve/command.ts');
    return serveCommand(request, output, controller.signal);
  }
  if (request.command === 'explain') {
    const { explainCommand } = await import('./commands/explain/command.ts');
    const { prepare } = await import('./input/load/prepare.ts');
    const { labTarget } = explainCommand(request, prepare, output);
    if (request.lab && labTarget !== null) await openInLab(request, labTarget, plain, controller.signal);
    return 0;
  }
  if (request.command === 'check') {
    const { checkCommand } = await import('./commands/check/command.ts');
    return checkCommand(request, host.worker, output, controller.signal);
  }
  const { worker } = host;
  if (request.command === 'test') {
    const { testCommand } = await import('./commands/test/command.ts');
    return testCommand(request, worker, LAB_FOLDER, output, controller.signal);
  }
  if (request.command === 'survive') {
    const { surviveCommand } = await import('./commands/survive/command.ts');
    return surviveCommand(request, worker, output, controller.signal);
  }
  if (request.command === 'explore') {
    const { exploreCommand } = await import('./commands/explore/command.ts');
    return exploreCommand(request, worker, LAB_FOLDER, output, controller.signal);
  }
  if (request.command === 'alerts') {
    const { alertsCommand } = await import('./commands/alerts/command.ts');
    return alertsCommand(request, worker, output, controller.signal);
  }
  if (request.command === 'worker') {
    const { workerCommand } = await import('./commands/explore/worker/command.ts');
    return workerCommand(request, worker, output, controller);
  }
  if (request.command === 'compare') {
    const { compareCommand } = await import('./commands/compare/command.ts');
    return compareCommand(request, worker, output, controller.signal);
  }
  const { runCommand } = await import('./commands/run/command.ts');
  return runCommand(request, worker, LAB_FOLDER, output, controller.signal);
}

async function openInLab(
  { lab: _, ...options }: ExplainRequest,
  target: string,
  plain: Output,
  interrupted: AbortSignal,
): Promise<void> {
  const { labCommand } = await import('./commands/lab/command.ts');
  await labCommand({ ...options, target, command: 'lab', port: 0 }, LAB_FOLDER, plain, interrupted);
}

/**
 * Whether the command has something to finish after Ctrl-C. The others must not handle the signal: a handler
 * cannot run during a simulation, so a long one could not be interrupted.
 */
function stopsGracefully(request: Request): boolean {
  if (request.command === 'run') return request.runs > 1 && request.trace === undefined;
  if (request.command === 'check') return request.watch === true || request.fix === true;
  return !['explain', 'rehearse', 'shell'].includes(request.command);
}

/** Whether the command simulates only a few runs rather than hundreds. */
function needsFewRuns(request: Request): boolean {
  return (
    request.command === 'explain' ||
    request.command === 'check' ||
    request.command === 'serve' ||
    (request.command === 'run' && request.runs === 1)
  );
}

const MAX_BRIEF_RUNS = 500;

function isBriefTest(request: Request): boolean {
  return request.command === 'test' && request.time === undefined && (request.runs ?? 0) <= MAX_BRIEF_RUNS;
}

function reportError(error: unknown, plain: Output): number {
  if (isInputError(error)) {
    printDiagnostics(plain, error.diagnostics);
    return EXIT_BAD_INPUT;
  }
  if (error instanceof UsageError || error instanceof QueueError || error instanceof EnvironmentError) {
    printToStderr(plain, error.message);
    return error instanceof QueueInterruptedError ? EXIT_INTERRUPTED : EXIT_BAD_INPUT;
  }
  if (isSystemError(error)) {
    printToStderr(plain, systemErrorText(error));
    return EXIT_BAD_INPUT;
  }
  printToStderr(plain, internalErrorText(error));
  return EXIT_INTERNAL;
}

/** For a refusal of the operating system that no command has put in its own words. */
function systemErrorText({ syscall, message }: NodeJS.ErrnoException): string {
  return syscall === 'uv_cwd'
    ? 'error: the working directory no longer exists\nFix: Change to a folder that exists.'
    : `error: ${message}`;
}

function internalErrorText(error: unknown): string {
  const { name, message, stack } = error instanceof Error ? error : new Error(String(error));
  const topFrame =
    stack
      ?.split('\n')
      .find((line) => line.trim().startsWith('at '))
      ?.trim() ?? '';
  // A queue address may contain a password.
  const args = process.argv.slice(2).map((arg) => arg.replace(/\/\/.*@/s, '//'));
  return [
    `sentinelsim: internal error: ${name}: ${message}`,
    `  ${topFrame}`,
    'This is a bug in sentinelsim. Please report it with this output and your input files:',
    `  sentinelsim ${VERSION}, node ${process.version}, ${process.platform}: ${args.join(' ')}`,
  ].join('\n');
}

/** Runs at exit, because stdout can report an error after the command has returned. */
function failIfOutputIsLost(): void {
  const failure = stdoutFailure();
  if (failure !== null) process.exitCode = reportError(failure, plainOutput(standardStreams()));
}

/** Returns the exit status. */
export function runCommandLine(args: readonly string[], host: CommandHost): Promise<number> {
  return dispatch(args, host).catch((error) => reportError(error, plainOutput(host)));
}

/** Runs a command line on the streams and signals of this process, and returns the exit status. */
export function main(args: readonly string[]): Promise<number> {
  const streams = standardStreams();
  process.once('exit', failIfOutputIsLost);
  // Node's own status for an uncaught error is 1, which here means that a check failed.
  process.on('uncaughtException', (error) => process.exit(reportError(error, plainOutput(streams))));
  return runCommandLine(args, {
    ...streams,
    input: () => process.stdin,
    environment: process.env,
    worker: distFile('worker.js'),
    onInterrupt: (listener) => process.once('SIGINT', listener),
  });
}

/**
 * The `sentinelsim` command: parses the arguments, dispatches to a subcommand and returns the exit status.
 */

import { setImmediate } from 'node:timers/promises';
import { createContext, Script } from 'node:vm';
import { ALERTS } from './addons/alerts/index.ts';
import { SERVE } from './addons/applications/serve/index.ts';
import { COMPARE } from './addons/compare/index.ts';
import { IMPORT, loadExplainLogs, loadIncidentReader, SNAPSHOT } from './addons/incidents/index.ts';
import { REHEARSE, SHELL } from './addons/runbooks/index.ts';
import type { Command, CommandHost, CommandRequest } from './cli/command.ts';
import { withOutputsOf } from './cli/commandPaths.ts';
import { parseCommandLine, type TextRequest } from './cli/parseArguments.ts';
import { createWarnOnce, type Output, type OutputStream, printText, wantsColour } from './cli/printing.ts';
import { reportError } from './cli/reportError.ts';
import { resolveTargets } from './cli/resolveTargets.ts';
import { standardStreams, stdoutFailure } from './cli/standardStreams.ts';
import { rememberTypedArgs } from './cli/typedOptions.ts';
import { tuneV8ForManyRuns } from './cli/v8Flags.ts';
import { CHECK } from './commands/check/index.ts';
import { explainWith } from './commands/explain/index.ts';
import { EXPLORE, WORKER } from './commands/explore/index.ts';
import { labWith } from './commands/lab/index.ts';
import { RUN } from './commands/run/index.ts';
import { SURVIVE } from './commands/survive/index.ts';
import { TEST } from './commands/test/index.ts';
import { distFile } from './util/distFile.ts';
import { allowInterruptions } from './util/interruptibly.ts';
import { isInputError } from './util/parsing/diagnostic.ts';
import { onIgnoredFlags } from './util/parsing/ignoredFlags.ts';

const LAB = labWith(loadExplainLogs);

/** The table of commands, in the order of `--help`. */
export const COMMANDS: readonly Command[] = [
  RUN,
  CHECK,
  TEST,
  EXPLORE,
  explainWith(loadIncidentReader, LAB.run),
  LAB,
  SURVIVE,
  ALERTS,
  REHEARSE,
  SHELL,
  SERVE,
  SNAPSHOT,
  IMPORT,
  COMPARE,
  WORKER,
];

/** What the command line needs from the process that runs it. */
export interface ProcessHost extends Pick<CommandHost, 'input' | 'worker'> {
  readonly out: OutputStream;
  readonly err: OutputStream;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly onInterrupt: (listener: () => void) => void;
}

const plainOutput = ({ out, err }: Pick<ProcessHost, 'out' | 'err'>): Output => ({ out, err, colour: false });

export const parseArguments = (args: readonly string[]): CommandRequest | TextRequest =>
  parseCommandLine(COMMANDS, args);

async function dispatch(args: readonly string[], host: ProcessHost): Promise<number> {
  const plain = plainOutput(host);
  onIgnoredFlags(createWarnOnce(plain));
  rememberTypedArgs(args);
  const parsed = parseArguments(args);
  if ('text' in parsed) {
    printText(plain, parsed.text);
    return 0;
  }
  const command = COMMANDS.find(({ name }) => name === parsed.command)!;
  return withOutputsOf(command, parsed, () => runRequest(command, parsed, host));
}

async function runRequest(command: Command, parsed: CommandRequest, host: ProcessHost): Promise<number> {
  const plain = plainOutput(host);
  const request = await resolveTargets(command, parsed, plain);
  const runCount = command.runCount?.(request);
  if (runCount !== 'few') tuneV8ForManyRuns(runCount === 'hundreds');
  const controller = new AbortController();
  // Only the first Ctrl-C is handled; a second one kills the process at once.
  if (command.stopsGracefully?.(request)) host.onInterrupt(() => controller.abort());
  const colour = request.color !== undefined && wantsColour(host.out, request.color, host.environment);
  try {
    return await command.run(request, {
      output: { ...plain, colour },
      input: host.input,
      worker: host.worker,
      labFolder: distFile('lab/'),
      interrupted: controller.signal,
    });
  } catch (error) {
    if (!isInputError(error)) throw error;
    const { target, targets = target === undefined ? [] : [target] } = request;
    throw (await import('./cli/triedCandidates.ts')).withTriedCandidates(error, targets, request);
  }
}

/** Runs at exit, because stdout can report an error after the command has returned. */
function failIfOutputIsLost(): void {
  const failure = stdoutFailure();
  if (failure !== null) process.exitCode = reportError(failure, plainOutput(standardStreams()));
}

/** Returns the exit status. */
export function runCommandLine(args: readonly string[], host: ProcessHost): Promise<number> {
  return dispatch(args, host).catch((error) => reportError(error, plainOutput(host)));
}

/** Runs a command line on the streams and signals of this process, and returns the exit status. */
export function main(args: readonly string[]): Promise<number> {
  const streams = standardStreams();
  process.once('exit', failIfOutputIsLost);
  // Node's own status for an uncaught error is 1, which here means that a check failed.
  process.on('uncaughtException', (error) => process.exit(reportError(error, plainOutput(streams))));
  allowInterruptions(async (work) => {
    const [script, context] = [new Script('work()'), createContext({ work })];
    // `breakOnSigint` discards a signal that is still queued. The event loop polls for it between two immediates.
    await setImmediate();
    await setImmediate();
    return script.runInContext(context, { breakOnSigint: true, displayErrors: false });
  });
  return runCommandLine(args, {
    ...streams,
    input: () => process.stdin,
    environment: process.env,
    worker: distFile('worker.js'),
    onInterrupt: (listener) => process.once('SIGINT', listener),
  });
}

/** The command `sentinelsim`: reads the words, carries them out, sets the exit status. */

import { QueueError } from '../../analysis/study/queue/queueError.ts';
import { prepare } from '../../input/load/prepare.ts';
import { distFile } from '../../util/distFile.ts';
import { isInputError } from '../../util/parsing/diagnostic.ts';
import { VERSION } from '../../util/version.ts';
import { type Request, readArguments } from './arguments/arguments.ts';
import type { ExplainRequest } from './arguments/explainArguments.ts';
import { tuneCollector } from './collector.ts';
import { runCommand } from './commands/runCommand.ts';
import { type Output, printComplaint, printDiagnostics, printText, wantsColour } from './printing.ts';
import { UsageError } from './usageError.ts';

const EXIT_BAD_INPUT = 2;
const EXIT_INTERNAL = 70;
const LAB_PAGES = distFile('lab/');

function output(colour: boolean): Output {
  return { out: process.stdout, err: process.stderr, colour };
}

async function answer(words: readonly string[]): Promise<number> {
  const request = readArguments(words);
  if (request.command === 'text') {
    printText(output(false), request.text);
    return 0;
  }
  if (!isOneAnswer(request)) tuneCollector();
  // What one command alone needs is loaded for it alone: reading code takes longer than running it once.
  if (request.command === 'import') {
    const { importCommand } = await import('./commands/importCommand.ts');
    return importCommand(request, output(false));
  }
  const controller = new AbortController();
  // Only the first Ctrl-C is ours: a second one ends the process at once.
  process.once('SIGINT', () => controller.abort());
  if (request.command === 'lab') {
    const { labCommand } = await import('./commands/labCommand.ts');
    return labCommand(request, LAB_PAGES, output(false), controller.signal);
  }
  const colour = wantsColour(process.stdout, request.color, process.env);
  if (request.command === 'rehearse') {
    const { rehearseCommand } = await import('./commands/rehearseCommand.ts');
    return rehearseCommand(request, output(colour));
  }
  if (request.command === 'shell') {
    const { shellCommand } = await import('./commands/shellCommand.ts');
    return shellCommand(request, process.stdin, output(colour));
  }
  if (request.command === 'explain') {
    const { explainCommand } = await import('./commands/explainCommand.ts');
    return thenInLab(request, explainCommand(request, prepare, output(colour)), controller.signal);
  }
  if (request.command === 'check') {
    const { checkCommand } = await import('./commands/checkCommand.ts');
    return checkCommand(request, output(colour), controller.signal);
  }
  const worker = distFile('worker.js');
  if (request.command === 'test') {
    const { testCommand } = await import('./commands/testCommand.ts');
    return testCommand(request, worker, LAB_PAGES, output(colour), controller.signal);
  }
  if (request.command === 'survive') {
    const { surviveCommand } = await import('./commands/surviveCommand.ts');
    return surviveCommand(request, worker, output(colour), controller.signal);
  }
  if (request.command === 'explore') {
    const { exploreCommand } = await import('./commands/exploreCommand.ts');
    return exploreCommand(request, worker, LAB_PAGES, output(colour), controller.signal);
  }
  if (request.command === 'alerts') {
    const { alertsCommand } = await import('./commands/alertsCommand.ts');
    return alertsCommand(request, worker, output(colour), controller.signal);
  }
  if (request.command === 'worker') {
    const { workerCommand } = await import('./commands/workerCommand.ts');
    return workerCommand(request, worker, output(colour), controller);
  }
  if (request.command === 'compare') {
    const { compareCommand } = await import('./commands/compareCommand.ts');
    return compareCommand(request, worker, output(colour), controller.signal);
  }
  return runCommand(request, worker, LAB_PAGES, output(colour), controller.signal);
}

/** Shows the run that was explained where that was asked for, and keeps the exit status. */
async function thenInLab(
  { lab, command: _, ...told }: ExplainRequest,
  status: number,
  interrupted: AbortSignal,
): Promise<number> {
  if (lab) {
    const { labCommand } = await import('./commands/labCommand.ts');
    await labCommand({ ...told, command: 'lab', port: 0 }, LAB_PAGES, output(false), interrupted);
  }
  return status;
}

/** The others play hundreds of runs. */
function isOneAnswer(request: Request): boolean {
  return (
    request.command === 'explain' ||
    request.command === 'check' ||
    (request.command === 'run' && request.runs === 1)
  );
}

function fail(error: unknown): number {
  const plain = output(false);
  if (isInputError(error)) {
    printDiagnostics(plain, error.diagnostics);
    return EXIT_BAD_INPUT;
  }
  if (error instanceof UsageError || error instanceof QueueError) {
    printComplaint(plain, error.message);
    return EXIT_BAD_INPUT;
  }
  printComplaint(plain, internalErrorText(error));
  return EXIT_INTERNAL;
}

function internalErrorText(error: unknown): string {
  const { name, message, stack } = error instanceof Error ? error : new Error(String(error));
  const place =
    stack
      ?.split('\n')
      .find((line) => line.trim().startsWith('at '))
      ?.trim() ?? '';
  return [
    `sentinelsim has failed: ${name}: ${message}`,
    `  ${place}`,
    'This is an error of sentinelsim, not of your input. Please report it with these lines and the input files:',
    `  sentinelsim ${VERSION}, node ${process.version}, ${process.platform}: ${process.argv.slice(2).join(' ')}`,
  ].join('\n');
}

/** A reader that has seen enough (`| head`) is no failure. */
function endQuietlyOnClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code === 'EPIPE') process.exit(0);
  throw error;
}

/** Returns the exit status. */
export function main(words: readonly string[]): Promise<number> {
  process.stdout.on('error', endQuietlyOnClosedPipe);
  process.stderr.on('error', endQuietlyOnClosedPipe);
  return answer(words).catch(fail);
}

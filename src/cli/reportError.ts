/** Prints the error that ended a command, and chooses the exit status. */

import { EnvironmentError, InterruptedError, isSystemError } from '../util/environmentError.ts';
import { isInputError } from '../util/parsing/diagnostic.ts';
import { VERSION } from '../util/version.ts';
import { EXIT_BAD_INPUT, EXIT_INTERRUPTED } from './exitStatus.ts';
import { type Output, printDiagnostics, printToStderr } from './printing.ts';
import { UsageError } from './usageError.ts';

const EXIT_INTERNAL = 70;

export function reportError(error: unknown, plain: Output): number {
  if (isInputError(error)) {
    printDiagnostics(plain, error.diagnostics);
    return EXIT_BAD_INPUT;
  }
  if (error instanceof UsageError || error instanceof EnvironmentError) {
    printToStderr(plain, error.message);
    return error instanceof InterruptedError ? EXIT_INTERRUPTED : EXIT_BAD_INPUT;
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
  // The other words may hold a password.
  const [command, ...rest] = process.argv.slice(2);
  const args = [command, ...rest.filter((arg) => /^--[a-z-]+$/.test(arg))];
  return [
    `sentinelsim: internal error: ${name}: ${message}`,
    `  ${topFrame}`,
    'This is a bug in sentinelsim. Please report it with this output, your command and your input files, without their secrets:',
    `  sentinelsim ${VERSION}, node ${process.version}, ${process.platform}: ${args.join(' ')}`,
  ].join('\n');
}

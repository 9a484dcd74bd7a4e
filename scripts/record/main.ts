/**
 * `npm run record -- <scenario.yaml>`: runs a scenario on real Redis and Sentinel processes
 * (docs/contributing/recording.md).
 */

import { setMaxListeners } from 'node:events';
import { UsageError } from '../../src/cli/usageError.ts';
import { formatDiagnostic, InputError } from '../../src/util/parsing/diagnostic.ts';
import { parseRecordArguments } from './arguments.ts';
import { recordAll } from './recordAll.ts';

const EXIT_BAD_INPUT = 2;
const EXIT_INTERNAL = 70;
const EXIT_INTERRUPTED = 130;

const controller = new AbortController();
// Every cluster recorded in parallel adds one or more listeners to the abort signal.
setMaxListeners(0, controller.signal);
// Repeated signals during clean-up are ignored, so that the clean-up can finish.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => controller.abort());

async function main(): Promise<number> {
  const request = parseRecordArguments(process.argv.slice(2));
  if (typeof request === 'string') {
    process.stdout.write(request);
    return 0;
  }
  const log = (line: string) => {
    if (!request.quiet) process.stderr.write(`${line}\n`);
  };
  return recordAll(request, log, controller.signal);
}

function reportError(error: unknown): number {
  if (controller.signal.aborted) {
    process.stderr.write('interrupted; everything that was started is ended\n');
    return EXIT_INTERRUPTED;
  }
  if (error instanceof InputError) {
    process.stderr.write(`${error.diagnostics.map(formatDiagnostic).join('\n')}\n`);
    return EXIT_BAD_INPUT;
  }
  if (error instanceof UsageError) {
    process.stderr.write(`${error.message}\n`);
    return EXIT_BAD_INPUT;
  }
  process.stderr.write(`the recording has failed: ${error instanceof Error ? error.stack : String(error)}\n`);
  return EXIT_INTERNAL;
}

process.exitCode = await main().catch(reportError);

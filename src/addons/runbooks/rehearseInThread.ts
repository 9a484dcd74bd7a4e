/** Rehearses a runbook in a worker thread with CPU time and memory limits. */

import { existsSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { receivedError, type SentError } from '../../experiment/pool/sentError.ts';
import { distFile } from '../../util/distFile.ts';
import { rememberInput } from '../../util/firstReads.ts';
import { LIMITS } from '../../util/limits.ts';
import type { InputError } from '../../util/parsing/diagnostic.ts';
import { passOnIgnoredFlags } from '../../util/parsing/ignoredFlags.ts';
import { fileStart, toInputError } from '../../util/parsing/problems.ts';
import { currentFileOverrides } from '../../util/parsing/readFiles.ts';
import type { RehearsalReport } from './rehearse.ts';

export interface RehearsalRequest {
  readonly file: string;
  /** Null to search for it. */
  readonly deployment: string | null;
  readonly loadOptions: LoadOptions;
  readonly seed: number;
  /** Command-line arguments for the runbook, if it is a script. */
  readonly scriptArgs: readonly string[];
}

export type RehearsalMessage = {
  /** About the flags that have no effect. */
  readonly warnings: readonly string[];
  readonly readPaths: readonly string[];
} & ({ readonly rehearsed: RehearsalReport } | SentError);

/** Limit on CPU time. Wall-clock time can be longer on a busy machine. */
const MAX_CPU_MS = LIMITS.rehearsalCpuSec * 1000;
const POLL_INTERVAL_MS = 250;
const MAX_MEMORY_MB = 1_024;

function threadFile(): URL {
  const file = distFile('rehearse.js');
  if (!existsSync(file)) throw new Error('rehearse.js is missing. Run npm run build.');
  return file;
}

function limitExceededError({ file }: RehearsalRequest, reason: string): InputError {
  return toInputError([
    {
      severity: 'error',
      at: fileStart(file),
      message: `cannot rehearse the document: ${reason}`,
      found: '',
      expected: 'a document that sentinelsim can follow within its limits',
      hint: 'split it, and rehearse each part',
    },
  ]);
}

/**
 * Rehearses a runbook in a new worker thread.
 * @throws InputError if the input cannot be read, or if the runbook exceeds the CPU time or memory limit.
 */
export async function rehearseInThread(request: RehearsalRequest): Promise<RehearsalReport> {
  const message = await messageOfThread(request);
  passOnIgnoredFlags(message.warnings);
  for (const path of message.readPaths) rememberInput(path);
  if ('rehearsed' in message) return message.rehearsed;
  throw receivedError(message);
}

function messageOfThread(request: RehearsalRequest): Promise<RehearsalMessage> {
  const thread = new Worker(threadFile(), {
    workerData: { ...request, texts: currentFileOverrides() },
    resourceLimits: { maxOldGenerationSizeMb: MAX_MEMORY_MB },
  });
  return new Promise((resolve, reject) => {
    const startUsage = process.cpuUsage();
    const watchdog = setInterval(() => {
      const { user, system } = process.cpuUsage(startUsage);
      if ((user + system) / 1000 < MAX_CPU_MS) return;
      finish();
      reject(limitExceededError(request, `it exceeds the limit of ${MAX_CPU_MS / 1000} s of CPU time`));
    }, POLL_INTERVAL_MS);
    const finish = () => {
      clearInterval(watchdog);
      void thread.terminate();
    };
    thread.once('message', (message: RehearsalMessage) => {
      finish();
      resolve(message);
    });
    thread.once('error', (error: Error & { code?: string }) => {
      finish();
      reject(
        error.code === 'ERR_WORKER_OUT_OF_MEMORY'
          ? limitExceededError(request, `it exceeds the memory limit of ${MAX_MEMORY_MB} MB`)
          : error,
      );
    });
  });
}

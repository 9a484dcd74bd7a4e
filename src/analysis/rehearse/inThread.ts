/** Rehearses a document in a thread of its own, with limits. */

import { existsSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { distFile } from '../../util/distFile.ts';
import { type Diagnostic, InputError } from '../../util/parsing/diagnostic.ts';
import { inputError, startOf } from '../../util/parsing/problems.ts';
import type { Rehearsed } from './rehearse.ts';

export interface Order {
  readonly file: string;
  readonly deployment: string;
  readonly reading: LoadOptions;
  readonly seed: number;
  /** What a script is called with. */
  readonly given: readonly string[];
}

export type Outcome = { readonly rehearsed: Rehearsed } | { readonly diagnostics: readonly Diagnostic[] };

/** Of the thread's own work: on a busy machine it may take longer. */
const WORK_MS = 30_000;
const LOOK_MS = 250;
const MEMORY_MB = 1_024;

function threadFile(): URL {
  const file = distFile('rehearse.js');
  if (!existsSync(file)) throw new Error('rehearse.js is missing: npm run build makes it');
  return file;
}

function endless({ file }: Order, why: string): InputError {
  return inputError([
    {
      severity: 'error',
      at: startOf(file),
      message: `the document cannot be rehearsed: ${why}`,
      found: '',
      expected: 'commands that come to an end',
      hint: 'look for a loop without an end, or for one that only a change from outside ends',
    },
  ]);
}

/** @throws InputError for what cannot be read, and for a document that does not come to an end. */
export function rehearseInThread(order: Order): Promise<Rehearsed> {
  const thread = new Worker(threadFile(), {
    workerData: order,
    resourceLimits: { maxOldGenerationSizeMb: MEMORY_MB },
  });
  return new Promise((resolve, reject) => {
    const from = process.cpuUsage();
    const look = setInterval(() => {
      const { user, system } = process.cpuUsage(from);
      if ((user + system) / 1000 < WORK_MS) return;
      finish();
      reject(endless(order, `it still runs after ${WORK_MS / 1000} s of work`));
    }, LOOK_MS);
    const finish = () => {
      clearInterval(look);
      void thread.terminate();
    };
    thread.once('message', (outcome: Outcome) => {
      finish();
      if ('rehearsed' in outcome) resolve(outcome.rehearsed);
      else reject(new InputError(outcome.diagnostics));
    });
    thread.once('error', (error: Error & { code?: string }) => {
      finish();
      reject(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? endless(order, 'it takes all memory') : error);
    });
  });
}

/** Worker thread that rehearses one runbook, so that runaway commands can be terminated with the thread. */
import { parentPort, workerData } from 'node:worker_threads';
import { InputError } from '../../util/parsing/diagnostic.ts';
import type { Order, Outcome } from './inThread.ts';
import { rehearse } from './rehearse.ts';

// Makes the shell deterministic: a rehearsal must depend only on its inputs.
Math.random = () => 0.5;

const { file, deployment, loadOptions, seed, scriptArgs } = workerData as Order;
try {
  const message: Outcome = { rehearsed: await rehearse(file, deployment, loadOptions, seed, scriptArgs) };
  parentPort!.postMessage(message);
} catch (error) {
  if (!(error instanceof InputError)) throw error;
  const message: Outcome = { diagnostics: error.diagnostics };
  parentPort!.postMessage(message);
}

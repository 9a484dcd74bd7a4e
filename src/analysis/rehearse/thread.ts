/** A thread in which a document is rehearsed: whatever it asks for ends with it. */
import { parentPort, workerData } from 'node:worker_threads';
import { InputError } from '../../util/parsing/diagnostic.ts';
import type { Order, Outcome } from './inThread.ts';
import { rehearse } from './rehearse.ts';

// A run depends on files alone.
Math.random = () => 0.5;

const { file, deployment, reading, seed, given } = workerData as Order;
try {
  const outcome: Outcome = { rehearsed: await rehearse(file, deployment, reading, seed, given) };
  parentPort!.postMessage(outcome);
} catch (error) {
  if (!(error instanceof InputError)) throw error;
  const outcome: Outcome = { diagnostics: error.diagnostics };
  parentPort!.postMessage(outcome);
}

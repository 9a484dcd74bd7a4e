/** The worker thread that runs container start scripts while the main thread blocks. */
import { type MessagePort, workerData } from 'node:worker_threads';
import { setFileOverrides } from '../../util/parsing/readFiles.ts';
import type { Container, StartResult } from '../container.ts';
import { startScripts } from './startScripts.ts';

/** The worker's input. */
export interface ScriptWorkerInput {
  readonly containers: readonly Container[];
  /** Results of the containers that start without a shell; null for the others. */
  readonly starts: readonly (StartResult | null)[];
  readonly port: MessagePort;
  /**
   * Counters shared with the main thread: index 0 counts posted results, index 1 counts the main thread's
   * liveness pings that the worker has answered.
   */
  readonly counters: Int32Array;
  /** The main thread's in-memory file contents, by path, which take precedence over the files on disk. */
  readonly texts: ReadonlyMap<string, string>;
}

/**
 * A container's start result so far, by index; a later message may replace it. Null signals that the worker
 * is done.
 */
export type ScriptWorkerMessage = { readonly index: number; readonly start: StartResult } | null;

// Keep runs deterministic: they must depend only on the files.
Math.random = () => 0.5;

const { containers, starts, port, counters, texts } = workerData as ScriptWorkerInput;
setFileOverrides(texts);
port.on('message', () => Atomics.add(counters, 1, 1));

function post(message: ScriptWorkerMessage): void {
  port.postMessage(message);
  Atomics.add(counters, 0, 1);
  Atomics.notify(counters, 0);
}

await startScripts(containers, starts, (index, start) => post({ index, start }));
post(null);

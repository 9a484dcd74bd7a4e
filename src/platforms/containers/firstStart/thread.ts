/** The worker thread that runs container start scripts while the main thread blocks. */

import { setImmediate } from 'node:timers/promises';
import { type MessagePort, parentPort } from 'node:worker_threads';
import { setFileOverrides, setTrackingReads } from '../../../util/parsing/readFiles.ts';
import type { RecordedRead } from '../../../util/recordedReads.ts';
import { startRecording } from '../../../util/recordedReads.ts';
import type { Container, StartResult } from '../container.ts';
import { startScripts } from './startScripts.ts';
import { StartupWorld } from './startupWorld.ts';

/** The containers of one deployment. The worker takes one such message after another. */
export interface ScriptWorkerInput {
  readonly containers: readonly Container[];
  /** Results of the containers that start without a shell; null for the others. */
  readonly starts: readonly (StartResult | null)[];
  readonly port: MessagePort;
  /**
   * Counters shared with the main thread: index 0 counts posted results, index 1 counts the main thread's
   * liveness pings that the worker has answered. Index 2 becomes 1 when the worker is free again.
   */
  readonly counters: Int32Array;
  /** The main thread's in-memory file contents, by path, which take precedence over the files on disk. */
  readonly texts: ReadonlyMap<string, string>;
  readonly isTracked: boolean;
}

/**
 * A container's start result so far, by index; a later message may replace it. A read is sent at once, because the
 * thread may be stopped. Null is the last message.
 */
export type ScriptWorkerMessage =
  | { readonly index: number; readonly start: StartResult }
  | { readonly read: RecordedRead }
  | null;

// Keep runs deterministic: they must depend only on the files.
Math.random = () => 0.5;

parentPort!.on(
  'message',
  async ({ containers, starts, port, counters, texts, isTracked }: ScriptWorkerInput) => {
    setFileOverrides(texts);
    setTrackingReads(isTracked);
    port.on('message', () => Atomics.add(counters, 1, 1));
    const post = (message: ScriptWorkerMessage) => {
      port.postMessage(message);
      Atomics.add(counters, 0, 1);
      Atomics.notify(counters, 0);
    };
    const endRecording = startRecording((read) => {
      post({ read });
      return true;
    });
    await startScripts(
      containers,
      starts,
      (index, start) => post({ index, start }),
      (network) => new StartupWorld(network),
    );
    endRecording();
    post(null);
    // Only reached if no background job keeps the thread busy.
    await setImmediate();
    Atomics.store(counters, 2, 1);
    Atomics.notify(counters, 2);
  },
);

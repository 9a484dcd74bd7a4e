/** The worker thread that runs container start scripts while the main thread blocks. */
import { setImmediate } from 'node:timers/promises';
import { type MessagePort, parentPort } from 'node:worker_threads';
import { ShellPasswords } from '../../../domain/secrets/shellPasswords.ts';
import { setFileOverrides } from '../../../util/parsing/readFiles.ts';
import { forgetPasswords, knownPasswords } from '../../../util/text/knownPasswords.ts';
import { knownTokenPrefixes } from '../../../util/text/randomTokens.ts';
import type { Container, StartResult } from '../container.ts';
import { observeShell } from '../shell/interpreter/shellObserver.ts';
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
}

/**
 * A container's start result so far, by index; a later message may replace it. Null signals that the worker
 * is done.
 */
export type ScriptWorkerMessage = {
  readonly index: number;
  readonly start: StartResult;
  readonly passwords: readonly string[];
  readonly tokenPrefixes: readonly string[];
} | null;

// Keep runs deterministic: they must depend only on the files.
Math.random = () => 0.5;

parentPort!.on('message', async ({ containers, starts, port, counters, texts }: ScriptWorkerInput) => {
  setFileOverrides(texts);
  forgetPasswords();
  const found = new ShellPasswords();
  observeShell(found);
  port.on('message', () => Atomics.add(counters, 1, 1));
  const post = (message: ScriptWorkerMessage) => {
    port.postMessage(message);
    Atomics.add(counters, 0, 1);
    Atomics.notify(counters, 0);
  };
  await startScripts(
    containers,
    starts,
    (index, start) => {
      found.remember();
      post({ index, start, passwords: knownPasswords(), tokenPrefixes: knownTokenPrefixes() });
    },
    (network) => new StartupWorld(network),
  );
  post(null);
  // Only reached if no background job keeps the thread busy.
  await setImmediate();
  Atomics.store(counters, 2, 1);
  Atomics.notify(counters, 2);
});

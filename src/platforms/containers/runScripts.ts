/** Runs the start scripts of containers in a worker thread, with limits on CPU time and memory. */

import { existsSync } from 'node:fs';
import type { Worker } from 'node:worker_threads';
import { distFile } from '../../util/distFile.ts';
import { currentFileOverrides, isTrackingReads } from '../../util/parsing/readFiles.ts';
import type { RecordedRead } from '../../util/recordedReads.ts';
import { addRead, markAsUnrepeatable, repeatRead } from '../../util/recordedReads.ts';
import { type Container, failedStart, type StartResult } from './container.ts';
import type { ScriptWorkerInput, ScriptWorkerMessage } from './firstStart/thread.ts';

/**
 * The CPU time limit for all scripts of a deployment together. Wall-clock time can be longer on a busy
 * machine.
 */
const MAX_CPU_MS = 4_000;
const POLL_INTERVAL_MS = 500;
/**
 * Polls after which an idle worker counts as stuck. Only polls in which it answers a ping count: that shows
 * that it gets CPU time and has no work left that can proceed, rather than being starved by a busy machine.
 */
const MAX_IDLE_POLLS = 4;
/**
 * Polls after which a worker that uses no CPU and answers no ping is assumed to have died from lack of
 * memory.
 */
const MAX_SILENT_POLLS = 30;
const IDLE_THRESHOLD_MS = 5;
const MAX_MEMORY_MB = 256;

const FREE_WITHIN_MS = 100;

/** The worker of the previous call. Loading and warming up the shell costs more than most scripts. */
let freeThread: Worker | null = null;

function startThread(): Worker {
  const file = distFile('shell.js');
  if (!existsSync(file)) throw new Error('shell.js is missing. Run npm run build');
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  // A flag of the main thread, such as --input-type, can keep a worker from starting.
  const thread = new Worker(file, {
    execArgv: [],
    resourceLimits: { maxOldGenerationSizeMb: MAX_MEMORY_MB },
  });
  // Ignore the error of a worker that runs out of memory: the watchdog notices its silence.
  thread.on('error', () => {});
  thread.unref();
  return thread;
}

/**
 * Decides when to give up on the worker. The process's CPU time counts as the worker's, because the main
 * thread only waits.
 */
class Watchdog {
  readonly #startUsage = process.cpuUsage();
  #lastCpuMs = 0;
  #idlePolls = 0;
  #silentPolls = 0;
  #pingReplies = 0;

  shouldGiveUp(pingReplies: number): boolean {
    const { user, system } = process.cpuUsage(this.#startUsage);
    const cpuMs = (user + system) / 1000;
    const isIdle = cpuMs - this.#lastCpuMs < IDLE_THRESHOLD_MS;
    const isSilent = isIdle && pingReplies === this.#pingReplies;
    this.#idlePolls = isIdle ? this.#idlePolls + Number(!isSilent) : 0;
    this.#silentPolls = isSilent ? this.#silentPolls + 1 : 0;
    this.#lastCpuMs = cpuMs;
    this.#pingReplies = pingReplies;
    return cpuMs > MAX_CPU_MS || this.#idlePolls >= MAX_IDLE_POLLS || this.#silentPolls >= MAX_SILENT_POLLS;
  }
}

/** Records the worker's reads in this thread, and repeats them, so that no output replaces one of the files. */
function adoptReads(reads: readonly RecordedRead[]): void {
  for (const read of reads) {
    addRead(read);
    repeatRead(read);
  }
}

/**
 * Returns the start result of every container. `starts` holds the results of those that need no shell. A
 * container that exceeds a limit fails as `endless`.
 */
export function runScripts(
  containers: readonly Container[],
  starts: readonly (StartResult | null)[],
): readonly StartResult[] {
  // Loaded lazily, because most deployments have no scripts.
  const { MessageChannel, receiveMessageOnPort } = process.getBuiltinModule('node:worker_threads');
  const { port1, port2 } = new MessageChannel();
  const counters = new Int32Array(new SharedArrayBuffer(12));
  const work: ScriptWorkerInput = {
    containers,
    starts,
    port: port2,
    counters,
    texts: currentFileOverrides(),
    isTracked: isTrackingReads(),
  };
  const thread = freeThread ?? startThread();
  freeThread = null;
  thread.postMessage(work, [port2]);
  const watchdog = new Watchdog();
  const all = [...starts];
  const reads: RecordedRead[] = [];
  for (let messageCount = 0; ; ) {
    const received = receiveMessageOnPort(port1) as { readonly message: ScriptWorkerMessage } | undefined;
    if (received !== undefined) {
      messageCount++;
      const { message } = received;
      if (message === null) break;
      if ('read' in message) reads.push(message.read);
      else all[message.index] = message.start;
    } else if (Atomics.wait(counters, 0, messageCount, POLL_INTERVAL_MS) === 'timed-out') {
      if (watchdog.shouldGiveUp(Atomics.load(counters, 1))) {
        markAsUnrepeatable();
        break;
      }
      port1.postMessage(null);
    }
  }
  port1.close();
  if (Atomics.wait(counters, 2, 0, FREE_WITHIN_MS) === 'timed-out') thread.terminate();
  else freeThread = thread;
  adoptReads(reads);
  return all.map((start) => start ?? failedStart({ why: 'endless' }));
}

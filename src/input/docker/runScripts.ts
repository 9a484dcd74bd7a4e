/** Starts the containers whose command leads to a script in a thread of their own, with a limit. */

import { existsSync } from 'node:fs';
import { distFile } from '../../util/distFile.ts';
import { textsInForce } from '../../util/parsing/source.ts';
import { type Container, failed, type Start } from './container.ts';
import type { Answer, Work } from './shell/thread.ts';

/** Of a processor's time, for all scripts of a deployment together: on a busy machine they may take longer. */
const SCRIPTS_MS = 4_000;
const LOOK_MS = 500;
/** A thread that does nothing for so many looks, and says so, waits for good; one that is silent has no processor to work on. */
const IDLE_LOOKS = 4;
/** For so many: it has ended, as it had no memory left. */
const SILENT_LOOKS = 30;
const IDLE_MS = 5;
const MEMORY_MB = 256;

function threadFile(): URL {
  const file = distFile('shell.js');
  if (!existsSync(file)) throw new Error('shell.js is missing: npm run build makes it');
  return file;
}

/** How much the thread has worked: this one only waits for it. */
class Spent {
  readonly #from = process.cpuUsage();
  #last = 0;
  #idle = 0;
  #silent = 0;
  #echoes = 0;

  isEnough(echoes: number): boolean {
    const { user, system } = process.cpuUsage(this.#from);
    const spentMs = (user + system) / 1000;
    const isIdle = spentMs - this.#last < IDLE_MS;
    const isSilent = isIdle && echoes === this.#echoes;
    this.#idle = isIdle ? this.#idle + Number(!isSilent) : 0;
    this.#silent = isSilent ? this.#silent + 1 : 0;
    this.#last = spentMs;
    this.#echoes = echoes;
    return spentMs > SCRIPTS_MS || this.#idle >= IDLE_LOOKS || this.#silent >= SILENT_LOOKS;
  }
}

/** What became of all containers; `starts` has those that need no shell. Who takes too long never ends. */
export function runScripts(
  containers: readonly Container[],
  starts: readonly (Start | null)[],
): readonly Start[] {
  // Most deployments have no scripts.
  const { MessageChannel, receiveMessageOnPort, Worker } = process.getBuiltinModule('node:worker_threads');
  const { port1, port2 } = new MessageChannel();
  const done = new Int32Array(new SharedArrayBuffer(8));
  const work: Work = { containers, starts, answers: port2, done, texts: textsInForce() };
  const thread = new Worker(threadFile(), {
    workerData: work,
    transferList: [port2],
    resourceLimits: { maxOldGenerationSizeMb: MEMORY_MB },
  });
  // Running out of memory ends the thread alone; whoever waits for its answer goes on at the limit.
  thread.on('error', () => {});
  const spent = new Spent();
  const all = [...starts];
  for (let answers = 0; ; ) {
    const received = receiveMessageOnPort(port1) as { readonly message: Answer } | undefined;
    if (received !== undefined) {
      answers++;
      if (received.message === null) break;
      all[received.message.at] = received.message.start;
    } else if (Atomics.wait(done, 0, answers, LOOK_MS) === 'timed-out') {
      if (spent.isEnough(Atomics.load(done, 1))) break;
      port1.postMessage(null);
    }
  }
  port1.close();
  thread.terminate();
  return all.map((start) => start ?? failed({ why: 'endless' }));
}

/**
 * Watches what simulated code starts in Node. Timers move to virtual time, and the clock waits for file access,
 * crypto and zlib. Any other asynchronous work would end at an arbitrary virtual instant, so it is reported.
 */
import { AsyncResource, createHook } from 'node:async_hooks';
import { processWide } from '../../../../util/processWide.ts';
import { adoptTimeout, isRunnerTimer, type NodeTimeout } from './adoptTimeout.ts';
import { type RunningTest, simulatedContext } from './context.ts';
import { real } from './realTimers.ts';
import { realWorkError, wokenError } from './simulationError.ts';
import { orderCryptoJob, orderZlibJobs } from './threadPool.ts';

const FILE_REQUESTS = new Set(['FSREQCALLBACK', 'FSREQPROMISE', 'FILEHANDLECLOSEREQ']);

const REAL_WORK: ReadonlyMap<string, string> = new Map([
  ['PROCESSWRAP', 'a child process'],
  ['TCPSERVERWRAP', 'a server that listens on a real port'],
  ['PIPESERVERWRAP', 'a server that listens on a real socket'],
  ['HTTP2SESSION', 'an HTTP/2 connection'],
  ['WORKER', 'a worker thread'],
  ['UDPWRAP', 'a UDP socket'],
  ['GETADDRINFOREQWRAP', 'a real DNS lookup'],
  ['QUERYWRAP', 'a real DNS query'],
]);

/** Such as PBKDF2REQUEST, SCRYPTREQUEST and HASHREQUEST. */
const isCryptoJob = (type: string) => type.endsWith('REQUEST') && !type.startsWith('HTTP');

/** Node names its own kinds of work in capitals, and JavaScript code uses `AsyncResource`. */
const isAddonWork = (type: string, resource: object) =>
  /[a-z]/.test(type) && !(resource instanceof AsyncResource);

/**
 * File access holds every simulation, because they may all await the same promise: ioredis 5 reads its package.json
 * once, when the first client connects.
 */
const fileAccess = processWide('file access', () => ({
  requests: new Set<number>(),
  runs: new Set<RunningTest>(),
}));

const MIN_PRUNED_TIMEOUTS = 100;

export class RealWorkWatch {
  readonly #run: RunningTest;
  readonly #fileRequests = new Set<number>();
  /** Node keeps a timer in memory until it is cleared. */
  #timeouts: NodeTimeout[] = [];
  #pruneAt = MIN_PRUNED_TIMEOUTS;
  readonly #starts = createHook({
    init: (id, type, _trigger, resource) => this.#onStart(id, type, resource),
  });
  /** Enabled only during file access, because it slows every promise. */
  readonly #ends = createHook({ after: (id) => this.#onEnd(id) });

  constructor(run: RunningTest) {
    this.#run = run;
    fileAccess.runs.add(run);
    this.#starts.enable();
  }

  get isAccessingFiles(): boolean {
    return fileAccess.requests.size > 0;
  }

  stop(): void {
    this.#starts.disable();
    fileAccess.runs.delete(this.#run);
    for (const timeout of this.#timeouts) real.clearTimeout(timeout);
  }

  #onStart(id: number, type: string, resource: object): void {
    const isInstant = type === 'PROMISE' || type === 'TickObject';
    const { isBetweenTurns } = this.#run.loop;
    if ((isInstant && !isBetweenTurns) || simulatedContext()?.run !== this.#run) return;
    if (isBetweenTurns && !this.#run.isLoading) this.#onWoken();
    if (isInstant) return;
    if (type === 'Timeout') this.#onTimeout(resource as NodeTimeout);
    else if (type === 'Immediate') this.#run.loop.addImmediate(resource as { _destroyed: boolean });
    else if (FILE_REQUESTS.has(type)) {
      this.#fileRequests.add(id);
      fileAccess.requests.add(id);
      this.#ends.enable();
    } else if (type === 'ZLIB') orderZlibJobs(resource, this.#run);
    else if (isCryptoJob(type)) orderCryptoJob(resource, this.#run);
    else if (!this.#run.isLoading) this.#onOtherWork(type, resource);
  }

  #onWoken(): void {
    const error = wokenError();
    if (error !== null) this.#run.fail(error);
  }

  #onTimeout(timeout: NodeTimeout): void {
    if (isRunnerTimer()) return;
    adoptTimeout(timeout, this.#run.loop);
    if (this.#timeouts.push(timeout) < this.#pruneAt) return;
    this.#timeouts = this.#timeouts.filter((each) => !each._destroyed);
    this.#pruneAt = MIN_PRUNED_TIMEOUTS + 2 * this.#timeouts.length;
  }

  #onOtherWork(type: string, resource: object): void {
    const work = REAL_WORK.get(type);
    if (work !== undefined) this.#run.fail(realWorkError(work));
    else if (isAddonWork(type, resource)) this.#run.fail(realWorkError(`work of a native addon (${type})`));
  }

  #onEnd(id: number): void {
    if (!this.#fileRequests.delete(id)) return;
    fileAccess.requests.delete(id);
    if (this.#fileRequests.size === 0) this.#ends.disable();
    for (const run of fileAccess.runs) run.loop.wake();
  }
}

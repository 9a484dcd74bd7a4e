/**
 * Runs real work while the clock stands still. The clock runs only while that work waits for a reply from Redis.
 * Its real timers miss that time, so a wait that one of them should have ended fails the test.
 */
import { createHook } from 'node:async_hooks';
import { formatMs } from '../../../../util/text/format.ts';
import { SECOND_US } from '../../../../util/time.ts';
import { isRunnerTimer, type NodeTimeout } from './adoptTimeout.ts';
import type { ConnectionLog } from './connectionLog.ts';
import { outsideOf, type RunningTest, runOutside, simulatedContext } from './context.ts';
import { real } from './realTimers.ts';
import { SimulationError } from './simulationError.ts';
import { isConnectedToServer } from './waitReport.ts';

/** Shorter than the default time-out of test runners. */
const PATIENCE_MS = 2000;
/** The longest wait that counts as a normal round trip. It is not skipped time: simulating it takes real time too. */
const ROUND_TRIP_US = 5000;

const CALL_FROM_BODY =
  'Fix: call that code from the body, without cluster.outside(); HTTP servers and their clients are simulated there. Keep only the calls of real services in cluster.outside().';

export class OutsideWork {
  readonly #run: RunningTest;
  readonly #asking = new Set<ConnectionLog>();
  /** Real timers that were started during the work → the skipped time at that moment. */
  readonly #timers = new Map<NodeTimeout, number>();
  readonly #warnings = new Set<string>();
  readonly #hook = createHook({
    init: (_id, type, _trigger, resource) => {
      if (type === 'Timeout') this.#onTimer(resource as NodeTimeout);
    },
  });
  #calls = 0;
  /** The virtual time that the present work has spent in long waits. */
  #skippedUs = 0;
  #nextCheck: object | null = null;

  constructor(run: RunningTest) {
    this.#run = run;
  }

  get isRunning(): boolean {
    return this.#calls > 0;
  }

  /** Calls that overlap return in the order in which they began. */
  run<Value>(work: () => Value): Promise<Awaited<Value>> {
    const run = this.#run;
    return new Promise((resolve, reject) => {
      run.loop.isBetweenTurns = false;
      const patience = runOutside(run, () => real.setTimeout(() => this.warnIfDisconnected(), PATIENCE_MS));
      this.#timers.delete(patience.unref() as NodeTimeout);
      if (this.#calls++ === 0) this.#hook.enable();
      const result = runOutside(run, async () => await work());
      const release = () => {
        real.clearTimeout(patience);
        if (--this.#calls === 0) this.stop();
        run.loop.wake();
      };
      result.then(release, release);
      run.loop.queue(() => result.then(resolve as (value: unknown) => void, reject));
    });
  }

  stop(): void {
    this.#hook.disable();
    this.#timers.clear();
    this.#skippedUs = 0;
  }

  /** Lets the clock run until this connection has its replies. */
  awaitReplies(connection: ConnectionLog): void {
    if (!this.isWaitingForReplies()) this.#checkAfter(ROUND_TRIP_US);
    this.#asking.add(connection);
    this.#run.loop.wake();
  }

  isWaitingForReplies(): boolean {
    for (const connection of this.#asking) {
      if (connection.isWaiting) return true;
      this.#asking.delete(connection);
    }
    this.#nextCheck = null;
    return false;
  }

  /** Clients cannot connect while the clock is stopped. This only warns, because the work may not need a client. */
  warnIfDisconnected(): void {
    const run = this.#run;
    if (run.isOver || !this.isRunning || run.connections.length === 0 || isConnectedToServer(run)) return;
    this.#warn(
      'cluster.outside() has stopped the clock while no client is connected to a Redis server. If its work waits for a client, it times out or never ends.',
    );
  }

  #warn(text: string): void {
    if (this.#warnings.has(text)) return;
    this.#warnings.add(text);
    runOutside(this.#run, () => process.emitWarning(`${text}\n${CALL_FROM_BODY}`, 'SimulationWarning'));
  }

  /** The handler of a real server that was started earlier has no context, so such timers count too. */
  #onTimer(timer: NodeTimeout): void {
    if (simulatedContext() !== undefined || (outsideOf() ?? this.#run) !== this.#run) return;
    if (!isRunnerTimer() && !new Error().stack?.includes('utcDate')) this.#timers.set(timer, this.#skippedUs);
  }

  #checkAfter(stepUs: number): void {
    const check = () => {
      this.#skippedUs += stepUs;
      this.#check();
    };
    this.#nextCheck = check;
    this.#run.loop.after(stepUs, check, () => this.#nextCheck !== check || !this.isRunning);
  }

  #check(): void {
    let stepUs = SECOND_US;
    for (const [timer, startUs] of this.#timers) {
      if (timer._destroyed) continue;
      const leftUs = startUs + Math.ceil(timer._idleTimeout * 1000) - this.#skippedUs;
      if (leftUs <= 0) {
        this.#run.fail(skippedTimerError(timer._idleTimeout));
        return;
      }
      stepUs = Math.min(stepUs, leftUs);
    }
    // Warn even without a known timer: the work may compare with Date.now(), or have started its timer earlier.
    if (this.#skippedUs >= SECOND_US)
      this.#warn(
        'Work in cluster.outside() has waited over 1 s of virtual time for Redis. Its own clock is real, and has missed that time.',
      );
    this.#checkAfter(stepUs);
  }
}

function skippedTimerError(delayMs: number): SimulationError {
  return new SimulationError(
    `Work in cluster.outside() waits for Redis for longer than its timer of ${formatMs(delayMs)}. That timer is real and misses the virtual time, so a time-out would be skipped.\n${CALL_FROM_BODY}`,
  );
}

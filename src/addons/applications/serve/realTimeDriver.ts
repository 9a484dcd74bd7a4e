/** Advances a simulation with the machine's clock. */
import type { Simulation } from '../../../simulation/run/simulation.ts';

/** The longest time that the simulation keeps sockets waiting. Simulated time that it could not reach by then is dropped. */
const MAX_SLICE_MS = 50;
/** Timers are too coarse for a request's few events, so these are polled for shortly after any input. */
const POLL_AFTER_INPUT_MS = 2;
const MAX_SLEEP_MS = 1000;
/** The speed is measured over at least this long, so that one slow slice does not count as a lower speed. */
const SPEED_WINDOW_MS = 2000;
const KEPT_SPEED_FRACTION = 0.9;

export interface DriverListener {
  advanced(): void;
  /** Called once, when the machine has first been too slow for the speed. */
  slowed(reachedSpeed: number): void;
}

export class RealTimeDriver {
  readonly #simulation: Simulation;
  readonly #speed: number;
  readonly #listener: DriverListener;
  /** The value of `performance.now()` that corresponds to time zero. */
  #zeroMs: number;
  /** The start of the present measurement of the speed; null once a lower speed has been reported. */
  #window: { readonly realMs: number; readonly simulatedUs: number } | null;
  #lastInputMs = Number.NEGATIVE_INFINITY;
  #cancelWake: (() => void) | null = null;
  #isStopped = false;

  constructor(simulation: Simulation, speed: number, zeroMs: number, listener: DriverListener) {
    this.#simulation = simulation;
    this.#speed = speed;
    this.#zeroMs = zeroMs;
    this.#listener = listener;
    this.#window = { realMs: performance.now(), simulatedUs: simulation.nowUs };
    this.#scheduleWake();
  }

  /** Brings the simulation to the present, and calls `act` between two events. */
  input<Result>(act: () => Result): Result {
    this.#advance();
    try {
      return act();
    } finally {
      this.#lastInputMs = performance.now();
      this.#scheduleWake();
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelWake?.();
  }

  get #nextEventUs(): number {
    return this.#simulation.cluster.world.nextUs - this.#simulation.zeroUs;
  }

  #advance(): void {
    const simulation = this.#simulation;
    const startMs = performance.now();
    const targetUs = Math.floor((startMs - this.#zeroMs) * 1000 * this.#speed);
    while (this.#nextEventUs <= targetUs) {
      simulation.step();
      if (performance.now() - startMs < MAX_SLICE_MS) continue;
      // At speed 1 a backlog comes from a busy machine, and is made up so that the servers' clocks stay right.
      if (this.#speed > 1) this.#dropBacklog();
      return;
    }
    if (targetUs > simulation.nowUs) simulation.runTo(targetUs);
  }

  #dropBacklog(): void {
    const [realMs, simulatedUs] = [performance.now(), this.#simulation.nowUs];
    this.#zeroMs = realMs - simulatedUs / 1000 / this.#speed;
    const since = this.#window;
    if (since === null || realMs - since.realMs < SPEED_WINDOW_MS) return;
    const reachedSpeed = (simulatedUs - since.simulatedUs) / 1000 / (realMs - since.realMs);
    const isKept = reachedSpeed >= KEPT_SPEED_FRACTION * this.#speed;
    this.#window = isKept ? { realMs, simulatedUs } : null;
    if (!isKept) this.#listener.slowed(reachedSpeed);
  }

  #scheduleWake(): void {
    this.#cancelWake?.();
    if (this.#isStopped) return;
    this.#listener.advanced();
    const wake = () => {
      this.#advance();
      this.#scheduleWake();
    };
    const nowMs = performance.now();
    const delayMs = this.#zeroMs + this.#nextEventUs / 1000 / this.#speed - nowMs;
    if (delayMs < 1 && nowMs - this.#lastInputMs < POLL_AFTER_INPUT_MS) {
      const immediate = setImmediate(wake);
      this.#cancelWake = () => clearImmediate(immediate);
    } else {
      const timer = setTimeout(wake, Math.max(1, Math.min(delayMs, MAX_SLEEP_MS)));
      this.#cancelWake = () => clearTimeout(timer);
    }
  }
}

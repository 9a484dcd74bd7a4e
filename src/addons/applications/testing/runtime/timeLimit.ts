/** How long a test may run in virtual time. A client that retries for ever is busy, so only a limit ends it. */
import { actionDurationUs } from '../../../../domain/scenario/scenario.ts';
import type { Simulation } from '../../../../simulation/run/simulation.ts';
import { SECOND_US } from '../../../../util/time.ts';
import type { VirtualTimer } from './virtualLoop.ts';

const MINUTE_US = 60 * SECOND_US;
/** Longer than the 15 minutes after which TCP gives up. */
const DEFAULT_LIMIT_US = 20 * MINUTE_US;
/** A timer that repeats would otherwise postpone the limit for ever. */
const MAX_POSTPONED_BY_TIMERS_US = 2 * 60 * MINUTE_US;

/** A given limit counts from time zero. The default counts from the end of the last fault or long sleep. */
export class TimeLimit {
  readonly #simulation: Simulation;
  readonly #isGiven: boolean;
  #limitUs: number;

  constructor(simulation: Simulation, givenUs: number | null) {
    this.#simulation = simulation;
    this.#isGiven = givenUs !== null;
    this.#limitUs = givenUs ?? DEFAULT_LIMIT_US;
  }

  /** In world time. */
  get atUs(): number {
    return this.#simulation.zeroUs + this.#limitUs;
  }

  /** The end of the last timeline entry, after time zero. */
  get lastActionUs(): number {
    const ends = this.#simulation.timeline.entries.map(
      ({ atUs, verb }) => atUs + (actionDurationUs(verb) ?? 0),
    );
    return ends.reduce((last, endUs) => Math.max(last, endUs), 0);
  }

  /** Short sleeps pace a loop, which may be endless; a long one is time that the test wants to pass. */
  onSleep(durationUs: number): void {
    if (durationUs >= MINUTE_US) this.#countFrom(this.#simulation.nowUs + durationUs);
  }

  /** Call it at the limit. False if there is no reason to go on. */
  postpone(timers: readonly VirtualTimer[]): boolean {
    const { zeroUs, nowUs } = this.#simulation;
    this.#countFrom(this.lastActionUs);
    for (const { dueUs, delayUs } of timers)
      if (delayUs >= DEFAULT_LIMIT_US / 2 && dueUs - zeroUs <= MAX_POSTPONED_BY_TIMERS_US)
        this.#countFrom(dueUs - zeroUs);
    return this.#limitUs > nowUs;
  }

  #countFrom(atUs: number): void {
    if (!this.#isGiven) this.#limitUs = Math.max(this.#limitUs, atUs + DEFAULT_LIMIT_US);
  }
}

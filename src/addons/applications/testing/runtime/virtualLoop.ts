/**
 * The event loop of simulated code. It runs one callback in each turn of Node's real loop, so that Node itself
 * drains promises and `nextTick` in between, and advances the world only when no callback is left.
 */
import { AsyncResource } from 'node:async_hooks';
import type { World } from '../../../../engine/world.ts';
import { firstIndex } from '../../../../util/sorted.ts';
import { real, runInScope } from './realTimers.ts';

export interface VirtualTimer {
  /** In world time. */
  readonly dueUs: number;
  readonly delayUs: number;
  isCancelled(): boolean;
  fire(): void;
}

export interface LoopOwner {
  /** The clock does not pass this instant of world time. */
  readonly limitUs: number;
  /** True while real work must finish first. Call `wake` when it has. */
  isHeld(): boolean;
  /** True if an event of the world can still lead to a callback. */
  listensToWorld(): boolean;
  /** Nothing can lead to another callback. */
  onStuck(): void;
  onLimit(): void;
  onError(error: unknown): void;
}

/** After so many events the real loop gets a turn, so that the test runner's timers stay punctual. */
const EVENTS_PER_TURN = 5000;
/** Code that polls with setImmediate would stop the clock. After so many turns, each one takes a millisecond. */
const MAX_INSTANT_TURNS = 1000;
const BUSY_TURN_US = 1000;

export class VirtualLoop {
  /** True while no simulated code has a reason to run. If some does, a real event has woken it. */
  isBetweenTurns = false;
  readonly #world: World;
  readonly #owner: LoopOwner;
  /** The next one last. */
  readonly #timers: VirtualTimer[] = [];
  #ready: (() => void)[] = [];
  /** Real immediates of simulated code. They run before the next callback. */
  #immediates: { readonly _destroyed: boolean }[] = [];
  #instantTurns = 0;
  #state: 'asleep' | 'awake' | 'stopped' = 'asleep';
  /** The loop always runs in the async context that created it, even if simulated code schedules it. */
  readonly #scope = new AsyncResource('sentinelsim.loop');
  readonly #nextTurn = () => {
    real.setImmediate(this.#turn);
    real.setImmediate(this.#afterTurn);
  };

  constructor(world: World, owner: LoopOwner) {
    this.#world = world;
    this.#owner = owner;
  }

  get pendingTimers(): VirtualTimer[] {
    return this.#timers.filter((timer) => !timer.isCancelled()).reverse();
  }

  /** Runs `task` at the present instant, after the tasks before it. */
  queue(task: () => void): void {
    this.#ready.push(task);
  }

  /** Timers that are due at the same instant fire in the order in which they were added. */
  addTimer(timer: VirtualTimer): void {
    if (this.#state === 'stopped') return;
    const index = firstIndex(this.#timers, ({ dueUs }) => dueUs <= timer.dueUs);
    this.#timers.splice(index, 0, timer);
  }

  after(delayUs: number, fire: () => void, isCancelled = () => false): void {
    this.addTimer({ dueUs: this.#world.nowUs + delayUs, delayUs, fire, isCancelled });
  }

  addImmediate(immediate: { readonly _destroyed: boolean }): void {
    this.#immediates.push(immediate);
  }

  wake(): void {
    if (this.#state !== 'asleep') return;
    this.#state = 'awake';
    runInScope(this.#scope, this.#nextTurn);
  }

  stop(): void {
    this.#state = 'stopped';
    this.#ready = [];
    this.#timers.length = 0;
  }

  readonly #turn = (): void => {
    if (this.#state === 'stopped') return;
    this.#state = 'asleep';
    this.isBetweenTurns = false;
    try {
      if (this.#owner.isHeld()) return;
      this.#runNext();
    } catch (error) {
      this.#owner.onError(error);
    }
    this.wake();
  };

  readonly #afterTurn = (): void => {
    this.isBetweenTurns = this.#state === 'awake' && this.#immediates.length === 0 && !this.#owner.isHeld();
  };

  #runNext(): void {
    if (this.#immediates.length > 0) this.#immediates = this.#immediates.filter((each) => !each._destroyed);
    if (this.#immediates.length === 0) this.#instantTurns = 0;
    else if (++this.#instantTurns < MAX_INSTANT_TURNS) return;
    else if (this.#ready.length === 0) this.after(BUSY_TURN_US, () => {});
    if (this.#ready.length === 0) this.#advance();
    this.#ready.shift()?.();
  }

  /** Handles the world's events until one of them, or a timer, has a callback to run. */
  #advance(): void {
    const world = this.#world;
    while (this.#timers.at(-1)?.isCancelled()) this.#timers.pop();
    const timer = this.#timers.at(-1);
    if (timer === undefined && !this.#owner.listensToWorld()) {
      this.#owner.onStuck();
      return;
    }
    const untilUs = Math.min(timer?.dueUs ?? Number.POSITIVE_INFINITY, this.#owner.limitUs);
    for (let events = 0; world.nextUs <= untilUs; events++) {
      world.step();
      if (this.#ready.length > 0 || events === EVENTS_PER_TURN) return;
    }
    world.runUntil(untilUs);
    if (timer?.dueUs === untilUs) this.queue(this.#timers.pop()!.fire);
    else this.#owner.onLimit();
  }
}

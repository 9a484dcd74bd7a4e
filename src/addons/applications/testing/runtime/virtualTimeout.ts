/** The handle that `setTimeout` and `setInterval` return to simulated code. It behaves like Node's `Timeout`. */
import { AsyncResource } from 'node:async_hooks';
import { processWide } from '../../../../util/processWide.ts';
import { runInScope } from './realTimers.ts';
import type { VirtualLoop } from './virtualLoop.ts';

export const MAX_DELAY_MS = 2 ** 31 - 1;

/** The ids start far above those of Node and of fake timers, because `clearTimeout` takes all of them. */
const ids = processWide('timer ids', () => ({ next: 2 ** 50, timers: new Map<string, VirtualTimeout>() }));

export class VirtualTimeout {
  readonly loop: Pick<VirtualLoop, 'after'>;
  readonly #callback: () => void;
  readonly #delayMs: number;
  readonly #repeats: boolean;
  readonly #scope = new AsyncResource('sentinelsim.timer');
  readonly #id = ids.next++;
  #state: 'pending' | 'fired' | 'cleared' = 'pending';
  #starts = 0;
  #hasRef = true;

  constructor(loop: Pick<VirtualLoop, 'after'>, callback: () => void, delayMs: number, repeats = false) {
    this.loop = loop;
    // Loggers and matchers that meet a handle must not walk the whole simulation.
    Object.defineProperty(this, 'loop', { enumerable: false });
    this.#callback = callback;
    this.#delayMs = delayMs >= 1 && delayMs <= MAX_DELAY_MS ? delayMs : 1;
    this.#repeats = repeats;
    this.refresh();
  }

  refresh(): this {
    if (this.#state === 'cleared') return this;
    this.#state = 'pending';
    const start = ++this.#starts;
    const isCancelled = () => this.#state === 'cleared' || this.#starts !== start;
    const fire = () => {
      runInScope(this.#scope, this.#callback);
      if (isCancelled()) return;
      if (this.#repeats) this.refresh();
      else this.#end('fired');
    };
    this.loop.after(Math.trunc(this.#delayMs) * 1000, fire, isCancelled);
    return this;
  }

  #end(state: 'fired' | 'cleared'): void {
    this.#state = state;
    if (ids.timers.size > 0) ids.timers.delete(String(this.#id));
  }

  close(): this {
    this.#end('cleared');
    return this;
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  [Symbol.toPrimitive](): number {
    ids.timers.set(String(this.#id), this);
    return this.#id;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** Node's own `clearTimeout`, which a module may have saved, resets this field and then reads `_destroyed`. */
  get _onTimeout(): (() => void) | null {
    return this.#state === 'cleared' ? null : this.#callback;
  }

  set _onTimeout(callback: (() => void) | null) {
    if (!callback) this.close();
  }

  get _destroyed(): boolean {
    return this.#state !== 'pending';
  }

  /** Libraries read a timer's delay from this field. */
  get _idleTimeout(): number {
    return this.#state === 'cleared' ? -1 : this.#delayMs;
  }
}

/** The virtual timer that an argument of `clearTimeout` stands for, if any. */
export function findVirtualTimeout(handle: unknown): VirtualTimeout | undefined {
  if (handle instanceof VirtualTimeout) return handle;
  return typeof handle === 'number' || typeof handle === 'string'
    ? ids.timers.get(String(handle))
    : undefined;
}

/** A timer whose id was read would otherwise keep its finished simulation in memory. */
export function releaseTimerIds(loop: VirtualLoop): void {
  for (const timer of ids.timers.values()) if (timer.loop === loop) timer.close();
}

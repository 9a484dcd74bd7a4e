/** Records when a process could not run its timers on time, from the engine's state. */

import type { World } from '../../src/engine/world.ts';
import type { Process } from '../../src/engine/worldState.ts';
import type { Cluster } from '../../src/simulation/run/cluster.ts';
import type { CheckContext } from '../definition/property.ts';
import { onBlocked } from './messages.ts';
import { TICK_MS } from './tickTolerance.ts';

export const NEVER = Number.NEGATIVE_INFINITY;

/**
 * A process that blocks for longer counts as unresponsive. Shorter waits, as for an fsync, are within the
 * tick tolerance.
 */
const LONG_WAIT_MS = 25;

/**
 * Checkpoints cannot rewind `#private` fields, so this class and its subclasses keep changing state out of
 * them.
 */
export class ProcessRecord {
  readonly node: string;
  readonly index: number;
  readonly machine: number;
  readonly process: Process;
  clockChangedMs = NEVER;
  /** The end of the last pause, or of anything else that delays timers. */
  disturbedMs = NEVER;
  /** The end of the last long wait, in which requests got no reply. */
  blockedUntilMs = NEVER;
  private offsetMs: number;
  readonly #context: CheckContext;
  readonly #world: World;
  readonly #zeroUs: number;

  constructor(context: CheckContext, index: number) {
    const { world } = context.cluster;
    this.#context = context;
    this.#world = world;
    this.#zeroUs = context.zeroUs;
    world.rewindable(this);
    this.process = world.state.processes[index]!;
    this.index = index;
    this.machine = this.process.machine;
    this.node = this.process.name;
    this.offsetMs = this.clockOffsetMs;
    onBlocked(context, index, (untilMs) => {
      if (untilMs - this.nowMs > LONG_WAIT_MS) this.blockedUntilMs = Math.max(this.blockedUntilMs, untilMs);
    });
    // Record a pause before the action that ends it, because a resumed process already runs during that
    // action.
    world.bus.on('acting', () => {
      if (this.process.status !== 'running') this.disturbedMs = this.nowMs;
    });
    world.bus.on('acted', () => {
      // A busy process read the old clock for work with later timestamps, so the change counts from the end
      // of that work.
      if (this.clockOffsetMs !== this.offsetMs)
        this.clockChangedMs = Math.max(this.nowMs, (this.process.busyUntilUs - context.zeroUs) / 1000);
      this.offsetMs = this.clockOffsetMs;
    });
  }

  protected get context(): CheckContext {
    return this.#context;
  }

  get cluster(): Cluster {
    return this.#context.cluster;
  }

  get nowMs(): number {
    return (this.#world.nowUs - this.#zeroUs) / 1000;
  }

  get clockOffsetMs(): number {
    return this.#world.state.machines[this.process.machine]!.clockOffsetUs / 1000;
  }

  /** Since when the process has run its timers and answered promptly. In the future if it does not now. */
  get responsiveSinceMs(): number {
    if (this.process.status !== 'running') return Infinity;
    return Math.max(this.startedMs, this.disturbedMs, this.clockChangedMs, this.blockedUntilMs);
  }

  get startedMs(): number {
    return ((this.process.startedUs ?? 0) - this.#zeroUs) / 1000;
  }

  /** True if the process has been undisturbed for two timer ticks, so that it must have done what was due. */
  get isSteady(): boolean {
    return this.isSteadyFor(2 * TICK_MS);
  }

  /** True if the process has run for this long without a pause, a clock jump, or a wait for the disk or DNS. */
  isSteadyFor(durationMs: number): boolean {
    const busyUntilMs = (this.process.busyUntilUs - this.#zeroUs) / 1000;
    return (
      this.process.status === 'running' &&
      Math.max(this.disturbedMs, this.clockChangedMs, busyUntilMs) < this.nowMs - durationMs
    );
  }
}

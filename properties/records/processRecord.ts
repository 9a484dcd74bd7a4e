/** When a process could not keep its timers, as the engine knows it. */
import type { Process } from '../../src/engine/worldState.ts';
import type { CheckContext } from '../definition/property.ts';

export const NEVER = Number.NEGATIVE_INFINITY;

/** Checkpoints rewind a record, so what changes must not be in a `#private` field. */
export class ProcessRecord {
  readonly node: string;
  readonly process: Process;
  clockChangedMs = NEVER;
  /** The end of the last pause, or of anything else that delays timers. */
  disturbedMs = NEVER;
  private offsetMs: number;
  readonly #context: CheckContext;

  constructor(context: CheckContext, index: number) {
    const { world } = context.cluster;
    this.#context = context;
    world.rewindable(this);
    this.process = world.state.processes[index]!;
    this.node = this.process.name;
    this.offsetMs = this.clockOffsetMs;
    // A resumed process runs during the action.
    world.bus.on('acting', () => {
      if (this.process.status !== 'running') this.disturbedMs = this.nowMs;
    });
    world.bus.on('acted', () => {
      if (this.clockOffsetMs !== this.offsetMs) this.clockChangedMs = this.nowMs;
      this.offsetMs = this.clockOffsetMs;
    });
  }

  protected get context(): CheckContext {
    return this.#context;
  }

  get nowMs(): number {
    return (this.context.cluster.world.nowUs - this.context.zeroUs) / 1000;
  }

  get clockOffsetMs(): number {
    return this.context.cluster.world.state.machines[this.process.machine]!.clockOffsetUs / 1000;
  }

  /** True if the process has run for this long without a pause, a clock jump, or a wait for the disk or DNS. */
  isSteadyFor(durationMs: number): boolean {
    const busyUntilMs = (this.process.busyUntilUs - this.context.zeroUs) / 1000;
    return (
      this.process.status === 'running' &&
      Math.max(this.disturbedMs, this.clockChangedMs, busyUntilMs) < this.nowMs - durationMs
    );
  }
}

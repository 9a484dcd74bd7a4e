/**
 * Tracks outside interference with each process's timing: SIGSTOP, SIGCONT, clock changes, stops and starts.
 */
import type { World } from '../../src/engine/world.ts';
import type { ProcessStatus } from '../../src/engine/worldState.ts';

/** Status and clock offset of a process after a timeline action changed either of them. */
export interface ProcessChange {
  readonly atUs: number;
  readonly status: ProcessStatus;
  readonly clockOffsetUs: number;
  readonly incarnation?: number;
}

export class InterferenceTracker {
  readonly #world: World;
  /** Changes per process, oldest first. The first entry is the state before any action. */
  readonly #changes: readonly ProcessChange[][];

  constructor(world: World) {
    this.#world = world;
    this.#changes = world.state.processes.map((_, process) => [
      this.#snapshot(process, Number.NEGATIVE_INFINITY),
    ]);
    world.rewindable(this.#changes);
  }

  /** Records any changes. Call after each timeline action. */
  look(): void {
    this.#changes.forEach((changes, process) => {
      if (!this.#isUnchanged(process)) changes.push(this.#snapshot(process, this.#world.state.nowUs));
    });
  }

  /** The last three entries for a process, newest first. */
  lastTouches(process: number): readonly ProcessChange[] {
    return this.#changes[process]!.slice(-3).reverse();
  }

  /**
   * True if nothing has interfered with the process since `sinceUs`, including an action that is still being
   * applied.
   */
  isFreeSince(process: number, sinceUs: number): boolean {
    return this.#changes[process]!.at(-1)!.atUs < sinceUs && this.#isUnchanged(process);
  }

  #isUnchanged(process: number): boolean {
    const { status, clockOffsetUs } = this.#changes[process]!.at(-1)!;
    const current = this.#snapshot(process, 0);
    return status === current.status && clockOffsetUs === current.clockOffsetUs;
  }

  #snapshot(process: number, atUs: number): ProcessChange {
    const { machines, processes } = this.#world.state;
    const { status, machine, incarnation } = processes[process]!;
    return { atUs, status, incarnation, clockOffsetUs: machines[machine]!.clockOffsetUs };
  }
}

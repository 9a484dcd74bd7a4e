/** The lives of processes: how each starts, stops, goes on and ends. */

import { bitsOf, type Range, within } from '../../models/random.ts';
import { closeAll, endLife } from './endOfLife.ts';
import type { EventLoops } from './eventLoops.ts';
import { enqueue } from './eventQueue.ts';
import { interruptWait } from './inbox.ts';
import type { Program } from './program.ts';
import type { WorldAccess } from './worldHost.ts';
import type { Process } from './worldState.ts';

/** Of the recordings' machine: six servers that start together listen after 40 to 80 ms, one alone after 14 to 22 ms. */
const CORES = 2;

export class ProcessLifecycle {
  private readonly world: WorldAccess;
  private readonly programs: readonly Program[];
  private readonly loops: EventLoops;

  constructor(world: WorldAccess, programs: readonly Program[], loops: EventLoops) {
    this.world = world;
    this.programs = programs;
    this.loops = loops;
  }

  /** Starts a process that is down; it listens after its boot time, which is longer when so many start together. */
  start(process: number, together: number): void {
    const { state } = this.world;
    const target = this.at(process);
    if (target.status !== 'down') return;
    // A start within the teardown of a kill: the kernel closes the old connections all the same.
    closeAll(state, process, state.nowUs);
    target.status = 'booting';
    target.incarnation++;
    const aloneUs = this.draw(target, 'boot', this.programs[process]!.bootUs);
    const bootUs = together <= CORES ? aloneUs : Math.round((aloneUs * together) / CORES);
    enqueue(state.queue, state.nowUs + bootUs, 1, 'boot', process, target.incarnation, null, null);
  }

  onBoot(process: number, incarnation: number): void {
    const target = this.at(process);
    if (target.status !== 'booting' || target.incarnation !== incarnation) return;
    const program = this.programs[process]!;
    target.status = 'running';
    this.loops.begin(process, target);
    target.state = program.behaviour.boot(program.spec, target.disk, this.loops.host);
    this.loops.end(process, target);
    if (target.stopAtBoot) {
      target.stopAtBoot = false;
      this.pause(process);
    }
  }

  /** SIGKILL: the process is gone, its connections are reset a moment later. */
  kill(process: number): void {
    const { state } = this.world;
    const target = this.at(process);
    if (target.status === 'down') return;
    endLife(target, state.nowUs);
    const teardownUs = this.draw(target, 'teardown', this.programs[process]!.killTeardownUs);
    enqueue(state.queue, state.nowUs + teardownUs, 1, 'teardown', process, target.incarnation, null, null);
  }

  onTeardown(process: number, incarnation: number): void {
    const { state } = this.world;
    if (this.at(process).incarnation === incarnation) closeAll(state, process, state.nowUs);
  }

  /** The machine has lost power: what was not synced is gone, and nobody is told. */
  losePower(process: number): void {
    const target = this.at(process);
    const program = this.programs[process]!;
    const { nowUs } = this.world.state;
    if (target.status !== 'down') endLife(target, nowUs);
    program.behaviour.powerLoss(program.spec, target.disk, nowUs, target.stoppedAtUs);
  }

  /** SIGSTOP: its kernel goes on taking what comes (R-NET-1). */
  pause(process: number): void {
    const target = this.at(process);
    if (target.status === 'booting') target.stopAtBoot = true;
    if (target.status !== 'running') return;
    target.status = 'stopped';
    target.stoppedAtUs = this.world.state.nowUs;
  }

  /** SIGCONT. */
  resume(process: number): void {
    const target = this.at(process);
    target.stopAtBoot = false;
    if (target.status !== 'stopped') return;
    target.status = 'running';
    this.loops.begin(process, target);
    this.programs[process]!.behaviour.resumed(target.state, this.loops.host, target.stoppedAtUs);
    this.loops.end(process, target);
    interruptWait(target);
    this.loops.drain(process, target);
  }

  /** Nothing that listens runs on this machine. */
  areDown(machine: number): boolean {
    let isFound = false;
    for (const each of this.world.state.processes) {
      if (each.machine !== machine || each.port === 0) continue;
      if (each.status !== 'down') return false;
      isFound = true;
    }
    return isFound;
  }

  /** What is decided once in the life of a process. */
  private draw({ name, incarnation }: Process, concern: string, range: Range): number {
    return within(bitsOf(this.world.state.seed, `${name}/${incarnation}/${concern}`), range);
  }

  private at(process: number): Process {
    return this.world.state.processes[process]!;
  }
}

/** Starts, pauses, resumes and kills processes. */

import { bitsOf, type Range, within } from '../../models/random.ts';
import { KILLED_STATUS } from './controller.ts';
import type { EventLoops } from './eventLoops.ts';
import { enqueue } from './eventQueue.ts';
import { closeAllConnections, terminateProcess } from './processExit.ts';
import { interruptWait } from './processInbox.ts';
import type { WorldAccess } from './worldHost.ts';
import type { Program } from './worldPlan.ts';
import { type Process, specOf } from './worldState.ts';

/**
 * Processes that start together compete for CPU cores, so they take longer to boot. On the two cores where
 * real Redis was measured, six servers listen after 40 to 80 ms, and a single one after 14 to 22 ms.
 */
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

  /**
   * Starts a process that is down. It listens after its boot time, which grows with the number of processes
   * starting at once.
   */
  start(process: number, concurrentStarts: number): void {
    const { state } = this.world;
    const target = this.processAt(process);
    if (target.status !== 'down' || this.programs[process]!.neverStarts) return;
    if (target.configError !== undefined) {
      this.world.announce(process, state.nowUs, 'fatal-config', target.configError);
      this.world.announce(process, state.nowUs, 'exited', '1');
      return;
    }
    // If the teardown of an earlier kill is still pending, close the old connections now, as the kernel
    // would.
    closeAllConnections(state, process, state.nowUs);
    target.status = 'booting';
    target.incarnation++;
    target.startedUs = state.nowUs;
    const soloBootUs = this.draw(target, 'boot', this.programs[process]!.bootUs);
    const bootUs =
      concurrentStarts <= CORES ? soloBootUs : Math.round((soloBootUs * concurrentStarts) / CORES);
    enqueue(state.queue, state.nowUs + bootUs, 1, 'boot', process, target.incarnation, null, null);
  }

  onBoot(process: number, incarnation: number): void {
    const target = this.processAt(process);
    if (target.status !== 'booting' || target.incarnation !== incarnation) return;
    const program = this.programs[process]!;
    target.status = 'running';
    this.loops.begin(process, target);
    target.state = program.behaviour.boot(specOf(program, target), target.disk, this.loops.host);
    this.loops.end(process, target);
    if (target.stopAtBoot) {
      target.stopAtBoot = false;
      this.pause(process);
    }
  }

  /** SIGKILL: the process ends at once, and its connections are closed after a short teardown delay. */
  kill(process: number): void {
    const { state } = this.world;
    const target = this.processAt(process);
    if (target.status === 'down') return;
    terminateProcess(target, state.nowUs);
    const teardownUs = this.draw(target, 'teardown', this.programs[process]!.killTeardownUs);
    enqueue(state.queue, state.nowUs + teardownUs, 1, 'teardown', process, target.incarnation, null, null);
    this.world.processEnded(process, KILLED_STATUS);
  }

  onTeardown(process: number, incarnation: number): void {
    const { state } = this.world;
    if (this.processAt(process).incarnation === incarnation) closeAllConnections(state, process, state.nowUs);
  }

  /** Ends a process by power loss. Unsynced data is lost, and peers are not notified. */
  losePower(process: number): void {
    const target = this.processAt(process);
    const program = this.programs[process]!;
    const { nowUs } = this.world.state;
    if (target.status !== 'down') {
      terminateProcess(target, nowUs);
      this.world.processEnded(process, null);
    }
    program.behaviour.powerLoss(specOf(program, target), target.disk, nowUs, target.stoppedAtUs);
  }

  /** SIGSTOP: the process stops, but its kernel keeps accepting data and connections (R-NET-1). */
  pause(process: number): void {
    const target = this.processAt(process);
    if (target.status === 'booting') target.stopAtBoot = true;
    if (target.status !== 'running') return;
    target.status = 'stopped';
    target.stoppedAtUs = this.world.state.nowUs;
  }

  /** SIGCONT: the process continues and handles its queued input. */
  resume(process: number): void {
    const target = this.processAt(process);
    target.stopAtBoot = false;
    if (target.status !== 'stopped') return;
    target.status = 'running';
    this.loops.begin(process, target);
    this.programs[process]!.behaviour.resumed(target.state, this.loops.host, target.stoppedAtUs);
    this.loops.end(process, target);
    interruptWait(target);
    this.loops.drain(process, target);
  }

  /** Draws a random duration for one `concern` of a process. It stays the same until the process restarts. */
  private draw({ name, incarnation }: Process, concern: string, range: Range): number {
    return within(bitsOf(this.world.state.seed, `${name}/${incarnation}/${concern}`), range);
  }

  private processAt(process: number): Process {
    return this.world.state.processes[process]!;
  }
}

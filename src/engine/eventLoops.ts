/**
 * The event loops of all processes. A process handles one stimulus (input, timer or signal) at a time;
 * stimuli queue up while it is busy or stopped.
 */
import type { Message } from '../../models/commands.ts';
import type {
  Behaviour,
  CloseReason,
  ConnectFailure,
  ConnectionId,
  Host,
  Signal,
} from '../../models/process.ts';
import { writeAfterRead, writeReplies, writeRequests } from './deferredSocketWrites.ts';
import { enqueue } from './eventQueue.ts';
import { mapPacked } from './mapPacked.ts';
import { closeAllConnections, terminateProcess } from './processExit.ts';
import { queueMessages, queueStimulus, requeueUnread, WAKEUP_LATENCY_US } from './processInbox.ts';
import { fitsOneRead } from './readLimit.ts';
import type { TransportListener } from './transport/connectionEnds.ts';
import { type WorldAccess, WorldHost } from './worldHost.ts';
import { NO_PORT, type Program } from './worldPlan.ts';
import type { Process, Stimulus } from './worldState.ts';

const NEVER = Number.POSITIVE_INFINITY;
const PORTS = 65_536;

// biome-ignore lint/suspicious/noExplicitAny: a world holds behaviours of every kind side by side
type AnyBehaviour = Behaviour<any, any, any>;

export class EventLoops implements TransportListener {
  readonly host: WorldHost;
  private readonly world: WorldAccess;
  private readonly behaviours: readonly AnyBehaviour[];
  /** `machine * PORTS + port` → the process that listens there while it is up. */
  private readonly listeners = new Map<number, number>();
  /** True while a process works through the input that queued up while it was busy. */
  private isInTurn = false;

  constructor(world: WorldAccess, programs: readonly Program[]) {
    this.world = world;
    this.host = new WorldHost(world);
    this.behaviours = mapPacked(programs, ({ behaviour }) => behaviour);
    programs.forEach(({ machine, port, tls }, process) => {
      if (port > NO_PORT) this.listeners.set(machine * PORTS + port, process);
      if (tls?.port) this.listeners.set(machine * PORTS + tls.port, process);
    });
  }

  // --- Stimuli from the network

  listenerOn(machine: number, port: number): number {
    const process = this.listeners.get(machine * PORTS + port);
    if (process === undefined) return -1;
    const { status } = this.processAt(process);
    return status === 'running' || status === 'stopped' ? process : -1;
  }

  onAccepted(process: number, connection: ConnectionId): void {
    this.stimulate(process, { kind: 'accepted', connection });
  }

  onConnected(process: number, connection: ConnectionId): void {
    this.stimulate(process, { kind: 'connected', connection });
  }

  onFailed(process: number, connection: ConnectionId, reason: ConnectFailure): void {
    this.stimulate(process, { kind: 'failed', connection, reason });
  }

  onClosed(process: number, connection: ConnectionId, reason: CloseReason): void {
    this.stimulate(process, { kind: 'closed', connection, reason });
  }

  onMessages(process: number, connection: ConnectionId, messages: readonly unknown[]): void {
    const target = this.processAt(process);
    if (this.canReceiveNow(target) && fitsOneRead(messages)) {
      target.wokenUs = this.world.state.nowUs;
      this.receive(process, target, connection, messages);
    } else this.receiveThroughInbox(process, target, connection, messages);
  }

  private receiveThroughInbox(
    process: number,
    target: Process,
    connection: ConnectionId,
    messages: readonly unknown[],
  ): void {
    const canReceiveNow = this.canReceiveNow(target);
    if (canReceiveNow) target.wokenUs = this.world.state.nowUs;
    queueMessages(target, connection, messages, this.world.state.nowUs);
    if (canReceiveNow) this.drain(process, target);
  }

  private receive(
    process: number,
    target: Process,
    connection: ConnectionId,
    messages: readonly unknown[],
  ): void {
    const behaviour = this.behaviours[process]!;
    const { traffic } = this.world;
    this.begin(process, target);
    for (let i = 0; i < messages.length && this.host.exitStatus === null; i++) {
      traffic?.read?.(process, connection, messages[i] as Message, this.host.nowUs);
      behaviour.receive(target.state, this.host, connection, messages[i] as Message);
    }
    const readUs = this.host.nowUs;
    this.end(process, target);
    writeAfterRead(this.world, target, connection, readUs);
  }

  // --- Stimuli from outside the cluster

  signal(process: number, signal: Signal): void {
    this.stimulate(process, { kind: 'signal', signal });
  }

  /** Notifies a process that its machine's wall clock was changed. */
  clockChanged(process: number): void {
    const target = this.processAt(process);
    const behaviour = this.behaviours[process]!;
    if (target.status !== 'running' || behaviour.clockChanged === undefined) return;
    this.begin(process, target);
    behaviour.clockChanged(target.state, this.host);
    this.end(process, target);
  }

  /**
   * Runs `act` as one stimulus of a process, for an operator or a test. Does nothing unless the process is
   * running.
   */
  interact<State>(process: number, act: (state: State, host: Host) => void): void {
    const target = this.processAt(process);
    if (target.status !== 'running') return;
    this.begin(process, target);
    act(target.state as State, this.host);
    this.end(process, target);
  }

  // --- Timers

  onWake(process: number, queuedUs: number): void {
    const target = this.processAt(process);
    if (target.wakeQueuedUs !== queuedUs) return;
    target.wakeQueuedUs = NEVER;
    if (target.status !== 'running' || target.busyUntilUs > queuedUs) return;
    this.wakeIfDue(process, target);
  }

  onUnblock(process: number): void {
    const target = this.processAt(process);
    if (this.isIdle(target)) this.drain(process, target);
  }

  private wakeIfDue(process: number, target: Process): void {
    if (target.wakeAtUs > this.world.state.nowUs) {
      this.queueWake(process, target);
      return;
    }
    target.wakeAtUs = NEVER;
    this.begin(process, target);
    this.behaviours[process]!.wake(target.state, this.host);
    this.end(process, target);
    if (this.host.nowUs > this.world.state.nowUs) target.hasRunTimers = true;
  }

  private queueWake(process: number, target: Process): void {
    const { state } = this.world;
    const wakeUs = Math.max(target.wakeAtUs, state.nowUs);
    if (wakeUs >= target.wakeQueuedUs || wakeUs === NEVER) return;
    target.wakeQueuedUs = wakeUs;
    enqueue(state.queue, wakeUs, 2, 'wake', process, 0, null, null);
  }

  /**
   * Runs a process's event loop after it was blocked. Each turn handles the input that was queued when the
   * turn began, then the due timers. Input that arrives during a turn waits for the next one, so input that
   * blocks repeatedly cannot starve the timers.
   */
  drain(process: number, target: Process): void {
    this.isInTurn = true;
    this.runTurns(process, target);
    this.isInTurn = false;
  }

  private runTurns(process: number, target: Process): void {
    const { inbox } = target;
    target.wokenUs = -WAKEUP_LATENCY_US;
    if (target.hasRunTimers) this.beginTurn(target);
    do {
      while (target.turn > 0 && this.isIdle(target)) {
        target.turn--;
        const stimulus = inbox.shift()!;
        if (stimulus.kind === 'messages') requeueUnread(target, stimulus);
        this.dispatch(process, target, stimulus);
      }
      if (!this.isIdle(target)) return;
      writeRequests(this.world, target);
      this.wakeIfDue(process, target);
      if (!this.isIdle(target)) return;
      this.beginTurn(target);
    } while (target.turn > 0);
  }

  private beginTurn(target: Process): void {
    writeReplies(this.world, target);
    target.hasRunTimers = false;
    target.turn = target.inbox.length;
  }

  // --- Handling one stimulus

  private stimulate(process: number, stimulus: Stimulus): void {
    const target = this.processAt(process);
    if (this.canReceiveNow(target)) {
      target.wokenUs = this.world.state.nowUs;
      this.dispatch(process, target, stimulus);
    } else queueStimulus(target, stimulus, this.world.state.nowUs);
  }

  private dispatch(process: number, target: Process, stimulus: Stimulus): void {
    const behaviour = this.behaviours[process]!;
    if (stimulus.kind === 'messages') {
      if (this.isStillOpen(process, stimulus.connection)) {
        this.receive(process, target, stimulus.connection, stimulus.messages);
      }
      return;
    }
    this.begin(process, target);
    switch (stimulus.kind) {
      case 'accepted':
        behaviour.accepted(target.state, this.host, stimulus.connection);
        break;
      case 'connected':
        behaviour.connected(target.state, this.host, stimulus.connection);
        break;
      case 'failed':
        behaviour.failed(target.state, this.host, stimulus.connection, stimulus.reason);
        break;
      case 'closed':
        behaviour.closed(target.state, this.host, stimulus.connection, stimulus.reason);
        // Only has an effect after a half-close: the peer waits for this end's FIN.
        this.host.close(stimulus.connection);
        break;
      case 'stall-ended':
        behaviour.stallEnded?.(target.state, this.host);
        break;
      case 'signal':
        behaviour.signal(target.state, this.host, stimulus.signal);
        break;
      default:
        stimulus satisfies never;
    }
    this.end(process, target);
  }

  /** False if the process itself has closed the connection since the stimulus was queued. */
  private isStillOpen(process: number, id: ConnectionId): boolean {
    return this.processAt(process).ends[id]?.closing !== true;
  }

  private canReceiveNow(target: Process): boolean {
    return this.isIdle(target) && target.inbox.length === 0;
  }

  private isIdle(target: Process): boolean {
    return target.status === 'running' && target.busyUntilUs <= this.world.state.nowUs;
  }

  private processAt(process: number): Process {
    return this.world.state.processes[process]!;
  }

  begin(process: number, target: Process): void {
    const { state } = this.world;
    this.host.enter(process, target, state.machines[target.machine]!, state.nowUs);
  }

  end(process: number, target: Process): void {
    const { host } = this;
    const { state } = this.world;
    const isBlocked = host.nowUs > state.nowUs;
    host.flush((isBlocked || this.isInTurn) && this.behaviours[process]!.writesWhenPolled === true);
    if (isBlocked) this.block(process, target);
    if (host.exitStatus !== null) this.exit(process, target, host.exitStatus);
    else if (target.wakeAtUs < target.wakeQueuedUs) this.queueWake(process, target);
  }

  /** Marks the process as busy until the stimulus ends. Input that arrives meanwhile is queued. */
  private block(process: number, target: Process): void {
    const { nowUs } = this.host;
    target.busyUntilUs = nowUs;
    this.world.traffic?.blocked?.(process, nowUs);
    enqueue(this.world.state.queue, nowUs, 1, 'unblock', process, 0, null, null);
  }

  private exit(process: number, target: Process, status: number): void {
    const atUs = this.host.nowUs;
    this.world.announce(process, atUs, 'exited', String(status));
    terminateProcess(target, atUs);
    closeAllConnections(this.world.state, process, atUs);
    this.world.processEnded(process, status, true);
  }
}

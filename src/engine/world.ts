/**
 * The world: turns due events into stimuli and the effects of the processes into events.
 * A run is a pure function of the plan and the calls made on the world.
 */
import mitt, { type Emitter } from 'mitt';
import type { EventName } from '../../models/events.ts';
import { leadsBack } from '../../models/network/address.ts';
import {
  changeCut,
  isOpen,
  isolate,
  type Network,
  pathOf,
  rejoin,
  setPower,
} from '../../models/network/conditions.ts';
import type { End, Segment } from '../../models/network/connection.ts';
import type { ConnectFailure, Host, Signal } from '../../models/process.ts';
import { copyState } from './copyState.ts';
import { EventLoops } from './eventLoops.ts';
import { dequeue, type EventKind, enqueue, peek, type QueuedEvent } from './eventQueue.ts';
import { ProcessLifecycle } from './lives.ts';
import type { WorldPlan } from './program.ts';
import { NO_ROUTE, type Way, wayBy } from './routes.ts';
import type { Traffic } from './traffic.ts';
import { onConnected, onConnectFailed, onSynArrives, onSynRetry } from './transport/connecting.ts';
import { onKeepAlive } from './transport/keepAlive.ts';
import { loseAcknowledgements, resumeProbing } from './transport/networkChanges.ts';
import { onRetransmit } from './transport/retransmitting.ts';
import { onDeliver, vanishEnd } from './transport/sending.ts';
import type { LogEntry } from './worldHost.ts';
import { createState, type WorldState } from './worldState.ts';

/** What an observer hears; with nobody listening an event costs next to nothing. */
export type WorldEvents = {
  announce: SimulationEvent;
  /** Just before and just after somebody from outside does something to the cluster. */
  acting: undefined;
  acted: undefined;
};

export interface SimulationEvent {
  readonly atUs: number;
  readonly process: number;
  readonly node: string;
  readonly event: EventName;
  readonly message: string;
}

/** A container network's own name server knows its names, and says no at once. */
const CONTAINER_GONE_US = 5000;

export class World {
  readonly plan: WorldPlan;
  readonly bus: Emitter<WorldEvents> = mitt<WorldEvents>();
  state: WorldState;
  /** Events handled so far. */
  handled = 0;
  /** A field, not an event of the bus: with nobody there a message costs one comparison. */
  traffic: Traffic | null = null;
  /** The logs of all processes; null: nobody reads them. */
  logs: LogEntry[] | null = null;
  /**
   * Carries out what the timeline asks for; set by the run, to a function that has a name already: V8 places one that is
   * written where it is assigned to a property among the long-lived objects, where it would hold on to its whole world.
   */
  onAction: (action: number) => void = () => {};
  private readonly loops: EventLoops;
  private readonly lives: ProcessLifecycle;
  private readonly machineByAddress: ReadonlyMap<string, number>;

  constructor(plan: WorldPlan, state: WorldState = createState(plan)) {
    this.plan = plan;
    this.state = state;
    this.loops = new EventLoops(this, plan.programs);
    this.lives = new ProcessLifecycle(this, plan.programs, this.loops);
    const machines = new Map(plan.machines.map(({ address }, index) => [address, index]));
    for (const [alias, address] of plan.aliases) machines.set(alias, machines.get(address) ?? NO_ROUTE);
    this.machineByAddress = machines;
  }

  get nowUs(): number {
    return this.state.nowUs;
  }

  /** When the next event is due; never, when there is none. */
  get nextUs(): number {
    const { queue } = this.state;
    return queue.size === 0 ? Number.POSITIVE_INFINITY : peek(queue).atUs;
  }

  get network(): Network {
    return this.state.network;
  }

  /** A copy of the state at this instant; `fork` and `restore` take it. */
  snapshot(): WorldState {
    return copyState(this.state);
  }

  /** Goes back (or on) to a snapshot of a world with the same plan. */
  restore(snapshot: WorldState): void {
    this.state = copyState(snapshot);
  }

  /** A second world at this instant, with its own future. Observers are not taken along. */
  fork(): World {
    return new World(this.plan, this.snapshot());
  }

  /** The number of the machine with this address, or {@link NO_ROUTE}. */
  machineAt(address: string): number {
    return this.machineByAddress.get(address) ?? NO_ROUTE;
  }

  /** Where an address and a port lead from a machine, whether or not anything passes. */
  wayTo(address: string, port: number, from: number): Way {
    const isLocal = leadsBack(address);
    const machine = isLocal ? from : this.machineAt(address);
    const flat = { machine, port, isLoopback: isLocal, gateway: null };
    return this.plan.routes === undefined ? flat : wayBy(this.plan.routes, from, address, flat);
  }

  /** How long a look-up of this name takes to fail; null: it gives the address. What a timeline says of a name goes first. */
  failingLookupUs(hostName: string, address: string): number | null {
    const lostUs = this.state.lostNames.get(hostName);
    if (lostUs !== undefined) return lostUs;
    return this.plan.containers && this.lives.areDown(this.machineAt(address)) ? CONTAINER_GONE_US : null;
  }

  /** Lets `onAction(action)` be called at this time, before everything else of that microsecond. */
  scheduleAction(atUs: number, action: number): void {
    enqueue(this.state.queue, atUs, 0, 'action', action, 0, null, null);
  }

  /** Handles everything that is due up to and including `untilUs`. */
  runUntil(untilUs: number): void {
    const { queue } = this.state;
    while (queue.size > 0 && peek(queue).atUs <= untilUs) this.handle(dequeue(queue));
    this.state.nowUs = untilUs;
  }

  /** Handles the next event, and returns false when there is none. */
  step(): boolean {
    if (this.state.queue.size === 0) return false;
    this.handle(dequeue(this.state.queue));
    return true;
  }

  /** Tells observers; called by the host. */
  announce(process: number, atUs: number, event: EventName, message: string): void {
    if (this.bus.all.size === 0) return;
    this.bus.emit('announce', { atUs, process, node: this.state.processes[process]!.name, event, message });
  }

  // --- What a timeline can do -----------------------------------------------------------------------------------

  /** Starts a process that is down, one of so many; a machine without power gets it back first. */
  start(process: number, together = 1): void {
    const { machine } = this.state.processes[process]!;
    if (this.state.network.off[machine] === true) setPower(this.state.network, machine, true);
    this.lives.start(process, together);
  }

  /** SIGKILL. */
  kill(process: number): void {
    this.lives.kill(process);
  }

  /** SIGKILL at this time, unless the process has ended by then. */
  killLater(process: number, incarnation: number, atUs: number): void {
    enqueue(this.state.queue, atUs, 1, 'late-kill', process, incarnation, null, null);
  }

  /** SIGSTOP. */
  pause(process: number): void {
    this.lives.pause(process);
  }

  /** SIGCONT. */
  resume(process: number): void {
    this.lives.resume(process);
  }

  signal(process: number, signal: Signal): void {
    this.loops.signal(process, signal);
  }

  /** Lets a person (or a test) act through a process, as one stimulus of it; nothing happens while it is down. */
  interact<State>(process: number, act: (state: State, host: Host) => void): void {
    this.loops.interact(process, act);
  }

  /** Power loss of a machine: every process on it is gone, and so is what was not synced. */
  powerOff(machine: number): void {
    setPower(this.state.network, machine, false);
    this.state.processes.forEach((process, index) => {
      if (process.machine === machine) this.lives.losePower(index);
    });
    for (const connection of this.state.connections) {
      if (connection === null) continue;
      for (const end of connection.ends) if (end.machine === machine) vanishEnd(this.state, end);
    }
  }

  /** Sets the wall clock of a machine forward, or back. */
  changeClock(machine: number, byUs: number): void {
    this.state.machines[machine]!.clockOffsetUs += byUs;
    this.state.processes.forEach((process, index) => {
      if (process.machine === machine) this.loops.clockChanged(index);
    });
  }

  /** Takes machines off the network together. */
  isolate(machines: readonly number[]): void {
    const { network } = this.state;
    isolate(network, machines, this.nowUs);
    for (const machine of machines) {
      for (let other = 0; other < network.machines; other++) {
        if (isOpen(network, machine, other)) continue;
        loseAcknowledgements(this.state, machine, other);
        loseAcknowledgements(this.state, other, machine);
      }
    }
  }

  rejoin(machines: readonly number[]): void {
    rejoin(this.state.network, machines, this.nowUs);
    resumeProbing(this.state);
  }

  /** Adds or removes a silent cut of one direction. */
  changeCut(from: number, to: number, by: 1 | -1): void {
    changeCut(this.state.network, from, to, by);
    if (by > 0) loseAcknowledgements(this.state, from, to);
  }

  /** Removes every cut of one direction. */
  clearCuts(from: number, to: number): void {
    while (from !== to && pathOf(this.state.network, from, to).cuts > 0) this.changeCut(from, to, -1);
  }

  // --- Events ----------------------------------------------------------------------------------------------------

  /** Small enough for V8 to inline it into the loop; what is rarer stands apart. */
  private handle(event: QueuedEvent): void {
    const { state, loops } = this;
    const { atUs, kind, subject, token, end, payload } = event;
    // A spent event waits to be used again, and should hold on to nothing.
    event.end = null;
    event.payload = null;
    state.nowUs = atUs;
    this.handled++;
    if (kind === 'deliver') this.deliver(end!, payload as Segment);
    else if (kind === 'wake') loops.onWake(subject, atUs);
    else if (end === null) this.handleProcess(kind, subject, token);
    else this.handleConnection(kind, end, token, payload);
  }

  private handleProcess(kind: EventKind, subject: number, token: number): void {
    const { state, loops } = this;
    switch (kind) {
      case 'action':
        this.onAction(subject);
        return;
      case 'boot':
        this.lives.onBoot(subject, token);
        return;
      case 'teardown':
        this.lives.onTeardown(subject, token);
        return;
      case 'late-kill':
        if (state.processes[subject]!.incarnation === token) this.kill(subject);
        return;
      case 'unblock':
        loops.onUnblock(subject);
        return;
    }
  }

  private handleConnection(kind: EventKind, end: End, token: number, payload: unknown): void {
    const { state, loops } = this;
    switch (kind) {
      case 'deliver-waiting':
        for (const segment of payload as Segment[]) this.deliver(end, segment);
        return;
      case 'syn-arrives':
        onSynArrives(state, end, loops);
        return;
      case 'syn-retry':
        onSynRetry(state, end, token);
        return;
      case 'connected':
        onConnected(state, end, loops);
        return;
      case 'connect-failed':
        onConnectFailed(state, end, token, payload as ConnectFailure, loops);
        return;
      case 'keep-alive':
        onKeepAlive(state, end, loops);
        return;
      case 'retransmit':
        onRetransmit(state, end, token, loops);
        return;
    }
  }

  private deliver(end: End, segment: Segment): void {
    if (this.traffic !== null) this.traffic.arrived(end, segment, this.state.nowUs);
    onDeliver(this.state, end, segment, this.loops);
  }
}

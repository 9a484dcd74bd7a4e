/**
 * The discrete-event core: it turns due events into stimuli (inputs such as messages and signals) for
 * processes, and the processes' effects into new events. A run is a pure function of the `WorldPlan` and the
 * calls made on the world.
 */

import mitt, { type Emitter } from 'mitt';
import { usedSlots } from '../../models/connectionSlots.ts';
import type { EventName } from '../../models/events.ts';
import { isLoopback, isNumeric, leadsBack } from '../../models/network/address.ts';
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
import type { ConnectFailure, ConnectionId, Host, KeepAlive, Signal } from '../../models/process.ts';
import type { ScriptEngine } from '../../models/scriptEngine.ts';
import {
  areAllServersDown,
  attachAtStart,
  isNameAttached,
  releaseAfterPowerLoss,
} from './containerNetwork.ts';
import type { Controller, ControllerTimer } from './controller.ts';
import { copyState } from './copyState.ts';
import { EventLoops } from './eventLoops.ts';
import { dequeue, type EventKind, enqueue, peek, type QueuedEvent } from './eventQueue.ts';
import { CONTAINER_LOOKUP_FAILURE_US, type Lookup } from './pods/clusterDns.ts';
import { PodNetwork } from './pods/podNetwork.ts';
import { ProcessLifecycle } from './processLifecycle.ts';
import { rememberState } from './rememberState.ts';
import { canResolveName, NO_NEIGHBOUR, NO_ROUTE, type Route, resolveRoute } from './routes.ts';
import type { TrafficObserver } from './trafficObserver.ts';
import { dropEndSilently, halfCloseEnd, onDeliver } from './transport/dataTransfer.ts';
import { setReading } from './transport/flowControl.ts';
import { onConnected, onConnectFailed, onSynArrives, onSynRetry } from './transport/handshake.ts';
import { onKeepAlive, setKeepAlive } from './transport/keepAlive.ts';
import { loseAcknowledgements, resumeProbing } from './transport/networkChanges.ts';
import { onRetransmit } from './transport/retransmission.ts';
import type { LogEntry } from './worldHost.ts';
import type { WorldPlan } from './worldPlan.ts';
import { createWorldState, type WorldState } from './worldState.ts';

/** The events on the world's bus. Without subscribers they cost almost nothing. */
export type WorldEvents = {
  announce: SimulationEvent;
  /** Emitted just before (`acting`) and just after (`acted`) a timeline action is applied. */
  acting: undefined;
  acted: undefined;
};

export interface SimulationEvent {
  readonly atUs: number;
  readonly process: number;
  readonly node: string;
  readonly event: EventName;
  readonly message: string;
  /** The master of a vote, which its message does not name. */
  readonly master?: string;
}

const PROGRESS_EVENTS = 8192;

export class World {
  readonly plan: WorldPlan;
  readonly bus: Emitter<WorldEvents> = mitt<WorldEvents>();
  state: WorldState;
  /** The number of events handled so far. */
  handled = 0;
  /**
   * Observes all traffic. A field instead of a bus event, so that without an observer a message costs one
   * comparison.
   */
  traffic: TrafficObserver | null = null;
  /** The logs of all processes. Null if logs are not collected. */
  logs: LogEntry[] | null = null;
  /** The Lua interpreter of all servers. It can be set at any time before the first script. */
  scriptEngine: ScriptEngine | undefined = undefined;
  /**
   * Callback that applies a scheduled action. Do not assign a function literal directly: V8 would allocate it
   * in the old generation, where it keeps the whole world alive until a full garbage collection. Assign a
   * named function instead.
   */
  onAction: (action: number) => void = () => {};
  /** Called after every few thousand events. It must not change the world, but may throw to end the run. */
  onProgress: (() => void) | null = null;
  /** Null unless the machines are Kubernetes pods. */
  readonly podNetwork: PodNetwork | null;
  private readonly observerStates: object[] = [];
  private readonly observers = new Map<unknown, unknown>();
  private readonly loops: EventLoops;
  private readonly lifecycle: ProcessLifecycle;
  private readonly controllers = new Map<string, Controller>();
  private readonly controllerFactories = new Map<string, (world: World) => Controller>();
  private readonly machineByAddress: ReadonlyMap<string, number>;

  constructor(plan: WorldPlan, state: WorldState = createWorldState(plan)) {
    this.plan = plan;
    this.state = state;
    this.podNetwork = plan.podNetwork === undefined ? null : new PodNetwork(plan.podNetwork);
    this.loops = new EventLoops(this, plan.programs);
    this.lifecycle = new ProcessLifecycle(this, plan.programs, this.loops);
    const machines = new Map(plan.machines.map(({ address }, index) => [address, index]));
    for (const [alias, address] of plan.aliases) machines.set(alias, machines.get(address) ?? NO_ROUTE);
    this.machineByAddress = machines;
  }

  get nowUs(): number {
    return this.state.nowUs;
  }

  /** The time of the next event, or infinity if there is none. */
  get nextUs(): number {
    const { queue } = this.state;
    return queue.size === 0 ? Number.POSITIVE_INFINITY : peek(queue).atUs;
  }

  get network(): Network {
    return this.state.network;
  }

  /** Returns a deep copy of the current state, for use with `restore`. */
  snapshot(): WorldState {
    return copyState(this.state);
  }

  /** Replaces the state with a snapshot from a world with the same `WorldPlan`. */
  restore(snapshot: WorldState): void {
    this.state = copyState(snapshot);
  }

  /**
   * Registers an observer's state, so that later checkpoints rewind it. They cannot rewind closures or
   * `#private` fields.
   */
  rewindable<State extends object>(state: State): State {
    this.observerStates.push(state);
    return state;
  }

  /**
   * Returns the observer that `create` made at its first use with this world. In a `WeakMap`, an observer would keep
   * its world alive until a full garbage collection.
   */
  observer<Input, Observer>(create: (input: Input) => Observer, input: Input): Observer {
    if (!this.observers.has(create)) this.observers.set(create, create(input));
    return this.observers.get(create) as Observer;
  }

  /** Returns a function that takes the world back to this instant. It changes the state's objects in place. */
  checkpoint(): () => void {
    const { state, handled } = this;
    const restoreState = rememberState([state, this.observerStates]);
    return () => {
      restoreState();
      this.state = state;
      this.handled = handled;
    };
  }

  /** Returns an independent copy of the world at this instant. Observers are not copied. */
  fork(): World {
    const copy = new World(this.plan, this.snapshot());
    for (const [name, create] of this.controllerFactories) copy.addController(name, create);
    return copy;
  }

  /** Returns the index of the machine with this address, or a negative index of `routes.ts`. */
  private machineAt(address: string): number {
    const owner = this.state.containerNetwork?.owners.get(address);
    if (owner === undefined) return this.machineByAddress.get(address) ?? NO_ROUTE;
    return this.state.machines[owner]!.address === address ? owner : NO_NEIGHBOUR;
  }

  /**
   * Returns the route from a machine to an address and port, whether or not packets currently get through.
   */
  wayTo(address: string, port: number, from: number): Route {
    if (this.podNetwork !== null) return this.podNetwork.wayTo(this.state, address, port, from);
    const isLocal = leadsBack(address);
    const machine = isLocal ? from : this.machineAt(address);
    const flat = { machine, port, isLoopback: isLocal, gateway: null };
    return this.plan.routes === undefined ? flat : resolveRoute(this.plan.routes, from, address, flat);
  }

  /** Resolves a hostname on a machine, without blocking any process. An address resolves to itself. */
  lookUp(from: number, hostName: string): Lookup {
    if (isNumeric(hostName)) return { addresses: [hostName], durationUs: 0 };
    if (this.podNetwork !== null) return this.podNetwork.dns.lookUp(this.state, from, hostName);
    const { routes } = this.plan;
    const address = this.state.names.get(hostName);
    if (
      address === undefined ||
      (routes !== undefined && !canResolveName(routes, from, this.machineAt(address)))
    )
      return { addresses: [], durationUs: 0 };
    const failureUs = this.failingLookupUs(from, hostName, address);
    return { addresses: failureUs === null ? [address] : [], durationUs: failureUs ?? 0 };
  }

  /** Returns the hostnames of an address, as a reverse lookup on a machine does. */
  namesOf(from: number, address: string): readonly string[] {
    if (isLoopback(address)) return ['localhost'];
    if (this.podNetwork !== null) return this.podNetwork.dns.reverseLookUp(this.state, from, address);
    const name = this.state.machines[this.machineAt(address)]?.name;
    return name !== undefined && this.lookUp(from, name).addresses.length > 0 ? [name] : [];
  }

  /** Returns the result of `hostname -f` on a machine. */
  fullNameOf(machine: number): string {
    return this.plan.podNetwork?.resolvers[machine]?.fullName ?? this.state.machines[machine]!.name;
  }

  /**
   * Returns the time that a lookup of this hostname takes to fail, or null if it resolves. A DNS fault from
   * the timeline takes precedence.
   */
  private failingLookupUs(from: number, hostName: string, address: string): number | null {
    const failureUs = this.state.lostNames.get(hostName);
    if (failureUs !== undefined) return failureUs;
    const machine = this.machineAt(address);
    if (!isNameAttached(this.state, from, machine, hostName)) return CONTAINER_LOOKUP_FAILURE_US;
    if (this.plan.ideal?.names) return null;
    // Docker removes the name of a stopped container. A host without power cannot, so connections to it time out.
    return this.plan.containers && !this.state.network.off[machine] && areAllServersDown(this, machine)
      ? CONTAINER_LOOKUP_FAILURE_US
      : null;
  }

  /** Schedules `onAction(action)` at this time, before all other events of that microsecond. */
  scheduleAction(atUs: number, action: number): void {
    enqueue(this.state.queue, atUs, 0, 'action', action, 0, null, null);
  }

  /** Handles all events up to and including `untilUs`. */
  runUntil(untilUs: number): void {
    const { queue } = this.state;
    for (let event = dequeue(queue, untilUs); event !== null; event = dequeue(queue, untilUs))
      this.handle(event);
    this.state.nowUs = untilUs;
  }

  /** Handles the next event. Returns false if there is none. */
  step(): boolean {
    const event = dequeue(this.state.queue);
    if (event !== null) this.handle(event);
    return event !== null;
  }

  /** Emits a process's event on the bus. Called by the `Host` object that the process uses. */
  announce(process: number, atUs: number, event: EventName, message: string, master?: string): void {
    if (this.bus.all.size === 0) return;
    const emitted = { atUs, process, node: this.state.processes[process]!.name, event, message };
    this.bus.emit('announce', master === undefined ? emitted : { master, ...emitted });
  }

  // --- Controllers

  /** Adds a controller. `create` is called again for each fork, so it must not change the world. */
  addController(name: string, create: (world: World) => Controller): void {
    this.controllerFactories.set(name, create);
    this.controllers.set(name, create(this));
  }

  controller<Kind>(name: string): Kind {
    return this.controllers.get(name) as Kind;
  }

  /** Returns a controller's state, which is created at first use. Do not keep it: `restore` replaces it. */
  controllerState<State>(name: string, create: () => State): State {
    const { controllers } = this.state;
    if (!controllers.has(name)) controllers.set(name, create());
    return controllers.get(name) as State;
  }

  /** Passes `timer`, which is plain data, to a controller at this time. Timers of one instant keep their order. */
  setTimer(controller: string, atUs: number, timer: unknown): void {
    const payload: ControllerTimer = { controller, timer };
    enqueue(this.state.queue, atUs, 1, 'controller', 0, 0, null, payload);
  }

  /** Notifies the controllers that a process has ended. Called by the engine. */
  processEnded(process: number, status: number | null, isOwnExit = false): void {
    for (const controller of this.controllers.values()) controller.onProcessEnd?.(process, status, isOwnExit);
  }

  // --- Timeline actions

  /**
   * Starts a process that is down, powering its machine on first if needed.
   * @param concurrentStarts The number of processes that start at once, which lengthens the boot time.
   */
  start(process: number, concurrentStarts = 1): void {
    const { machine } = this.state.processes[process]!;
    if (this.state.network.off[machine] === true) setPower(this.state.network, machine, true);
    if (this.state.containerNetwork !== undefined) attachAtStart(this, process);
    this.lifecycle.start(process, concurrentStarts);
  }

  /** Sends SIGKILL. */
  kill(process: number): void {
    this.lifecycle.kill(process);
  }

  /** Ends one process as a power failure does, with the loss of its unsynced data, but closes its connections. */
  killWithPowerLoss(process: number): void {
    this.lifecycle.kill(process);
    this.lifecycle.losePower(process);
  }

  /** Sends SIGKILL at this time, unless the process has been restarted or has ended by then. */
  killLater(process: number, incarnation: number, atUs: number): void {
    enqueue(this.state.queue, atUs, 1, 'late-kill', process, incarnation, null, null);
  }

  /** Sends SIGSTOP. */
  pause(process: number): void {
    this.lifecycle.pause(process);
  }

  /** Sends SIGCONT. */
  resume(process: number): void {
    this.lifecycle.resume(process);
  }

  signal(process: number, signal: Signal): void {
    this.loops.signal(process, signal);
  }

  /**
   * Runs `act` inside a process as if it handled one input, for an operator's command or a test. Does nothing
   * unless the process is running.
   */
  interact<State>(process: number, act: (state: State, host: Host) => void): void {
    this.loops.interact(process, act);
  }

  /**
   * Half-closes a connection: the process sends no more, but receives until the peer has read the FIN and
   * closed.
   */
  halfClose(process: number, connection: ConnectionId): void {
    const end = this.state.processes[process]!.ends[connection];
    if (end?.open) halfCloseEnd(this.state, end);
  }

  /** Changes the keep-alive settings of a process's connection. Null turns keep-alive off. */
  setKeepAlive(process: number, connection: ConnectionId, keepAlive: KeepAlive | null): void {
    const end = this.state.processes[process]!.ends[connection];
    if (end?.open) setKeepAlive(this.state, end, keepAlive);
  }

  /** Stops or resumes reading from a connection that this process has opened. */
  setReading(process: number, connection: ConnectionId, isReading: boolean): void {
    const end = this.state.processes[process]!.ends[connection];
    if (end?.open) setReading(this.state, end, isReading);
  }

  /** Cuts a machine's power: all its processes end, and unsynced data is lost. */
  powerOff(machine: number): void {
    setPower(this.state.network, machine, false);
    releaseAfterPowerLoss(this, machine);
    this.state.processes.forEach((process, index) => {
      if (process.machine === machine) this.lifecycle.losePower(index);
    });
    for (const connection of usedSlots(this.state.connections)) {
      for (const end of connection.ends) if (end.machine === machine) dropEndSilently(this.state, end);
    }
  }

  /** Moves a machine's wall clock forward or back. */
  changeClock(machine: number, byUs: number): void {
    this.state.machines[machine]!.clockOffsetUs += byUs;
    this.state.processes.forEach((process, index) => {
      if (process.machine === machine) this.loops.clockChanged(index);
    });
  }

  /** Takes a group of machines off the network together. */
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

  /** Adds (`by` = 1) or removes (`by` = -1) a silent partition in one direction. */
  changeCut(from: number, to: number, by: 1 | -1): void {
    changeCut(this.state.network, from, to, by);
    if (by > 0) loseAcknowledgements(this.state, from, to);
  }

  /** Removes every partition in one direction. */
  clearCuts(from: number, to: number): void {
    while (from !== to && pathOf(this.state.network, from, to).cuts > 0) this.changeCut(from, to, -1);
  }

  // --- Event dispatch

  /** Kept small so that V8 inlines it into the main loop. Rarer events are handled in separate methods. */
  private handle(event: QueuedEvent): void {
    const { state, loops } = this;
    const { atUs, kind, subject, token, end, payload } = event;
    // The event object is reused, so clear its references.
    event.end = null;
    event.payload = null;
    state.nowUs = atUs;
    if (++this.handled % PROGRESS_EVENTS === 0) this.onProgress?.();
    if (kind === 'deliver') this.deliver(end!, payload as Segment);
    else if (kind === 'wake') loops.onWake(subject, atUs);
    else if (end === null) this.handleProcess(kind, subject, token, payload);
    else this.handleConnection(kind, end, token, payload);
  }

  private handleProcess(kind: EventKind, subject: number, token: number, payload: unknown): void {
    const { state, loops } = this;
    switch (kind) {
      case 'controller': {
        const { controller, timer } = payload as ControllerTimer;
        this.controllers.get(controller)?.onTimer(timer);
        return;
      }
      case 'action':
        this.onAction(subject);
        return;
      case 'boot':
        this.lifecycle.onBoot(subject, token);
        return;
      case 'teardown':
        this.lifecycle.onTeardown(subject, token);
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
        onKeepAlive(state, end, token, loops);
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

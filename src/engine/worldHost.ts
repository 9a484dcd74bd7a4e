/**
 * Implements `Host`, the interface through which a process uses clocks and connections while it handles one
 * stimulus (a message, connection event, signal or timer).
 */

import type { Message } from '../../models/commands.ts';
import type { EventName } from '../../models/events.ts';
import { isNumeric, LOOPBACK } from '../../models/network/address.ts';
import type { End } from '../../models/network/connection.ts';
import { objectList } from '../../models/objectList.ts';
import type {
  ConnectionId,
  Host,
  KeepAlive,
  OutputFlow,
  Throughput,
  Transport,
} from '../../models/process.ts';
import { createStream, type RandomStream } from '../../models/random.ts';
import type { ScriptEngine } from '../../models/scriptEngine.ts';
import type { Lookup } from './pods/clusterDns.ts';
import { applyNetworkIsolation, type Route } from './routes.ts';
import type { TrafficObserver } from './trafficObserver.ts';
import { closeEnd, transmit } from './transport/dataTransfer.ts';
import { discardUnsent, outputFlowOf, throughputOf } from './transport/flowControl.ts';
import { openConnection } from './transport/handshake.ts';
import type { WorldPlan } from './worldPlan.ts';
import type { MachineState, Process, WorldState } from './worldState.ts';

/**
 * A log entry of a process, stamped with its machine's wall clock: a complete line, or an event that
 * represents one.
 */
export type LogEntry = { readonly wallUs: number; readonly process: number } & (
  | { readonly line: string }
  | { readonly event: EventName; readonly message: string }
);

/** The part of the world that processes need. */
export interface WorldAccess {
  readonly state: WorldState;
  readonly plan: WorldPlan;
  readonly traffic: TrafficObserver | null;
  readonly logs: LogEntry[] | null;
  readonly scriptEngine: ScriptEngine | undefined;
  /** Returns the route from a machine to an address and port. */
  wayTo(address: string, port: number, from: number): Route;
  lookUp(from: number, hostName: string): Lookup;
  announce(process: number, atUs: number, event: EventName, message: string, master?: string): void;
  processEnded(process: number, status: number | null, isOwnExit?: boolean): void;
  setTimer(controller: string, atUs: number, timer: unknown): void;
}

export class WorldHost implements Host {
  nowUs = 0;
  exitStatus: number | null = null;
  private readonly world: WorldAccess;
  private current = -1;
  private target: Process | null = null;
  private machineState: MachineState | null = null;
  /** Connection ends with pending output or a pending close, in order of first use. */
  private readonly dirty: End[] = objectList();
  private dirtyCount = 0;

  constructor(world: WorldAccess) {
    this.world = world;
  }

  /** Binds this object to the process that is about to handle a stimulus. */
  enter(process: number, target: Process, machine: MachineState, nowUs: number): void {
    this.current = process;
    this.target = target;
    this.machineState = machine;
    this.nowUs = nowUs;
    this.exitStatus = null;
  }

  get wallUs(): number {
    return this.nowUs + this.machineState!.clockOffsetUs;
  }

  get scriptEngine(): ScriptEngine | undefined {
    return this.world.scriptEngine;
  }

  get name(): string {
    return this.machineState!.name;
  }

  get address(): string {
    return this.machineState!.address;
  }

  /**
   * Sends the output of the stimulus, after any time that the process was blocked (S-TIMER-11). If
   * `deferWrites` is true, the output waits until the event loop writes it.
   */
  flush(deferWrites: boolean): void {
    const count = this.dirtyCount;
    if (count === 0) return;
    if (deferWrites) this.deferOutput();
    const { state, traffic } = this.world;
    for (let i = 0; i < count; i++) {
      const end = this.dirty[i]!;
      const messages = end.outgoing;
      end.outgoing = null;
      if (messages !== null) {
        if (traffic !== null) traffic.sent(end, messages, this.nowUs);
        transmit(state, end, messages, this.nowUs);
      }
      if (end.closing) closeEnd(state, end, this.nowUs);
    }
    this.dirtyCount = 0;
  }

  /** Moves the output for connections that stay open into the process's `unwritten` queue. */
  private deferOutput(): void {
    for (let i = 0; i < this.dirtyCount; i++) {
      const end = this.dirty[i]!;
      const messages = end.outgoing;
      if (messages === null || end.closing) continue;
      end.outgoing = null;
      this.target!.unwritten.push({ end, messages });
    }
  }

  /** Returns the current process's end of a connection, or null if that end is closed or closing. */
  private endOf(id: ConnectionId): End | null {
    const end = this.target!.ends[id];
    return end?.open && !end.closing ? end : null;
  }

  resolve(hostName: string): string | null {
    if (isNumeric(hostName)) return hostName;
    const { addresses, durationUs } = this.world.lookUp(this.target!.machine, hostName);
    this.nowUs += durationUs;
    return addresses[0] ?? null;
  }

  connect(
    address: string,
    port: number,
    keepAlive: KeepAlive | null = null,
    transport?: Transport,
  ): ConnectionId {
    const { state, plan } = this.world;
    const from = this.target!.machine;
    const route = this.world.wayTo(address, port, from);
    const reachableRoute =
      plan.routes === undefined ? route : applyNetworkIsolation(plan.routes, from, route);
    const dialled = { host: address, port };
    return openConnection(state, this.current, dialled, reachableRoute, this.nowUs, keepAlive, transport);
  }

  send(id: ConnectionId, message: Message): void {
    const end = this.endOf(id);
    if (end === null) return;
    this.world.traffic?.queued?.(end, message, this.nowUs);
    if (end.outgoing !== null) {
      end.outgoing.push(message);
      return;
    }
    end.outgoing = [message];
    this.dirty[this.dirtyCount++] = end;
  }

  close(id: ConnectionId): void {
    const end = this.endOf(id);
    if (end === null) return;
    end.closing = true;
    if (end.outgoing === null) this.dirty[this.dirtyCount++] = end;
  }

  abandon(id: ConnectionId, count?: number): void {
    const end = this.endOf(id);
    if (end === null) return;
    this.close(id);
    if (count === undefined) end.outgoing = null;
    else discardUnsent(end, count);
  }

  outputFlow(id: ConnectionId): OutputFlow {
    const end = this.endOf(id);
    return end === null ? 'flowing' : outputFlowOf(this.world.state, end);
  }

  throughput(id: ConnectionId): Throughput | undefined {
    const end = this.endOf(id);
    return end === null ? undefined : throughputOf(this.world.state, end);
  }

  limitReading(id: ConnectionId, bytesPerSecond: number): void {
    const end = this.endOf(id);
    if (end !== null) end.readBytesPerSecond = bytesPerSecond;
  }

  peerAddress(id: ConnectionId): string {
    const end = this.endOf(id);
    if (end === null) return '';
    const { isLoopback: isLocal, gateway, ends } = end.connection;
    if (gateway !== null && end === ends[1]) return gateway;
    return isLocal ? LOOPBACK : (this.world.state.machines[end.peer.machine]?.address ?? '');
  }

  localAddress(id: ConnectionId): string {
    return this.target!.ends[id]?.connection.isLoopback ? LOOPBACK : this.address;
  }

  announce(event: EventName, message: string, master?: string): void {
    const { logs } = this.world;
    if (logs !== null) logs.push({ wallUs: this.wallUs, process: this.current, event, message });
    this.world.announce(this.current, this.nowUs, event, message, master);
  }

  /** Passes plain data to a controller, as soon as this stimulus is over. */
  notify(controller: string, timer: unknown): void {
    this.world.setTimer(controller, this.nowUs, timer);
  }

  get isLogRead(): boolean {
    return this.world.logs !== null;
  }

  log(line: string): void {
    const { logs } = this.world;
    if (logs !== null) logs.push({ wallUs: this.wallUs, process: this.current, line });
  }

  stall(durationUs: number): void {
    this.nowUs += durationUs;
  }

  awaitStallEnd(): void {
    this.target!.inbox.unshift({ kind: 'stall-ended' });
    this.target!.turn++;
  }

  wakeAt(timeUs: number): void {
    this.target!.wakeAtUs = timeUs;
  }

  diskWritable(): boolean {
    return this.machineState!.diskWritable;
  }

  stream(concern: string): RandomStream {
    const { name, incarnation } = this.target!;
    return createStream(this.world.state.seed, `${name}/${incarnation}/${concern}`);
  }

  exit(status: number): void {
    this.exitStatus = status;
  }
}

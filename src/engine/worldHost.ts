/** The host that a process sees during one stimulus: clocks, connections and effects of the in-memory world. */
import type { Message } from '../../models/commands.ts';
import type { EventName } from '../../models/events.ts';
import { isNumeric, LOOPBACK } from '../../models/network/address.ts';
import type { End } from '../../models/network/connection.ts';
import type { ConnectionId, Host, KeepAlive } from '../../models/process.ts';
import { createStream, type RandomStream } from '../../models/random.ts';
import type { WorldPlan } from './program.ts';
import { knowsName, passable, type Way } from './routes.ts';
import type { Traffic } from './traffic.ts';
import { openConnection } from './transport/connecting.ts';
import { closeEnd, transmit } from './transport/sending.ts';
import type { MachineState, Process, WorldState } from './worldState.ts';

/** What a process has logged, at the wall clock of its machine: a whole line, or an event that stands for one. */
export type LogEntry = { readonly wallUs: number; readonly process: number } & (
  | { readonly line: string }
  | { readonly event: EventName; readonly message: string }
);

/** What the processes of a world need of it. */
export interface WorldAccess {
  readonly state: WorldState;
  readonly plan: WorldPlan;
  readonly traffic: Traffic | null;
  readonly logs: LogEntry[] | null;
  /** The number of the machine with this address; negative: of none. */
  machineAt(address: string): number;
  /** Where an address and a port lead from a machine. */
  wayTo(address: string, port: number, from: number): Way;
  /** How long a look-up of this name takes to fail; null: it gives the address. */
  failingLookupUs(hostName: string, address: string): number | null;
  announce(process: number, atUs: number, event: EventName, message: string): void;
}

export class WorldHost implements Host {
  nowUs = 0;
  exitStatus: number | null = null;
  private readonly world: WorldAccess;
  private current = -1;
  private target: Process | null = null;
  private site: MachineState | null = null;
  /** Connection ends with output or a close to carry out, in the order in which they were first used. */
  private readonly dirty: End[] = [];
  private dirtyCount = 0;

  constructor(world: WorldAccess) {
    this.world = world;
  }

  /** Begins a stimulus of a process. */
  enter(process: number, target: Process, machine: MachineState, nowUs: number): void {
    this.current = process;
    this.target = target;
    this.site = machine;
    this.nowUs = nowUs;
    this.exitStatus = null;
  }

  get wallUs(): number {
    return this.nowUs + this.site!.clockOffsetUs;
  }

  get name(): string {
    return this.site!.name;
  }

  get address(): string {
    return this.site!.address;
  }

  /** Ends it: what was sent leaves now, at the end of any stall (S-TIMER-11), or waits until the process writes it. */
  flush(waits: boolean): void {
    const count = this.dirtyCount;
    if (count === 0) return;
    if (waits) this.holdBack();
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

  /** What it sends on connections that stay open. */
  private holdBack(): void {
    for (let i = 0; i < this.dirtyCount; i++) {
      const end = this.dirty[i]!;
      const messages = end.outgoing;
      if (messages === null || end.closing) continue;
      end.outgoing = null;
      this.target!.unwritten.push({ end, messages });
    }
  }

  /** This process's end of a connection that it still uses, or null. */
  private endOf(id: ConnectionId): End | null {
    const end = this.target!.ends[id];
    return end?.open && !end.closing ? end : null;
  }

  resolve(hostName: string): string | null {
    const known = this.world.state.names.get(hostName);
    if (known === undefined || !this.knows(known)) return isNumeric(hostName) ? hostName : null;
    if (known === hostName) return known;
    const lookupUs = this.world.failingLookupUs(hostName, known);
    if (lookupUs === null || isNumeric(hostName)) return known;
    this.nowUs += lookupUs;
    return null;
  }

  /** Whether a name with this address resolves here. */
  private knows(address: string): boolean {
    const { routes } = this.world.plan;
    return routes === undefined || knowsName(routes, this.target!.machine, this.world.machineAt(address));
  }

  connect(address: string, port: number, keepAlive: KeepAlive | null = null): ConnectionId {
    const { state, plan } = this.world;
    const from = this.target!.machine;
    const way = this.world.wayTo(address, port, from);
    const open = plan.routes === undefined ? way : passable(plan.routes, from, way);
    return openConnection(state, this.current, open, this.nowUs, keepAlive);
  }

  send(id: ConnectionId, message: Message): void {
    const end = this.endOf(id);
    if (end === null) return;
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

  abandon(id: ConnectionId): void {
    const end = this.endOf(id);
    if (end === null) return;
    end.closing = true;
    if (end.outgoing === null) this.dirty[this.dirtyCount++] = end;
    else end.outgoing = null;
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

  announce(event: EventName, message: string): void {
    const { logs } = this.world;
    if (logs !== null) logs.push({ wallUs: this.wallUs, process: this.current, event, message });
    this.world.announce(this.current, this.nowUs, event, message);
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

  wakeAt(timeUs: number): void {
    this.target!.wakeAtUs = timeUs;
  }

  diskWritable(): boolean {
    return this.site!.diskWritable;
  }

  stream(concern: string): RandomStream {
    const { name, incarnation } = this.target!;
    return createStream(this.world.state.seed, `${name}/${incarnation}/${concern}`);
  }

  exit(status: number): void {
    this.exitStatus = status;
  }
}

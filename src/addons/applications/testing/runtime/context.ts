/** Tells which simulation, if any, the running code belongs to. The context follows promises, timers and sockets. */

import { AsyncLocalStorage } from 'node:async_hooks';
import type { Server, Socket } from 'node:net';
import type { World } from '../../../../engine/world.ts';
import type { UnusedCalls } from '../../../../library/awaitedCalls.ts';
import type { Simulation } from '../../../../simulation/run/simulation.ts';
import { processWide } from '../../../../util/processWide.ts';
import type { ExternalHost } from '../../external/externalHost.ts';
import type { ExternalSimulation } from '../../external/externalSimulation.ts';
import type { ExternalWrites } from '../../external/externalWrites.ts';
import type { ConnectionLog } from './connectionLog.ts';
import type { NodeAddresses } from './nodeAddresses.ts';
import type { VirtualLoop } from './virtualLoop.ts';

/** A port, or the path of a Unix socket. */
export type ListenAddress = number | string;

/** The servers that a test's body has started. */
export interface OwnServers {
  hasUsed(place: ListenAddress): boolean;
  createHandle(
    server: Server,
    context: SimulatedContext,
    address: string | null,
    wanted: ListenAddress,
  ): object;
  connect(socket: Socket, context: SimulatedContext, place: ListenAddress): void;
}

/** One execution of a test's body, as the patches and sockets use it. */
export interface RunningTest {
  readonly unusedCalls: UnusedCalls;
  readonly external: ExternalSimulation;
  readonly simulation: Simulation;
  readonly world: World;
  readonly loop: VirtualLoop;
  readonly addresses: NodeAddresses;
  readonly servers: OwnServers;
  readonly writes: ExternalWrites;
  /** In the order in which they were opened, closed ones included. */
  readonly connections: ConnectionLog[];
  readonly openConnections: Set<ConnectionLog>;
  /** The pending calls of `waitFor`, and the handlers of `on`. */
  readonly awaitedEvents: Set<{ readonly text: string }>;
  readonly isOver: boolean;
  /** True during `cluster.load`. */
  readonly isLoading: boolean;
  fail(error: unknown): void;
  /** Calls `cleanUp` when the run is over. */
  atEnd(cleanUp: () => void): void;
  /** Stops the clock and all callbacks until the returned function is called. */
  hold(): () => void;
  outside<Value>(work: () => Value): Promise<Awaited<Value>>;
  /** Lets the clock run during `outside` until this connection has its replies, which real work waits for. */
  answerOutside(connection: ConnectionLog): void;
  /** Call it when code that is not simulated has called a client of the body. */
  onOutsideCall(): void;
  /** Call it before a command is sent. */
  prepareFor(commandName: string): void;
  drawUint32(): number;
  countClockRead(): void;
}

export interface SimulatedContext {
  readonly run: RunningTest;
  readonly hostName: string;
  readonly host: ExternalHost;
}

/** Code with real timers and sockets that belongs to a test: its declared real work, or a call of its client. */
interface OutsideContext {
  readonly outsideOf: RunningTest;
}

const storage = processWide('context', () => new AsyncLocalStorage<SimulatedContext | OutsideContext>());

export function simulatedContext(): SimulatedContext | undefined {
  const store = storage.getStore();
  return store !== undefined && 'run' in store ? store : undefined;
}

/** The test that the running code belongs to without being simulated. */
export function outsideOf(): RunningTest | undefined {
  const store = storage.getStore();
  return store !== undefined && 'outsideOf' in store ? store.outsideOf : undefined;
}

export function isOutside(): boolean {
  return outsideOf() !== undefined;
}

export function runInContext<Result>(context: SimulatedContext, act: () => Result): Result {
  return storage.run(context, act);
}

export function runOutside<Result>(run: RunningTest, act: () => Result): Result {
  return storage.run({ outsideOf: run }, act);
}

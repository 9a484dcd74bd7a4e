/** TCP connection setup: SYNs, their retransmission, and success or failure. */

import {
  arrivalUs,
  failsAddressResolution,
  isLost,
  meet,
  pathOf,
} from '../../../models/network/conditions.ts';
import { type Connection, createConnection, type End } from '../../../models/network/connection.ts';
import { kernelTimerUs } from '../../../models/network/kernelTimer.ts';
import { CYCLE_US, cycleEndUs, startCycle } from '../../../models/network/neighbour.ts';
import { MAX_SYN_RETRANSMISSIONS, synDelayUs } from '../../../models/network/retransmission.ts';
import type { ConnectFailure, ConnectionId, KeepAlive, Transport } from '../../../models/process.ts';
import { smallInteger } from '../../../models/smallInteger.ts';
import { handshakeWith } from '../../../models/tls.ts';
import { DROPPED, NO_NEIGHBOUR, type Route } from '../routes.ts';
import type { WorldState } from '../worldState.ts';
import {
  addEnd,
  answerWithReset,
  isPathOpen,
  removeConnection,
  scheduleTransportEvent,
  type TransportListener,
} from './connectionEnds.ts';
import { transmit } from './dataTransfer.ts';
import { startKeepAlive } from './keepAlive.ts';

/** Starts a connection attempt from a process and returns the connection's id. */
export function openConnection(
  world: WorldState,
  process: number,
  dialled: Connection['dialled'],
  route: Route,
  atUs: number,
  keepAlive: KeepAlive | null,
  transport?: Transport,
): ConnectionId {
  const id = world.connections.length;
  const machine = world.processes[process]!.machine;
  const isRoutable = route.machine >= 0;
  const forwardPath = isRoutable ? pathOf(world.network, machine, route.machine) : null;
  const returnPath = isRoutable ? pathOf(world.network, route.machine, machine) : null;
  const connection = createConnection(id, machine, route, [forwardPath, returnPath]);
  connection.ends[0].keepAlive = keepAlive;
  connection.transport = transport;
  connection.dialled = dialled;
  world.connections.push(connection);
  addEnd(world, connection.ends[0], process);
  sendSyn(world, connection, atUs);
  return connection.ends[0].id;
}

function sendSyn(world: WorldState, connection: Connection, atUs: number): void {
  const [from, to] = connection.ends;
  if (to.machine === DROPPED) {
    retrySyn(world, connection, atUs);
    return;
  }
  if (to.machine < 0) {
    failConnect(world, connection, to.machine === NO_NEIGHBOUR ? atUs + CYCLE_US : atUs, 'unreachable');
    return;
  }
  const path = from.path!;
  if (!path.hasMet) meet(world.network, from.machine, to.machine, atUs);
  if (path.neighbour !== null && startCycle(path.neighbour, atUs)) {
    connection.unreachableAtUs = cycleEndUs(path.neighbour, atUs);
    failConnect(world, connection, connection.unreachableAtUs, 'unreachable');
    return;
  }
  if (!isPathOpen(world, from) || isLost(path, atUs)) {
    retrySyn(world, connection, atUs);
    return;
  }
  if (failsAddressResolution(path, atUs)) {
    failConnect(world, connection, path.resolvedAtUs, 'unreachable');
    return;
  }
  const arrivesAtUs = arrivalUs(path, Math.max(atUs, path.resolvedAtUs));
  scheduleTransportEvent(world, arrivesAtUs, 'syn-arrives', from, 0, null);
}

function retrySyn(world: WorldState, connection: Connection, atUs: number): void {
  const delayUs = synDelayUs(connection.synAttempts++);
  if (connection.synAttempts > MAX_SYN_RETRANSMISSIONS + 1) {
    failConnect(world, connection, atUs, 'timed-out');
    return;
  }
  scheduleTransportEvent(
    world,
    kernelTimerUs(atUs, delayUs),
    'syn-retry',
    connection.ends[0],
    connection.synToken,
    null,
  );
}

function failConnect(world: WorldState, connection: Connection, atUs: number, reason: ConnectFailure): void {
  scheduleTransportEvent(world, atUs, 'connect-failed', connection.ends[0], connection.synToken, reason);
}

export function onSynRetry(world: WorldState, { connection }: End, token: number): void {
  if (connection.state !== 'connecting' || token !== connection.synToken) return;
  sendSyn(world, connection, world.nowUs);
}

/**
 * Handles a SYN that reaches its machine. The kernel answers whatever the process is doing. If address
 * resolution (ARP) for the answer fails, the kernel drops the request and answers only the next SYN
 * (R-NET-3).
 */
export function onSynArrives(world: WorldState, { connection }: End, listener: TransportListener): void {
  if (connection.state !== 'connecting') return;
  const target = connection.ends[1];
  const returnPath = target.path!;
  if (
    !isPathOpen(world, target) ||
    isLost(returnPath, world.nowUs) ||
    failsAddressResolution(returnPath, world.nowUs)
  ) {
    retrySyn(world, connection, world.nowUs);
    return;
  }
  const answeredAtUs = arrivalUs(returnPath, Math.max(world.nowUs, returnPath.resolvedAtUs));
  const process = listener.listenerOn(target.machine, connection.port);
  if (process < 0) {
    failConnect(world, connection, answeredAtUs, 'refused');
    return;
  }
  const { port, transport } = connection;
  const handshake =
    transport === undefined ? 'accepted' : handshakeWith(world.processes[process]!, port, transport);
  if (handshake === 'unanswered') return;
  // A closed end answers the first data with a reset.
  if (handshake === 'reset') target.open = false;
  else addEnd(world, target, process);
  target.lastArrivalUs = smallInteger(answeredAtUs);
  scheduleTransportEvent(world, target.lastArrivalUs, 'connected', connection.ends[0], 0, null);
  if (handshake === 'accepted') listener.onAccepted(process, target.id);
}

export function onConnected(world: WorldState, origin: End, listener: TransportListener): void {
  const { connection } = origin;
  if (connection.state !== 'connecting') return;
  connection.state = 'open';
  const held = origin.held!;
  origin.held = null;
  if (origin.vanished) {
    answerWithReset(world, origin);
    return;
  }
  for (const segment of held) transmit(world, origin, segment, world.nowUs);
  startKeepAlive(world, origin);
  if (origin.open) listener.onConnected(origin.process, origin.id);
}

export function onConnectFailed(
  world: WorldState,
  origin: End,
  token: number,
  reason: ConnectFailure,
  listener: TransportListener,
): void {
  const { connection } = origin;
  if (connection.state !== 'connecting' || token !== connection.synToken) return;
  removeConnection(world, connection);
  if (origin.open) listener.onFailed(origin.process, origin.id, reason);
}

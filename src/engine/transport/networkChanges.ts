/** Updates existing connections when a network path is partitioned or restored. */

import { usedSlots } from '../../../models/connectionSlots.ts';
import { pathOf } from '../../../models/network/conditions.ts';
import type { Connection, End } from '../../../models/network/connection.ts';
import { DELAYED_ACK_MAX_US } from '../../../models/network/retransmission.ts';
import type { WorldState } from '../worldState.ts';
import { scheduleTransportEvent } from './connectionEnds.ts';
import { awaitAcknowledgement } from './retransmission.ts';

/**
 * Drops the pending ACKs when the path from `from` to `to` is blocked. An ACK travels with the next segment
 * or is delayed by up to 40 ms. Segments that arrived in that window are therefore retransmitted, and
 * everything that their sender sends later, including a FIN, queues behind them.
 */
export function loseAcknowledgements(world: WorldState, from: number, to: number): void {
  // Most pairs in a large partition have never had a connection.
  if (!pathOf(world.network, from, to).hasMet) return;
  for (const connection of usedSlots(world.connections)) {
    if (connection.state !== 'open') continue;
    for (const sender of connection.ends) {
      if (sender.machine !== to || sender.peer.machine !== from || from === to) continue;
      if (sender.retransmission === null && isUnacknowledged(world, sender))
        awaitAcknowledgement(world, sender);
    }
  }
}

/**
 * True if the last segment of this end arrived and the peer still delays its ACK. The peer's kernel does not
 * delay ACKs before its process has sent anything, or if that process is slow to answer.
 */
function isUnacknowledged(world: WorldState, { lastArrivalUs, peer }: End): boolean {
  if (peer.lastArrivalUs === 0 || peer.answeredAfterUs > DELAYED_ACK_MAX_US) return false;
  const answeredAtUs = peer.lastArrivalUs - peer.path!.latencyUs;
  return world.nowUs - lastArrivalUs < DELAYED_ACK_MAX_US && answeredAtUs < lastArrivalUs;
}

/**
 * After an isolated machine rejoins, lets the segments and SYNs that waited for address resolution continue
 * at the next ARP probe.
 */
export function resumeProbing(world: WorldState): void {
  for (const connection of usedSlots(world.connections)) {
    if (connection.ends[1].machine < 0) continue;
    for (const end of connection.ends) resumeDirection(world, end);
    resumeConnecting(world, connection);
  }
}

function resumeDirection(world: WorldState, end: End): void {
  const retransmission = end.retransmission;
  if (retransmission === null || retransmission.probesUntilUs <= world.nowUs) return;
  const path = end.path!;
  if (path.neighbour !== null) return;
  retransmission.probesUntilUs = 0;
  retransmission.token++;
  const atUs = Math.max(world.nowUs, path.resolvedAtUs);
  scheduleTransportEvent(world, atUs, 'retransmit', end, retransmission.token, null);
}

function resumeConnecting(world: WorldState, connection: Connection): void {
  if (connection.state !== 'connecting') return;
  const path = connection.ends[0].path!;
  if (path.neighbour !== null || path.resolvedAtUs >= connection.unreachableAtUs) return;
  connection.synToken++;
  connection.unreachableAtUs = -1;
  // If the machine was isolated again meanwhile, probing may have stopped and `resolvedAtUs` may lie in the
  // past.
  const atUs = Math.max(world.nowUs, path.resolvedAtUs);
  scheduleTransportEvent(world, atUs, 'syn-retry', connection.ends[0], connection.synToken, null);
}

/**
 * Drops all further packets of the connections at a machine's former address. Each connection gets its own
 * paths, which stay cut, because the shared paths between the machines now serve the new address.
 */
export function silenceConnections(world: WorldState, machine: number, includesOpen = false): void {
  for (const connection of usedSlots(world.connections)) {
    if (connection.ends[1].machine < 0) continue;
    const isLeftBehind = ({ machine: at, peer, open, process }: End) =>
      at === machine && peer.machine !== machine && (includesOpen || !open || process < 0);
    if (!connection.ends.some(isLeftBehind)) continue;
    for (const end of connection.ends) end.path = { ...end.path!, cuts: 1, clear: false, neighbour: null };
  }
}

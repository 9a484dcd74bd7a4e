/** What becomes of the connections that there are when a way between machines is cut, or is there again. */
import type { Connection, End } from '../../../models/network/connection.ts';
import { DELAYED_ACK_MAX_US } from '../../../models/network/retransmission.ts';
import type { WorldState } from '../worldState.ts';
import { schedule } from './ends.ts';
import { awaitAcknowledgement } from './retransmitting.ts';

/**
 * From now on nothing gets from one machine to the other. An acknowledgement travels with the next segment or waits for 40 ms, so what
 * has arrived since is sent again and again, and whatever its sender says later waits behind it: the end of the connection, too.
 */
export function loseAcknowledgements(world: WorldState, from: number, to: number): void {
  for (const connection of world.connections) {
    if (connection?.state !== 'open') continue;
    for (const sender of connection.ends) {
      if (sender.machine !== to || sender.peer.machine !== from || from === to) continue;
      if (sender.retransmission === null && isUnacknowledged(world, sender))
        awaitAcknowledgement(world, sender);
    }
  }
}

/** Who has accepted a connection has heard at once that it stands; a kernel whose program is slow to answer does not wait for it. */
function isUnacknowledged(world: WorldState, { lastArrivalUs, peer }: End): boolean {
  if (peer.lastArrivalUs === 0 || peer.answeredAfterUs > DELAYED_ACK_MAX_US) return false;
  const answeredAtUs = peer.lastArrivalUs - peer.path!.latencyUs;
  return world.nowUs - lastArrivalUs < DELAYED_ACK_MAX_US && answeredAtUs < lastArrivalUs;
}

/** After a rejoin: what waited for address resolution goes on at the next probe. */
export function resumeProbing(world: WorldState): void {
  for (const connection of world.connections) {
    if (connection === null || connection.ends[1].machine < 0) continue;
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
  schedule(world, atUs, 'retransmit', end, retransmission.token, null);
}

function resumeConnecting(world: WorldState, connection: Connection): void {
  if (connection.state !== 'connecting') return;
  const path = connection.ends[0].path!;
  if (path.neighbour !== null || path.resolvedAtUs >= connection.unreachableAtUs) return;
  connection.synToken++;
  connection.unreachableAtUs = -1;
  // Isolated anew meanwhile, nobody may be probing any more.
  const atUs = Math.max(world.nowUs, path.resolvedAtUs);
  schedule(world, atUs, 'syn-retry', connection.ends[0], connection.synToken, null);
}

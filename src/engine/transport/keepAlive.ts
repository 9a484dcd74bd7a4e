/** TCP's keep-alive: how a process hears that the machine at the other end has gone. */
import type { End } from '../../../models/network/connection.ts';
import { kernelTimerUs } from '../../../models/network/kernelTimer.ts';
import { startCycle } from '../../../models/network/neighbour.ts';
import type { WorldState } from '../worldState.ts';
import { answerWithReset, giveUp, passes, schedule, type TransportListener } from './ends.ts';

/** Nothing is probed while data waits for its acknowledgement: retransmission finds out then. */
export function onKeepAlive(world: WorldState, end: End, listener: TransportListener): void {
  if (!end.open) return;
  const { peer } = end;
  const { idleUs, intervalUs, probes } = end.keepAlive!;
  const heardUs = Math.max(end.lastArrivalUs, peer.lastArrivalUs);
  let waitUs = idleUs;
  if (end.retransmission !== null) end.probes = 0;
  else if (world.nowUs - heardUs < idleUs) {
    end.probes = 0;
    waitUs = heardUs + idleUs - world.nowUs;
  } else if (isPeerThere(world, end)) {
    end.probes = 0;
    if (peer.vanished) answerWithReset(world, peer);
  } else if (end.probes >= probes) {
    giveUp(world, end, listener);
    return;
  } else {
    end.probes++;
    waitUs = intervalUs;
    // A probe is a packet, too: it asks for the way.
    const { neighbour } = end.path!;
    if (neighbour !== null) startCycle(neighbour, world.nowUs);
  }
  schedule(world, kernelTimerUs(world.nowUs, waitUs), 'keep-alive', end, 0, null);
}

/** Its kernel answers, whatever its process is doing. */
function isPeerThere(world: WorldState, end: End): boolean {
  return world.network.off[end.peer.machine] !== true && passes(world, end) && passes(world, end.peer);
}

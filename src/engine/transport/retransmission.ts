/** TCP retransmission of unacknowledged segments, and the queue of segments behind them (R-NET-2). */
import { arrivalUs, failsAddressResolution, isLost, type Path } from '../../../models/network/conditions.ts';
import type { End, Retransmission, Segment } from '../../../models/network/connection.ts';
import { kernelTimerUs } from '../../../models/network/kernelTimer.ts';
import { CYCLE_US, cycleEndUs, startCycle } from '../../../models/network/neighbour.ts';
import {
  firstTimeoutUs,
  MAX_RETRANSMISSIONS,
  QUICK_ACK_AFTER_US,
  retransmissionDelayUs,
} from '../../../models/network/retransmission.ts';
import { smallInteger } from '../../../models/smallInteger.ts';
import type { WorldState } from '../worldState.ts';
import {
  isPathOpen,
  scheduleDelivery,
  scheduleTransportEvent,
  type TransportListener,
  timeOutConnection,
} from './connectionEnds.ts';

/** The slow path of `transmit`, used when a segment may be lost or a retransmission is already pending. */
export function transmitUnreliable(
  world: WorldState,
  end: End,
  segment: Segment,
  atUs: number,
  path: Path,
): void {
  const waiting = end.retransmission;
  const { peer } = end;
  const sent =
    onlyAckMissing(waiting) &&
    isPathOpen(world, end) &&
    !isLost(path, atUs) &&
    !failsAddressResolution(path, atUs);
  if (sent) {
    scheduleDelivery(world, end, peer, segment, arrivalUs(path, Math.max(atUs, path.resolvedAtUs)));
    if (waiting !== null || isPathOpen(world, peer)) return;
  }
  if (waiting !== null) {
    // Until the first retransmission timeout, the kernel still tries to send new segments, which triggers
    // address resolution (ARP).
    if (waiting.attempts === 0 && path.neighbour !== null) startCycle(path.neighbour, atUs);
    waiting.segments.push(segment);
    return;
  }
  beginRetransmission(end, sent ? [] : [segment], ackDelayUs(end, atUs));
  scheduleRetransmission(world, end, atUs, path);
}

/**
 * Starts waiting for an ACK of these segments or, if the list is empty, of a segment that has already
 * arrived.
 */
function beginRetransmission(end: End, segments: Segment[], ackAfterUs: number): void {
  end.retransmission = {
    segments,
    attempts: 0,
    firstTimeoutUs: firstTimeoutUs(end.path!.latencyUs + end.peer.path!.latencyUs, ackAfterUs),
    token: 0,
    isProbed: false,
    firstArrived: segments.length === 0,
    probesUntilUs: 0,
  };
}

/**
 * Estimates how long the peer delayed the ACK of this end's last segment. Zero if segments are rare (TCP
 * quick ACK). Otherwise the ACK left with the peer's next data or, if the peer sends none, as in a
 * replication stream, on the arrival of the following segment.
 */
function ackDelayUs({ lastArrivalUs, peer }: End, atUs: number): number {
  const sinceLastUs = Math.max(0, atUs - lastArrivalUs);
  if (sinceLastUs > QUICK_ACK_AFTER_US) return 0;
  const answeredUs = peer.lastArrivalUs - peer.path!.latencyUs;
  if (answeredUs >= lastArrivalUs) return answeredUs - lastArrivalUs;
  return sinceLastUs;
}

/** True if everything sent so far has arrived, so that a new segment cannot overtake an earlier one. */
function onlyAckMissing(waiting: Retransmission | null): boolean {
  if (waiting === null) return true;
  return waiting.firstArrived && waiting.attempts === 0 && waiting.segments.length === 0;
}

/** Starts the retransmission timer for a sender whose last segment arrived but whose ACK is lost. */
export function awaitAcknowledgement(world: WorldState, sender: End): void {
  beginRetransmission(sender, [], 0);
  // Nothing is sent yet, so address resolution (ARP) for an isolated machine does not start.
  startTimer(world, sender, Math.max(world.nowUs, sender.lastArrivalUs));
}

/**
 * Schedules the next retransmission with exponential backoff (R-NET-2). Towards an isolated machine, the
 * segment first waits for a cycle of ARP probes, and each failed cycle undoes one doubling of the timeout, so
 * the timeout stops growing. If it is shorter than a cycle, the cycles run back to back.
 */
function scheduleRetransmission(world: WorldState, end: End, atUs: number, path: Path): void {
  const retransmission = end.retransmission!;
  const { neighbour } = path;
  if (neighbour !== null && startCycle(neighbour, atUs)) {
    const attempts = Math.max(0, retransmission.attempts - 1);
    if (retransmissionDelayUs(retransmission.firstTimeoutUs, attempts) <= CYCLE_US) {
      neighbour.sustained = true;
      retransmission.probesUntilUs = Number.MAX_SAFE_INTEGER;
      return;
    }
    retransmission.attempts = attempts;
    retransmission.probesUntilUs = cycleEndUs(neighbour, atUs);
  }
  startTimer(world, end, atUs);
}

function startTimer(world: WorldState, end: End, atUs: number): void {
  const retransmission = end.retransmission!;
  retransmission.token++;
  const delayUs = retransmissionDelayUs(retransmission.firstTimeoutUs, retransmission.attempts);
  scheduleTransportEvent(world, kernelTimerUs(atUs, delayUs), 'retransmit', end, retransmission.token, null);
}

export function onRetransmit(world: WorldState, end: End, token: number, listener: TransportListener): void {
  const retransmission = end.retransmission;
  if (retransmission === null || retransmission.token !== token) return;
  const path = end.path!;
  if (isPathOpen(world, end) && !isLost(path, world.nowUs)) {
    if (isPathOpen(world, end.peer)) {
      releaseSegments(world, end, path);
      return;
    }
    deliverOldest(world, end, path);
  }
  if (isTailLossProbe(retransmission)) retransmission.isProbed = true;
  else retransmission.attempts++;
  if (retransmission.attempts > MAX_RETRANSMISSIONS) {
    timeOutConnection(world, end, listener);
    return;
  }
  scheduleRetransmission(world, end, world.nowUs, path);
}

/** True for a tail loss probe: a lone segment is resent once before the timeout starts to double. */
function isTailLossProbe({ isProbed, attempts, segments, firstArrived }: Retransmission): boolean {
  return !isProbed && attempts === 0 && segments.length + (firstArrived ? 1 : 0) === 1;
}

function deliverOldest(world: WorldState, end: End, path: Path): void {
  const retransmission = end.retransmission!;
  if (retransmission.firstArrived) return;
  retransmission.firstArrived = true;
  const oldest = retransmission.segments.shift();
  if (oldest === undefined) return;
  scheduleDelivery(world, end, end.peer, oldest, arrivalUs(path, world.nowUs));
}

/**
 * Delivers the oldest segment, and after its ACK all the others in one event, since a long partition queues
 * thousands.
 */
function releaseSegments(world: WorldState, end: End, path: Path): void {
  const [oldest, ...others] = end.retransmission!.segments;
  end.retransmission = null;
  if (oldest === undefined) return;
  const { peer } = end;
  const firstUs = Math.max(world.nowUs, path.resolvedAtUs) + path.latencyUs;
  scheduleDelivery(world, end, peer, oldest, firstUs);
  if (others.length === 0) return;
  end.lastArrivalUs = smallInteger(
    Math.max(end.lastArrivalUs, firstUs + path.latencyUs + peer.path!.latencyUs),
  );
  scheduleTransportEvent(world, end.lastArrivalUs, 'deliver-waiting', peer, 0, others);
}

/** What is sent again until it is acknowledged, and everything that waits behind it (R-NET-2). */
import { arrivalUs, isLost, type Path, waitsInVain } from '../../../models/network/conditions.ts';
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
import { arrive, giveUp, passes, schedule, type TransportListener } from './ends.ts';

/** The same as a plain `transmit`, where a segment may be lost or something waits already. */
export function transmitDisturbed(
  world: WorldState,
  end: End,
  segment: Segment,
  atUs: number,
  path: Path,
): void {
  const waiting = end.retransmission;
  const { peer } = end;
  const sent =
    onlyAckMissing(waiting) && passes(world, end) && !isLost(path, atUs) && !waitsInVain(path, atUs);
  if (sent) {
    arrive(world, end, peer, segment, arrivalUs(path, Math.max(atUs, path.resolvedAtUs)));
    if (waiting !== null || passes(world, peer)) return;
  }
  if (waiting !== null) {
    // Before the first time-out it leaves all the same, and asks for the way.
    if (waiting.attempts === 0 && path.neighbour !== null) startCycle(path.neighbour, atUs);
    waiting.segments.push(segment);
    return;
  }
  beginWaiting(end, sent ? [] : [segment], acknowledgedAfterUs(end, atUs));
  scheduleRetransmission(world, end, atUs, path);
}

/** An end waits for an acknowledgement: of these segments, or, when there are none, of one that has arrived. */
function beginWaiting(end: End, segments: Segment[], ackAfterUs: number): void {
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
 * How long the last segment of this end would have waited for its acknowledgement: until the other one spoke, or not at all when segments are
 * rare. Where the other one has nothing to say, as in a replication stream, acknowledgements travel with the next segment but one.
 */
function acknowledgedAfterUs({ lastArrivalUs, peer }: End, atUs: number): number {
  const sinceLastUs = Math.max(0, atUs - lastArrivalUs);
  if (sinceLastUs > QUICK_ACK_AFTER_US) return 0;
  const answeredUs = peer.lastArrivalUs - peer.path!.latencyUs;
  if (answeredUs >= lastArrivalUs) return answeredUs - lastArrivalUs;
  return sinceLastUs;
}

/** Everything sent so far has arrived, so what is sent now does not overtake anything. */
function onlyAckMissing(waiting: Retransmission | null): boolean {
  if (waiting === null) return true;
  return waiting.firstArrived && waiting.attempts === 0 && waiting.segments.length === 0;
}

/** Its last segment has arrived, and no acknowledgement will come back. */
export function awaitAcknowledgement(world: WorldState, sender: End): void {
  beginWaiting(sender, [], 0);
  // Nothing leaves yet, so nobody asks for the way to an isolated machine.
  startTimer(world, sender, Math.max(world.nowUs, sender.lastArrivalUs));
}

/**
 * R-NET-2: a time-out, doubling. Towards an isolated machine the segment waits for address resolution, and each cycle of that which
 * fails takes one doubling back: a time-out shorter than a cycle makes one follow the other, a longer one stays as it is.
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
  schedule(world, kernelTimerUs(atUs, delayUs), 'retransmit', end, retransmission.token, null);
}

export function onRetransmit(world: WorldState, end: End, token: number, listener: TransportListener): void {
  const retransmission = end.retransmission;
  if (retransmission === null || retransmission.token !== token) return;
  const path = end.path!;
  if (passes(world, end) && !isLost(path, world.nowUs)) {
    if (passes(world, end.peer)) {
      releaseSegments(world, end, path);
      return;
    }
    deliverOldest(world, end, path);
  }
  if (isProbe(retransmission)) retransmission.isProbed = true;
  else retransmission.attempts++;
  if (retransmission.attempts > MAX_RETRANSMISSIONS) {
    giveUp(world, end, listener);
    return;
  }
  scheduleRetransmission(world, end, world.nowUs, path);
}

/** A segment that is alone is sent once more before time-outs begin to double (tail loss probe). */
function isProbe({ isProbed, attempts, segments, firstArrived }: Retransmission): boolean {
  return !isProbed && attempts === 0 && segments.length + (firstArrived ? 1 : 0) === 1;
}

function deliverOldest(world: WorldState, end: End, path: Path): void {
  const retransmission = end.retransmission!;
  if (retransmission.firstArrived) return;
  retransmission.firstArrived = true;
  const oldest = retransmission.segments.shift();
  if (oldest === undefined) return;
  arrive(world, end, end.peer, oldest, arrivalUs(path, world.nowUs));
}

/** The oldest segment gets through, the others follow its acknowledgement, together: after a long cut they are many thousands. */
function releaseSegments(world: WorldState, end: End, path: Path): void {
  const [oldest, ...others] = end.retransmission!.segments;
  end.retransmission = null;
  if (oldest === undefined) return;
  const { peer } = end;
  const firstUs = Math.max(world.nowUs, path.resolvedAtUs) + path.latencyUs;
  arrive(world, end, peer, oldest, firstUs);
  if (others.length === 0) return;
  end.lastArrivalUs = smallInteger(
    Math.max(end.lastArrivalUs, firstUs + path.latencyUs + peer.path!.latencyUs),
  );
  schedule(world, end.lastArrivalUs, 'deliver-waiting', peer, 0, others);
}

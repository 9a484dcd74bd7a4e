/** Data that waits at the sender, because the receiver does not take it. */

import type { End, Segment } from '../../../models/network/connection.ts';
import { tcpBytesPerSecond } from '../../../models/network/throughput.ts';
import type { OutputFlow, Throughput } from '../../../models/process.ts';
import type { WorldState } from '../worldState.ts';
import { isPathOpen } from './connectionEnds.ts';
import { transmit } from './dataTransfer.ts';

/**
 * Stops or resumes reading on an end. While it does not read, all that its peer sends is held, the FIN
 * included.
 */
export function setReading(world: WorldState, { peer }: End, isReading: boolean): void {
  const { held } = peer;
  peer.held = isReading ? null : (held ?? []);
  if (isReading) for (const segment of held ?? []) transmit(world, peer, segment, world.nowUs);
}

export function outputFlowOf(
  world: WorldState,
  { held, retransmission, outgoing, path, peer }: End,
): OutputFlow {
  const receiver = world.processes[peer.process];
  const isStopped = receiver?.status === 'stopped';
  if (held === null && retransmission === null && path!.clear && !isStopped) return 'flowing';
  const isWaiting =
    outgoing !== null ||
    (held?.length ?? 0) + (retransmission?.segments.length ?? 0) > 0 ||
    (isStopped && receiver.inbox.some((each) => each.kind === 'messages' && each.connection === peer.id));
  return isWaiting ? 'waiting' : 'blocked';
}

/**
 * A receiver that is busy for longer blocks the sender. After a shorter wait, such as an fsync, it catches up
 * in time.
 */
const LONG_BUSY_US = 50_000;

export function throughputOf(world: WorldState, end: End): Throughput {
  const { peer } = end;
  const receiver = world.processes[peer.process];
  const isCut = end.retransmission !== null || !isPathOpen(world, end) || !isPathOpen(world, peer);
  const isStuck = receiver?.status === 'stopped' || (receiver?.busyUntilUs ?? 0) > world.nowUs + LONG_BUSY_US;
  return {
    isBlocked: end.held !== null || isCut || isStuck,
    linkBytesPerSecond: tcpBytesPerSecond(end.path!),
    readBytesPerSecond: peer.readBytesPerSecond ?? Number.POSITIVE_INFINITY,
  };
}

/** Removes the last `count` messages from `segments`, and returns how many it lacked. */
function discardFrom(segments: Segment[], count: number): number {
  let missing = count;
  while (missing > 0 && segments.length > 0) {
    const last = segments.pop() as readonly unknown[];
    if (last.length > missing) segments.push(last.slice(0, -missing));
    missing -= last.length;
  }
  return missing;
}

/** Drops the last `count` messages of an open end, as far as they still wait there. */
export function discardUnsent(end: End, count: number): void {
  const outgoing: Segment[] = end.outgoing === null ? [] : [end.outgoing];
  [outgoing, end.held ?? [], end.retransmission?.segments ?? []].reduce(
    (missing, segments) => discardFrom(segments, missing),
    count,
  );
  end.outgoing = (outgoing[0] as unknown[] | undefined) ?? null;
}

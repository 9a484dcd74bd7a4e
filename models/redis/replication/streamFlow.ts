/**
 * Back-pressure: the part of the stream that a replica's connection cannot take waits on the master
 * (R-FLOW-1, R-FLOW-2).
 */

import type { StreamItem } from '../../commands.ts';
import { SOCKET_BUFFER_BYTES } from '../../network/throughput.ts';
import type { Host, Throughput } from '../../process.ts';
import { bulkItem } from '../bytes.ts';
import { SECOND_US } from '../clock.ts';
import type { StreamFlow } from '../flowState.ts';
import type { RedisState, Replica } from '../state.ts';

/** Bulk writes come at this interval, and a full connection is tried again after it. */
export const FLOW_STEP_US = 100_000;
/**
 * The token bucket holds the credit of this much time. It exceeds a step, so that bulk writes wait only if
 * they are faster than the link.
 */
const CREDIT_US = 1.25 * FLOW_STEP_US;
/** This many bytes pass any link at once, like TCP's initial window. */
export const BURST_BYTES = 16_384;

/** The send buffer grows with the congestion window, so it stays small on a slow link. Measured at 1 MB/s. */
const SLOW_LINK_SOCKET_BYTES = 700_000;

export function flowOf(replica: Replica): StreamFlow {
  replica.flow ??= { creditBytes: 0, creditedUs: 0, uncheckedBytes: 0, socketBytes: 0, competingBytes: 0 };
  return replica.flow;
}

export function throughputTo({ machine }: RedisState, host: Host, replica: Replica): Throughput {
  const {
    isBlocked = false,
    linkBytesPerSecond = Infinity,
    readBytesPerSecond = Infinity,
  } = host.throughput?.(replica.connection) ?? {};
  return {
    isBlocked,
    readBytesPerSecond,
    linkBytesPerSecond: Math.min(linkBytesPerSecond, machine.linkBytesPerSecond),
  };
}

function isStreaming({ phase, heldUntilAck }: Replica): boolean {
  return phase === 'online' && !heldUntilAck;
}

/** During a full resync, only a replica with a second connection takes any of the stream (R-FULL-4, R-DUAL-2, R-DUAL-3). */
function roomOf(replica: Replica): number {
  return isStreaming(replica) ? Number.POSITIVE_INFINITY : replica.roomBytes;
}

/**
 * The size of a replica's output buffer (`omem`), without the first part of the unsent stream, which the
 * kernel holds.
 */
export function outputBufferBytes(replica: Replica): number {
  if (replica.bufferBytes === 0) return 0;
  const kernelBytes = Math.min(
    roomOf(replica),
    SLOW_LINK_SOCKET_BYTES,
    SOCKET_BUFFER_BYTES - (replica.flow?.socketBytes ?? 0),
  );
  return Math.max(0, replica.bufferBytes - kernelBytes);
}

/** When to call {@link flushStream} again. */
export function flushDueUs(replica: Replica): number {
  const isWaiting = replica.bufferBytes > 0 && roomOf(replica) > 0;
  return isWaiting ? flowOf(replica).creditedUs + FLOW_STEP_US : Number.POSITIVE_INFINITY;
}

export function sendStream(
  state: RedisState,
  host: Host,
  replica: Replica,
  items: readonly StreamItem[],
  bytes: number,
): void {
  const flow = flowOf(replica);
  if (replica.bufferBytes === 0 && flow.uncheckedBytes + bytes <= BURST_BYTES && isStreaming(replica)) {
    flow.uncheckedBytes += bytes;
    host.send(replica.connection, { kind: 'stream', items });
    return;
  }
  for (const item of items) replica.buffer.push(item);
  replica.bufferBytes += bytes;
  flushStream(state, host, replica);
}

/** Sends as much of the buffer as the connection takes. */
export function flushStream(state: RedisState, host: Host, replica: Replica): void {
  if (replica.bufferBytes === 0 || roomOf(replica) === 0) return;
  const flow = flowOf(replica);
  const link = throughputTo(state, host, replica);
  const isBlocked = link.isBlocked || (isStreaming(replica) && link.readBytesPerSecond !== Infinity);
  addCredit(replica, streamShareOf(state, replica, link), host.nowUs);
  flow.socketBytes = Math.min(SOCKET_BUFFER_BYTES, flow.socketBytes + flow.uncheckedBytes);
  flow.uncheckedBytes = 0;
  if (!isBlocked) {
    flow.creditBytes -= flow.socketBytes;
    flow.socketBytes = 0;
  }
  const allowedBytes = isBlocked ? SOCKET_BUFFER_BYTES - flow.socketBytes : Math.floor(flow.creditBytes);
  const sentBytes = sendUpTo(host, replica, Math.min(allowedBytes, roomOf(replica)));
  if (isBlocked) flow.socketBytes += sentBytes;
  else flow.creditBytes -= sentBytes;
  if (!isStreaming(replica)) {
    replica.roomBytes -= sentBytes;
    flow.competingBytes += sentBytes;
  }
  if (replica.bufferBytes > 0) state.rescheduleNeeded = true;
  else replica.overSoftSec = 0;
}

/**
 * Sends the buffered stream after a disk-based RDB. It starts with only the burst credit, since the RDB has
 * used up the link.
 */
export function flushBehindRdb(state: RedisState, host: Host, replica: Replica): void {
  Object.assign(flowOf(replica), { creditBytes: BURST_BYTES, creditedUs: host.nowUs });
  flushStream(state, host, replica);
}

/** The bandwidth of one of two connections on a link: half of it, or more if the other uses less. */
export function fairShare(linkBytesPerSecond: number, otherBytesPerSecond: number): number {
  return Math.max(linkBytesPerSecond / 2, linkBytesPerSecond - otherBytesPerSecond);
}

function streamShareOf({ child }: RedisState, { phase }: Replica, link: Throughput): number {
  return fairShare(
    link.linkBytesPerSecond,
    phase === 'wait-end' ? (child?.transfer?.bytesPerSecond ?? 0) : 0,
  );
}

function addCredit(replica: Replica, bytesPerSecond: number, nowUs: number): void {
  const flow = flowOf(replica);
  const next = replica.buffer[0]!;
  const indivisibleBytes = next.command.kind === 'BULK' ? 0 : (next.transactionBytes ?? next.bytes);
  const maxBytes = BURST_BYTES + Math.max(indivisibleBytes, (bytesPerSecond * CREDIT_US) / SECOND_US);
  flow.creditBytes = Math.min(
    maxBytes,
    flow.creditBytes + (bytesPerSecond * (nowUs - flow.creditedUs)) / SECOND_US,
  );
  flow.creditedUs = nowUs;
}

/** Returns the bytes sent. */
function sendUpTo(host: Host, replica: Replica, maxBytes: number): number {
  const { buffer } = replica;
  let [count, bytes] = [0, 0];
  while (count < buffer.length) {
    const unitBytes = buffer[count]!.transactionBytes ?? buffer[count]!.bytes;
    if (bytes + unitBytes > maxBytes) break;
    bytes += buffer[count++]!.bytes;
  }
  const items = buffer.splice(0, count);
  if (buffer[0]?.command.kind === 'BULK' && bytes < maxBytes) {
    items.push(bulkItem(maxBytes - bytes));
    buffer[0] = bulkItem(buffer[0].bytes - (maxBytes - bytes));
    bytes = maxBytes;
  }
  if (items.length > 0) host.send(replica.connection, { kind: 'stream', items });
  replica.bufferBytes -= bytes;
  return bytes;
}

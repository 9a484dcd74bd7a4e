/** The progress of an RDB on its way to replicas, which all get it at the pace of the slowest (R-FULL-12). */

import { SOCKET_BUFFER_BYTES } from '../../network/throughput.ts';
import type { Host } from '../../process.ts';
import { durationUs, SECOND_US } from '../clock.ts';
import type { RdbTransfer } from '../flowState.ts';
import type { RedisState, Replica } from '../state.ts';
import { BURST_BYTES, FLOW_STEP_US, fairShare, flowOf, throughputTo } from './streamFlow.ts';

const STEP_US = 2 * FLOW_STEP_US;

export function createTransfer(
  leftBytes: number,
  sourceBytesPerSecond: number,
  startUs: number,
): RdbTransfer {
  return {
    leftBytes,
    sourceBytesPerSecond,
    steppedUs: startUs,
    bytesPerSecond: 0,
    socketBytes: 0,
    progressUs: startUs,
  };
}

export function transferTo({ child }: RedisState, replica: Replica): RdbTransfer | undefined {
  return replica.phase === 'wait-end' ? child?.transfer : replica.transfer;
}

export function isStalled(transfer: RdbTransfer | undefined): boolean {
  return transfer !== undefined && transfer.progressUs < transfer.steppedUs;
}

/** Begins a step, and returns when it ends. */
export function beginStep(
  state: RedisState,
  host: Host,
  transfer: RdbTransfer,
  receivers: readonly Replica[],
): number {
  transfer.bytesPerSecond = transfer.sourceBytesPerSecond;
  for (const replica of transfer.leftBytes > BURST_BYTES ? receivers : []) {
    const flow = flowOf(replica);
    const share = fairShare(
      throughputTo(state, host, replica).linkBytesPerSecond,
      (flow.competingBytes * SECOND_US) / STEP_US,
    );
    transfer.bytesPerSecond = Math.min(transfer.bytesPerSecond, share);
    flow.competingBytes = 0;
  }
  const leftUs =
    transfer.socketBytes < SOCKET_BUFFER_BYTES
      ? durationUs(transfer.leftBytes, transfer.bytesPerSecond)
      : STEP_US;
  return transfer.steppedUs + Math.min(STEP_US, leftUs);
}

/** Ends a step. True if the last byte has left. */
export function endStep(
  state: RedisState,
  host: Host,
  transfer: RdbTransfer,
  receivers: readonly Replica[],
): boolean {
  // A master that was paused has sent nothing meanwhile.
  const seconds = Math.min(host.nowUs - transfer.steppedUs, 2 * STEP_US) / SECOND_US;
  let readBytes = Number.POSITIVE_INFINITY;
  for (const replica of receivers) {
    const { isBlocked, readBytesPerSecond } = throughputTo(state, host, replica);
    readBytes = Math.min(readBytes, isBlocked ? 0 : Math.ceil(readBytesPerSecond * seconds));
  }
  const bytes = Math.min(
    transfer.leftBytes,
    Math.ceil(transfer.bytesPerSecond * seconds),
    readBytes + SOCKET_BUFFER_BYTES - transfer.socketBytes,
  );
  transfer.leftBytes -= bytes;
  transfer.socketBytes = Math.max(0, transfer.socketBytes + bytes - readBytes);
  transfer.steppedUs = host.nowUs;
  if (bytes > 0) transfer.progressUs = host.nowUs;
  return transfer.leftBytes === 0;
}

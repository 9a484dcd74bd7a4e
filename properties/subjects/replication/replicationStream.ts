/** Properties of the replication stream: the choice of a resync, output buffers, and what reaches a replica. */

import type { Message, StreamItem } from '../../../models/commands.ts';
import { entryOf } from '../../../models/connectionTable.ts';
import type { End } from '../../../models/network/connection.ts';
import { SOCKET_BUFFER_BYTES } from '../../../models/network/throughput.ts';
import type { Replica } from '../../../models/redis/state.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { onMessage } from '../../records/messages.ts';
import { sameClock } from '../../records/preconditions.ts';
import type { ServerRecord } from '../../records/serverRecord.ts';
import { onEachServer, stateOf } from './onEachServer.ts';

/** The backlog and a connection may exceed their sizes by this much: two blocks of 16 kB. */
const SLACK_BYTES = 32_768;

const bytesOf = (items: readonly StreamItem[]): number => items.reduce((sum, { bytes }) => sum + bytes, 0);
function checkResyncKind(scope: PropertyScope, server: ServerRecord): void {
  /** By connection, because a server that is loading or paused reads several before it answers one. */
  const requests = new Map<number, Message>();
  const assertKind = (isPartial: boolean, connection: number) => {
    const request = requests.get(connection);
    requests.delete(connection);
    if (request?.kind !== 'PSYNC') return;
    const { replId, replId2, secondOffset, offset, backlog } = stateOf(server)!;
    const isSameHistory =
      request.replId === replId || (request.replId === replId2 && request.offset <= secondOffset);
    const gapBytes = offset + 1 - request.offset;
    const isCovered = backlog !== null && gapBytes >= 0 && gapBytes <= backlog.histlen;
    scope.assert(
      isPartial === (isSameHistory && isCovered),
      `${server.node} chose a ${isPartial ? 'partial' : 'full'} resync for ${isSameHistory ? 'its own' : 'another'} history, a gap of ${gapBytes} bytes and a backlog of ${backlog?.histlen ?? 0}`,
    );
  };
  onMessage(scope, server.index, 'read', ['PSYNC', 'SYNC'], (message, end) => requests.set(end.id, message));
  onMessage(scope, server.index, 'sent', ['continue'], (_, end) => assertKind(true, end.id));
  scope.on('full-resync-needed', (_, { process }) => {
    if (process !== server.index) return;
    const { clients, replicas } = stateOf(server)!;
    for (const connection of requests.keys()) {
      // The event is about the replica that the server has not listed yet.
      const replica = entryOf(clients, connection)?.replica;
      if (replica && !replicas.includes(replica)) assertKind(false, connection);
    }
  });
}

/**
 * Checks the size of a backlog, but only if it was written to in the last second, because only a write trims
 * it.
 */
function checkBacklogSize(scope: PropertyScope, server: ServerRecord): void {
  let last = { backlog: {}, firstOffset: 0, offset: 0, sizeBytes: 0, wasTooLarge: false };
  scope.everySecond(() => {
    const state = stateOf(server);
    if (!state?.backlog) return;
    const {
      backlog,
      offset,
      config: { replBacklogSizeBytes: sizeBytes },
      replicas,
    } = state;
    const { histlen, firstOffset } = backlog;
    const maxBytes = sizeBytes + SLACK_BYTES + (backlog.items[backlog.head]?.bytes ?? 0);
    const isTooLarge = histlen > maxBytes && replicas.every(({ buffer }) => buffer.length === 0);
    const isTooSmall = histlen < sizeBytes && firstOffset > last.firstOffset;
    const isComparable = backlog === last.backlog && sizeBytes === last.sizeBytes && offset > last.offset;
    if (isComparable && (isTooSmall || (isTooLarge && last.wasTooLarge)))
      scope.fail(
        `the backlog of ${server.node} holds ${histlen} bytes, but repl-backlog-size is ${sizeBytes}`,
      );
    last = { backlog, firstOffset, offset, sizeBytes, wasTooLarge: isTooLarge };
  });
}

export const partialResyncIfCovered = defineProperty({
  name: 'partial-resync-if-covered',
  statement:
    'A resync is partial exactly if the histories match and the backlog covers the gap. A full backlog holds repl-backlog-size bytes, and more only for a replica’s output buffer.',
  parameters: ['repl-backlog-size'],
  formula:
    'partial ⇔ (same ID, or the previous ID up to the promotion) and 0 ≤ master offset − replica offset ≤ bytes in the backlog',
  exercisedWhen: 'a master answered PSYNC',
  rules: ['R-PSYNC-1', 'R-BKLG-1', 'R-BKLG-3'],
  check: onEachServer(checkResyncKind, checkBacklogSize),
});

/**
 * How late the soft limit may take effect: Redis counts whole seconds, and checks a buffer only when it adds
 * to it.
 */
const SOFT_LIMIT_SLACK_SEC = 3;

function checkOutputLimit(scope: PropertyScope, server: ServerRecord): void {
  const seen = new Map<Replica, { bytes: number; limits: string; overSoftSec: number }>();
  /** The last check at which each replica was absent or below the soft limit. The timer of that limit began later. */
  const belowSoftMs = new WeakMap<Replica, number>();
  // Start again after an action, which may have changed the limits in between.
  scope.afterAction(() => seen.clear());
  scope.everySecond(() => {
    const state = stateOf(server);
    for (const replica of state?.replicas ?? []) {
      const [last, bytes] = [seen.get(replica), bytesOf(replica.buffer) - SOCKET_BUFFER_BYTES];
      const { config, traits } = state!;
      const { hardBytes, softBytes: soft, softSeconds } = config.outputBufferLimits.replica;
      const softBytes = soft && Math.max(soft, traits.raisesSoftLimit ? config.replBacklogSizeBytes : 0);
      if (bytes + SOCKET_BUFFER_BYTES < softBytes) belowSoftMs.set(replica, server.nowMs);
      else if (!belowSoftMs.has(replica)) belowSoftMs.set(replica, server.nowMs - 1000);
      seen.delete(replica);
      if (bytes <= 0) continue;
      const maxBytes = Math.max(
        hardBytes || Infinity,
        traits.copiesStreamPerReplica ? 0 : config.replBacklogSizeBytes,
      );
      const limits = `${maxBytes} ${softBytes} ${softSeconds}`;
      const hasGrown = last?.limits === limits && bytes > last.bytes;
      const isSoftTimed = softBytes > 0 && sameClock.sinceMs(server) < belowSoftMs.get(replica)!;
      const overSoftSec = hasGrown && isSoftTimed && last.bytes > softBytes ? last.overSoftSec + 1 : 0;
      seen.set(replica, { bytes, limits, overSoftSec });
      if (hasGrown)
        scope.assert(
          bytes < maxBytes && overSoftSec <= softSeconds + SOFT_LIMIT_SLACK_SEC,
          `${server.node} keeps a replica with ${bytes} bytes in its output buffer, against the limits ${limits}`,
        );
    }
  });
}

export const outputBufferWithinLimit = defineProperty({
  name: 'output-buffer-within-limit',
  statement: 'The output buffer of a connected replica never stays above client-output-buffer-limit.',
  preconditions: [sameClock],
  parameters: ['client-output-buffer-limit', 'repl-backlog-size'],
  formula:
    'buffer without the kernel’s 4 MB < hard limit (since Redis 7.0 at least repl-backlog-size), and above the soft limit for at most its seconds + 3',
  exercisedWhen: 'the output buffer of a replica grew for a second, which needs a load',
  rules: ['R-OBUF-1', 'R-OBUF-3'],
  check: onEachServer(checkOutputLimit),
});

function checkDelivery(scope: PropertyScope, server: ServerRecord): void {
  const { processes } = scope.cluster.world.state;
  const unreadBytes = new Map<End, number>();
  scope.afterAction(() => unreadBytes.clear());
  onMessage(scope, server.index, 'sent', ['stream'], (message, end) => {
    if (processes[end.peer.process]?.status !== 'stopped') return;
    const bytes = (unreadBytes.get(end) ?? 0) + bytesOf(message.items);
    unreadBytes.set(end, bytes);
    scope.assert(
      bytes <= SOCKET_BUFFER_BYTES + SLACK_BYTES,
      `${server.node} has sent ${bytes} bytes to a paused replica`,
    );
  });
  // Each connection starts at the offset that its handshake names.
  const deliveredOffsets = new Map<End, number>();
  onMessage(scope, server.index, 'sent', ['PSYNC'], (message, end) =>
    deliveredOffsets.set(end, message.offset - 1),
  );
  onMessage(scope, server.index, 'read', ['fullresync', 'stream'], (message, end) => {
    if (message.kind === 'fullresync') deliveredOffsets.set(end, message.offset);
    else if (deliveredOffsets.has(end))
      deliveredOffsets.set(end, deliveredOffsets.get(end)! + bytesOf(message.items));
  });
  scope.everySecond(() => {
    const state = stateOf(server);
    if (state?.link.phase !== 'connected' || state.link.syncSent) return;
    const delivered = deliveredOffsets.get(server.process.ends[state.link.connection!]!);
    if (delivered !== undefined)
      scope.assert(
        state.offset <= delivered,
        `${server.node} is at offset ${state.offset}, but has received only ${delivered}`,
      );
  });
}

/** A replica finds the end of a diskless transfer by its last bytes, so nothing may follow them before its ACK (R-FULL-9). */
function checkHeldStream(scope: PropertyScope, server: ServerRecord): void {
  const awaitingAck = new Set<End>();
  onMessage(scope, server.index, 'sent', ['rdb-begin', 'stream'], (message, end) => {
    if (message.kind === 'stream') {
      if (awaitingAck.has(end)) scope.fail(`${server.node} streamed to a replica before its first ACK`);
      return;
    }
    // With a second connection for the RDB, the stream flows meanwhile.
    const replica = stateOf(server)!.replicas.find(({ connection }) => connection === end.id);
    if (message.eofMarked && replica?.secondConnection === null) awaitingAck.add(end);
  });
  onMessage(scope, server.index, 'read', ['REPLCONF'], ({ option }, end) => {
    if (option === 'ACK') awaitingAck.delete(end);
  });
}

export const onlyDeliveredData = defineProperty({
  name: 'only-delivered-data',
  statement:
    'A replica has only what was delivered to it, and a paused one is sent no more than its connection holds. After a diskless resync, the stream waits for its first ACK.',
  formula: 'replica offset ≤ offset of the handshake + bytes received; bytes sent to a paused replica ≤ 4 MB',
  exercisedWhen: 'a replica resynced or was paused',
  rules: ['R-OFF-3', 'R-FLOW-1', 'R-FULL-9'],
  check: onEachServer(checkDelivery, checkHeldStream),
});

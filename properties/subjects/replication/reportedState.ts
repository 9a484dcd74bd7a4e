import { entryOf } from '../../../models/connectionTable.ts';
import type { End } from '../../../models/network/connection.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { onMessage } from '../../records/messages.ts';
import { sameClock } from '../../records/preconditions.ts';
import { type ServerRecord, serverRecordsOf } from '../../records/serverRecord.ts';
import { onEachServer, stateOf } from './onEachServer.ts';

function checkInfo(scope: PropertyScope, server: ServerRecord): void {
  // Replication starts before the checkers do, and may have failed already.
  const unknownIncarnation = stateOf(server)?.link.downSinceSec ? server.process.incarnation : null;
  onMessage(scope, server.index, 'sent', ['info'], ({ info: { replica } }, _, atMs) => {
    const { config, link, offset, backlog, traits } = stateOf(server)!;
    const assertField = (isTrue: boolean, field: keyof NonNullable<typeof replica>): void =>
      scope.assert(isTrue, () => `${server.node} reported the wrong ${field}: ${replica?.[field]}`);
    assertField(replica?.master_host === config.replicaof?.host, 'master_host');
    if (replica === null) return;
    const isUp = link.phase === 'connected';
    assertField(isUp === (replica.master_link_status === 'up'), 'master_link_status');
    assertField(replica.slave_priority === config.replicaPriority, 'slave_priority');
    if (backlog !== null) assertField(replica.slave_repl_offset === offset, 'slave_repl_offset');
    const { linkLostMs } = server;
    if (linkLostMs === null && server.process.incarnation === unknownIncarnation) return;
    const seconds = replica.master_link_down_since_seconds;
    // An old version reports the Unix time instead of -1 (R-CACHE-2).
    if (!isUp && linkLostMs === null && !traits.reportsMissingLink)
      assertField(seconds !== null && 1000 * seconds > atMs, 'master_link_down_since_seconds');
    else if (isUp || linkLostMs === null)
      assertField(seconds === (isUp ? null : -1), 'master_link_down_since_seconds');
    else if (sameClock.sinceMs(server) < linkLostMs)
      assertField(
        seconds !== null && Math.abs(1000 * seconds - (atMs - linkLostMs)) <= 1000,
        'master_link_down_since_seconds',
      );
  });
}

export const truthfulInfo = defineProperty({
  name: 'truthful-info',
  statement:
    'INFO gives the true role, link state, time without a link, offset and priority, by which Sentinel selects a replica.',
  preconditions: [sameClock],
  exercisedWhen: 'a server answered INFO',
  rules: ['R-INFO-1', 'R-CACHE-2', 'R-OFF-4'],
  check: onEachServer(checkInfo),
});

function checkWait(scope: PropertyScope): void {
  const servers = serverRecordsOf(scope);
  const writeOffsets = new WeakMap<End, number>();
  /** The master's offset at each WAIT that has no reply yet. */
  const waiting = new Map<End, number>();
  for (const server of servers) {
    server.writeHandlers.push(
      (isAccepted, _, end) => isAccepted && writeOffsets.set(end, stateOf(server)!.offset),
    );
    onMessage(scope, server.index, 'read', ['WAIT'], (_, end) => {
      const { clients, load, offset } = stateOf(server)!;
      // Skip a loading server and a blocked client, whose next reply may belong to an earlier command.
      if (load === null && entryOf(clients, end.id)?.blocked === 'no') waiting.set(end, offset);
    });
    onMessage(scope, server.index, 'sent', ['integer', 'error', 'status'], (reply, end) => {
      const waitOffset = waiting.size === 0 ? undefined : waiting.get(end);
      if (waitOffset === undefined || !waiting.delete(end) || reply.kind !== 'integer') return;
      const { replicas, replId } = stateOf(server)!;
      const writeOffset = writeOffsets.get(end) ?? 0;
      const most = replicas.filter(({ connection }) => {
        const link = server.process.ends[connection];
        const replica = link?.peer.open ? servers[link.peer.process] : undefined;
        const state = replica && stateOf(replica);
        return !state || writeOffset === 0 || (state.replId === replId && state.offset >= writeOffset);
      }).length;
      const least = replicas.filter(
        ({ phase, ackOffset }) => phase === 'online' && ackOffset >= waitOffset,
      ).length;
      if (writeOffset > 0) scope.markExercised();
      if (reply.value > most || reply.value < least)
        scope.fail(
          `${server.node} answered WAIT with ${reply.value}, but ${reply.value > most ? most : least} of its replicas had the write`,
        );
    });
  }
}

export const truthfulWait = defineProperty({
  name: 'truthful-wait',
  statement:
    'WAIT never reports more replicas than have the client’s last write, nor fewer than have acknowledged it.',
  exercisedWhen: 'a master answered WAIT after a write',
  rules: ['R-WAIT-2', 'R-WAIT-3', 'R-ACK-3'],
  check: checkWait,
});

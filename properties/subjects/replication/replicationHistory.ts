/** Property: a server keeps what a partial resync needs for as long as it is valid, and no longer. */
import type { RedisState } from '../../../models/redis/state.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { onMessage } from '../../records/messages.ts';
import { sameClock, steadyNode } from '../../records/preconditions.ts';
import { NEVER } from '../../records/processRecord.ts';
import type { ServerRecord } from '../../records/serverRecord.ts';
import { onEachServer, stateOf } from './onEachServer.ts';

function checkPosition(scope: PropertyScope, server: ServerRecord): void {
  /** The incarnation whose data matches its replication ID and offset. Null while the data does not. */
  let positioned = stateOf(server)?.backlog ? server.process.incarnation : null;
  scope.on(
    [
      'partial-resync',
      'full-resync-started',
      'full-resync-done',
      'full-resync-failed',
      'loading',
      'role-changed',
    ],
    ({ event, message }, { process }) => {
      const state = stateOf(server);
      if (process !== server.index || state === null) return;
      if (event === 'partial-resync' || event === 'full-resync-done') {
        positioned = server.process.incarnation;
        if (state.backlog === null) scope.fail(`${server.node} has no backlog after its resync`);
        if (event === 'full-resync-done' && state.secondOffset !== -1)
          scope.fail(`${server.node} kept its previous replication ID through a full resync`);
      } else if (event === 'role-changed') {
        if (message === 'master') positioned = server.process.incarnation;
      } else if (event !== 'full-resync-started' || state.traits.forgetsHistoryBeforeSync) positioned = null;
    },
  );
  onMessage(scope, server.index, 'sent', ['PSYNC'], (request) => {
    const { replId, offset } = stateOf(server)!;
    if (positioned === server.process.incarnation || request.replId !== '?')
      scope.assert(
        request.replId === replId && request.offset === offset + 1,
        () =>
          `${server.node} asked for ${request.replId} ${request.offset}, but its data is at ${replId} ${offset}`,
      );
  });
}

function checkBacklogLifetime(scope: PropertyScope, server: ServerRecord): void {
  /** The last probe at which the server had a backlog, and the last at which that was in use. */
  let last: { readonly state: RedisState; readonly replId: string; readonly usedMs: number } | null = null;
  scope.on(['full-resync-started', 'full-resync-failed', 'loading'], (_, { process }) => {
    if (process === server.index) last = null;
  });
  scope.everySecond(() => {
    const state = stateOf(server);
    const usedMs = last?.state === state ? last.usedMs : NEVER;
    if (state?.backlog) {
      const isUsed = state.config.replicaof !== null || state.replicas.length > 0;
      last = { state, replId: state.replId, usedMs: isUsed ? server.nowMs : usedMs };
      return;
    }
    if (last?.state === state) {
      scope.assert(
        state.replId !== last.replId,
        `${server.node} freed its backlog, but kept its replication ID`,
      );
      if (Math.max(sameClock.sinceMs(server), server.disturbedMs) < usedMs)
        scope.assertAtLeast(
          server.nowMs - usedMs,
          1000 * (state.config.replBacklogTtlSec || Infinity),
          `${server.node} freed its backlog too soon`,
        );
    }
    last = null;
  });
}

export const historyIsKept = defineProperty({
  name: 'history-is-kept',
  statement:
    'A server asks to resync from where its data is, until it discards that data. It frees its backlog only after repl-backlog-ttl as a master without replicas, and then takes a new replication ID.',
  preconditions: [sameClock, steadyNode],
  parameters: ['repl-backlog-ttl'],
  exercisedWhen: 'a server asked for a partial resync, or freed its backlog',
  rules: ['R-RSM-3', 'R-CACHE-1', 'R-CACHE-3', 'R-DEMOTE-1', 'R-BKLG-4', 'R-FULL-8'],
  check: onEachServer(checkPosition, checkBacklogLifetime),
});

/** Property: a server refuses the commands that are meant for the other role. */

import type { Message } from '../../../models/commands.ts';
import { entryOf } from '../../../models/connectionTable.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { onMessage } from '../../records/messages.ts';
import type { ServerRecord } from '../../records/serverRecord.ts';
import { onEachServer, stateOf } from '../replication/onEachServer.ts';
import { isAccepted, onExchange } from './replies.ts';

/**
 * The server's state that rules the request out, as a phrase such as "a replica". Null if the request is
 * allowed.
 */
function objectionTo(request: Message, { config, link, failover }: RedisState): string | null {
  const isReplica = config.replicaof !== null;
  const asReplica = isReplica ? 'a replica' : null;
  const withoutLink = isReplica && link.phase !== 'connected' ? 'a replica without a master link' : null;
  const handingOver = failover.phase === 'none' ? null : 'in the middle of a FAILOVER';
  switch (request.kind) {
    case 'WAIT':
      return asReplica;
    case 'FAILOVER':
      return request.abort ? null : (asReplica ?? handingOver);
    case 'REPLICAOF':
      return handingOver;
    case 'PSYNC':
      return request.failover ? (isReplica ? null : 'a master') : (withoutLink ?? handingOver);
    case 'PING':
      return config.replicaServeStaleData ? null : withoutLink;
    default:
      return config.replicaReadOnly ? asReplica : null;
  }
}

function checkRefusals(scope: PropertyScope, server: ServerRecord): void {
  onExchange(scope, server, ['SET', 'WAIT', 'FAILOVER', 'REPLICAOF', 'PSYNC', 'PING'], (request, state) => {
    const objection = objectionTo(request, state);
    if (objection === null) return null;
    const text = `${server.node} accepted ${request.kind}, although it was ${objection}`;
    return (reply) => scope.assert(!isAccepted(reply), text);
  });
  scope.on('full-resync-needed', (_, { process }) => {
    const state = process === server.index ? stateOf(server) : null;
    if (state?.config.replicaof && state.link.phase !== 'connected')
      scope.fail(`${server.node} began a full resync, although it was a replica without a master link`);
  });
  scope.everySecond(() => {
    const state = stateOf(server);
    if (
      state?.config.replicaof &&
      state.waiting.some((id) => entryOf(state.clients, id)?.wait?.for === 'replicas')
    )
      scope.fail(`${server.node} blocked a client in WAIT, although it was a replica`);
  });
}

/**
 * Checks that a server sends no error of the other role. Clients decide by these errors whether to ask the
 * Sentinels again.
 */
function checkErrors(scope: PropertyScope, server: ServerRecord): void {
  onMessage(scope, server.index, 'sent', ['error'], ({ text }) => {
    const isReplica = server.config.replicaof !== null;
    if (isReplica ? text.startsWith('NOREPLICAS') : /^(?:READONLY|MASTERDOWN)/.test(text))
      scope.fail(`${server.node} replied -${text.split(' ')[0]} as a ${isReplica ? 'replica' : 'master'}`);
  });
}

export const commandsFitTheRole = defineProperty({
  name: 'commands-fit-the-role',
  statement:
    'A replica refuses writes, WAIT and FAILOVER, and without a master link also PSYNC. During a FAILOVER a server refuses REPLICAOF and PSYNC. No server gives an error of the other role.',
  parameters: ['replica-read-only', 'replica-serve-stale-data'],
  exercisedWhen: 'a server got a command that its role rules out',
  rules: ['R-ROLE-1', 'R-ROLE-4', 'R-ROLE-5', 'R-WAIT-1', 'R-CHAIN-2', 'R-FO-1'],
  check: onEachServer(checkRefusals, checkErrors),
});

/** CLIENT KILL TYPE on a Sentinel's own clients. */

import type { Reply, Request } from '../../commands.ts';
import { isSubscriber } from '../../connection/session.ts';
import { entriesOf } from '../../connectionTable.ts';
import type { Host } from '../../process.ts';
import { integer } from '../../replies.ts';
import { dropClient } from '../pubsub.ts';
import type { SentinelClient, SentinelState } from '../state.ts';

type ClientKill = Extract<Request, { kind: 'CLIENT KILL' }>;

function matchesType(client: SentinelClient, request: ClientKill): boolean {
  if (request.type === 'all') return true;
  return request.type === (isSubscriber(client) ? 'pubsub' : 'normal');
}

/** Closes the clients of a type; the reply still reaches a caller that closes itself. */
export function clientKill(
  state: SentinelState,
  host: Host,
  caller: SentinelClient,
  request: ClientKill,
): Reply {
  const leaving = entriesOf(state.clients).filter(
    (client) => matchesType(client, request) && !(request.skipMe && client === caller),
  );
  const reply = integer(leaving.length);
  for (const client of leaving) {
    if (client === caller) host.send(caller.connection, reply);
    dropClient(state, client);
    host.close(client.connection);
  }
  return reply;
}

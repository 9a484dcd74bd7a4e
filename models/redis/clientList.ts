/** The connections of a server, for CLIENT LIST and CLIENT KILL. */

import { PING } from '../commands.ts';
import type { ClientListEntry } from '../connection/clientListLine.ts';
import { isSubscriber } from '../connection/session.ts';
import { entriesOf } from '../connectionTable.ts';
import type { Host } from '../process.ts';
import { unixSeconds } from './clock.ts';
import type { Client, RedisState } from './state.ts';

function flagsOf(client: Client): string {
  if (client.replica !== null) return 'S';
  const flags = [
    isSubscriber(client) ? 'P' : '',
    client.queued === null ? '' : 'x',
    client.blocked === 'wait' ? 'b' : '',
  ].join('');
  return flags === '' ? 'N' : flags;
}

/** The entry for the master link, which a connected replica lists among its clients. */
function masterEntry({ link, config }: RedisState, host: Host): ClientListEntry[] {
  if (link.phase !== 'connected') return [];
  const connection = link.connection!;
  return [
    {
      connection,
      ip: host.peerAddress(connection),
      localAddress: `${host.localAddress(connection)}:${config.port}`,
      protocol: 2,
      name: '',
      libraryName: '',
      libraryVersion: '',
      ageSec: 0,
      idleSec: unixSeconds(host) - link.lastInputSec,
      flags: 'M',
      database: 0,
      channels: [],
      patterns: [],
      shardChannels: [],
      queuedCount: -1,
      last: PING,
      user: '(superuser)',
    },
  ];
}

export function clientListEntry(state: RedisState, host: Host, client: Client): ClientListEntry {
  const nowSec = unixSeconds(host);
  return {
    ...client,
    localAddress: `${host.localAddress(client.connection)}:${state.config.port}`,
    ageSec: nowSec - client.sinceSec,
    idleSec: nowSec - client.lastInputSec,
    flags: flagsOf(client),
    queuedCount: client.queued?.length ?? -1,
  };
}

export function clientList(state: RedisState, host: Host): ClientListEntry[] {
  const clients = entriesOf(state.clients).map((client) => clientListEntry(state, host, client));
  return [...masterEntry(state, host), ...clients];
}

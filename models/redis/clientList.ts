/** CLIENT LIST of a server. */
import { type ClientListEntry, commandOf, formatClientListLine as lineOf } from '../clientListLine.ts';
import { entriesOf } from '../connectionTable.ts';
import type { Host } from '../process.ts';
import { unixSeconds } from './clock.ts';
import type { Client, RedisState } from './state.ts';

function flagsOf({ replica, channels, patterns, queued, blocked }: Client): string {
  if (replica !== null) return 'S';
  const flags = [
    channels.length + patterns.length > 0 ? 'P' : '',
    queued === null ? '' : 'x',
    blocked === 'wait' ? 'b' : '',
  ].join('');
  return flags === '' ? 'N' : flags;
}

export function clientLine(state: RedisState, host: Host, client: Client): string {
  const now = unixSeconds(host);
  return lineOf(host, state.config.port, {
    connection: client.connection,
    ip: client.ip,
    name: client.name,
    ageSec: now - client.sinceSec,
    idleSec: now - client.lastInputSec,
    flags: flagsOf(client),
    database: client.database,
    channels: client.channels.length,
    patterns: client.patterns.length,
    queued: client.queued?.length ?? -1,
    command: commandOf(client.last),
    user: client.user,
  });
}

/** A replica lists its master, too. */
function masterLine(state: RedisState, host: Host): string[] {
  const { link, config } = state;
  if (link.phase !== 'connected') return [];
  const connection = link.connection!;
  const facts: ClientListEntry = {
    connection,
    ip: host.peerAddress(connection),
    name: '',
    ageSec: 0,
    idleSec: unixSeconds(host) - link.lastInputSec,
    flags: 'M',
    database: 0,
    channels: 0,
    patterns: 0,
    queued: -1,
    command: 'ping',
    user: '(superuser)',
  };
  return [lineOf(host, config.port, facts)];
}

export function clientList(state: RedisState, host: Host): string {
  const lines = entriesOf(state.clients).map((client) => clientLine(state, host, client));
  return [...masterLine(state, host), ...lines].map((line) => `${line}\n`).join('');
}

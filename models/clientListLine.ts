/** Formats a line of CLIENT LIST, for both servers and Sentinels. */
import type { Request } from './commands.ts';
import type { ConnectionId, Host } from './process.ts';
import { requestWords } from './requestWords.ts';

/**
 * Simulated connections have ids instead of source ports. The ids are mapped into Linux's ephemeral port
 * range.
 */
const FIRST_PORT = 32_768;
const PORT_COUNT = 28_232;

export function addressOf({ ip, connection }: Pick<ClientListEntry, 'ip' | 'connection'>): string {
  return `${ip}:${FIRST_PORT + ((connection * 2) % PORT_COUNT)}`;
}

/** The properties of a connection that CLIENT LIST shows. */
export interface ClientListEntry {
  readonly connection: ConnectionId;
  readonly ip: string;
  readonly name: string;
  readonly ageSec: number;
  readonly idleSec: number;
  readonly flags: string;
  readonly database: number;
  readonly channels: number;
  readonly patterns: number;
  readonly queued: number;
  readonly command: string;
  readonly user: string;
}

export function formatClientListLine(host: Host, localPort: number, client: ClientListEntry): string {
  const localAddress = host.localAddress(client.connection);
  return [
    `id=${client.connection} addr=${addressOf(client)} laddr=${localAddress}:${localPort} fd=${client.connection + 7}`,
    `name=${client.name} age=${client.ageSec} idle=${client.idleSec} flags=${client.flags} db=${client.database}`,
    `sub=${client.channels} psub=${client.patterns} ssub=0 multi=${client.queued}`,
    'qbuf=0 qbuf-free=20474 argv-mem=0 multi-mem=0 rbs=1024 rbp=0 obl=0 oll=0 omem=0 tot-mem=22272 events=r',
    `cmd=${client.command} user=${client.user} redir=-1 resp=2`,
  ].join(' ');
}

/** Container commands, whose first argument is a subcommand. */
const CONTAINER_COMMANDS = /^(client|config|script|slowlog|memory|latency|acl|command|object|module)$/;

export function commandOf(request: Request | null): string {
  if (request === null) return 'NULL';
  const [name = '', sub = ''] = requestWords(request).map((word) => word.toLowerCase());
  return CONTAINER_COMMANDS.test(name) ? `${name}|${sub}` : name;
}

/**
 * go-redis's +switch-master subscription at its current Sentinel, and the closing of connections to the old
 * master.
 */
import type { Message } from '../../../commands.ts';
import type { Host } from '../../../process.ts';
import { closeLine, type Endpoint, greet, isSame, NEVER, openLine } from '../application.ts';
import { lineFailed } from './calls.ts';
import { closePool } from './pool.ts';
import type { Client } from './state.ts';

const RECONNECT_DELAY_US = 100_000;

export function openListener({ own }: Client, host: Host): void {
  own.listener = openLine(host, own.chosen!.sentinel!);
  own.listensUs = own.listener === null ? host.nowUs + RECONNECT_DELAY_US : NEVER;
}

export function greetAsListener({ own }: Client, host: Host): void {
  greet(host, own.listener!, own.chosen!.sentinel!);
}

export function listenerLost({ own }: Client, host: Host): void {
  own.listener = null;
  own.listensUs = host.nowUs + RECONNECT_DELAY_US;
}

export function leaveSentinel(client: Client, host: Host): void {
  const { own } = client;
  closePool(client, host, own.chosen!);
  for (const call of own.calls)
    if (call.pool === own.chosen && call.member !== null) lineFailed(client, host, call, 'CLOSED');
  closeLine(host, own.listener);
  own.chosen = null;
  own.listener = null;
  own.listensUs = NEVER;
}

export function onAnnouncement(client: Client, host: Host, message: Message): void {
  const { own, spec } = client;
  const link = own.listener!;
  if (link.greetings > 0) {
    if (--link.greetings === 0)
      host.send(link.connection, { kind: 'SUBSCRIBE', channels: ['+switch-master'] });
  } else if (message.kind === 'message' && typeof message.payload === 'string') {
    const [name, , , address, port] = message.payload.split(' ');
    if (name === spec.masterName) changeMaster(client, host, { host: address!, port: Number(port) });
  }
}

/** Sets the master's address and closes all connections to any other address, whether idle or in use. */
export function changeMaster(client: Client, host: Host, master: Endpoint): void {
  const { own } = client;
  if (own.masterAt !== null && isSame(own.masterAt, master)) return;
  own.masterAt = master;
  const { idle } = own.master;
  for (const { line } of idle) if (!isSame(line.endpoint, master)) closeLine(host, line);
  const kept = idle.filter(({ line }) => isSame(line.endpoint, master));
  idle.splice(0, idle.length, ...kept);
  for (const call of own.calls)
    if (call.pool === own.master && call.member !== null && !isSame(call.member.line.endpoint, master))
      lineFailed(client, host, call, 'CLOSED');
}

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

export function openListener({ state }: Client, host: Host): void {
  state.listener = openLine(host, state.sentinelPool!.sentinel!);
  state.listenerRetryUs = state.listener === null ? host.nowUs + RECONNECT_DELAY_US : NEVER;
}

export function greetAsListener({ state }: Client, host: Host): void {
  greet(host, state.listener!, state.sentinelPool!.sentinel!);
}

export function listenerLost({ state }: Client, host: Host): void {
  state.listener = null;
  state.listenerRetryUs = host.nowUs + RECONNECT_DELAY_US;
}

export function leaveSentinel(client: Client, host: Host): void {
  const { state } = client;
  closePool(client, host, state.sentinelPool!);
  for (const call of state.calls)
    if (call.pool === state.sentinelPool && call.pooled !== null) lineFailed(client, host, call, 'CLOSED');
  closeLine(host, state.listener);
  state.sentinelPool = null;
  state.listener = null;
  state.listenerRetryUs = NEVER;
}

export function onAnnouncement(client: Client, host: Host, message: Message): void {
  const { state, spec } = client;
  const link = state.listener!;
  if (link.handshakeReplies > 0) {
    if (--link.handshakeReplies === 0)
      host.send(link.connection, { kind: 'SUBSCRIBE', channels: ['+switch-master'] });
  } else if (message.kind === 'message' && typeof message.payload === 'string') {
    const [name, , , address, port] = message.payload.split(' ');
    if (name === spec.masterName) changeMaster(client, host, { host: address!, port: Number(port) });
  }
}

/** Sets the master's address and closes all connections to any other address, whether idle or in use. */
export function changeMaster(client: Client, host: Host, master: Endpoint): void {
  const { state } = client;
  if (state.masterAddress !== null && isSame(state.masterAddress, master)) return;
  state.masterAddress = master;
  const { idle } = state.master;
  for (const { link } of idle) if (!isSame(link.endpoint, master)) closeLine(host, link);
  const kept = idle.filter(({ link }) => isSame(link.endpoint, master));
  idle.splice(0, idle.length, ...kept);
  for (const call of state.calls)
    if (call.pool === state.master && call.pooled !== null && !isSame(call.pooled.link.endpoint, master))
      lineFailed(client, host, call, 'CLOSED');
}

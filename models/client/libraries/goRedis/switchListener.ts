/**
 * go-redis's +switch-master subscription at its current Sentinel, and the closing of connections to the old
 * master.
 */
import type { Message } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { closeLink, isSameEndpoint, NEVER, openLink, sendHandshake } from '../application.ts';
import { onCallConnectionFailed } from './commandCalls.ts';
import { closePool } from './pool.ts';
import type { GoRedisClient } from './state.ts';

const RECONNECT_DELAY_US = 100_000;

export function openListener({ state }: GoRedisClient, host: Host): void {
  state.listener = openLink(host, state.sentinelPool!.sentinel!);
  state.listenerRetryUs = state.listener === null ? host.nowUs + RECONNECT_DELAY_US : NEVER;
}

export function sendListenerHandshake({ state }: GoRedisClient, host: Host): void {
  sendHandshake(host, state.listener!, state.sentinelPool!.sentinel!);
}

export function onListenerLost({ state }: GoRedisClient, host: Host): void {
  state.listener = null;
  state.listenerRetryUs = host.nowUs + RECONNECT_DELAY_US;
}

export function leaveSentinel(client: GoRedisClient, host: Host): void {
  const { state } = client;
  closePool(client, host, state.sentinelPool!);
  for (const call of state.calls)
    if (call.pool === state.sentinelPool && call.pooled !== null)
      onCallConnectionFailed(client, host, call, 'CLOSED');
  closeLink(host, state.listener);
  state.sentinelPool = null;
  state.listener = null;
  state.listenerRetryUs = NEVER;
}

export function onListenerMessage(client: GoRedisClient, host: Host, message: Message): void {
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
export function changeMaster(client: GoRedisClient, host: Host, master: HostPort): void {
  const { state } = client;
  if (state.masterAddress !== null && isSameEndpoint(state.masterAddress, master)) return;
  state.masterAddress = master;
  const { idle } = state.master;
  for (const { link } of idle) if (!isSameEndpoint(link.endpoint, master)) closeLink(host, link);
  const kept = idle.filter(({ link }) => isSameEndpoint(link.endpoint, master));
  idle.splice(0, idle.length, ...kept);
  for (const call of state.calls)
    if (
      call.pool === state.master &&
      call.pooled !== null &&
      !isSameEndpoint(call.pooled.link.endpoint, master)
    )
      onCallConnectionFailed(client, host, call, 'CLOSED');
}

/** The `failoverDetector` of ioredis: subscriptions to +switch-master. */
import type { Host } from '../../../process.ts';
import { closeLink, isSameEndpoint, openLink, sendHandshake, stopTimer } from '../application.ts';
import { type IoredisClient, scheduleRetry, TIMER } from './state.ts';

/** Subscribes at up to `sentinelMaxConnections` Sentinels, starting with the one that reported the master. */
export function listen(client: IoredisClient, host: Host): void {
  const { state } = client;
  const first = Math.max(0, state.cursor - 1);
  const inOrder = [...state.sentinels.slice(first), ...state.sentinels.slice(0, first)];
  for (const endpoint of inOrder.slice(0, state.options.sentinelMaxConnections)) {
    if (state.listeners.some((link) => link.connection !== 0 && isSameEndpoint(link.endpoint, endpoint)))
      continue;
    const link = openLink(host, endpoint);
    if (link === null) continue;
    state.listeners.push(link);
    sendHandshake(host, link, client.spec.sentinels[0]!);
    host.send(link.connection, { kind: 'SUBSCRIBE', channels: ['+switch-master'] });
  }
}

export function stopListening(client: IoredisClient, host: Host): void {
  stopTimer(client, TIMER.listen);
  for (const link of client.state.listeners.splice(0)) closeLink(host, link);
}

export function onListenerLost(client: IoredisClient, host: Host, index: number): void {
  const { state } = client;
  state.listeners.splice(index, 1);
  scheduleRetry(client, host, TIMER.listen, state.options.sentinelReconnectStrategy, 1);
}

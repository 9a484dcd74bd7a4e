/** With `failoverDetector` ioredis listens for +switch-master. */
import type { Host } from '../../../process.ts';
import { closeLine, greet, isSame, openLine, stopTimer } from '../application.ts';
import { type Client, TIMER, waitFor } from './state.ts';

/** Listens to so many sentinels, the one that named the master first. */
export function listen(client: Client, host: Host): void {
  const { own } = client;
  const first = Math.max(0, own.cursor - 1);
  const inOrder = [...own.sentinels.slice(first), ...own.sentinels.slice(0, first)];
  for (const endpoint of inOrder.slice(0, own.options.sentinelMaxConnections)) {
    if (own.listeners.some((line) => line.connection !== 0 && isSame(line.endpoint, endpoint))) continue;
    const line = openLine(host, endpoint);
    if (line === null) continue;
    own.listeners.push(line);
    greet(host, line, client.spec.sentinels[0]!);
    host.send(line.connection, { kind: 'SUBSCRIBE', channels: ['+switch-master'] });
  }
}

export function stopListening(client: Client, host: Host): void {
  stopTimer(client, TIMER.listen);
  for (const line of client.own.listeners.splice(0)) closeLine(host, line);
}

export function onListenerLost(client: Client, host: Host, index: number): void {
  const { own } = client;
  own.listeners.splice(index, 1);
  waitFor(client, host, TIMER.listen, own.options.sentinelReconnectStrategy, 1);
}

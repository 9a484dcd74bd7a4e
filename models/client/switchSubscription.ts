/**
 * The +switch-master subscription of the generic client, which drops its data connection when any Sentinel
 * publishes that event (R-CLI-2).
 */
import type { ConnectionId, Host } from '../process.ts';
import { authenticate } from './authenticate.ts';
import type { ClientState } from './state.ts';

/** The delay before a lost subscription is reopened. */
const RESUBSCRIBE_US = 1_000_000;

/** Subscribes at every Sentinel that has no subscription yet. */
export function subscribe(state: ClientState, host: Host): void {
  state.resubscribeUs = Number.POSITIVE_INFINITY;
  state.sentinels.forEach((sentinel, index) => {
    if (state.subscriptions[index] !== 0) return;
    const address = host.resolve(sentinel.host);
    if (address === null) {
      state.resubscribeUs = host.nowUs + RESUBSCRIBE_US;
      return;
    }
    const connection = host.connect(address, sentinel.port);
    authenticate(host, connection, sentinel.password, sentinel.user);
    host.send(connection, { kind: 'SUBSCRIBE', channels: ['+switch-master'] });
    state.subscriptions[index] = connection;
  });
}

export function isSubscription(state: ClientState, connection: ConnectionId): boolean {
  return state.subscriptions.includes(connection);
}

export function onSubscriptionLost(state: ClientState, host: Host, connection: ConnectionId): void {
  const index = state.subscriptions.indexOf(connection);
  if (index < 0) return;
  state.subscriptions[index] = 0;
  state.resubscribeUs = host.nowUs + RESUBSCRIBE_US;
}

/** Closes an idle data connection immediately. One with a write in flight stays open for the reply. */
export function onSwitchMaster(state: ClientState, host: Host): void {
  if (state.connection === 0 || state.awaitingReply) return;
  host.close(state.connection);
  state.connection = 0;
  state.connectedTo = '';
}

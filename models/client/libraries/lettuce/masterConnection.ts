/** Lettuce's connection to the master, and the commands on it. */
import type { Reply } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import type { ClientErrorKind } from '../../refusals.ts';
import { closeLink, openLink, reject, sendWrite, setTimer, settleWrite, stopTimer } from '../application.ts';
import { connectTimeout, type LettuceClient, TIMER } from './state.ts';

export function connect(client: LettuceClient, host: Host, endpoint: HostPort): void {
  const { state } = client;
  state.masterAddress = endpoint;
  state.master = openLink(host, endpoint, state.options.clientOptions.socketOptions.keepAlive);
  if (state.master === null) onMasterLost(client, host);
  else setTimer(client, host, TIMER.connecting, connectTimeout(state));
}

export function dropMaster(client: LettuceClient, host: Host): void {
  const { state } = client;
  stopTimer(client, TIMER.connecting);
  closeLink(host, state.master);
  state.master = null;
  state.isReady = false;
  state.sent = [];
}

export function onMasterLost(client: LettuceClient, host: Host): void {
  dropMaster(client, host);
  if (client.state.options.clientOptions.autoReconnect) reconnectLater(client, host);
  if (client.isWriting) bufferOrReject(client, host);
}

/** The upper limit of `Delay.exponential()`, which waits 1, 2, 4 ms and so on. */
const MAX_RECONNECT_DELAY_US = 30_000_000;
/** The tick interval of Lettuce's timer; a reconnect starts only on a tick. */
export const TICK_US = 100_000;

export function reconnectLater({ state, timers }: LettuceClient, host: Host): void {
  const { reconnectDelay } = state.options.clientResources;
  const delayUs = reconnectDelay ?? Math.min(1000 * 2 ** state.attempts, MAX_RECONNECT_DELAY_US);
  state.attempts++;
  const ticks = Math.floor((host.nowUs + delayUs - state.startedUs) / TICK_US) + 1;
  timers[TIMER.reconnect] = state.startedUs + ticks * TICK_US;
}

export function onMasterReply(client: LettuceClient, host: Host, reply: Reply): void {
  const { state } = client;
  const link = state.master!;
  if (link.handshakeReplies === 0) {
    const sequence = state.sent.shift()!;
    if (sequence === client.sequence) stopTimer(client, TIMER.command);
    settleWrite(client, host, sequence, reply);
    return;
  }
  if (--link.handshakeReplies > 0) return;
  stopTimer(client, TIMER.connecting);
  state.isReady = true;
  state.attempts = 0;
  client.connectedTo = `${link.endpoint.host}:${link.endpoint.port}`;
  if (client.isWriting) send(client, host);
}

// --- Writes -----------------------------------------------------------------------------------------------------

export function send(client: LettuceClient, host: Host): void {
  sendWrite(client, host, client.state.master!.connection, client.sequence);
  client.state.sent.push(client.sequence);
}

/**
 * Buffers the current command until the client reconnects, or rejects it if `disconnectedBehavior` and
 * `autoReconnect` require that.
 */
export function bufferOrReject(client: LettuceClient, host: Host): void {
  const { autoReconnect, disconnectedBehavior } = client.state.options.clientOptions;
  const isBuffered =
    disconnectedBehavior === 'DEFAULT' ? autoReconnect : disconnectedBehavior === 'ACCEPT_COMMANDS';
  if (!isBuffered) fail(client, host, 'CLOSED');
}

export function fail(client: LettuceClient, host: Host, reason: ClientErrorKind): void {
  stopTimer(client, TIMER.command);
  reject(client, host, reason);
}

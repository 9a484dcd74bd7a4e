/** The output buffer of a subscriber, and the `pubsub` class of `client-output-buffer-limit` (R-OBUF-2). */
import type { Push } from '../commands.ts';
import { entryOf } from '../connectionTable.ts';
import type { ConnectionId, Host } from '../process.ts';
import { log } from './log.ts';
import { isOverLimit } from './outputLimit.ts';
import type { OutputBuffer, RedisState } from './state.ts';

type MessagePush = Extract<Push, { kind: 'message' }>;

/**
 * What the socket buffers of both kernels take before Redis has to keep anything. This is a low estimate: on a busy
 * connection Linux lets them grow to several megabytes.
 */
const SOCKET_BYTES = 256 * 1024;
/** The array, the word `message` and the lengths around a channel and a payload. */
const FRAME_BYTES = 30;

export function sendToSubscriber(
  state: RedisState,
  host: Host,
  connection: ConnectionId,
  message: MessagePush,
): void {
  // The hello messages of Sentinels are too few and too small to fill a buffer.
  if (typeof message.payload === 'string') {
    const bytes =
      FRAME_BYTES + message.channel.length + (message.pattern?.length ?? 0) + message.payload.length;
    if (!fitsBuffer(state, host, connection, bytes)) return;
  }
  host.send(connection, message);
}

/** Adds a message to the subscriber's output buffer. Returns false if that disconnects the subscriber. */
function fitsBuffer(state: RedisState, host: Host, connection: ConnectionId, bytes: number): boolean {
  const flow = host.outputFlow(connection);
  const { hardBytes } = state.config.outputBufferLimits.pubsub;
  if (flow === 'flowing' && state.batch === null && (bytes < hardBytes || hardBytes === 0)) return true;
  // Redis writes nothing during a command, so a transaction or script can overrun even a fast subscriber.
  const command = state.counts.commands;
  let buffer = state.outputBuffers.get(connection);
  if (
    buffer === undefined ||
    (flow !== 'waiting' && (buffer.command !== command || buffer.atUs !== host.nowUs))
  ) {
    buffer = { command, atUs: host.nowUs, socketBytes: 0, bufferBytes: 0, messages: 0, overSoftSec: 0 };
    state.outputBuffers.set(connection, buffer);
  }
  if (flow !== 'flowing' && buffer.messages === 0 && buffer.socketBytes + bytes <= SOCKET_BYTES) {
    buffer.socketBytes += bytes;
    return true;
  }
  buffer.bufferBytes += bytes;
  if (closeIfOverLimit(state, host, connection, buffer)) return false;
  buffer.messages++;
  return true;
}

function closeIfOverLimit(
  state: RedisState,
  host: Host,
  connection: ConnectionId,
  buffer: OutputBuffer,
): boolean {
  if (state.dismissed.includes(connection)) return true;
  if (!isOverLimit(state.config.outputBufferLimits.pubsub, buffer, host)) return false;
  const { ip } = entryOf(state.clients, connection)!;
  const client = `id=${connection} addr=${ip} flags=P omem=${buffer.bufferBytes}`;
  log(state, host, `# Client ${client} scheduled to be closed ASAP for overcoming of output buffer limits.`);
  host.announce('client-buffer-overrun', ip);
  host.abandon(connection, buffer.messages);
  state.dismissed.push(connection);
  return true;
}

/**
 * Checks the subscribers' buffers once a second, since the soft limit can expire without a further message.
 */
export function checkOutputBuffers(state: RedisState, host: Host): void {
  for (const [connection, buffer] of state.outputBuffers) {
    if (host.outputFlow(connection) !== 'waiting') state.outputBuffers.delete(connection);
    else closeIfOverLimit(state, host, connection, buffer);
  }
}

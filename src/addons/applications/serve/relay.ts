/** Carries one real TCP connection into the simulated network. */
import type { Socket } from 'node:net';
import type { Push, Reply } from '../../../../models/commands.ts';
import type { HostPort } from '../../../../models/network/address.ts';
import { RespConnection } from '../../../domain/resp/respConnection.ts';
import { LIMITS } from '../../../util/limits.ts';
import type { ExternalHost } from '../external/externalHost.ts';
import { type AddressView, rewriteReply, rewriteRequest } from './addressRewriter.ts';
import type { RealTimeDriver } from './realTimeDriver.ts';

/** Stands in for the socket buffers: reading stops while a silent node has this much waiting for it. */
const MAX_UNANSWERED_BYTES = 8 * 1024 * 1024;
/** The time that a client gets to read its last reply. A reset before that would discard the reply. */
const LINGER_MS = 2000;

export interface RelayTarget {
  readonly driver: RealTimeDriver;
  /** The simulated machine that the connection comes from. */
  readonly from: ExternalHost;
  /** The node's present address. A pod gets a new one when it is replaced. */
  readonly address: () => HostPort;
  readonly view: AddressView;
  /** Called with the size of each chunk from the client. */
  readonly onBytes: (count: number) => void;
}

export function relay(socket: Socket, { driver, from, address, view, onBytes }: RelayTarget): void {
  const codec = new RespConnection(LIMITS.servedRequestBytes);
  let unansweredBytes = 0;
  let hasMessages = false;
  let isBlocked = false;
  const reset = () => {
    if (!socket.destroyed) socket.resetAndDestroy();
  };

  function received(message: Reply | Push): void {
    unansweredBytes = 0;
    socket.resume();
    if (!socket.writable) return;
    const bytes = socket.writableLength > LIMITS.servedUnreadBytes ? null : encode(message);
    if (bytes === null) {
      reset();
      return;
    }
    // The replies to a pipeline leave in one write.
    if (socket.writableCorked === 0) {
      socket.cork();
      process.nextTick(flush);
    }
    hasMessages ||= message.kind === 'message';
    socket.write(bytes, 'latin1');
  }

  /** What a subscriber does not read must wait in the server, whose output buffer limit then applies. */
  function flush(): void {
    socket.uncork();
    if (!hasMessages || isBlocked || socket.writableLength === 0 || !socket.writableNeedDrain) return;
    setBlocked(true);
    socket.once('drain', () => setBlocked(false));
  }

  function setBlocked(value: boolean): void {
    isBlocked = value;
    driver.input(() => connection!.setReading(!value));
  }

  /** Null if the reply is longer than a JavaScript string can be. */
  function encode(message: Reply | Push): string | null {
    try {
      return codec.encode(rewriteReply(view, message));
    } catch (error) {
      if (error instanceof RangeError) return null;
      throw error;
    }
  }

  function closeGracefully(): void {
    socket.resume();
    socket.end(() => setTimeout(() => socket.destroy(), LINGER_MS).unref());
  }

  // An error is followed by `close`.
  socket.on('error', () => {});
  const connection = driver.input(() => {
    const { host, port } = address();
    return from.connect(host, port, {
      connected: () => {},
      failed: reset,
      received,
      closed: (reason) => (reason === 'closed' ? closeGracefully() : reset()),
    });
  });
  if (connection === null) {
    reset();
    return;
  }
  socket.on('data', (chunk: Buffer) => {
    onBytes(chunk.length);
    const requests = codec.decode(chunk.toString('latin1')).map((request) => rewriteRequest(view, request));
    unansweredBytes += chunk.length;
    if (requests.length === 0) return;
    if (unansweredBytes > MAX_UNANSWERED_BYTES) socket.pause();
    driver.input(() => connection.send(requests));
  });
  socket.on('end', () => driver.input(() => connection.end()));
  socket.on('close', () => driver.input(() => connection.close()));
}

/** One connection to a real node, with limits on its time and on the size of its replies. */

import { createClient, ErrorReply } from '@redis/client';
import type { HostPort } from '../../../models/network/address.ts';
import { connectionErrorText } from '../../domain/secrets/connectionError.ts';
import { shownMessage } from '../../domain/secrets/shownMessage.ts';
import { EnvironmentError } from '../../util/environmentError.ts';
import { LIMITS } from '../../util/limits.ts';
import { formatExactMs } from '../../util/text/format.ts';
import type { SnapshotConnectionOptions } from './connectionOptions.ts';

/** Sends a command. An error reply is a result, of which only the known parts are kept; a broken connection rejects. */
export type Send = (
  ...command: string[]
) => Promise<{ readonly reply: unknown } | { readonly error: string }>;

/** The library allocates an array as soon as it reads its length. */
const HUGE_ARRAY = /(?:^|\n)[*%~>]\d{6}/;

/** Connects, calls `talk`, and disconnects. Returns why that failed, or null. */
export async function withConnection(
  { host, port }: HostPort,
  { tls, timeoutMs }: SnapshotConnectionOptions,
  talk: (send: Send) => Promise<void>,
): Promise<string | null> {
  const controller = new AbortController();
  const socket = {
    host,
    port,
    reconnectStrategy: false,
    connectTimeout: 0,
    signal: controller.signal,
  } as const;
  const client = createClient({
    socket: tls === null ? socket : { ...socket, ...tls, tls: true },
    // Otherwise the library sends commands of its own, such as CLIENT SETINFO, which an ACL would log.
    RESP: 2,
    disableClientInfo: true,
    maintNotifications: 'disabled',
  });
  let fail: (error: unknown) => void = () => {};
  const failed = new Promise<never>((_, reject) => {
    fail = reject;
  });
  client.on('error', fail);
  const timer = setTimeout(
    () => fail(new EnvironmentError(`no reply within ${formatExactMs(timeoutMs)}`)),
    timeoutMs,
  );

  // The library has no option for the size of replies.
  const { decoder } = client._getQueue();
  const decode = decoder.write.bind(decoder);
  let bytes = 0;
  decoder.write = (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > LIMITS.nodeReplyBytes || HUGE_ARRAY.test(chunk.toString('latin1')))
      throw new EnvironmentError('its replies are too large');
    return decode(chunk);
  };

  const send: Send = (...command) =>
    client.sendCommand(command).then(
      (reply) => ({ reply }),
      (error) =>
        error instanceof ErrorReply ? { error: shownMessage(error.message) } : Promise.reject(error),
    );
  try {
    await Promise.race([failed, client.connect().then(() => talk(send))]);
    return null;
  } catch (error) {
    return connectionErrorText(error as Error);
  } finally {
    clearTimeout(timer);
    if (client.isOpen) client.destroy();
    controller.abort();
  }
}

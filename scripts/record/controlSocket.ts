/**
 * Sends commands to a node over its Unix socket, which network partitions do not affect. Each batch uses a
 * new connection, so that Sentinel's CLIENT KILL cannot break it.
 */
import { createConnection } from 'node:net';
import type { Reply } from '../../models/commands.ts';
import { replyJson } from '../../src/domain/runResult/replyJson.ts';
import type { RespJson } from '../../src/domain/runResult/runDocument.ts';
import { encodeRequest, ReplyReader } from './resp.ts';

/** A node's Unix socket and password. */
export interface ControlSocket {
  readonly socketPath: string;
  /** Empty if the node requires no password. */
  readonly password: string;
  /** Those that the timeline sets. Each is tried, because a wrong one leaves a login as it is. */
  readonly laterPasswords?: readonly string[];
}

const REPLY_TIMEOUT_MS = 1000;

/**
 * Sends the requests and returns their replies in order. Null if the node is down or does not answer in time.
 */
export function sendRequests(
  { socketPath, password, laterPasswords = [] }: ControlSocket,
  requests: readonly (readonly string[])[],
  timeoutMs = REPLY_TIMEOUT_MS,
): Promise<readonly Reply[] | null> {
  const auth = [password, ...laterPasswords].filter(Boolean).map((each) => ['AUTH', each]);
  const expected = auth.length + requests.length;
  return new Promise((resolve) => {
    const reader = new ReplyReader();
    const replies: Reply[] = [];
    const socket = createConnection(socketPath);
    const finish = (result: readonly Reply[] | null) => {
      clearTimeout(timer);
      socket.destroy();
      resolve(result);
    };
    const timer = setTimeout(() => finish(null), timeoutMs);
    socket.on('error', () => finish(null));
    socket.on('close', () => finish(null));
    socket.on('data', (chunk: Buffer) => {
      replies.push(...reader.read(chunk));
      if (replies.length >= expected) finish(replies.slice(auth.length));
    });
    socket.write([...auth, ...requests].map(encodeRequest).join(''));
  });
}

/** Sends one request and returns its reply as JSON. Null if the node is down or does not answer in time. */
export async function sendRequest(
  control: ControlSocket,
  args: readonly string[],
  timeoutMs?: number,
): Promise<RespJson> {
  const replies = await sendRequests(control, [args], timeoutMs);
  return replies === null ? null : replyJson(replies[0]!);
}

/** Parses the `field:value` lines of an INFO reply. */
export function infoFields(text: RespJson): ReadonlyMap<string, string> {
  const fields = new Map<string, string>();
  for (const line of typeof text === 'string' ? text.split('\r\n') : []) {
    const colon = line.indexOf(':');
    if (colon > 0) fields.set(line.slice(0, colon), line.slice(colon + 1));
  }
  return fields;
}

/** Why a connection to a real server failed. The messages of Node, a library or the server may repeat a login. */

import { EnvironmentError } from '../../util/environmentError.ts';
import { OMITTED } from '../../util/text/shownWords.ts';
import { shownMessage } from './shownMessage.ts';

/** By the code of an error, or else its message. */
const REASONS: readonly (readonly [RegExp, string])[] = [
  [/ECONNREFUSED/, 'connection refused'],
  [/ECONNRESET|EPIPE|Socket closed unexpectedly|Connection is closed/, 'it closed the connection'],
  [/ENOTFOUND|EAI_AGAIN/, 'the name does not resolve'],
  [/EHOSTUNREACH|ENETUNREACH/, 'no route to host'],
  [/ETIMEDOUT/, 'the connection timed out'],
  [/RESP type|as reply type byte/, 'its reply is not in the protocol of Redis'],
];

export function connectionErrorText(error: NodeJS.ErrnoException): string {
  if (error instanceof EnvironmentError) return error.message;
  const { code, message, name } = error;
  if (message.startsWith('All sentinels are unreachable'))
    return 'no Sentinel gives the address of the master';
  const [, reason] = REASONS.find(([pattern]) => pattern.test(code ?? message)) ?? [];
  if (reason !== undefined) return reason;
  if (code !== undefined) return /CERT|SSL|TLS|SIGN/.test(code) ? `TLS failed: ${code}` : code;
  const shown: string = shownMessage(message);
  return shown === OMITTED ? `an unknown ${name}` : shown;
}

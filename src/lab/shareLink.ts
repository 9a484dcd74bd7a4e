/** Encodes a whole lab input in a URL fragment (deflate, then base64url), and decodes it again. */

import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js';
import { stringifyWithMaps } from '../util/text/jsonWithMaps.ts';
import type { PageInput } from './labInput.ts';
import { parseStoredInput, storedInputOf } from './storedInput.ts';

const PREFIX = '#run=';

async function pipeBytes(
  stream: CompressionStream | DecompressionStream,
  bytes: string | Uint8Array<ArrayBuffer>,
): Promise<Uint8Array> {
  const piped = new Blob([bytes]).stream().pipeThrough(stream);
  return new Uint8Array(await new Response(piped).arrayBuffer());
}

export async function encodeShareLink(input: PageInput): Promise<string> {
  const bytes = await pipeBytes(
    new CompressionStream('deflate-raw'),
    stringifyWithMaps(storedInputOf(input)),
  );
  return PREFIX + toBase64url(bytes);
}

/** Decodes a URL fragment. Null if it does not start with `#run=`. */
export async function decodeShareLink(hash: string): Promise<PageInput | null> {
  if (!hash.startsWith(PREFIX)) return null;
  const bytes = fromBase64url(hash.slice(PREFIX.length).split('&')[0]!);
  const text = new TextDecoder().decode(await pipeBytes(new DecompressionStream('deflate-raw'), bytes));
  return parseStoredInput(text);
}

const LOOPBACK_HOST = /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;
const EXPORT_ADVICE =
  'Run sentinelsim lab [target] --export lab.html, then send that file or put it on a web server.';

/**
 * Explains why a link to the page at `url` will not work for other people, and what to do instead. Null if
 * the page is on a web server. `isSelfContained` is true if the page needs no other file.
 */
export function shareWarning({ protocol, hostname }: URL, isSelfContained: boolean): string | null {
  const isFile = !/^https?:$/.test(protocol);
  if (!isFile && !LOOPBACK_HOST.test(hostname)) return null;
  const advice = isSelfContained ? 'Send this HTML file instead, or put it on a web server.' : EXPORT_ADVICE;
  return `The link points at ${isFile ? 'a local file' : 'localhost'}, so it only works on this computer. ${advice}`;
}

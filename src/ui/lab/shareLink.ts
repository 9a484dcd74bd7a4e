/** Encodes a whole lab input in a URL fragment (deflate, then base64url), and decodes it again. */

import { parseWithMaps, stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import type { LabInput } from './labInput.ts';

const PREFIX = '#run=';

async function pipeBytes(
  stream: CompressionStream | DecompressionStream,
  bytes: string | Uint8Array<ArrayBuffer>,
): Promise<Uint8Array> {
  const piped = new Blob([bytes]).stream().pipeThrough(stream);
  return new Uint8Array(await new Response(piped).arrayBuffer());
}

export async function encodeShareLink(input: LabInput): Promise<string> {
  const bytes = await pipeBytes(new CompressionStream('deflate-raw'), stringifyWithMaps(input));
  const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return PREFIX + btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Decodes a URL fragment. Null if it does not start with `#run=`. */
export async function decodeShareLink(hash: string): Promise<LabInput | null> {
  if (!hash.startsWith(PREFIX)) return null;
  const binary = atob(hash.slice(PREFIX.length).replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = Uint8Array.from(binary, (char) => char.charCodeAt(0));
  const text = new TextDecoder().decode(await pipeBytes(new DecompressionStream('deflate-raw'), bytes));
  return parseWithMaps<LabInput>(text);
}

/** An exhibit as the end of an address, which holds all of it. */

import { fromPlainText, plainText } from '../../util/text/plainText.ts';
import type { LabInput } from './exhibit.ts';

const PREFIX = '#run=';

async function through(
  stream: CompressionStream | DecompressionStream,
  bytes: string | Uint8Array<ArrayBuffer>,
): Promise<Uint8Array> {
  const piped = new Blob([bytes]).stream().pipeThrough(stream);
  return new Uint8Array(await new Response(piped).arrayBuffer());
}

export async function linkText(exhibit: LabInput): Promise<string> {
  const bytes = await through(new CompressionStream('deflate-raw'), plainText(exhibit));
  const letters = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return PREFIX + btoa(letters).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Null: the address names no run. */
export async function readLink(hash: string): Promise<LabInput | null> {
  if (!hash.startsWith(PREFIX)) return null;
  const letters = atob(hash.slice(PREFIX.length).replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = Uint8Array.from(letters, (letter) => letter.charCodeAt(0));
  const text = new TextDecoder().decode(await through(new DecompressionStream('deflate-raw'), bytes));
  return fromPlainText<LabInput>(text);
}

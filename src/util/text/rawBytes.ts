/** Text that also holds bytes which are not valid UTF-8. */
import { lazy } from '../memoize.ts';

/** A byte that is not valid UTF-8 is kept as the lone surrogate with this offset, as Python does. */
const RAW_BYTE_OFFSET = 0xdc00;
export const RAW_BYTE = /[\udc80-\udcff]/u;

/** What may be one UTF-8 character beyond ASCII, or else a single byte. */
const SEQUENCE = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g;

// Created on first use, so that a simulation also loads where there is no TextDecoder.
const utf8 = lazy(() => new TextDecoder('utf-8', { ignoreBOM: true }));

function decodeSequence(sequence: string): string {
  const bytes = Uint8Array.from(sequence, (byte) => byte.charCodeAt(0));
  const text = utf8().decode(bytes);
  if ([...text].length === 1 && bytes.length > 1) return text;
  return String.fromCharCode(...Array.from(bytes, (byte) => RAW_BYTE_OFFSET + byte));
}

/** Decodes UTF-8 and changes nothing: a mark, NUL, line ends and invalid bytes all stay in the text. */
export function decodeVerbatim(bytes: Uint8Array): string {
  const text = utf8().decode(bytes);
  return text.includes('\uFFFD') ? charactersOf(bytes).replace(SEQUENCE, decodeSequence) : text;
}

const charactersOf = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');

/** Encodes as UTF-8, with each raw byte as it was: the inverse of `decodeVerbatim`. */
export function encodeVerbatim(text: string): Uint8Array {
  const encoder = new TextEncoder();
  if (!RAW_BYTE.test(text)) return encoder.encode(text);
  const bytes = new Uint8Array(3 * text.length);
  let length = 0;
  for (const [index, part] of text.split(/([\udc80-\udcff])/u).entries()) {
    if (index % 2 === 1) bytes[length++] = part.charCodeAt(0) - RAW_BYTE_OFFSET;
    else length += encoder.encodeInto(part, bytes.subarray(length)).written;
  }
  return bytes.slice(0, length);
}

export const NOT_ASCII = /[\u0080-\uffff]/;

/** Encodes as UTF-8, with one character for each byte. */
export function textAsBytes(text: string): string {
  if (!NOT_ASCII.test(text)) return text;
  return charactersOf(encodeVerbatim(text));
}

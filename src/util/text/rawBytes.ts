/** Text that also holds bytes which are not valid UTF-8. */

/** A byte that is not valid UTF-8 is kept as the lone surrogate with this offset, as Python does. */
export const RAW_BYTE_OFFSET = 0xdc00;
export const RAW_BYTE = /[\udc80-\udcff]/u;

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
  return Array.from(encodeVerbatim(text), (byte) => String.fromCharCode(byte)).join('');
}

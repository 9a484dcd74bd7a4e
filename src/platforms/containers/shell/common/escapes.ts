/** Backslash escapes, and text as bytes. */
import { decodeVerbatim, NOT_ASCII, textAsBytes } from '../../../../util/text/rawBytes.ts';

export const fromBytes = (bytes: string): string =>
  NOT_ASCII.test(bytes) ? decodeVerbatim(Uint8Array.from(bytes, (letter) => letter.charCodeAt(0))) : bytes;

/** The character of an escape without its backslash, such as `n`, `015` or `x0d`. */
export function escapedCharacter(code: string): string {
  if (/^[0-7]/.test(code)) return String.fromCharCode(Number.parseInt(code, 8) & 255);
  if (code.length > 1) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
  return '\x07\b\x1b\x1b\f\n\r\t\v'['abeEfnrtv'.indexOf(code)] ?? code;
}

/** Replaces the escapes that `known` matches. */
export function withoutEscapes(text: string, known: RegExp): string {
  if (!text.includes('\\')) return text;
  return fromBytes(textAsBytes(text).replace(known, (found) => escapedCharacter(found.slice(1))));
}

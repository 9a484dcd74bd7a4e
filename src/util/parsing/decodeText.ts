/** Turns the bytes of a file for sentinelsim into text. For the files of other programs, see `rawBytes.ts`. */
import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-browser.js';
import { utf16fromStringLoose } from '@exodus/bytes/utf16.js';
import { decodeVerbatim, encodeVerbatim } from '../text/rawBytes.ts';

/**
 * Makes all line ends `\n` and removes byte order marks. CR CR LF results when Windows converts a line end twice,
 * and joined files have a mark at the start of each.
 */
export const normalizeText = (text: string) => text.replace(/\r\r?\n|\r/g, '\n').replace(/^\uFEFF+/gm, '');

/** Decodes UTF-8, or UTF-16 with a byte order mark. An invalid byte becomes U+FFFD, and each line end `\n`. */
export const decodeText = (bytes: Uint8Array): string => normalizeText(legacyHookDecode(bytes));

export const isUtf16 = (bytes: Uint8Array): boolean => getBOMEncoding(bytes)?.startsWith('utf-16') ?? false;

/** Decodes a stream as {@link decodeText} decodes a whole file. The first chunk must hold the whole mark. */
export class StreamDecoder {
  #decoder: InstanceType<typeof TextDecoder> | undefined;
  /** Trailing carriage returns, which the next chunk may complete to one line end. */
  #returns = '';

  write(chunk: Uint8Array): string {
    this.#decoder ??= new TextDecoder(getBOMEncoding(chunk) ?? 'utf-8');
    const text = this.#returns + this.#decoder.decode(chunk, { stream: true });
    this.#returns = /\r*$/.exec(text.slice(-2))![0];
    return normalizeText(text.slice(0, text.length - this.#returns.length));
  }

  end(): string {
    return normalizeText(this.#returns + (this.#decoder?.decode() ?? ''));
  }
}

/** A file's text for editing, with its own line ends, and the way to write it back. */
export interface EditableText {
  readonly text: string;
  /** Encodes the edited text as the file was: the same encoding, mark and bytes in the unchanged parts. */
  readonly encode: (text: string) => Uint8Array;
}

/** Null for damaged UTF-16, whose bytes would not be written back as they were. */
export function decodeForEditing(bytes: Uint8Array): EditableText | null {
  const encoding = getBOMEncoding(bytes);
  const mark = encoding === null ? '' : '\uFEFF';
  if (!isUtf16(bytes))
    return { text: decodeVerbatim(bytes).slice(mark.length), encode: (text) => encodeVerbatim(mark + text) };
  const format = encoding === 'utf-16le' ? 'uint8-le' : 'uint8-be';
  const text = legacyHookDecode(bytes);
  if (text.includes('\uFFFD')) return null;
  return { text, encode: (edited) => utf16fromStringLoose(mark + edited, format) as Uint8Array };
}

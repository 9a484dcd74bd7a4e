/** Turns the bytes of a file for sentinelsim into text. For the files of other programs, see `rawBytes.ts`. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { decodeVerbatim, encodeVerbatim } from '../text/rawBytes.ts';

/**
 * Makes all line ends `\n` and removes byte order marks. CR CR LF results when Windows converts a line end twice,
 * and joined files have a mark at the start of each.
 */
export const normalizeText = (text: string) => text.replace(/\r\r?\n|\r/g, '\n').replace(/^\uFEFF+/gm, '');

const decoderFor = (bytes: Uint8Array) => new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8');

/** Decodes UTF-8, or UTF-16 with a byte order mark. An invalid byte becomes U+FFFD, and each line end `\n`. */
export const decodeText = (bytes: Uint8Array): string => normalizeText(decoderFor(bytes).decode(bytes));

export const isUtf16 = (bytes: Uint8Array): boolean => getBOMEncoding(bytes)?.startsWith('utf-16') ?? false;

/** Decodes a stream as {@link decodeText} decodes a whole file. The first chunk must hold the whole mark. */
export class StreamDecoder {
  #decoder: InstanceType<typeof TextDecoder> | undefined;
  /** Trailing carriage returns, which the next chunk may complete to one line end. */
  #returns = '';

  write(chunk: Uint8Array): string {
    this.#decoder ??= decoderFor(chunk);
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
  const text = decoderFor(bytes).decode(bytes);
  if (text.includes('\uFFFD')) return null;
  const encode = (edited: string): Uint8Array => {
    const whole = mark + edited;
    // Not with Buffer, which the lab lacks.
    const view = new DataView(new ArrayBuffer(2 * whole.length));
    for (let index = 0; index < whole.length; index++)
      view.setUint16(2 * index, whole.charCodeAt(index), encoding === 'utf-16le');
    return new Uint8Array(view.buffer);
  };
  return { text, encode };
}

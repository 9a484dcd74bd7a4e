import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  decodeForEditing,
  decodeText,
  decodeVerbatim,
  StreamDecoder,
} from '../../../src/util/parsing/decodeText.ts';
import { encodeVerbatim } from '../../../src/util/text/rawBytes.ts';
import { SAVED_AS } from '../../support/encodings.ts';

const PIECES = ['a', 'b ', '\n', '\r', 'ä', '€', '💥', '\uFEFF'];
const text = fc
  .array(fc.constantFrom(...PIECES), { maxLength: 400, size: 'max' })
  .map((pieces) => pieces.join(''));
const wellFormedFile = fc
  .tuple(text, fc.constantFrom<BufferEncoding>('utf8', 'utf16le'))
  .map(([each, encoding]) => Buffer.from(`\uFEFF${each}`, encoding));
const anyFile = fc.oneof(wellFormedFile, fc.uint8Array({ maxLength: 600, size: 'max' }));

test('bytes that are not UTF-8 are Windows-1252, also beside UTF-8', () => {
  expect(decodeText(Buffer.concat([Buffer.from([0x93, 0x80, 0xe4, 0x94]), Buffer.from(' ä💥')]))).toBe(
    '“€ä” ä💥',
  );
});

test('a stream decodes like the whole file, wherever its chunks end', () => {
  fc.assert(
    fc.property(anyFile, fc.integer({ min: 1, max: 9 }), (bytes, size) => {
      const decoder = new StreamDecoder();
      let streamed = '';
      for (let at = 0; at < bytes.length; at += size)
        streamed += decoder.write(bytes.subarray(at, at + size));
      expect(streamed + decoder.end()).toBe(decodeText(bytes));
    }),
  );
});

test('verbatim decoding keeps every byte', () => {
  fc.assert(
    fc.property(anyFile, (bytes) => Buffer.from(encodeVerbatim(decodeVerbatim(bytes))).equals(bytes)),
  );
});

test.for(Object.entries(SAVED_AS))('an edit keeps the encoding: %s', ([, save]) => {
  const { text: before, encode } = decodeForEditing(save('# Grüße\nhz 10\n'));
  expect(Buffer.from(encode(before.replace('10', '20')))).toEqual(save('# Grüße\nhz 20\n'));
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeForEditing, decodeText, StreamDecoder } from '../../../src/util/parsing/decodeText.ts';
import { decodeVerbatim, encodeVerbatim } from '../../../src/util/text/rawBytes.ts';
import { SAVED_AS } from '../../support/encodings.ts';

const PIECES = ['a', 'b ', '\n', '\r', 'ä', '€', '💥', '\uFEFF'];
const text = fc
  .array(fc.constantFrom(...PIECES), { maxLength: 400, size: 'max' })
  .map((pieces) => pieces.join(''));
const wellFormedFile = fc
  .tuple(text, fc.constantFrom<BufferEncoding>('utf8', 'utf16le'))
  .map(([each, encoding]) => Buffer.from(`\uFEFF${each}`, encoding));
const anyFile = fc.oneof(wellFormedFile, fc.uint8Array({ maxLength: 600, size: 'max' }));

test('a stream decodes like the whole file, wherever its chunks end', () => {
  fc.assert(
    fc.property(anyFile, fc.integer({ min: 2, max: 9 }), (bytes, size) => {
      const decoder = new StreamDecoder();
      let streamed = '';
      for (let at = 0; at < bytes.length; at += size)
        streamed += decoder.write(bytes.subarray(at, at + size));
      const withoutMarks = (each: string) => each.replaceAll('\uFEFF', '');
      expect(withoutMarks(streamed + decoder.end())).toBe(withoutMarks(decodeText(bytes)));
    }),
  );
});

test('verbatim decoding keeps every byte', () => {
  fc.assert(
    fc.property(anyFile, (bytes) => Buffer.from(encodeVerbatim(decodeVerbatim(bytes))).equals(bytes)),
  );
});

test('verbatim decoding reads the characters beside an invalid byte', () => {
  fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (each) => {
      const bytes = Buffer.concat([
        Buffer.of(0xe4),
        Buffer.from(`${each}\uFFFD`),
        Buffer.of(0xed, 0xa0, 0x80),
      ]);
      expect(decodeVerbatim(bytes)).toBe(`\udce4${each}\uFFFD\udced\udca0\udc80`);
    }),
  );
});

test('a file that can be edited is written back with the same bytes', () => {
  const marked = fc
    .tuple(fc.constantFrom([0xff, 0xfe], [0xfe, 0xff], [0xef, 0xbb, 0xbf]), fc.uint8Array())
    .map(([mark, bytes]) => Uint8Array.of(...mark, ...bytes));
  fc.assert(
    fc.property(fc.oneof(anyFile, marked), (bytes) => {
      const editable = decodeForEditing(bytes);
      fc.pre(editable !== null);
      expect(Buffer.from(editable.encode(editable.text))).toEqual(Buffer.from(bytes));
    }),
  );
});

test.for(Object.entries({ ...SAVED_AS, 'Windows-1252': (each: string) => Buffer.from(each, 'latin1') }))(
  'an edit keeps the encoding: %s',
  ([, save]) => {
    const { text: before, encode } = decodeForEditing(save('# Grüße\nhz 10\n'))!;
    expect(Buffer.from(encode(before.replace('10', '20')))).toEqual(save('# Grüße\nhz 20\n'));
  },
);

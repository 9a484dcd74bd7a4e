import fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeRequest } from '../../../src/domain/resp/encode.ts';
import { RequestReader } from '../../../src/domain/resp/requestReader.ts';

const bytes = fc.string({ unit: fc.constantFrom(...'\0\r\n*$-01a "\xff') });

function readInChunks(text, size) {
  const reader = new RequestReader();
  const commands = [];
  for (let at = 0; at < text.length; at += size) commands.push(...reader.read(text.slice(at, at + size)));
  return { commands, error: reader.error };
}

test('binary commands survive any cut into chunks', () => {
  fc.assert(
    fc.property(
      fc.array(fc.array(bytes, { minLength: 1 })),
      fc.integer({ min: 1, max: 20 }),
      (commands, size) => {
        expect(readInChunks(commands.map(encodeRequest).join(''), size)).toEqual({ commands, error: null });
      },
    ),
  );
});

test('arbitrary bytes give the same commands and error, whole or byte by byte', () => {
  fc.assert(
    fc.property(fc.array(fc.oneof(bytes, fc.constantFrom('*1\r\n', '$1\r\n', '\r\n'))), (parts) => {
      expect(readInChunks(parts.join(''), 1)).toEqual(readInChunks(parts.join(''), 10_000));
    }),
  );
});

test('the size limit applies to each command, and counts empty words', () => {
  const reader = new RequestReader(1000);
  expect(reader.read(encodeRequest(['x'.repeat(900)]).repeat(2))).toHaveLength(2);
  expect(reader.read(encodeRequest(Array(100).fill('')))).toEqual([]);
  expect(reader.error).toBe('ERR Protocol error: invalid bulk length');
});

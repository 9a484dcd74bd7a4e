import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defineCluster } from '../../src/index.ts';
import { shortMessage } from '../../src/library/shortMessage.ts';
import { assertProperty } from '../../src/properties.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

test('a message has at most 60 lines, with both ends of each part, and is whole if it fits', () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 100 }), { minLength: 1, maxLength: 12 }), (lengths) => {
      const parts = lengths.map((length, part) => Array.from({ length }, (_, line) => `${part}.${line}`));
      const lines = shortMessage(parts.map((each) => each.join('\n'))).split('\n');
      expect(lines.length).toBeLessThanOrEqual(60);
      expect(lines).toEqual(expect.arrayContaining(parts.flatMap((each) => [each[0], each.at(-1)])));
      expect(lines.length === parts.flat().length).toBe(parts.flat().length <= 60);
    }),
  );
});

test.each([
  ['a long scenario', 1, { from: 'example:kubernetes', nodes: { 'redis-2': { 'replica-priority': 0 } } }, ''],
  ['many runs', 8, {}, ''],
  ['a long error of its own', 1, {}, '\n-'.repeat(500)],
])('a predicate with %s fails with a short error that names a saved file', (_, runs, options, more) => {
  const out = temporaryFolder();
  const cluster = defineCluster(options);
  const property = fc.property(fc.constant(0), () => {
    for (let seed = 1; seed <= runs; seed++) {
      const run = cluster.start({ seed });
      run.inject('pause @master');
      run.advance('1s');
    }
    throw new Error(`wrong${more}`);
  });
  expect(() => assertProperty(property, { out })).toThrow(
    expect.toSatisfy(
      ({ message }) =>
        message.split('\n').length <= 60 && message.includes(`lab ${out}`) && /pause/.test(message),
    ),
  );
});

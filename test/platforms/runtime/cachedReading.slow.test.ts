import { expect, test } from 'vitest';
import { createReadingCache } from '../../../src/platforms/runtime/cachedReading.ts';

test('a result is reused until a file that went into it changes, appears or goes', () => {
  const cache = createReadingCache();
  const read = (files) =>
    cache(
      'key',
      { open: (file) => ({ file, text: files[file] }), expand: () => Object.keys(files) },
      (view) => view.expand('*').map((file) => view.open(file).text),
    );
  expect(read({ a: '1' })).toBe(read({ a: '1' }));
  expect([read({ a: '2' }), read({ a: '2', b: '3' }), read({ b: '3' })]).toEqual([['2'], ['2', '3'], ['3']]);
});

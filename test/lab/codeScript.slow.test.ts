import { runInNewContext } from 'node:vm';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { codeScript } from '../../src/lab/report/labFiles.ts';

test('a script gives the page exactly its code, whatever quotes and escapes that has', () => {
  const unit = fc.constantFrom('"', "'", '`', '\\', '\n', '\r', '\u2028', '\0', 'n', '$');
  fc.assert(
    fc.property(fc.string({ unit }), (code) => {
      const page = {};
      runInNewContext(codeScript(code), page);
      expect(page.sentinelsimScript).toBe(code);
    }),
  );
});

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { requireText } from '../../src/util/parsing/readFiles.ts';
import { diagnosticsOf, writeFiles } from '../support/inputFiles.ts';

const read = (text) => requireText(join(writeFiles({ file: Buffer.from(text, 'latin1') }), 'file'));

test.each([
  '# für\na: 1',
  '; für\n[redis]',
  'a: 1 #für',
  '- b #für',
  'port 6379 # für',
  "about: the master's crash # l'été",
])('a byte that is not UTF-8 is ignored in the comment of %j', (text) => {
  expect(read(text)).toContain('\uFFFD');
});

test.each([
  ['a: für', 1, 5],
  ['a: "b # für"', 1, 10],
  ['- |-\n  requirepass #pé', 2, 17],
])('a byte that is not UTF-8 is an error in the value of %j', (text, line, column) => {
  expect(diagnosticsOf(() => read(text))).toMatchObject([{ at: { line, column } }]);
});

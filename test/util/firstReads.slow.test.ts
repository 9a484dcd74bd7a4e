import { appendFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { replaceFiles } from '../../src/util/files/writeFiles.ts';
import { withFirstReads } from '../../src/util/firstReads.ts';
import { requireText } from '../../src/util/parsing/readFiles.ts';
import { writeFiles } from '../support/inputFiles.ts';

test('no file is replaced if one has changed since its first read', async () => {
  const folder = writeFiles({ a: 'one', b: 'two' });
  const paths = [`${folder}/a`, `${folder}/b`];
  const texts = () => paths.map((path) => requireText(path));
  await withFirstReads(async () => {
    texts();
    appendFileSync(paths[1], ' more');
    expect(texts()).toEqual(['one', 'two']);
    expect(() => replaceFiles(paths.map((path) => ({ path, content: 'new' })))).toThrow(
      /b has changed since it was read.*No files were changed/s,
    );
  });
  expect(texts()).toEqual(['one', 'two more']);
  expect(readdirSync(folder)).toEqual(['a', 'b']);
});

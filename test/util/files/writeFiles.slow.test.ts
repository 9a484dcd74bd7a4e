import { linkSync, mkdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { assertWritableFolder, makeFolder } from '../../../src/util/files/folders.ts';
import { openPendingFile } from '../../../src/util/files/pendingFile.ts';
import { assertWritableFile, replaceFiles, writeFile } from '../../../src/util/files/writeFiles.ts';
import { folderWith } from './folderWith.ts';

function* failingContent() {
  yield 'half';
  throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC', syscall: 'write' });
}

test('a write that fails halfway leaves the old file, and no new one', () => {
  const { path, read, list } = folderWith('a', 'b');
  linkSync(path('b'), path('hard'));
  for (const name of ['a', 'b', 'new'])
    expect(() => writeFile(path(name), failingContent(), '--out')).toThrow(
      `cannot write --out ${path(name)}: the disk is full`,
    );
  expect([read('a'), read('b'), list()]).toEqual(['old a', 'old b', ['a', 'b', 'hard']]);
});

test.each([
  ['before any file is replaced', 'b'],
  ['after another file was replaced', 'linked'],
])('several files all stay if one fails %s', (_, failing) => {
  const { path, read, list } = folderWith('a', 'b', 'linked');
  linkSync(path('linked'), path('hard'));
  const files = [
    { path: path('a'), content: 'new' },
    { path: path(failing), content: failingContent() },
  ];
  expect(() => replaceFiles(files)).toThrow(/the disk is full\nNo files were changed/);
  expect([read('a'), read(failing), list()]).toEqual([
    'old a',
    `old ${failing}`,
    ['a', 'b', 'hard', 'linked'],
  ]);
});

test('a file that is written in pieces appears only on commit', () => {
  const { path, read, list } = folderWith('a');
  const writer = openPendingFile(path('a'));
  const pieces = ['é'.repeat(700_000), 'end'];
  for (const piece of pieces) writer.write(piece);
  expect([read('a'), list()]).toEqual(['old a', ['a']]);
  writer.commit();
  writer.close();
  expect(read('a') === pieces.join('')).toBe(true);
});

test('checking a destination names the cause, and changes nothing', () => {
  const { path, read, list } = folderWith('a');
  mkdirSync(path('folder'));
  const causes = {
    folder: 'it is a folder',
    'a/x': 'not a folder',
    'no/x': 'does not exist',
  };
  for (const [name, cause] of Object.entries(causes))
    expect(() => assertWritableFile(path(name))).toThrow(cause);
  expect(() => assertWritableFile('')).toThrow('not a file name');
  expect(() => assertWritableFolder(path('a'), '--out')).toThrow('it is a file');
  expect(() => assertWritableFolder(path('no/x'), '--out')).toThrow('does not exist');
  expect(() => makeFolder(path('a/x/y'))).toThrow('not a folder');
  assertWritableFile(path('a'));
  assertWritableFile(path('new'));
  assertWritableFolder(path('no/x'), '--save', { mayLackParents: true });
  expect([read('a'), list()]).toEqual(['old a', ['a', 'folder']]);
});

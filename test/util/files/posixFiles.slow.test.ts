import { chmodSync, linkSync, lstatSync, statSync, symlinkSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { assertWritableFile, writeFile } from '../../../src/util/files/writeFiles.ts';
import { folderWith } from './folderWith.ts';

describe.skipIf(process.platform === 'win32')('with the modes and symbolic links of POSIX', () => {
  test('a replaced file keeps its mode, its symbolic links and its hard links', () => {
    const { path, read, list } = folderWith('a', 'b');
    chmodSync(path('a'), 0o640);
    symlinkSync('a', path('link'));
    symlinkSync('new', path('dangling'));
    linkSync(path('b'), path('hard'));
    for (const name of ['link', 'dangling', 'b']) writeFile(path(name), name);
    expect([read('a'), read('new'), read('hard')]).toEqual(['link', 'dangling', 'b']);
    expect(statSync(path('a')).mode & 0o777).toBe(0o640);
    expect(lstatSync(path('link')).isSymbolicLink()).toBe(true);
    expect(list()).toEqual(['a', 'b', 'dangling', 'hard', 'link', 'new']);
  });

  test('a loop of links is named as the cause', () => {
    const { path } = folderWith();
    symlinkSync('loop', path('loop'));
    expect(() => assertWritableFile(path('loop'))).toThrow('form a loop');
  });
});

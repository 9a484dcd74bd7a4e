import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { pathsMatching } from '../../src/input/ansible/configFiles.ts';
import { expandGlob } from '../../src/util/fileGlobs.ts';

const NAMES = {
  '/': ['a', '.b'],
  '/a': ['.h.conf', 'B.conf', '[x.conf', 'x.conf'],
  '/.b': ['x.conf'],
};
const PATHS = ['/a', '/.b'].flatMap((folder) => NAMES[folder].map((name) => posix.join(folder, name)));

// The results are those of glibc's glob(3).
test.each([
  ['/a/*', ['/a/B.conf', '/a/[x.conf', '/a/x.conf']],
  ['/a/.*.conf', ['/a/.h.conf']],
  ['/a/\\.h*', ['/a/.h.conf']],
  ['/a/[.]h.conf', []],
  ['/a/?h.conf', []],
  ['/a/*.h.conf', []],
  ['/a/[!x].conf', ['/a/B.conf']],
  ['/a/[[:upper:]].conf', ['/a/B.conf']],
  ['/a/[x.conf', ['/a/[x.conf']],
  ['/*/x.conf', ['/a/x.conf']],
])('%s matches %j, in a container and on a host of Ansible', (pattern, paths) => {
  expect(expandGlob(pattern, (folder) => NAMES[folder])).toEqual(paths);
  expect(pathsMatching({ files: new Map(PATHS.map((path) => [path, {}])) }, pattern)).toEqual(paths);
});

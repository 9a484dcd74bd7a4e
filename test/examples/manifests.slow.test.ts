/** `.ci/run release` installs these projects and runs their tests. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import slowLibraries from '../support/slow-libraries/package.json' with { type: 'json' };

const manifestOf = (folder: string) => JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));

test.each(['examples/ci', 'examples/app-tests'])(
  '%s depends on the same versions as this package',
  (folder) => {
    const [root, example] = ['.', folder].map(manifestOf);
    const { sentinelsim, ...others } = { ...example.dependencies, ...example.devDependencies };
    expect(sentinelsim).toBe(`file:sentinelsim-${root.version}.tgz`);
    expect({ ...root.dependencies, ...root.devDependencies, ...slowLibraries.devDependencies }).toMatchObject(
      others,
    );
  },
);

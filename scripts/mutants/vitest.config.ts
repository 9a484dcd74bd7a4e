/**
 * Vitest configuration that runs the tests with one mutant applied. The environment variable MUTANT holds the
 * mutant's id.
 */
import { defineConfig, type Plugin } from 'vitest/config';
import { MUTANTS } from './allMutants.ts';
import { ROOT, readMutatedFile } from './applyMutant.ts';

const mutant = MUTANTS.find(({ id }) => id === process.env.MUTANT);
if (mutant === undefined) throw new Error(`no mutant is called ${process.env.MUTANT}`);

const mutantPlugin: Plugin = {
  name: 'fault',
  enforce: 'pre',
  load: (path) => (path.split('?')[0] === `${ROOT}${mutant.file}` ? readMutatedFile(mutant) : null),
};

export default defineConfig({
  root: ROOT,
  plugins: [mutantPlugin],
  test: {
    include: ['test/**/*.test.ts'],
    setupFiles: ['test/support/setup.ts'],
    tags: [{ name: 'long' }],
    testTimeout: 300_000,
    isolate: false,
    maxWorkers: 1,
  },
});

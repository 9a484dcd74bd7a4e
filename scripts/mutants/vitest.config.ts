/** The tests, with the fault that the variable MUTANT names in its model. */
import { defineConfig, type Plugin } from 'vitest/config';
import { MUTANTS } from './allMutants.ts';
import { ROOT, readMutatedFile } from './applyMutant.ts';

const mutant = MUTANTS.find(({ id }) => id === process.env.MUTANT);
if (mutant === undefined) throw new Error(`no mutant is called ${process.env.MUTANT}`);

const fault: Plugin = {
  name: 'fault',
  enforce: 'pre',
  load: (path) => (path.split('?')[0] === `${ROOT}${mutant.file}` ? readMutatedFile(mutant) : null),
};

export default defineConfig({
  root: ROOT,
  plugins: [fault],
  test: {
    include: ['test/**/*.test.ts'],
    setupFiles: ['test/support/setup.ts'],
    testTimeout: 300_000,
    isolate: false,
    maxWorkers: 1,
  },
});

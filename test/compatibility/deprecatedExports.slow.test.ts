/** Programs written against earlier releases use these names (docs/upgrading.md). */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as properties from '../../properties/index.ts';
import * as main from '../../src/index.ts';
import * as study from '../../src/study.ts';

test.each([
  ['Play', 'Simulation', main],
  ['lawsOf', 'protocolPropertiesOf', properties],
  ['judgeRun', 'evaluateRun', properties],
  ['onCores', 'createLocalExecutor', study],
  ['playJob', 'runJob', study],
])('%s is an alias of %s', (oldName, newName, entryPoint) => {
  expect(entryPoint[oldName]).toBeTypeOf('function');
  expect(entryPoint[oldName]).toBe(entryPoint[newName]);
});

test.each(['src/index.ts', 'src/study.ts', 'src/testing.ts', 'properties/index.ts', 'models/index.ts'])(
  '%s lists its exports, so that none becomes public by accident',
  (file) => {
    expect(readFileSync(file, 'utf8')).not.toMatch(/^export (type )?\*/m);
  },
);

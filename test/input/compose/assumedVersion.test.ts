import { expect, test } from 'vitest';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { writeFiles } from '../../support/inputFiles.ts';

test.each([
  ['redis', '--save 60', true],
  ['redis:alpine', '--save 60', true],
  ['redis:7.4', '--save 60', false],
  ['redis:latest', '--port x', false],
])('the error for %s %s names an assumed version: %s', (image, option, isNamed) => {
  const folder = writeFiles({
    'compose.yaml': `services:\n  r:\n    image: ${image}\n    command: redis-server ${option}\n`,
  });
  expect(() => loadDeployment(folder)).toThrow(
    isNamed ? /Redis 8\.\d+ is assumed/ : /refuses the line: '.*'$/m,
  );
});

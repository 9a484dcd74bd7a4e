import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseApplication, selectApplications } from '../../../src/experiment/runner/applications.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

test('the declared options reach the library, and its --client argument repeats them', () => {
  const [application] = selectApplications([], loadDeployment('examples/redis-ha'));
  expect(application.library.options).toEqual({
    sentinel: { socket_timeout: 0.5 },
    master_for: { socket_timeout: 5 },
  });
  expect(parseApplication(application.text, { used: [] }).library).toEqual(application.library);
});

test.each([
  [
    'socket_timeout: 5',
    'socket_timout: 5',
    /docker-compose\.yml:\d+:\d+: error: the option socket_timout is unknown/,
  ],
  ['ai-service: {', 'ai-servce: {', /no simulated client library was found for ai-servce/],
])('a mistake in clientOptions is refused: %s', (from, to, message) => {
  const folder = temporaryFolder();
  cpSync('examples/redis-ha', folder, { recursive: true });
  const file = join(folder, 'docker-compose.yml');
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
  expect(() => loadDeployment(folder)).toThrow(message);
});

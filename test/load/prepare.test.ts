import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepare } from '../../src/load/prepare.ts';
import { writeFiles } from '../support/inputFiles.ts';

const SCENARIO = 'examples/scenarios/master-kill.yaml';

test('warns of the load options that have no effect on a scenario', () => {
  const change = [{ name: 'down-after-milliseconds', value: '2s' }];
  expect(prepare(SCENARIO, { change, profile: ['ha'] }).scenario.deployment.notes).toMatchObject([
    { severity: 'warning', message: '--profile has no effect on a scenario' },
  ]);
  expect(prepare(SCENARIO).scenario.deployment.notes).toEqual([]);
});

test('merges --file over the Compose file of a folder', () => {
  const folder = writeFiles({ 'more.yml': 'services: { redis-replica-2: { image: "redis:7.2" } }\n' });
  const { redis } = prepare('examples/redis-ha', { file: [join(folder, 'more.yml')] }).scenario.deployment;
  expect(redis.map(({ server }) => server?.version.join('.') === '7.2')).toEqual([false, false, true]);
});

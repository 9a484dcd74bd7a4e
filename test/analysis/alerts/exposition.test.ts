/** `--metrics` writes what Prometheus' own tools read. Left out where they are not installed. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { metricsText } from '../../../src/analysis/alerts/exposition.ts';
import { faultPlays } from '../../../src/analysis/alerts/faultPlays.ts';
import { faultsOf } from '../../../src/analysis/alerts/faults.ts';
import { usualInstallation } from '../../../src/analysis/alerts/installation.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

it.skipIf(!hasPromtool)('promtool finds no fault with the series, and makes a database of them', () => {
  const prepared = prepare('examples/redis-ha');
  const { deployment } = prepared.scenario;
  const faults = faultsOf(deployment, 60_000_000).filter(({ name }) => ['healthy', 'crash'].includes(name));
  const installation = usualInstallation(deployment);
  const plays = faultPlays(prepared, faults, installation, 60);
  const file = join(temporaryFolder(), 'metrics.txt');
  writeFileSync(file, [...metricsText(plays, faults, installation, 1)].join(''));
  const text = readFileSync(file, 'utf8');
  expect(text).toMatch(/^redis_up\{instance="redis-master",job="redis"\} 0 \d+$/m);
  expect(text).toMatch(/^sentinelsim_fault\{fault="crash"\} 1 \d+$/m);
  expect(spawnSync('promtool', ['check', 'metrics'], { input: text, encoding: 'utf8' })).toMatchObject({
    status: 0,
    stderr: '',
  });
  const database = ['tsdb', 'create-blocks-from', 'openmetrics', file, join(temporaryFolder(), 'data')];
  expect(spawnSync('promtool', database, { encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
});

/** Tests that promtool accepts the output of `--metrics`. Skipped if promtool is not installed. */

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { metricsText } from '../../../src/addons/alerts/exposition.ts';
import { buildFaultRuns } from '../../../src/addons/alerts/faultRuns.ts';
import { listAlertFaults } from '../../../src/addons/alerts/faults.ts';
import { defaultPrometheusSetup } from '../../../src/addons/alerts/prometheusSetup.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { hasProgram } from '../../support/programs.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const hasPromtool = hasProgram('promtool');

it.skipIf(!hasPromtool)('promtool accepts the series and builds a TSDB from them', () => {
  const prepared = prepare('examples/redis-ha');
  const { deployment } = prepared.scenario;
  const faults = listAlertFaults(deployment, 60_000_000).filter(({ name }) =>
    ['healthy', 'crash'].includes(name),
  );
  const setup = defaultPrometheusSetup(deployment);
  const runs = buildFaultRuns(prepared, faults, setup, 60);
  const file = join(temporaryFolder(), 'metrics.txt');
  writeFileSync(file, [...metricsText(runs, faults, setup, 1)].join(''));
  const text = readFileSync(file, 'utf8');
  expect(text).toMatch(/^redis_up\{instance="redis-master",job="redis"\} 0 \d+$/m);
  expect(text).toMatch(/^sentinelsim_fault\{fault="crash"\} 1 \d+$/m);
  expect(spawnSync('promtool', ['check', 'metrics'], { input: text, encoding: 'utf8' })).toMatchObject({
    // The only complaint is about a name that the real exporter uses.
    stderr:
      'redis_sentinel_master_setting_down_after_milliseconds use base unit "seconds" instead of "milliseconds"\n',
  });
  const database = ['tsdb', 'create-blocks-from', 'openmetrics', file, join(temporaryFolder(), 'data')];
  expect(spawnSync('promtool', database, { encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
});

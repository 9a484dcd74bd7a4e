/** A loss is charged to what decided it. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { chargedLossPartsOf } from '../../src/diagnosis/lossSettings.ts';
import { diagnose, diagnosisOf } from '../support/diagnosis.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { argsOf } from './smallIncidents.ts';

function lossOf(config, ...faults) {
  const diagnosis = diagnosisOf(argsOf({ config, faults }));
  return { ...chargedLossPartsOf(diagnosis.original())[0], trigger: diagnosis.cause().trigger };
}

test('a stale server that starts as the master is no fault of a setting, and its start is the trigger', () => {
  const { setting, trigger } = lossOf('compose', 'shutdown r1 for 50s', 'recreate all at 30s');
  expect([setting, trigger.omissions.at(-1).steps[0].atMs]).toEqual([undefined, 30_000]);
});

test('the writes that a lagging replica lacks are charged to WAIT', () => {
  const bandwidth = (at, rate) => `{ at: ${at}, network: { bandwidth: ${rate} } }`;
  const loss = lossOf(
    'load-fenced',
    bandwidth('0s', '500kb/s'),
    'crash r1 at 20s',
    bandwidth('24s', '100mb/s'),
  );
  expect(loss).toMatchObject({ setting: { name: 'WAIT' } });
});

test('a master that keeps a replica is told which one had the writes', () => {
  const { reason } = lossOf('five', 'partition r1,r2,app from r3,r4,r5,s1,s2,s3,s4,s5 for 30s');
  expect(reason).toMatch(/^with min-replicas-to-write 0 .* only r2 got them$/);
});

test('a replica that had only the first lost writes is not said to have had them', () => {
  expect(lossOf('defaults', 'failover').reason).toMatch(/^with min-replicas-to-write 0 /);
});

test('a loss that no value of a setting prevents is charged to none', () => {
  const sentinel = [
    'sentinel resolve-hostnames yes',
    'sentinel monitor m r1 6379 1',
    'sentinel monitor n other 6379 1',
  ];
  const scenario = {
    topology: { redis: { r1: [], r2: ['replicaof r1 6379'], other: [] }, sentinels: { s1: sentinel } },
    clients: [{ name: 'app', write: '100ms' }],
    dataset: { keys: 50_000 },
    duration: '3m',
    timeline: [{ at: '10s', command: ['r1', 'REPLICAOF', 'other', '6379'] }],
  };
  const file = join(writeFiles({ 'a.yaml': JSON.stringify(scenario) }), 'a.yaml');
  const [loss] = chargedLossPartsOf(diagnosisOf([file]).original());
  expect(loss.count).toBeGreaterThan(50);
  expect(loss.setting).toBeUndefined();
});

test('a small part is not charged to the setting that keeps only a large one', () => {
  const faults = [
    'at: 0s, partition: [[redis-1, app], [redis-2, redis-3, "@sentinels"]], for: 20s',
    'at: 80s, partition: [["@master", app], ["@replicas"]], for: 5s',
    'crash @master at 80.8s',
  ];
  const run = diagnose(faults, 'min-replicas-to-write=0').original();
  const settings = chargedLossPartsOf(run).map(({ setting }) => setting?.name);
  expect(settings).toContain('min-replicas-to-write');
  expect(settings.at(-1)).toBe('WAIT');
});

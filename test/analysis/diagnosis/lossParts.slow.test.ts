/** A loss is charged to what decided it. */
import { expect, test } from 'vitest';
import { lossPartsOf } from '../../../src/analysis/diagnosis/lossParts.ts';
import { diagnosisOf } from '../../support/diagnosis.ts';
import { argsOf } from './smallIncidents.ts';

function lossOf(config, ...faults) {
  const diagnosis = diagnosisOf(argsOf({ config, faults }));
  return { ...lossPartsOf(diagnosis.original())[0], trigger: diagnosis.cause().trigger };
}

test('a stale server that starts as the master is no fault of a setting, and its start is the trigger', () => {
  const { setting, trigger } = lossOf('compose', 'shutdown r1 for 50s', 'recreate all at 30s');
  expect([setting, trigger.atMs]).toEqual([undefined, 30_000]);
});

test('a replica that answers but lags is not called silent', () => {
  const bandwidth = (at, rate) => `{ at: ${at}, network: { bandwidth: ${rate} } }`;
  const loss = lossOf(
    'load-fenced',
    bandwidth('0s', '500kb/s'),
    'crash r1 at 20s',
    bandwidth('24s', '100mb/s'),
  );
  expect(loss).toMatchObject({ setting: { name: 'WAIT' }, reason: expect.stringMatching(/ s behind$/) });
});

test('a master that keeps a replica is told how many it would have to need', () => {
  const { reason } = lossOf('five', 'partition r1,r2,app from r3,r4,r5,s1,s2,s3,s4,s5 for 30s');
  expect(reason).toContain('r2 had them, so min-replicas-to-write 0 (the default) would have to be 2');
});

test('a replica that had only the first lost writes is not said to have had them', () => {
  expect(lossOf('defaults', 'failover').reason).toMatch(/^with min-replicas-to-write 0 /);
});

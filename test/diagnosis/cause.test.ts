/** What the state of a run shows, without a search for fixes. */

import { expect, test } from 'vitest';
import { diagnoseCause } from '../../src/diagnosis/cause.ts';
import { chargedLossPartsOf } from '../../src/diagnosis/lossSettings.ts';
import { figureOfExpectation } from '../../src/verdict/search/checkAdvice.ts';
import { diagnose, diagnosisOf } from '../support/diagnosis.ts';

test.each([
  ['crash redis-1 at 9s', 'downtimeMs'],
  ['partition redis-1 at 9s for 30s', 'lostWrites'],
])('the Cause of "%s" is about %s, and passes over an earlier harmless fault', (fault, figure) => {
  const cause = diagnoseCause(diagnose(['pause sentinel-2 for 100ms', fault]).original());
  expect(cause).toMatchObject({ harm: { figure }, trigger: { step: { atMs: 9000 } } });
});

test.each([
  ['partition redis-1 for 30s', 'min-replicas-to-write=0', 'min-replicas-to-write'],
  ['partition redis-1 for 30s', '', 'min-replicas-max-lag'],
  ['partition redis-1 for 30s', 'min-replicas-max-lag=0', 'min-replicas-max-lag'],
  ['crash redis-1 for 1s', 'appendonly=no', 'appendonly'],
  ['down redis-1 for 1s', 'appendfsync=no', 'appendfsync'],
  ['failover', 'wait=1', 'min-replicas-to-write'],
])('the writes that "%s" loses with "%s" are charged to %s', (fault, changes, name) => {
  expect(chargedLossPartsOf(diagnose([fault], changes).original())[0].setting.name).toBe(name);
});

test.each([
  [[{ kind: 'failover', happens: true }], 'failoverMs'],
  [[{ kind: 'failover', happens: true }, { kind: 'downtime' }], 'downtimeMs'],
  [[{ kind: 'failover', happens: false }], 'falseFailovers'],
])('if writes stop for long after a failover, to miss %j is about %s', (missed, figure) => {
  const run = diagnose(['pause redis-1 for 20s'], 'min-replicas-to-write=2').original();
  expect(diagnoseCause(run, { missed: missed.map(figureOfExpectation) })).toMatchObject({
    harm: { figure },
    reasons: [{ setting: expect.any(String) }],
  });
});

test.each([
  ['sentinel-1', 'quorum'],
  ['sentinel-1,sentinel-2', undefined],
])('with quorum 3, an outage without %s is charged to %s', (sentinels, name) => {
  const run = diagnose([`crash redis-1,${sentinels}`], 'quorum=3').original();
  expect(run.breakdown().parts[0].setting?.name).toBe(name);
});

test('an outage without an end is charged to the quorum if a majority has returned', () => {
  const run = diagnose(['crash redis-1,sentinel-1', 'crash sentinel-2 for 150s'], 'quorum=3').original();
  expect(run.breakdown().parts[0].setting.name).toBe('quorum');
});

test('a promotion that a power loss disturbs is charged to failover-timeout', () => {
  const [{ to, selectedAt }] = diagnose(['crash redis-1']).original().document.failovers;
  const run = diagnose([
    'crash redis-1 for 25s',
    `down ${to} at ${Math.ceil(selectedAt)}ms for 2s`,
  ]).original();
  expect(run.breakdown().parts[0]).toMatchObject({
    condition: 'stuck-promotion',
    setting: { name: 'failover-timeout' },
  });
});

test('a Sentinel that does not answer counts for no vote', () => {
  const args = ['examples/causes/peer-rights.yaml', '--change', 'quorum=3', '--fault', 'crash s1 at 0s'];
  expect(diagnosisOf(args).original().breakdown().parts[0].reason).toMatch(
    /2 votes .* can get only 1: s1 is down.*; s\d is not answering/,
  );
});

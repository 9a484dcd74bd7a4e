/**
 * Tests the range of generated runs, and that their timelines survive a round trip through a scenario file.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { actionSchemas } from '../../../src/domain/scenario/actionSyntax.ts';
import { changesMembership, isPodAction } from '../../../src/domain/scenario/actionTable.ts';
import { isOperation } from '../../../src/domain/scenario/operations.ts';
import { entryValue } from '../../../src/domain/scenario/timelineSyntax.ts';
import { FAULT_KINDS, faultsAround } from '../../../src/experiment/arbitraries/faultTimelines.ts';
import { phasedRunOf } from '../../../src/experiment/arbitraries/phases.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { shortClusterOf, shortRunOf } from '../../support/shortRuns.ts';

const { deployment } = prepare('examples/redis-ha').scenario;
const minAndMax = (values: readonly number[]) => [Math.min(...values), Math.max(...values)];

test('generates 1 to 3 masters with 0 to 6 replicas, 1 to 9 sentinels and up to 3 host groups', () => {
  const deployments = fc
    .sample(shortClusterOf(), { numRuns: 600, seed: 1 })
    .map(({ prepared }) => prepared.scenario.deployment);
  const masters = deployments.map(
    ({ redis }) => redis.filter(({ config }) => config.replicaof === null).length,
  );
  expect(minAndMax(masters)).toEqual([1, 3]);
  expect(minAndMax(deployments.map(({ redis }, index) => redis.length / masters[index]!))).toEqual([1, 7]);
  expect(minAndMax(deployments.map(({ sentinels }) => sentinels.length))).toEqual([1, 9]);
  expect(minAndMax(deployments.map(({ boxes }) => boxes.size))).toEqual([0, 3]);
});

test('generates every timeline action, targeting nodes, host groups and roles', () => {
  const timelines = fc
    .sample(shortClusterOf(), { numRuns: 1500, seed: 1 })
    .flatMap(({ prepared }) => prepared.scenario.timeline);
  // The deployment has no pods, and no new password to give to a client.
  const actionNames = Object.keys(actionSchemas()).filter(
    (name) => !isPodAction(name) && !isOperation(name) && !changesMembership(name) && name !== 'login',
  );
  expect(new Set(timelines.map(({ verb }) => verb.do))).toEqual(new Set(actionNames));
  const targets = new Set(
    timelines.flatMap(({ verb }) =>
      'target' in verb ? verb.target : ('groups' in verb && verb.groups?.flat()) || [],
    ),
  );
  for (const name of ['a1', 's1', 'box1', '@master', '@leader', '@replicas', '@sentinels']) {
    expect(targets).toContain(name);
  }
});

test.each(FAULT_KINDS)(
  '1 master, 2 replicas, 3 sentinels: faults of kind %s round-trip through YAML',
  (kind) => {
    // One scenario holds all the timelines, so that the deployment is loaded once for each kind.
    const timeline = fc
      .sample(faultsAround(deployment, { kinds: [kind] }), 20)
      .flat()
      .sort((one, other) => one.atUs - other.atUs);
    const text = stringify({
      deployment: 'examples/redis-ha',
      duration: '60s',
      timeline: timeline.map(entryValue),
    });
    expect(parseScenario(text, 'drawn.yaml').timeline).toEqual(timeline);
  },
);

test('the same seed generates the same runs, and phased runs end with a quiet period', () => {
  const [one, two] = [1, 1].map((seed) =>
    fc
      .sample(shortRunOf(deployment), { numRuns: 5, seed })
      .map((run) => ({ ...run.prepared, seed: run.seed })),
  );
  expect(one).toEqual(two);
  for (const { prepared } of fc.sample(phasedRunOf(deployment, { chaosMs: 10_000, quietMs: 60_000 }), 100)) {
    const { timeline, durationUs } = prepared.scenario;
    const last = Math.max(
      0,
      ...timeline.map(({ atUs, verb }) => atUs + (('forUs' in verb && verb.forUs) || 0)),
    );
    expect(durationUs - last).toBeGreaterThanOrEqual(60_000_000);
  }
});

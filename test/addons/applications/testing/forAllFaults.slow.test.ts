import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  applicationFaults,
  drawableKinds,
} from '../../../../src/addons/applications/testing/faults/applicationFaults.ts';
import { loadDocumentInput } from '../../../../src/lab/runResultInput.ts';
import { recordedRunView } from '../../../../src/lab/runView.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { CounterexampleError, forAllFaults, withCluster } from '../../../../src/testing.ts';
import { temporaryFolder } from '../../../support/temporaryFolder.ts';
import { ioredis } from './clients.ts';

const newFolder = () => join(temporaryFolder(), 'found');

/** Two hosts try for 20 s to take a lock that is never released, and does not expire. */
async function oneHolder(cluster) {
  const holders = [];
  const compete = async (name) => {
    const redis = ioredis(cluster, { failoverDetector: true });
    await cluster.sleep('2s');
    while (cluster.nowMs < 20_000 && !(await redis.set('lock', name, 'NX').catch(() => null)))
      await cluster.sleep('1s');
    if (cluster.nowMs < 20_000) holders.push(name);
  };
  await Promise.all(['a', 'b'].map((name) => cluster.app(name, () => compete(name))));
  if (holders.length > 1) throw new Error(`two holders, with the password ${cluster.password}`);
}

test('a failure shrinks to one fault, is explained, replays and opens in the lab, without the password', async () => {
  const options = { kinds: ['partition-master'], from: '1s', until: '1s', out: newFolder() };
  const error = await forAllFaults('examples/redis-ha', options, oneHolder).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(CounterexampleError);
  const { message, replay, file, cause } = error;
  expect(replay).toMatchObject({ apps: ['a', 'b'], timeline: [{ cut: expect.anything() }] });
  expect(message).toContain(`(seed ${replay.seed}):\n  { at: '1s', cut: `);
  expect(replay.timeline[0].cut.flat()).toContain('@master');
  expect(message).toContain('Failover of mymaster');
  expect(message).toContain(`sentinelsim lab ${file}`);
  await expect(withCluster('examples/redis-ha', replay, oneHolder)).rejects.toThrow(cause.message);

  const password = cause.message.split(' ').at(-1);
  expect(message + readFileSync(file, 'utf8')).not.toContain(password);
  const { trace, phases } = recordedRunView(loadDocumentInput(file, null).told);
  expect(trace.document.actions[0].do).toBe('cut');
  expect(phases).not.toBeNull();
});

test('a fault is long enough for other seeds, and the report counts those that fail', async () => {
  const hasNoFailover = async (cluster) => {
    await cluster.sleep('15s');
    return cluster.result().failovers.every(({ promotedAt }) => promotedAt === null);
  };
  const options = { kinds: ['pause-master'], until: '0s', maxFaults: 1, out: newFolder() };
  const { message, replay } = await forAllFaults(options, hasNoFailover).catch((thrown) => thrown);
  let failed = 0;
  for (let seed = 1; seed <= 20; seed++)
    if (!(await withCluster({ ...replay, seed }, hasNoFailover))) failed++;
  expect(message).toContain(`It fails again with ${failed} of 20 other seeds.`);
  expect(failed).toBeGreaterThanOrEqual(18);
});

test('a correct body passes every run, each with faults of its own', async () => {
  const timelines = new Set();
  const result = await forAllFaults({ numRuns: 10, until: '2s' }, async (cluster) => {
    await cluster.sleep('3s');
    timelines.add(JSON.stringify(cluster.result().actions));
  });
  expect(result).toEqual({ runs: 10 });
  expect(timelines.size).toBe(11);
});

test('a report has what the code saw, and no fix for writes that were lost beside the failure', async () => {
  const options = { kinds: ['pause-master'], from: '1s', until: '1s', out: newFolder() };
  const { message } = await forAllFaults(options, async (cluster) => {
    const redis = ioredis(cluster);
    await cluster.sleep('2s');
    await redis.incr('visits');
    const waitedMs = cluster.nowMs - 2000;
    await cluster.sleep('20s');
    if (waitedMs > 15_000) throw new Error('too slow');
  }).catch((thrown) => thrown);
  expect(message).toContain('the connection of host app to r1 closed');
  expect(message).toContain('Host app lost 1 of 1 acknowledged write');
  expect(message).not.toContain('Fix:');
});

test('shrinking keeps to the assertion that failed first', async () => {
  const failures = [];
  const options = { kinds: ['pause-master'], maxFaults: 1, until: 0, out: newFolder() };
  const { cause } = await forAllFaults(options, async (cluster) => {
    await cluster.sleep('1s');
    const { actions } = cluster.result();
    if (actions.length === 0) return;
    failures.push(actions.length);
    if (failures.length === 1) throw new Error('the first');
    throw new Error('another');
  }).catch((thrown) => thrown);
  expect(failures.length).toBeGreaterThan(1);
  expect(cause.message).toBe('the first');
});

test('on Kubernetes, the default kinds include the faults of pods', () => {
  const { deployment } = prepare('examples/kubernetes').scenario;
  const space = {
    deployment,
    apps: [],
    kinds: drawableKinds(deployment),
    fromMs: 0,
    untilMs: 1000,
    maxFaults: 3,
  };
  const actions = fc
    .sample(applicationFaults(space), { seed: 1, numRuns: 100 })
    .flat()
    .map(({ verb }) => verb.do);
  expect(actions).toEqual(
    expect.arrayContaining(['crash-container', 'delete-pod', 'drain', 'rollout', 'pause']),
  );
});

describe('a command that is not simulated', () => {
  const swallows = async (cluster) => {
    await ioredis(cluster).pipeline().pfadd('visitors', 'ada').exec();
  };

  test('fails the test by name, although the code swallows the error', () =>
    expect(withCluster(swallows)).rejects.toThrow('does not simulate PFADD'));

  test('can be allowed', () => forAllFaults({ numRuns: 1, allowUnsimulated: ['pfadd'] }, swallows));

  test('is no counterexample, also if only a fault leads to it', async () => {
    const error = await forAllFaults({ kinds: ['kill-master'], until: 0 }, async (cluster) => {
      await cluster.sleep('1s');
      if (cluster.result().actions.length > 0) await swallows(cluster);
    }).catch((thrown) => thrown);
    expect(error).toMatchObject({ name: 'SimulationError', message: expect.stringContaining('PFADD') });
  });
});

test('a body that returns false fails, even without faults', () =>
  expect(forAllFaults({ out: newFolder() }, () => false)).rejects.toThrow('fails without any fault'));

test('a run that cannot be saved is still reported', () =>
  expect(forAllFaults({ out: 'package.json' }, () => false)).rejects.toThrow(
    /fails without any fault[\s\S]*was not saved/,
  ));

test.each([
  [{ kinds: ['kil'] }, 'kill'],
  [{ kinds: [] }, 'empty'],
  [{ kinds: ['rollout'] }, 'it has no pods'],
  [{ numRuns: 0 }, 'at least 1'],
  [{ from: '2s', until: '1s' }, 'earlier'],
])('the options %j are refused', (options, message) =>
  expect(forAllFaults(options, () => {})).rejects.toThrow(message),
);

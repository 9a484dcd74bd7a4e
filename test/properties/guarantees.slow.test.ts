/** Runs the five protocol test files as a user would after editing them. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defineCluster } from '../../src/index.ts';
import {
  around,
  assertProperty,
  between,
  coverBoth,
  drawnClusters,
  endSetUp,
  recordEvents,
} from '../../src/properties.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const FILES = ['quorum', 'election', 'failoverTiming', 'minReplicas', 'replication'];

function skip(condition, reason = condition) {
  if (condition) throw new Error(`skipped: ${reason}`);
}

/** The files have no type annotations, so they are also JavaScript. */
function testsOf(file, clusters, options) {
  const source = readFileSync(`test/properties/${file}.test.ts`, 'utf8').replace(/^import [^;]*;/gm, '');
  const tests = [];
  const scope = {
    fc,
    expect,
    around,
    between,
    coverBoth,
    endSetUp,
    recordEvents,
    drawnClusters: () => clusters,
    test: (title, ...rest) => tests.push({ title, body: rest.at(-1) }),
    assertProperty(property, ...rest) {
      const runs = Array.isArray(property) ? [rest.shift()] : [];
      assertProperty(property, ...runs, {
        ...rest[0],
        ...options,
        endOnFailure: true,
        out: temporaryFolder(),
      });
    },
  };
  new Function(...Object.keys(scope), source)(...Object.values(scope));
  return tests;
}

function outcomeOf({ body }) {
  try {
    body({ skip });
    return 'passed';
  } catch (error) {
    return error.message;
  }
}

const allTests = (clusters, options) => FILES.flatMap((file) => testsOf(file, clusters, options));
const outcomeByTitle = (start, clusters, options) =>
  outcomeOf(allTests(clusters, options).find(({ title }) => title.startsWith(start)));

/** Each case has a failover in its set-up, which must not count. */
function onlyWhere(isKept, clusters = drawnClusters()) {
  const cases = (more) =>
    clusters
      .cases(more)
      .filter(isKept)
      .map((drawn) => ({ ...drawn, afterFailover: true }));
  return { ...clusters, cases };
}

const FEW = { numRuns: 2, maxRuns: 2 };

test.each([
  ['ODOWN ⇔', 'cut off ≥ quorum', (c) => c.cutOff >= c.quorum],
  ['a leader ⇔', 'running ≥ votes needed', (c) => c.running >= c.votesNeeded],
  ['a candidate', 'failover-timeout < 10 s', (c) => c.failoverTimeoutMs < 10_000],
  ['the write downtime', 'writes need a replica', (c) => c.minReplicas > 0],
  [
    'writes are accepted',
    'good replicas ≥ min-replicas-to-write',
    (c) => c.good >= c.minReplicas,
    (c) => c.minReplicas > 0,
  ],
  ['the highest offset', 'the first replica is ahead', (c) => c.ahead === 0, (c) => c.replicas > 1],
  [
    'the highest offset',
    'parallel-syncs < other replicas',
    (c) => c.parallelSyncs < c.replicas - 1,
    (c) => c.replicas > 1,
  ],
  ['a resync', 'the resync is partial', (c) => c.cutMs < 2000, (c) => c.cutMs < 500 || c.cutMs > 3000],
])('"%s" needs both sides of "%s"', (title, label, sideOf, applies = () => true) => {
  for (const side of [true, false]) {
    const clusters = onlyWhere((drawn) => applies(drawn) && sideOf(drawn) === side);
    expect(outcomeByTitle(title, clusters, FEW)).toMatch(
      new RegExp(`^INCONCLUSIVE.*"${label}" was ${side} in every run`),
    );
  }
});

test.each([
  ['ODOWN ⇔', { cutOff: 0 }, 'No run reached odown'],
  ['a leader ⇔', { running: 0 }, 'No run reached election'],
  ['writes are accepted', { minReplicas: 0 }, 'No run reached writes-refused'],
  ['the highest offset', { replicas: 1, ahead: 0, minReplicas: 0 }, 'No run reached partial-resync'],
  ['a partitioned master', { minReplicas: 0 }, 'to be within'],
  [
    'SDOWN',
    { failoverTimeoutMs: 3000, quorum: 1, sentinels: 1, replicas: 0, minReplicas: 0, afterFailover: false },
    'no +promoted-slave',
  ],
])('"%s" does not pass with %o', (title, fixed, text) => {
  const clusters = onlyWhere(() => true);
  const cases = (more) => clusters.cases(more).map((drawn) => ({ ...drawn, ...fixed }));
  expect(outcomeByTitle(title, { ...clusters, cases }, FEW)).toContain(text);
});

test.each(FILES)('the random runs of %s need their faults', (file) => {
  const clusters = drawnClusters(defineCluster());
  const withoutFaults = ({ prepared, seed }) => ({
    seed,
    prepared: { ...prepared, scenario: { ...prepared.scenario, timeline: [] } },
  });
  const randomRuns = (...args) => clusters.randomRuns(...args).map(withoutFaults);
  expect(outcomeOf(testsOf(file, { ...clusters, randomRuns }, FEW).at(-1))).toMatch(/^INCONCLUSIVE/);
});

test('on the recommended deployment, each property passes or is skipped with the reason', () => {
  const outcomes = allTests(drawnClusters('examples/recommended'), { numRuns: 2 }).map(outcomeOf);
  expect(outcomes.filter((each) => each !== 'passed')).toEqual([
    expect.stringMatching(/^skipped: the quorum is a majority/),
  ]);
});

test.each(['writes are accepted', 'a partitioned master'])(
  'on redis-ha, "%s" fails after a failover, and says why',
  (title) => {
    const outcome = outcomeByTitle(title, drawnClusters('examples/redis-ha'), {});
    expect(outcome).toContain('"afterFailover":true');
    expect(outcome).toMatch(
      /min-replicas-to-write is 1 on redis-master \(.*:10\), but 0 on redis-replica-1 and/,
    );
    expect(outcome).not.toContain('odoo19_redis_pass');
  },
);

test('a limit that only the first master lacks is a failure, with one warning', async () => {
  const warnings = [];
  const listener = ({ message }) => warnings.push(message);
  process.on('warning', listener);
  const target = defineCluster({
    minReplicasToWrite: 1,
    nodes: { 'redis-1': { 'min-replicas-to-write': 0 } },
  });
  drawnClusters(target);
  const outcomes = testsOf('minReplicas', drawnClusters(target), FEW).map(outcomeOf);
  await new Promise(setImmediate);
  process.off('warning', listener);
  expect(outcomes).toEqual(Array(3).fill(expect.stringContaining('the servers differ')));
  expect(warnings.filter((text) => text.includes('min-replicas-to-write is 0 on redis-1'))).toHaveLength(1);
});

test("a quorum that needs the Sentinel in the master's pod is skipped", () => {
  const clusters = drawnClusters(defineCluster({ from: 'examples/kubernetes', quorum: 3 }));
  expect(outcomeByTitle('ODOWN ⇔', clusters, FEW)).toMatch(/^skipped: no partition can cut off a quorum/);
});

test('a saved run refers to the files of the target', () => {
  const clusters = drawnClusters('examples/kubernetes');
  const { run } = clusters.start({ ...clusters.own, afterFailover: false, seed: 1 });
  expect(run.toScenario()).toMatch(/^deployment:.*examples\/kubernetes/m);
});

test('the set-up lasts until the Sentinels reach the new pod', () => {
  const clusters = drawnClusters('examples/kubernetes');
  const cases = () => fc.constant({ ...clusters.own, afterFailover: true, seed: 202294 });
  expect(outcomeByTitle('the write downtime', { ...clusters, cases }, { numRuns: 1 })).toBe('passed');
});

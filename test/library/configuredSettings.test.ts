import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defineCluster } from '../../src/index.ts';
import { writeFiles } from '../support/inputFiles.ts';

test('a cluster gives back what it was defined with, in the units of the names', () => {
  const cluster = defineCluster({
    quorum: 3,
    downAfter: '1500ms',
    failoverTimeout: '1m',
    minReplicasToWrite: 2,
    minReplicasMaxLag: '7s',
    settings: {
      'parallel-syncs': 4,
      'replica-priority': 9,
      'repl-backlog-size': '2mb',
      'repl-timeout': 45,
      'repl-ping-replica-period': 5,
    },
  });
  expect(cluster.settings).toEqual({
    quorum: 3,
    downAfterMs: 1500,
    failoverTimeoutMs: 60_000,
    parallelSyncs: 4,
    minReplicasToWrite: 2,
    minReplicasMaxLagSec: 7,
    replicaPriority: 9,
    replBacklogSizeBytes: 2 * 2 ** 20,
    replTimeoutSec: 45,
    replPingReplicaPeriodSec: 5,
  });
  expect({ ...cluster.sentinelSettings('sentinel-2'), ...cluster.serverSettings('redis-3') }).toEqual(
    cluster.settings,
  );
});

test.each(['example:redis-ha', 'example:defaults', 'example:kubernetes'])(
  'in %s, a setting has a value exactly if all nodes have that value',
  (from) => {
    const cluster = defineCluster({ from });
    const ofNodes = [
      ...[cluster.master, ...cluster.replicas].map((node) => cluster.serverSettings(node)),
      ...cluster.sentinels.map((node) => cluster.sentinelSettings(node)),
    ];
    for (const key of Object.keys(cluster.settings)) {
      const values = [...new Set(ofNodes.flatMap((each) => each[key] ?? []))];
      if (values.length === 1) expect(cluster.settings[key]).toBe(values[0]);
      else expect(() => cluster.settings[key]).toThrow('has no single value');
    }
  },
);

test('the error for a difference names the nodes and the line, and the cluster can still be printed', () => {
  const cluster = defineCluster({ from: 'example:redis-ha' });
  expect(() => cluster.settings.minReplicasToWrite).toThrow(
    /1 on redis-master \(.*redis-master.conf:\d+\), but 0 on redis-replica-1 and redis-replica-2/,
  );
  expect(fc.stringify(cluster)).toContain('redis-master');
  expect(() => cluster.serverSettings('redis-sentinel-1')).toThrow(TypeError);
});

test('a difference between masters is not hidden either', () => {
  const from = writeFiles({
    'a.conf': 'port 6379\n',
    'b.conf': 'port 6380\n',
    'sentinel.conf': [
      'sentinel monitor carts 127.0.0.1 6379 1',
      'sentinel monitor jobs 127.0.0.1 6380 1',
      'sentinel down-after-milliseconds jobs 700\n',
    ].join('\n'),
  });
  const { settings, sentinels, sentinelSettings } = defineCluster({ from });
  expect(settings.quorum).toBe(1);
  expect(() => settings.downAfterMs).toThrow(/30000 on \S+ for carts, but 700 on \S+ for jobs/);
  expect(sentinelSettings(sentinels[0]).downAfterMs).toBe(30_000);
  expect(sentinelSettings(sentinels[0], 'jobs').downAfterMs).toBe(700);
});

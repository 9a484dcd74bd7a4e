import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { canLoadRdb } from '../../../models/serverTraits.ts';
import { parseServerName } from '../../../src/domain/deployment/versions/serverVersion.ts';
import { rdbSupportOf } from '../../../src/domain/deployment/versions/versions.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { writeFiles } from '../../support/inputFiles.ts';

/** Observed with real servers: for each master, `+` for the replicas that synced, in the order of the rows. */
const OBSERVED = [
  ['redis:7.0.15', '+++++++'],
  ['redis:7.2.11', '-++++++'],
  ['redis:7.4.7', '--+++--'],
  ['redis:8.6.2', '---++--'],
  ['redis:8.8.0', '----+--'],
  ['valkey:9.0.3', '-----++'],
  ['valkey:9.1.0', '-++++++'],
];
const OBSERVED_NEWEST = [
  ['redis:7.0.15', '++++++'],
  ['redis:8.8.0', '-+++--'],
  ['redis:8.10.5', '--++--'],
  ['redis:8.12.2', '---+--'],
  ['valkey:9.2.2', '-+++++'],
  ['valkey:9.1.0', '-+++++'],
];
const supportOf = (name) =>
  rdbSupportOf({ server: parseServerName(name), config: defaultRedisConfig() } as never);

const ROWS = [OBSERVED, OBSERVED_NEWEST].flatMap((table) => table.map((row) => [...row, table]));

test.each(ROWS)('the replicas that load the RDB of %s: %s', (master, synced, table) => {
  const loads = table.map(([replica]) =>
    canLoadRdb(supportOf(replica), supportOf(master)!.sends) ? '+' : '-',
  );
  expect(loads.join('')).toBe(synced);
});

// Observed with Redis 8.8.0 as the master of 7.0.15.
test('R-RST-6: a replica that has rejected an RDB exits at its next start', () => {
  const text = `
topology:
  server: { redis-1: "redis:7.0", redis-2: "redis:8.8" }
  redis: { redis-1: [], redis-2: [replicaof redis-1 6379] }
  sentinels: { s1: [sentinel resolve-hostnames yes, sentinel monitor m redis-1 6379 1, sentinel down-after-milliseconds m 2000] }
timeline:
  - { at: 1s, crash: redis-1, for: 20s }
  - { at: 90s, crash: redis-1, for: 2s }
duration: 100s`;
  const { events } = simulate(prepare(join(writeFiles({ 'mixed.yaml': text }), 'mixed.yaml')), 1).document;
  expect(events.filter(({ event }) => event === 'fatal-config')).toMatchObject([
    { node: 'redis-1', message: "Can't handle RDB format version 14" },
  ]);
  expect(events.filter(({ event, message }) => event === 'exited' && message === '1')).toHaveLength(1);
});

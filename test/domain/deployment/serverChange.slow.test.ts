import { expect, test } from 'vitest';
import { loadNotesOf } from '../../../src/domain/verdict/notChecked.ts';
import { topologyValue } from '../../../src/input/scenarioWriter/writeTopology.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { simulateTimeline } from '../../support/simulateTimeline.ts';

function changed(...texts: string[]) {
  const change = texts.map((text) => ({ name: text.split('=')[0]!, value: text.split('=')[1]! }));
  return loadDeployment('examples/redis-ha', { change });
}

function topologyWith(server: unknown) {
  const topology = { server, redis: { r1: [], r2: ['replicaof r1 6379'] }, sentinels: {} };
  return parseScenario(JSON.stringify({ topology }), 'a.yaml').deployment;
}

test('a changed version brings its defaults, but not for a directive that is set, in any order', () => {
  const { redis, sentinels } = changed('replica-lazy-flush=no', 'server=valkey:9.1');
  expect(sentinels[0]!.server).toEqual({ product: 'valkey', version: [9, 1] });
  expect(redis[0]!.config.replicaLazyFlush).toBe(false);
  expect(changed('server=valkey').redis[0]!.config.replicaLazyFlush).toBe(true);
});

test('an invalid version, or a directive that the version lacks, is refused', () => {
  expect(() => changed('server=9.1')).toThrow('invalid server version');
  expect(() => changed('dual-channel-replication-enabled=yes', 'server=redis:8.8')).toThrow(
    'Redis 8.8 has no directive',
  );
  expect(() => topologyWith({ r9: 'valkey' })).toThrow('unknown node r9');
});

test.each(['valkey:9.1', { r2: 'redis:7.2' }])('a written topology keeps server: %j', (server) => {
  expect(topologyValue(topologyWith(server)).server).toEqual(server);
});

test('notes follow the version that is simulated', () => {
  const messages = (deployment: ReturnType<typeof changed>) =>
    loadNotesOf(deployment).map(({ message }) => message);
  expect(messages(changed('server=redis:10'))).toContain(
    'Redis 10 is simulated as Redis 8.12, the newest known version',
  );
  expect(messages(topologyWith({ r1: 'redis:7.4', r2: 'valkey' })).join()).toContain(
    'Valkey 9.2 rejects the RDB format of Redis 7.4',
  );
});

test.each([
  ['redis:8.8', [], ['redis_version:8.8.0', 'redis_mode:', ',io-thread=0']],
  ['valkey', [], ['redis_version:7.2.4', 'valkey_version:9.2.2', 'server_mode:', ',type=replica']],
  ['valkey', ['extended-redis-compatibility yes'], ['redis_mode:']],
])('INFO of %s with %j', (server, redis, words) => {
  const run = simulateTimeline({
    server,
    redis,
    timeline: [{ at: '0s', command: ['r1', 'INFO'] }],
    durationS: 1,
  });
  for (const word of words) expect(run.actions[0]!.reply).toContain(word);
});

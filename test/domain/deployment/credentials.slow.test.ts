import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import {
  applicationCredentials,
  operatorCredentials,
  sentinelClientCredentials,
} from '../../../src/domain/deployment/credentials.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { failoverTestScenario } from '../../../src/simulation/run/failoverTest.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';

const SENTINEL = ['sentinel resolve-hostnames yes', 'sentinel monitor m r1 6379 2'];

/** A deployment of 1 master and 1 replica configured with `lines`, and 3 Sentinels. */
function deploymentOf(lines: readonly string[], sentinel: readonly string[] = []) {
  const sentinelLines = [...SENTINEL, 'sentinel down-after-milliseconds m 5000', ...sentinel];
  const topology = {
    redis: { r1: lines, r2: ['replicaof r1 6379', ...lines] },
    sentinels: { s1: sentinelLines, s2: sentinelLines, s3: sentinelLines },
  };
  const text = JSON.stringify({ name: 'x', topology, timeline: [], duration: '1s' });
  return parseScenario(text, 'x.yaml').deployment;
}

const digest = createHash('sha256').update('secret').digest('hex');
const REPLICATION = ['user copy on >pw +psync +replconf', 'masteruser copy', 'masterauth pw'];
const SENTINEL_USER = 'user watch on >pw allchannels +@all -@write';

test.each([
  [[], { user: null, password: null }],
  [['requirepass pw', 'user app on >x ~* +@all'], { user: null, password: 'pw' }],
  [['user default on nopass ~* +@all'], { user: null, password: null }],
  [['user default on nopass +@read ~*', 'user w on >x %W~a* +set'], { user: 'w', password: 'x' }],
  [
    ['user default off', 'user a on >x +@all', 'user b >x ~* +@all', 'user c on nopass ~* +@all'],
    { user: 'c', password: 'c' },
  ],
  [['user default off'], { user: null, password: null }],
])('1 master with %j: an application logs in as the first user that may write', (lines, expected) => {
  expect(applicationCredentials(deploymentOf(lines).redis[0]!.config)).toEqual(expected);
});

test('an operator logs in as the user with the most administrative commands', () => {
  const lines = ['user default off', 'user app on >a ~* +@write', 'user root on >r ~* &* +@all'];
  const { redis, sentinels } = deploymentOf(lines, ['requirepass s']);
  expect(operatorCredentials(redis[0]!)).toEqual({ user: 'root', password: 'r' });
  expect(operatorCredentials(sentinels[0]!)).toEqual({ user: null, password: 's' });
});

test('a client that asks a Sentinel for the master needs no key permissions', () => {
  const lines = ['user default off', 'user ask on >a +sentinel|get-master-addr-by-name'];
  expect(sentinelClientCredentials(deploymentOf([], lines).sentinels[0]!.config)).toEqual({
    user: 'ask',
    password: 'a',
  });
});

test('1 master, 1 replica, 3 Sentinels with SHA-256 passwords: the built-in failover test passes as the application user', () => {
  const lines = [
    'user default off',
    `user app on #${digest} ~cal:* +@all -@dangerous`,
    ...REPLICATION,
    SENTINEL_USER,
  ];
  const deployment = deploymentOf(lines, ['sentinel auth-user m watch', 'sentinel auth-pass m pw']);
  const run = simulate({ scenario: failoverTestScenario(deployment), isDeployment: true, path: '' }, 1);
  expect(run.tests.flatMap(({ steps }) => steps).map(({ verdict }) => verdict)).not.toContain(false);
});

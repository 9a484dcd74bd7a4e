import { expect, test } from 'vitest';
import { eventsNamed, finalViewOf, simulateTimeline } from '../../support/simulateTimeline.ts';

const SENTINEL_COMMANDS =
  '+multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info +client|setname +client|kill +script|kill';
const aclConfig = (sentinelRules: string) => [
  'user default off',
  'user app on >app ~cal:* &cal:* +@all -@admin -@dangerous',
  'user copy on >copy +psync +replconf +ping',
  `user watchman on >watch ${sentinelRules}`,
  'masteruser copy',
  'masterauth copy',
];
const APP = { name: 'app', discover: 'sentinel', write: '50ms', user: 'app', password: 'app' };
const SENTINEL = ['sentinel auth-user mymaster watchman', 'sentinel auth-pass mymaster watch'];
const crash = { at: '0s', kill: 'r1' };

test('a failover works with separate ACL users for clients, replicas and sentinels', () => {
  const run = simulateTimeline({
    redis: aclConfig(`allchannels ${SENTINEL_COMMANDS}`),
    sentinel: SENTINEL,
    clients: [APP],
    timeline: [crash],
  });
  expect(eventsNamed(run, '+switch-master').length).toBeGreaterThan(0);
  const replicas = ['r2', 'r3'].map((node) => finalViewOf(run, node));
  expect(replicas).toContainEqual(expect.objectContaining({ role: 'master' }));
  expect(replicas).toContainEqual(expect.objectContaining({ role: 'replica', link: 'up' }));
});

test('sentinels without auth-user mark a healthy master as down', () => {
  const sentinel = ['sentinel auth-pass mymaster watch'];
  const run = simulateTimeline({
    redis: aclConfig(`allchannels ${SENTINEL_COMMANDS}`),
    sentinel,
    clients: [APP],
    timeline: [],
  });
  expect(eventsNamed(run, '+sdown').length).toBeGreaterThan(0);
  expect(eventsNamed(run, '+switch-master')).toEqual([]);
});

test('no failover happens if the sentinel user may not use the hello channel', () => {
  const run = simulateTimeline({
    redis: aclConfig(SENTINEL_COMMANDS),
    sentinel: SENTINEL,
    clients: [APP],
    timeline: [crash],
  });
  expect(eventsNamed(run, '+switch-master')).toEqual([]);
});

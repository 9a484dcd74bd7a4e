import { expect, test } from 'vitest';
import { final, play, told } from '../../support/play.ts';

const WATCHES =
  '+multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info +client|setname +client|kill +script|kill';
const users = (watchman: string) => [
  'user default off',
  'user app on >app ~cal:* &cal:* +@all -@admin -@dangerous',
  'user copy on >copy +psync +replconf +ping',
  `user watchman on >watch ${watchman}`,
  'masteruser copy',
  'masterauth copy',
];
const APP = { name: 'app', discover: 'sentinel', write: '50ms', user: 'app', password: 'app' };
const SENTINEL = ['sentinel auth-user mymaster watchman', 'sentinel auth-pass mymaster watch'];
const crash = { at: '0s', kill: 'r1' };

test('1 master, 2 replicas, 3 sentinels, a user for each: a failover as without users', () => {
  const run = play({
    redis: users(`allchannels ${WATCHES}`),
    sentinel: SENTINEL,
    clients: [APP],
    timeline: [crash],
  });
  expect(told(run, '+switch-master').length).toBeGreaterThan(0);
  expect(final(run, 'r1')).not.toMatchObject({ role: 'master' });
});

test('sentinels without the right name see a healthy master as down', () => {
  const sentinel = ['sentinel auth-pass mymaster watch'];
  const run = play({ redis: users(`allchannels ${WATCHES}`), sentinel, clients: [APP], timeline: [] });
  expect(told(run, '+sdown').length).toBeGreaterThan(0);
  expect(told(run, '+switch-master')).toEqual([]);
});

test('without the hello channel the sentinels never find each other', () => {
  const run = play({ redis: users(WATCHES), sentinel: SENTINEL, clients: [APP], timeline: [crash] });
  expect(told(run, '+switch-master')).toEqual([]);
});

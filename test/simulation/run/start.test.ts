/** A run begins when the cluster is in sync, or says who is not, and why. */
import { expect, test } from 'vitest';
import { final, play, told } from '../../support/play.ts';

const NOTHING = [{ at: '1s', command: ['s1', 'PING'] }];

test('a master that loads for a quarter of an hour at its start: time zero waits, and writes are taken from then on', () => {
  const run = play({
    r1: ['appendonly yes', 'key-load-delay 2000', 'loading-process-events-interval-bytes 1024'],
    dataset: { keys: 400_000, valueBytes: 100 },
    timeline: NOTHING,
    durationS: 5,
  });
  expect(told(run, 'not-in-sync')).toEqual([]);
  expect(run.clients[0]!.gaps).toEqual([]);
  expect(final(run, 'r3')).toMatchObject({ link: 'up' });
});

test('a replica without the password of its master: the run begins without it, and says why', () => {
  const run = play({
    redis: ['requirepass secret'],
    r2: ['masterauth secret'],
    clients: [],
    timeline: NOTHING,
    durationS: 5,
  });
  const [late, ...others] = told(run, 'not-in-sync');
  expect(others).toEqual([]);
  expect(late).toMatchObject({ t: 0, node: 'r3' });
  expect(late!.message).toMatch(/the master refuses the password of this replica: NOAUTH/);
});

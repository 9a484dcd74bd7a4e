/** Checks that a run starts once the cluster is in sync, or reports which nodes are not and why. */
import { expect, test } from 'vitest';
import { explainRun } from '../../../src/explain/explain.ts';
import {
  eventsNamed,
  finalViewOf,
  prepareTimeline,
  simulateTimeline,
} from '../../support/simulateTimeline.ts';

const HARMLESS_TIMELINE = [{ at: '1s', command: ['s1', 'PING'] }];

test('time zero waits for a master that loads for a quarter of an hour, and writes succeed from then on', () => {
  const run = simulateTimeline({
    r1: ['appendonly yes', 'key-load-delay 2000', 'loading-process-events-interval-bytes 1024'],
    dataset: { keys: 400_000, valueBytes: 100 },
    timeline: HARMLESS_TIMELINE,
    durationS: 5,
  });
  expect(eventsNamed(run, 'not-in-sync')).toEqual([]);
  expect(run.clients[0]!.gaps).toEqual([]);
  expect(finalViewOf(run, 'r3')).toMatchObject({ link: 'up' });
});

test('the run starts without a replica that lacks the master password, and reports the reason', () => {
  const run = simulateTimeline({
    redis: ['requirepass secret'],
    r2: ['masterauth secret'],
    clients: [],
    timeline: HARMLESS_TIMELINE,
    durationS: 5,
  });
  const [notInSync, ...others] = eventsNamed(run, 'not-in-sync');
  expect(others).toEqual([]);
  expect(notInSync).toMatchObject({ t: 0, node: 'r3' });
  expect(notInSync!.message).toMatch(/the master rejects this replica’s password: NOAUTH/);
});

test('an action that is earlier than the settling time hits a settled cluster, at its stated time', () => {
  const plan = { timeline: [{ at: '-120s', kill: 'r1' }], clients: [], durationS: 1 };
  const switches = simulateTimeline(plan).startUp.filter(({ event }) => event === '+switch-master');
  expect(switches).toHaveLength(3);
  expect(switches[0]!.t).toBeLessThan(-60_000);
  expect(explainRun(prepareTimeline(plan), 1).findings.map(({ kind }) => kind)).not.toContain('no-failover');
});

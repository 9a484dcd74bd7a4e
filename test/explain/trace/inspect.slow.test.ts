import { expect, test } from 'vitest';
import { inspect } from '../../../src/explain/trace/inspect.ts';
import { MESSAGE_KINDS } from '../../../src/explain/trace/messageKinds.ts';
import { recordTrace } from '../../../src/explain/trace/recordTrace.ts';
import { prepare } from '../../../src/load/prepare.ts';

// r1 is down from 0 s to 30 s, and r2 replaces it.
const prepared = prepare('examples/scenarios/master-kill.yaml');
const { messages } = recordTrace(prepared, 1);
const fieldsOf = (target) => Object.fromEntries(inspect(prepared, 1, target));

test('the fields of the servers show the new master, and the replication ID that it replaced', () => {
  const before = fieldsOf({ node: 'r2', atMs: 1000 });
  const [r1, r2, r3, app] = ['r1', 'r2', 'r3', 'app'].map((node) => fieldsOf({ node, atMs: 15_000 }));
  expect(r1).toEqual({ Process: 'not running' });
  expect(r2).toMatchObject({ Role: 'master', Replicas: expect.stringMatching(/^r3: acknowledged \d/) });
  expect(r2['Previous ID']).toContain(`${before['Replication ID']} until`);
  expect(r3).toMatchObject({ Role: 'replica of r2, link up', 'Replication ID': r2['Replication ID'] });
  expect(app).toMatchObject({ 'Connected to': 'r2', 'Current error': 'none' });
});

test('the fields of a Sentinel show its epoch, vote and view before and after a failover', () => {
  expect(fieldsOf({ node: 's1', atMs: 1000 })).toMatchObject({
    Epoch: '0',
    Monitors: 'mymaster, quorum 2',
    Vote: 'none',
    'Sees r2 as': 'replica, up',
    'Sees s2 as': 'Sentinel, up',
  });
  expect(fieldsOf({ node: 's1', atMs: 15_000 })).toMatchObject({
    'Config epoch': '1',
    Vote: 'cast in epoch 1',
    'Sees r1 as': expect.stringMatching(/^replica, SDOWN/),
    'Sees r2 as': 'master, up',
  });
});

test.each([
  [
    'hello',
    () => ({ Channel: '__sentinel__:hello', Sentinel: expect.stringMatching(/^s\d$/), 'Config epoch': '0' }),
  ],
  ['question', () => ({ Command: 'SENTINEL is-master-down-by-addr', Candidate: 'none' })],
  [
    'vote',
    (sender) => ({ Candidate: sender, Reply: expect.stringContaining(`vote: for ${sender} in epoch 1`) }),
  ],
  ['psync', () => ({ Command: 'PSYNC', Reply: expect.stringContaining('CONTINUE') })],
])('the fields of the first %s message after the crash', (kind, expected) => {
  const row = messages.kind.findIndex(
    (each, index) => MESSAGE_KINDS[each] === kind && messages.sentAt[index] > 0,
  );
  expect(fieldsOf({ row })).toMatchObject(expected(messages.names[messages.from[row]]));
});

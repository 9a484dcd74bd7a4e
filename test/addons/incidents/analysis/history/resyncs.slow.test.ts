import { expect, test } from 'vitest';
import {
  receivedResyncsOf,
  servedResyncsOf,
} from '../../../../../src/addons/incidents/analysis/history/resyncs.ts';

const linesOf = (...texts) => texts.map((text, t) => ({ text, t }));
const ASKS = 'Replica 10.0.0.2:6379 asks for synchronization';
const MISMATCH = 'Partial resynchronization not accepted: Replication ID mismatch';

test('a resync over the two connections of Redis 8 counts once on the master', () => {
  const lines = linesOf(
    ASKS,
    MISMATCH,
    "Replica 10.0.0.2:6379 is capable of rdb channel synchronization, and partial sync isn't possible.",
    ASKS,
    'Full resync requested by replica 10.0.0.2:6379 (rdb-channel)',
    'Synchronization with replica 10.0.0.2:6379 succeeded',
  );
  expect(servedResyncsOf(lines)).toMatchObject([{ cause: 'id-mismatch', done: lines.at(-1) }]);
});

test('a resync over two connections shows on the replica, without a reason', () => {
  const lines = linesOf(
    'Trying a partial resynchronization (request d393:51).',
    'PSYNC is not possible, initialize RDB channel.',
    'MASTER <-> REPLICA sync: Finished with success',
  );
  expect(receivedResyncsOf(lines)).toMatchObject([{ cause: undefined, aheadBytes: 0, done: lines.at(-1) }]);
});

test('a full buffer does not explain a resync after the replica has caught up', () => {
  const lines = linesOf(
    'Client id=5 flags=S closed for overcoming of output buffer limits.',
    'Connection with replica 10.0.0.2:6379 lost.',
    ASKS,
    'Partial resynchronization request from 10.0.0.2:6379 accepted.',
    ASKS,
    MISMATCH,
  );
  expect(servedResyncsOf(lines)).toMatchObject([{ cause: 'id-mismatch' }]);
});

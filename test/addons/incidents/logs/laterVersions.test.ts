/** Tests log lines that Redis 8.8 and Valkey 9.1 wrote during a failover. */
import { expect, test } from 'vitest';
import { parseServerLine } from '../../../../src/addons/incidents/logs/serverLines.ts';

const eventOf = (text: string) => parseServerLine({ role: 'M', text });

test('a Redis 8 full resync is recognised, and closing its RDB channel is not a lost replica', () => {
  expect(eventOf('Starting to receive RDB and replication stream in parallel.')).toMatchObject({
    event: 'full-resync-started',
  });
  expect(eventOf('Connection with replica (rdbchannel) 127.0.0.1:7502 lost.')).toBe('quiet');
  expect(eventOf('Connection with replica 127.0.0.1:7502 lost.')).toMatchObject({
    event: 'master-lost-replica',
  });
});

test('a Valkey resync over two connections is a full one, although its log speaks of a partial one', () => {
  const lineOf = (text: string) => eventOf(`Dual channel replication: ${text}`);
  expect(
    lineOf('PRIMARY <-> REPLICA sync: Primary accepted a Partial Resynchronization, RDB load in background.'),
  ).toMatchObject({ event: 'full-resync-started' });
  expect(lineOf('Replica 127.0.0.1:7502 rdb channel disconnected.')).toBe('quiet');
  expect(eventOf('Reconnecting to PRIMARY 127.0.0.1:7501 after failure')).toMatchObject({
    event: 'replica-connecting',
  });
});

test('a server that also listens on a Unix socket is reported ready only once', () => {
  expect(eventOf('Ready to accept connections tcp')).toMatchObject({ event: 'ready' });
  expect(eventOf('Ready to accept connections unix')).toBe('quiet');
});

/** Lines that Redis 8.8 and Valkey 9.1 wrote in a failover. */
import { expect, test } from 'vitest';
import { readServerLine } from '../../../src/input/logs/serverLines.ts';

const meaningOf = (text: string) => readServerLine({ role: 'M', text });

test('a full copy of Redis 8 begins, and the end of its own connection is no lost replica', () => {
  expect(meaningOf('Starting to receive RDB and replication stream in parallel.')).toMatchObject({
    event: 'full-resync-started',
  });
  expect(meaningOf('Connection with replica (rdbchannel) 127.0.0.1:7502 lost.')).toBe('quiet');
  expect(meaningOf('Connection with replica 127.0.0.1:7502 lost.')).toMatchObject({
    event: 'master-lost-replica',
  });
});

test('a server that also has a Unix socket is ready once', () => {
  expect(meaningOf('Ready to accept connections tcp')).toMatchObject({ event: 'ready' });
  expect(meaningOf('Ready to accept connections unix')).toBe('quiet');
});

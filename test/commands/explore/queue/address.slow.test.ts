import { describe, expect, test } from 'vitest';
import { parseQueueAddress } from '../../../../src/commands/explore/queue/address.ts';
import { runCli } from '../../../support/cli.ts';

describe('queue address', () => {
  test.each([
    ['redis://host', { host: 'host', port: 6379, db: 0 }],
    ['redis://:p%40ss@host:7000/3', { host: 'host', port: 7000, password: 'p@ss', db: 3 }],
    ['redis://anna:pass@[::1]:7000', { host: '::1', port: 7000, username: 'anna', password: 'pass' }],
    ['redis://[fe80::1%eth0]:65535', { host: 'fe80::1%eth0', port: 65535 }],
    ['redis://my_queue.example.', { host: 'my_queue.example.' }],
    ['rediss://host', { host: 'host', tls: {} }],
    [
      'sentinel://a,b:7000/mymaster/2',
      {
        sentinels: [
          { host: 'a', port: 26379 },
          { host: 'b', port: 7000 },
        ],
        name: 'mymaster',
        db: 2,
      },
    ],
  ])('parses %s', (text, connection) =>
    expect(parseQueueAddress(text)!.connection).toMatchObject(connection),
  );

  test.each([
    'host:6379',
    'http://host',
    'redis://a,b',
    'redis://host/name',
    'sentinel://a,b',
    'redis://',
    'redis://host:0',
    'redis://host:65536',
    'sentinel://a,b:99999/m',
    'redis://a..b',
    'redis://10.0.0.256',
    'redis://[nowhere]',
    'redis://host/12345678901234567890',
  ])('rejects %s', (text) => expect(parseQueueAddress(text)).toBeNull());

  test.each([['worker'], ['explore', 'example:basic', '--on']])(
    '%s refuses a bad port, and hides the login',
    async (...args) => {
      const { status, err } = await runCli([...args, 'redis://anna:walnut@127.0.0.1:99999']);
      expect(status).toBe(2);
      expect(err).toContain('65535');
      expect(err).not.toContain('walnut');
    },
  );

  test('is displayed without credentials', () =>
    expect(parseQueueAddress('sentinel://anna:secret@a,b/mymaster')!.text).toBe('sentinel://a,b/mymaster'));
});

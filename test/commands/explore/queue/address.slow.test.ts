import { describe, expect, test } from 'vitest';
import { parseQueueAddress } from '../../../../src/commands/explore/queue/address.ts';

describe('queue address', () => {
  test.each([
    ['redis://host', { host: 'host', port: 6379, db: 0 }],
    ['redis://:p%40ss@host:7000/3', { host: 'host', port: 7000, password: 'p@ss', db: 3 }],
    ['redis://anna:pass@[::1]:7000', { host: '::1', port: 7000, username: 'anna', password: 'pass' }],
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

  test.each(['host:6379', 'http://host', 'redis://a,b', 'redis://host/name', 'sentinel://a,b', 'redis://'])(
    'rejects %s',
    (text) => expect(parseQueueAddress(text)).toBeNull(),
  );

  test('is displayed without credentials', () =>
    expect(parseQueueAddress('sentinel://anna:secret@a,b/mymaster')!.text).toBe('sentinel://a,b/mymaster'));
});

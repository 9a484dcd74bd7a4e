/** Programs that supply their own Host, or watch the traffic, depend on the kinds of replies. */
import { describe, expect, test } from 'vitest';
import type { Message } from '../../models/commands.ts';
import { parseOutsideRequest } from '../../models/parseRequest.ts';
import { RedisLab } from '../support/redisLab.ts';
import { scriptedCluster } from '../support/settledClusters.ts';

function shape(message: Message): string {
  const items = 'items' in message ? (message.items as readonly Message[] | null) : null;
  return items === null ? message.kind : `${message.kind}(${[...new Set(items.map(shape))].join(' ')})`;
}

/** The shape of the last reply. */
function shapeAfter(...lines: readonly string[]): string {
  const lab = new RedisLab({ r1: [] });
  const session = lab.connect('r1');
  for (const line of ['HSET h f 1', 'SADD s a', 'ZADD z 1.5 a', 'XADD x 1-1 f 1', ...lines]) {
    session.send(parseOutsideRequest(line.split(' ')));
  }
  lab.run(0.1);
  return shape(session.heard.at(-1)!);
}

describe('a server', () => {
  test.each([
    ['CONFIG GET port', 'array(bulk)', 'nestedMap(bulk)'],
    ['INFO', 'bulk', 'verbatim'],
    ['CLIENT LIST', 'bulk', 'verbatim'],
    ['HELLO', 'array(bulk integer array())', 'nestedMap(bulk integer array())'],
    ['HGETALL h', 'array(bulk)', 'nestedMap(bulk)'],
    ['SMEMBERS s', 'array(bulk)', 'set(bulk)'],
    ['ZSCORE z a', 'bulk', 'double'],
    ['ZRANGE z 0 -1 WITHSCORES', 'array(bulk)', 'pairs(bulk double)'],
    ['UNSUBSCRIBE', 'array(bulk integer)', 'unsubscribed'],
  ])('answers %s with %s, and after HELLO 3 with %s', (line, resp2, resp3) => {
    expect([shapeAfter(line), shapeAfter('HELLO 3', line), shapeAfter('HELLO 3', 'RESET', line)]).toEqual([
      resp2,
      resp3,
      resp2,
    ]);
  });

  test('changes the kinds where HELLO is in a transaction', () => {
    expect(shapeAfter('HELLO 3', 'MULTI', 'ZSCORE z a', 'HELLO 2', 'SMEMBERS s', 'EXEC')).toBe(
      'array(double array(bulk integer array()) array(bulk))',
    );
  });

  test('converts the reply to a client that was blocked', () => {
    const lab = new RedisLab({ r1: [] });
    const session = lab.connect('r1');
    session.send('BZPOPMIN z 0');
    lab.run(0.1).ask('r1', 'ZADD z 1 a');
    lab.run(0.1);
    expect(session.heard.map(shape)).toEqual(['array(bulk)']);
  });
});

test('a Sentinel sends arrays and bulk strings until a client switches to RESP3', () => {
  const lab = scriptedCluster({ peers: 0 });
  // The test client returns a kind that RESP2 lacks as an object.
  expect(lab.ask('s1', 'SENTINEL', 'CONFIG', 'GET', 'announce-port')).toEqual(['announce-port', '0']);
  expect(lab.ask('s1', 'SENTINEL', 'DEBUG')).toContain('INFO-PERIOD');
  expect(lab.ask('s1', 'CLIENT', 'INFO')).toMatch(/^id=/);
  expect(lab.ask('s1', 'HELLO')).toContain('sentinel');
  expect(lab.ask('s1', 'HELLO', '3')).toMatchObject({ kind: 'nestedMap' });
});

test('a snapshot has its expiry times as numbers, and a restart keeps one that a number rounds', () => {
  const lab = new RedisLab({ r1: [] });
  for (const line of ['SET a 1 PXAT 4000000000000', 'SET b 1 PXAT 9007199254740993', 'SAVE'])
    lab.ask('r1', line);
  lab.kill('r1').run(1).start('r1').run(1);
  expect(lab.state('r1').disk.rdb?.snapshot.expires?.get('a')).toBe(4_000_000_000_000);
  const session = lab.connect('r1');
  session.send('PEXPIRETIME b');
  lab.run(0.1);
  expect(session.heard).toEqual([{ kind: 'int64', text: '9007199254740993' }]);
});

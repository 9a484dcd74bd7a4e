import { describe, expect, test } from 'vitest';
import { sha256 } from '../../../models/acl/sha256.ts';
import { APP, simulateTimeline, type TimelinePlan } from '../../support/simulateTimeline.ts';

const SERVERS = ['r1', 'r2', 'r3'];
const at = (seconds: number, target: string | string[], line: string) => ({
  at: `${seconds}s`,
  command: [target, ...line.split(' ')],
});
const run = (plan: TimelinePlan) => simulateTimeline({ durationS: 10, clients: [], ...plan });
const lastReplies = (plan: TimelinePlan, count: number) =>
  run(plan)
    .actions.slice(-count)
    .map(({ reply }) => reply);

describe('a changed user', () => {
  test('is not replicated, and a bad rule changes nothing (R-ACL-1)', () => {
    const timeline = [
      at(0, 'r1', 'ACL SETUSER app on'),
      at(0, 'r2', 'ACL SETUSER app on +nothing'),
      at(2, ['r1', 'r2'], 'ACL USERS'),
    ];
    expect(lastReplies({ timeline }, 2)).toEqual([['app', 'default'], ['default']]);
  });

  test('may have %R without a pattern, and lose a password by its digest', () => {
    const timeline = [
      at(0, 'r1', `ACL SETUSER app >one #${sha256('two')} !${sha256('one')} <two %R`),
      at(1, 'r1', 'ACL LIST'),
    ];
    expect(lastReplies({ timeline }, 1)[0]).toContain('user app off %R~ resetchannels -@all');
  });

  test('is saved by a failover, on the servers that it reconfigures and on the Sentinels (R-ACL-3)', () => {
    const nodes = ['r1', 'r2', 's1'];
    const usersAfter = (faults: object[]) => {
      const restart = { at: '20s', kill: ['r2', 's1'], for: '1s' };
      const timeline = [at(0, nodes, 'ACL SETUSER app'), ...faults, restart, at(25, nodes, 'ACL USERS')];
      return lastReplies({ timeline, durationS: 26 }, 3).map((users) => String(users).includes('app'));
    };
    expect(usersAfter([{ at: '1s', kill: 'r1', for: '1s' }])).toEqual([false, false, false]);
    expect(usersAfter([{ at: '1s', kill: 'r1', for: '15s' }])).toEqual([false, true, true]);
  });

  test('does not lock out the commands of the timeline, also those of the same instant', () => {
    const timeline = [
      at(0, 'r1', 'CONFIG REWRITE'),
      at(0, 'r1', 'ACL SETUSER default resetpass >new'),
      at(0, 'r1', 'CONFIG SET requirepass newer'),
      at(0, 'r1', 'CONFIG REWRITE'),
      at(1, 'r1', `ACL SETUSER default resetpass #${sha256('newest')}`),
      at(2, 'r1', 'CONFIG REWRITE'),
    ];
    expect(lastReplies({ r1: ['requirepass old'], timeline }, 6)).toEqual(Array(6).fill('OK'));
  });
});

describe('an open connection (R-ACL-2)', () => {
  const redis = ['user app on >pw ~* &* +@all'];
  const clients = [{ ...APP, user: 'app', password: 'pw' }];

  test.each([
    ['SETUSER app off', false],
    ['SETUSER app <pw', false],
    ['SETUSER app -set', true],
    ['DELUSER app', true],
  ])('after ACL %s, writes stop: %s', (line, stops) => {
    const [client] = run({ redis, clients, timeline: [at(1, SERVERS, `ACL ${line}`)] }).clients;
    expect(client!.hasOpenOutage === true).toBe(stops);
  });
});

describe('login', () => {
  const redis = ['requirepass old', 'masterauth old'];
  const sentinel = ['sentinel auth-pass mymaster old'];
  const libraries = [undefined, 'ioredis', 'redis-py', 'lettuce', 'go-redis', 'jedis', 'node-redis'];

  test.each(libraries)('restarts %s with the new password, and keeps its record', (like) => {
    const clientAfter = (password: string) => {
      const timeline = [
        at(0, SERVERS, 'ACL SETUSER default >new'),
        { at: '5s', login: { client: 'app', password } },
      ];
      return run({ redis, sentinel, clients: [{ ...APP, password: 'old', like }], timeline }).clients[0]!;
    };
    const [right, wrong] = [clientAfter('new'), clientAfter('wrong')];
    expect([right.hasOpenOutage, right.lost!.count, wrong.hasOpenOutage]).toEqual([undefined, 0, true]);
    expect(wrong.acked).toBeGreaterThan(200);
    expect(right.acked).toBeGreaterThan(wrong.acked + 200);
  });

  test('a library that sends one password to servers and Sentinels changes both', () => {
    const clientAfter = (nodes: string[]) =>
      run({
        redis,
        sentinel: [...sentinel, 'requirepass old'],
        clients: [{ ...APP, like: 'redisson', options: { password: 'old' } }],
        timeline: [
          at(0, nodes, 'ACL SETUSER default >new'),
          { at: '2s', login: { client: 'app', password: 'new' } },
        ],
      }).clients[0]!;
    expect(clientAfter([...SERVERS, '@sentinels']).hasOpenOutage).toBeUndefined();
    expect(clientAfter(SERVERS).hasOpenOutage).toBe(true);
  });

  test('needs a client', () => {
    expect(() => run({ timeline: [{ at: '0s', login: { client: 'r1', password: 'new' } }] })).toThrow(
      'unknown client r1',
    );
  });
});

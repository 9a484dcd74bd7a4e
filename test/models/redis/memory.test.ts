import { describe, expect, test } from 'vitest';
import { parseOutsideRequest } from '../../../models/parseRequest.ts';
import { RedisLab } from '../../support/redisLab.ts';

const FULL = "-OOM command not allowed when used memory > 'maxmemory'.";
/** An empty server takes about a megabyte, and one of these a hundredth. */
const SMALL = ['maxmemory 1116384', 'repl-backlog-size 16kb'];
const REPLICA = 'replicaof r1 6379';
const VALUE = 'x'.repeat(10_000);

function fill(lab: RedisLab, keys: number): unknown[] {
  return Array.from({ length: keys }, (_, index) => lab.ask('r1', `SET k${index} ${VALUE}`));
}

describe('maxmemory', () => {
  test('1 master, noeviction: what would take more is refused, the rest is not', () => {
    const lab = new RedisLab({ r1: SMALL });
    expect(fill(lab, 15).at(-1)).toBe(FULL);
    expect(lab.ask('r1', 'GET k0')).toBe(VALUE);
    expect(lab.ask('r1', 'RPUSH list a')).toBe(FULL);
    expect(lab.ask('r1', 'DEL k0 k1')).toBe(2);
    expect(lab.ask('r1', 'SET a 1')).toBe('OK');
  });

  test('1 master, noeviction: more room is used at once', () => {
    const lab = new RedisLab({ r1: SMALL });
    fill(lab, 15);
    lab.ask('r1', 'CONFIG SET maxmemory 2mb');
    expect(lab.ask('r1', 'SET a 1')).toBe('OK');
  });

  test.each(['allkeys-lru', 'allkeys-random'])(
    'master and replica, %s: both lose the same keys (R-LOSS-18)',
    (policy) => {
      const lab = new RedisLab({ r1: [...SMALL, `maxmemory-policy ${policy}`], r2: [REPLICA] });
      expect(new Set(fill(lab, 30))).toEqual(new Set(['OK']));
      lab.run(0.1);
      expect(lab.state('r1').counts.evicted).toBeGreaterThan(15);
      expect(lab.ask('r1', 'DBSIZE')).toBeLessThan(15);
      expect(lab.ask('r2', 'DBSIZE')).toBe(lab.ask('r1', 'DBSIZE'));
    },
  );

  test('1 master, volatile-ttl: what expires first goes first, and what never does stays', () => {
    const lab = new RedisLab({ r1: [...SMALL, 'maxmemory-policy volatile-ttl'] });
    lab.ask('r1', `SET late ${VALUE} EX 900`);
    lab.ask('r1', `SET soon ${VALUE} EX 60`);
    const answers = fill(lab, 15);
    expect(lab.ask('r1', 'EXISTS late soon')).toBe(0);
    expect(answers[0]).toBe('OK');
    expect(answers.at(-1)).toBe(FULL);
  });

  test('master and replica: the replica ignores its own maxmemory until it is a master', () => {
    const lab = new RedisLab({ r1: [], r2: [REPLICA, ...SMALL] });
    fill(lab, 30);
    lab.run(0.1);
    expect(lab.ask('r2', 'DBSIZE')).toBe(30);
    lab.ask('r2', 'REPLICAOF NO ONE');
    expect(lab.ask('r2', 'SET a 1')).toBe(FULL);
  });
});

describe('the use of keys', () => {
  function cacheWith(policy: string) {
    const lines = [...SMALL, `maxmemory-policy ${policy}`];
    const lab = new RedisLab({ r1: lines, r2: [REPLICA, ...lines] });
    const ask = (line, node = 'r1') => lab.connect(node).ask(parseOutsideRequest(line.split(' ')));
    const addPage = (index, node = 'r1') =>
      ask(`SET page${index} ${VALUE}${policy.startsWith('volatile') ? ' EX 9000' : ''}`, node);
    return { lab, ask, addPage };
  }

  test.each([
    ['allkeys-lru', 'SET hot 1', 'GET hot', 1],
    ['allkeys-lru', 'HSET hot a 1', 'HGET hot a', 1],
    ['allkeys-lru', 'RPUSH hot a', 'RPUSH hot a', 1],
    ['allkeys-lru', 'SET hot 1', 'TOUCH hot', 1],
    ['allkeys-lru', 'SET hot 1', 'EXISTS hot', 0],
    ['allkeys-lru', 'SET hot 1', 'TTL hot', 0],
    ['volatile-lru', 'SET hot 1 EX 9000', 'GET hot', 1],
    ['allkeys-lfu', 'SET hot 1', 'GET hot', 1],
    ['volatile-lfu', 'SET hot 1 EX 9000', 'MGET hot', 1],
  ])('%s, %s, then %s after each write: %i key is left', (policy, write, use, left) => {
    const { ask, addPage } = cacheWith(policy);
    ask(write);
    for (let page = 0; page < 25; page++) {
      ask(use);
      addPage(page);
    }
    expect([ask('EXISTS hot'), ask('EXISTS page0')]).toEqual([left, 0]);
  });

  test.each([
    ['allkeys-lru', 0, 0],
    ['allkeys-lfu', 0, 1],
    ['allkeys-lfu', 900, 0],
  ])('%s, a key that was read often, and then idle for %i s: %i is left', (policy, idleSec, left) => {
    const { lab, ask, addPage } = cacheWith(policy);
    ask('SET hot 1');
    for (let read = 0; read < 50; read++) ask('GET hot');
    lab.run(idleSec);
    for (let page = 0; page < 25; page++) addPage(page);
    expect(ask('EXISTS hot')).toBe(left);
  });

  test('allkeys-lrm keeps a key that is written, and not one that is read', () => {
    const { lab, ask, addPage } = cacheWith('allkeys-lru');
    lab.state('r1').config.maxmemoryPolicy = 'allkeys-lrm';
    ask('MSET read 1 written 1');
    for (let page = 0; page < 25; page++) {
      for (const line of ['GET read', 'STRLEN read', 'INCR written']) ask(line);
      addPage(page);
    }
    expect(ask('MGET read written')).toEqual([null, '26']);
  });

  test('a promoted replica knows which keys were written last, but not which its master read', () => {
    const { ask, addPage } = cacheWith('allkeys-lru');
    ask('SET read 1');
    ask('SET written 1');
    for (let page = 0; page < 8; page++) addPage(page);
    ask('GET read');
    ask('SET written 2');
    ask('REPLICAOF NO ONE', 'r2');
    for (let page = 8; page < 13; page++) addPage(page, 'r2');
    expect([ask('EXISTS read', 'r2'), ask('EXISTS written', 'r2')]).toEqual([0, 1]);
  });
});

import { describe, expect, test } from 'vitest';
import { group, RedisLab } from '../../support/redisLab.ts';

describe('queues', () => {
  test('1 master: the oldest item comes first, and an empty list is gone', () => {
    const lab = new RedisLab({ r1: [] });
    expect(lab.ask('r1', 'RPUSH jobs a b')).toBe(2);
    expect(lab.ask('r1', 'LPOP jobs')).toBe('a');
    expect(lab.ask('r1', 'BLPOP jobs 0')).toEqual(['jobs', 'b']);
    expect(lab.ask('r1', 'LPOP jobs')).toBeNull();
    expect(lab.ask('r1', 'DBSIZE')).toBe(0);
  });

  test('1 master: a text is no list, and a list no text', () => {
    const lab = new RedisLab({ r1: [] });
    lab.ask('r1', 'SET text 1');
    lab.ask('r1', 'RPUSH list 1');
    for (const command of ['RPUSH text a', 'LPOP text', 'BLPOP text 0', 'GET list']) {
      expect(lab.ask('r1', command), command).toMatch(/^-WRONGTYPE /);
    }
  });

  test('1 master: the client that has waited longest gets the item, the next one waits on (R-BLOCK-1)', () => {
    const lab = new RedisLab({ r1: [] });
    const [first, second] = [lab.connect('r1'), lab.connect('r1')];
    first.send('BLPOP other jobs 0');
    lab.run(0.01);
    second.send('BLPOP jobs 0');
    lab.run(0.01).ask('r1', 'RPUSH jobs a');
    lab.run(0.01);
    expect([first.replies, second.replies]).toEqual([[['jobs', 'a']], []]);
    lab.ask('r1', 'RPUSH jobs b');
    expect(lab.run(0.01) && second.replies).toEqual([['jobs', 'b']]);
  });

  test('1 master: BLPOP gives up after its own time-out', () => {
    const lab = new RedisLab({ r1: [] });
    const session = lab.connect('r1');
    const from = lab.now;
    session.send('BLPOP jobs 0.5');
    lab.run(1);
    expect(session.replies).toEqual([null]);
    expect(session.times[0]! - from).toBeGreaterThan(0.5);
    expect(session.times[0]! - from).toBeLessThan(0.61);
  });

  test('1 master, 1 replica: both hold the same queue, also what a blocked client took (R-BLOCK-1)', () => {
    const lab = group(1);
    lab.connect('r1').send('BLPOP jobs 0');
    lab.run(0.01).ask('r1', 'RPUSH jobs a b');
    lab.run(0.01);
    for (const node of ['r1', 'r2']) {
      expect(lab.state(node).keyspace.map.get('jobs'), node).toEqual(['b']);
    }
    expect(lab.state('r2').offset).toBe(lab.state('r1').offset);
  });

  test('1 master that becomes a replica: blocked clients get an error and are disconnected (R-DEMOTE-1)', () => {
    const lab = group(1);
    const session = lab.connect('r1');
    session.send('BLPOP jobs 0');
    lab.run(0.01).ask('r1', 'REPLICAOF r2 6379');
    lab.run(0.01);
    expect(session.replies[0]).toMatch(/^-UNBLOCKED /);
    expect(lab.state('r1').waiting).toEqual([]);
  });

  test.each(['appendonly yes', 'save 1 1'])('1 master with "%s": a queue survives a restart', (line) => {
    const lab = new RedisLab({ r1: [line] });
    lab.ask('r1', 'RPUSH jobs a b');
    lab.ask('r1', 'LPOP jobs');
    lab.run(4).restart('r1').run(2);
    expect(lab.ask('r1', 'LPOP jobs')).toBe('b');
  });
});

import { describe, expect, test } from 'vitest';
import { RedisLab } from '../../support/redisLab.ts';

const open = (...lines: string[]) => new RedisLab({ r1: lines }).connect('r1');

describe('1 master with users: who may log in', () => {
  test('default off: a login needs a user name', () => {
    const session = open('user default off', 'user app on >pw ~* +@all');
    expect(session.ask('PING')).toMatch(/^-NOAUTH/);
    expect(session.ask('AUTH pw')).toMatch(/^-WRONGPASS/);
    expect(session.ask('AUTH nobody pw')).toMatch(/^-WRONGPASS/);
    expect(session.ask('AUTH app pw')).toBe('OK');
    expect(session.ask('SET a 1')).toBe('OK');
  });

  test('a password as SHA-256, one that was taken away, and a user that is off', () => {
    const digest = '30c952fab122c3f9759f02a6d95c3758b246b4fee239957b2d4fee46e26170c4';
    const session = open(
      `user a on #${digest}`,
      'user b on >old >new <old',
      'user c >pw',
      'user d on nopass',
    );
    expect(session.ask('AUTH a pw')).toBe('OK');
    expect(session.ask(`AUTH a ${digest}`)).toMatch(/^-WRONGPASS/);
    expect(session.ask('AUTH b old')).toMatch(/^-WRONGPASS/);
    expect(session.ask('AUTH b new')).toBe('OK');
    expect(session.ask('AUTH c pw')).toMatch(/^-WRONGPASS/);
    expect(session.ask('AUTH d whatever')).toBe('OK');
  });

  test('a line for default replaces requirepass, until CONFIG SET', () => {
    const session = open('requirepass other', 'user default on >pw ~* &* +@all');
    expect(session.ask('AUTH other')).toMatch(/^-WRONGPASS/);
    expect(session.ask('AUTH pw')).toBe('OK');
    expect(session.ask('CONFIG SET requirepass third')).toBe('OK');
    expect(session.ask('AUTH pw')).toMatch(/^-WRONGPASS/);
    expect(session.ask('AUTH third')).toBe('OK');
  });

  test('users beside requirepass: a client that gives no name needs that one, and may do everything', () => {
    const session = open('requirepass other', 'user app on >pw');
    expect(session.ask('AUTH other')).toBe('OK');
    expect(session.ask('CONFIG SET maxclients 100')).toBe('OK');
  });
});

describe('1 master with users: what they may do', () => {
  test('a user that was only given a password may do nothing but log in', () => {
    const session = open('user default on >pw');
    session.ask('AUTH pw');
    expect(session.ask('PING')).toBe("-NOPERM this user has no permissions to run the 'ping' command");
  });

  test('the last rule that means a command decides', () => {
    const session = open('user app on nopass ~cal:* &cal:* +@all -@admin -@dangerous +info');
    session.ask('AUTH app x');
    expect(session.ask('SET cal:1 x')).toBe('OK');
    expect(session.ask('PUBLISH cal:1 x')).toBe(0);
    expect(session.ask('PUBLISH q x')).toBe(
      '-NOPERM this user has no permissions to access one of the channels used as arguments',
    );
    for (const [command, name] of [
      ['CONFIG GET port', 'config|get'],
      ['SLAVEOF NO ONE', 'slaveof'],
      ['ROLE', 'role'],
      ['CLIENT KILL TYPE normal', 'client|kill'],
      ['FLUSHALL', 'flushall'],
    ]) {
      expect(session.ask(command!)).toBe(`-NOPERM this user has no permissions to run the '${name}' command`);
    }
    expect(session.ask('CLIENT SETNAME x')).toBe('OK');
  });

  test('keys to read are none to write; a selector is a set of rules of its own', () => {
    const denied = '-NOPERM this user has no permissions to access one of the keys used as arguments';
    const session = open('user a on nopass %R~* +get +set', 'user b on nopass +get ~* (+set %W~b:*)');
    session.ask('AUTH a x');
    expect(session.ask('GET a')).toBe(null);
    expect(session.ask('SET a 1')).toBe(denied);
    session.ask('AUTH b x');
    expect(session.ask('SET a 1')).toBe('OK');
    expect(session.ask('DEL a')).toMatch(/'del'/);
  });

  test('SLAVEOF is not REPLICAOF, and a transaction with a forbidden command is discarded', () => {
    const session = open('user s on nopass +multi +exec +slaveof +config|rewrite');
    session.ask('AUTH s x');
    expect(session.ask('REPLICAOF NO ONE')).toMatch(/'replicaof'/);
    expect(session.ask('MULTI')).toBe('OK');
    expect(session.ask('SLAVEOF NO ONE')).toBe('QUEUED');
    expect(session.ask('CONFIG GET port')).toMatch(/'config\|get'/);
    expect(session.ask('EXEC')).toMatch(/^-EXECABORT/);
  });
});

describe('1 master, 1 replica', () => {
  const link = (rules: string, ...lines: string[]) =>
    new RedisLab(
      {
        r1: ['user default off', `user copy on >pw ${rules}`],
        r2: ['replicaof r1 6379', ...lines],
      },
      { settle: false },
    )
      .run(10)
      .view('r2').link;

  test('masteruser needs psync, replconf and ping', () => {
    expect(link('+psync +replconf +ping', 'masteruser copy', 'masterauth pw')).toBe('up');
    expect(link('+replconf +ping', 'masteruser copy', 'masterauth pw')).toBe('down');
  });

  test('masterauth without masteruser logs in nowhere where default is off', () => {
    expect(link('+psync +replconf +ping', 'masterauth pw')).toBe('down');
  });

  test('without replconf the replica is disconnected at its first acknowledgement, again and again', () => {
    const lab = new RedisLab(
      {
        r1: ['user default off', 'user copy on >pw +psync +ping'],
        r2: ['replicaof r1 6379', 'masteruser copy', 'masterauth pw'],
      },
      { settle: false },
    ).run(20);
    expect(lab.times('r1', 'master-lost-replica').length).toBeGreaterThan(5);
  });
});

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { temporaryFolder } from '../../../support/temporaryFolder.ts';
import {
  hasRedis,
  type RealCluster,
  runRealCli,
  startCluster,
} from '../../runbooks/console/realRedisHarness.ts';
import { SCRIPTS, SENTINEL_SESSIONS, SERVER_SESSIONS, SHARED_SESSIONS } from './protocolSessions.ts';
import { ask, openConnection, serve, smallCluster } from './servedTestCluster.ts';

const withoutIds = (replies) => replies.replaceAll(/\bid :\d+/g, 'id');

describe.skipIf(!hasRedis())('a served node sends the same bytes as Redis 7.0.15', () => {
  let real: RealCluster;
  let served: Awaited<ReturnType<typeof serve>>;
  beforeAll(async () => {
    [real, served] = await Promise.all([startCluster(temporaryFolder()), serve(smallCluster())]);
  });
  afterAll(() => {
    real.stop();
    served.cluster.close();
  });

  async function compare(sessions, realPort, servedPort) {
    for (const session of sessions) {
      const [expected, actual] = [await ask(realPort, ...session), await ask(servedPort, ...session)];
      expect.soft(withoutIds(actual), session.join('; ')).toBe(withoutIds(expected));
    }
  }

  test('a server, for connection commands, pub/sub and SCRIPT', () =>
    compare([...SHARED_SESSIONS, ...SERVER_SESSIONS], real.master, served.ports.m));

  test('a Sentinel', () =>
    compare([...SHARED_SESSIONS, ...SENTINEL_SESSIONS], real.sentinel, served.ports.s));

  test('for scripts, in both protocols', () => {
    const sessions = SCRIPTS.map((script) => [['EVAL', script, '0'], 'HELLO 3', ['EVAL', script, '0']]);
    return compare(sessions, real.master, served.ports.m);
  });

  test('for scripts and SPUBLISH on a replica, and for scripts without enough replicas', async () => {
    const scripts = ['', '#!lua\n', '#!lua flags=no-writes\n'].flatMap((shebang) =>
      ["redis.call('get', 'nosuch')", "redis.call('set', 'a', 1)", "redis.pcall('del', 'a')"].map((call) => [
        'EVAL',
        `${shebang}return ${call}`,
        '0',
      ]),
    );
    const replicaPort = Number(runRealCli(real.master, ['ROLE']).stdout.split('\n')[3]);
    await compare([[...scripts, 'spublish a b']], replicaPort, served.ports.r);
    const limit = (count) => `config set min-replicas-to-write ${count}`;
    await compare([[limit(5), ...scripts, limit(0)]], real.master, served.ports.m);
  });

  test('for COMMAND INFO, up to the ACL categories', async () => {
    for (const name of ['get', 'zadd', 'eval', 'blpop', 'client|kill']) {
      const replies = await Promise.all(
        [real.master, served.ports.m].map((port) => ask(port, 'HELLO 3', `COMMAND INFO ${name}`)),
      );
      const [expected, actual] = replies.map((reply) => /\*10 .*\+@\w+/.exec(reply)[0]);
      expect(actual).toBe(expected);
    }
  });

  test.each([
    ['inline commands', 'PING\r\n\r\nping "a b"\n*0\r\n*-1\r\nping \xc3\xa0\r\nping "a\r\n'],
    ['a bad count', 'PING\r\n*x\r\nPING\r\n'],
    ['a count that is too large', '*99999999999\r\n'],
    ['a missing $', '*1\r\n:4\r\n'],
    ['a negative length', '*1\r\n$-1\r\n'],
    ['a length that is too large', '*1\r\n$600000000\r\n'],
    ['bad bytes in a transaction', 'MULTI\r\n*1\r\n$04\r\n'],
    ['bad bytes from a subscriber', 'SUBSCRIBE a\r\n*1\r\n$x\r\n'],
  ])('and closes the connection, for %s', async (_, bytes) => {
    const repliesOf = (port) => {
      const { socket, closed } = openConnection(port);
      socket.write(bytes, 'latin1');
      return closed;
    };
    expect(await repliesOf(served.ports.m)).toBe(await repliesOf(real.master));
    expect(await repliesOf(served.ports.s)).toBe(await repliesOf(real.sentinel));
  });

  test('for a client that has not authenticated', async () => {
    const session = [
      'hello 3',
      'hello 3 auth default no',
      'ping',
      'hello 3 auth default pw',
      'get nosuch',
      'reset',
      'ping',
      'quit',
    ];
    await compare([['config set requirepass pw'], session], real.master, served.ports.m);
  });
});

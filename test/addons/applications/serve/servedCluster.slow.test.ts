import { request } from 'node:http';
import { afterEach, describe, expect, test } from 'vitest';
import { LIMITS } from '../../../../src/util/limits.ts';
import { ask, encodeCommands, openConnection, serve, smallCluster, until } from './servedTestCluster.ts';

let served: Awaited<ReturnType<typeof serve>>;
const start = async (path = smallCluster(), speed = 1) => {
  served = await serve(path, speed);
  return served.ports;
};
afterEach(() => served.cluster.close());

/** Uses node:http, because fetch does not let a caller set Host. */
function control(method, path, body = '', headers = {}) {
  return new Promise((resolve, reject) => {
    request(`${served.control}${path}`, { method, headers }, async (response) => {
      resolve({ status: response.statusCode, ...JSON.parse((await response.toArray()).join('')) });
    })
      .on('error', reject)
      .end(body);
  });
}
const inject = (entry, headers) => control('POST', '/inject', JSON.stringify(entry), headers);

async function subscriber(port, command) {
  const connection = openConnection(port);
  connection.socket.write(encodeCommands([command]), 'latin1');
  await until(() => connection.received().includes('subscribe'));
  return connection;
}

describe('addresses', () => {
  test.each([
    ['IP addresses', []],
    ['hostnames', ['sentinel announce-hostnames yes']],
  ])('no reply or event of a failover shows simulated %s', async (_, lines) => {
    const { m, r, s } = await start(smallCluster([], lines), 20);
    const events = await subscriber(s, 'psubscribe *');
    const hellos = await subscriber(r, 'subscribe __sentinel__:hello');
    const lookups = [
      'masters',
      'replicas mymaster',
      'get-master-addr-by-name mymaster',
      'info-cache mymaster',
    ];
    const questions = [
      'info',
      'role',
      'config get replicaof port',
      ...lookups.map((each) => `sentinel ${each}`),
    ];
    const replies = await Promise.all(
      [m, r, s].flatMap((port) => [
        ask(port, ...questions),
        ask(port, 'hello 3', 'multi', ...questions.slice(0, 3), 'exec'),
      ]),
    );
    expect(await ask(r, 'role')).toContain(`127.0.0.1 :${m} `);
    expect(await ask(m, 'info')).toMatch(new RegExp(`tcp_port:${m} .*ip=127.0.0.1,port=${r},`, 's'));
    await until(() => hellos.received().includes(`127.0.0.1,${s},`));
    await inject({ kill: '@master' });
    await until(() => events.received().includes(`mymaster 127.0.0.1 ${m} 127.0.0.1 ${r}\r\n`));
    expect([...replies, events.received(), hellos.received()].join()).not.toMatch(
      /10\.77\.|\b[mrs][ :,]+(\$\d )?2?6379\b|port(:|=| \$\d )2?6379\b|_host:m\b/,
    );
  });

  test('stored values and messages are not rewritten', async () => {
    const { m } = await start();
    const messages = await subscriber(m, 'subscribe news');
    const replies = await ask(
      m,
      'rpush l m 6379',
      'hset h ip m port 6379',
      'lrange l 0 -1',
      'hgetall h',
      'publish news "m 6379"',
    );
    expect(replies).toBe(':2 :2 *2 $1 m $4 6379 *4 $2 ip $1 m $4 port $4 6379 :1');
    await until(() => messages.received().endsWith('m 6379\r\n'));
  });

  test('commands take served addresses', async () => {
    const { m, r, s } = await start(smallCluster(), 20);
    await ask(s, 'sentinel remove mymaster');
    expect(await ask(m, `failover to 127.0.0.1 ${r}`)).toBe('+OK');
    await until(async () => (await ask(m, 'role')).includes(`:${r} $9 connected`));
    await ask(m, 'replicaof no one');
    await ask(r, `replicaof localhost ${m}`);
    await ask(s, `sentinel monitor other 127.0.0.1 ${m} 1`);
    await until(async () => (await ask(s, 'sentinel replicas other')).includes(`127.0.0.1:${r}`));
  });

  test('an address that leads to no node becomes a port that resets connections', async () => {
    const { s } = await start(smallCluster([], ['sentinel monitor lost 10.77.255.1 6379 1']));
    const [, port] = /^\*2 \$9 127\.0\.0\.1 \$\d (\d+)$/.exec(
      await ask(s, 'sentinel get-master-addr-by-name lost'),
    );
    expect(port).not.toBe('6379');
    expect(await ask(Number(port), 'ping')).toMatch(/^<E\w+>$/);
  });
});

describe('faults', () => {
  test('a crashed node refuses connections, and is back on its port after a start', async () => {
    const { r } = await start(smallCluster(), 20);
    expect(await inject({ kill: 'r' })).toMatchObject({ status: 200, targets: ['r'] });
    await until(async () => (await ask(r, 'ping')) === '<ECONNREFUSED>');
    expect((await control('GET', '/status')).nodes.r).toMatchObject({ port: r, status: 'down' });
    await inject({ start: 'r', at: '1s' });
    await until(async () => (await ask(r, 'ping')) === '+PONG');
  });

  test('a partition of `app` holds back the replies of one node', async () => {
    const { m, r } = await start(smallCluster(), 20);
    await inject({ cut: [['app'], ['@master']] });
    const { socket, received } = openConnection(m);
    socket.write('PING\r\n');
    expect(await ask(r, 'ping')).toBe('+PONG');
    expect(received()).toBe('');
    await inject({ heal: 'all' });
    await until(async () => (await ask(m, 'ping')) === '+PONG');
  });

  test('a paused node answers when it resumes', async () => {
    const { m, r } = await start();
    await inject({ pause: 'r' });
    const { socket, received } = openConnection(r);
    socket.write('PING\r\n');
    expect(await ask(m, 'ping')).toBe('+PONG');
    expect(received()).toBe('');
    await inject({ resume: 'r' });
    await until(() => received() === '+PONG\r\n');
  });

  test("a script's effects survive a failover, and the script does not", async () => {
    const { m, r } = await start(smallCluster(), 20);
    const script = "redis.call('set', 'n', math.random(1000)) return redis.call('incr', 'n')";
    const [, sha, value] = /^\$40 (\w+) :(\d+) /.exec(
      await ask(m, ['script', 'load', script], ['eval', script, '0'], 'get n'),
    );
    await until(async () => (await ask(r, 'exists n')) === ':1');
    await inject({ kill: 'm' });
    await until(async () => (await ask(r, 'role')).startsWith('*3 $6 master'));
    expect(await ask(r, 'get n', `evalsha ${sha} 0`)).toBe(
      `$3 ${value} -NOSCRIPT No matching script. Please use EVAL.`,
    );
  });

  test('binary messages reach the subscribers of a replica', async () => {
    const { m, r } = await start();
    const listeners = await Promise.all(
      ['subscribe c', 'psubscribe c*', 'ssubscribe c'].map((each) => subscriber(r, each)),
    );
    expect(await ask(m, ['publish', 'c', '\0\xff'], ['spublish', 'c', '\0\xfe'])).toBe(':0 :0');
    await until(() => listeners.every(({ received }) => received().includes('\0')));
    expect(listeners.map(({ received }) => received().slice(-4, -2))).toEqual(['\0\xff', '\0\xff', '\0\xfe']);
  });
});

test("the servers' clocks agree with the machine's", async () => {
  const { m } = await start();
  const hourMs = 3_600_000;
  const set = (key, atMs) => `set ${key} 1 pxat ${atMs}`;
  const replies = await ask(
    m,
    set('past', Date.now() - hourMs / 6),
    set('future', Date.now() + hourMs / 6),
    'exists past',
    'exists future',
  );
  expect(replies).toBe('+OK +OK :0 :1');
});

test('a subscriber that does not read is disconnected at its output buffer limit', async () => {
  const { m } = await start(smallCluster(['client-output-buffer-limit pubsub 2mb 0 0']));
  const { socket, closed } = await subscriber(m, 'subscribe news');
  socket.pause();
  const publish = ['publish', 'news', 'x'.repeat(2 ** 20)];
  let published = 0;
  while (published < 64 && (await ask(m, publish)) === ':1') published++;
  expect(published).toBeLessThan(64);
  socket.resume();
  await closed;
});

test('what is not simulated is reported once, and listed in the status', async () => {
  const { m } = await start();
  const names = [];
  served.cluster.onNotSimulated = (name) => names.push(name);
  await ask(m, 'command docs', 'pfadd a b', 'pfadd a c');
  expect(names).toEqual(['PFADD']);
  expect((await control('GET', '/status')).notSimulated).toEqual(['PFADD']);
});

describe('bad input', () => {
  test.each([
    ['an endless line', 'x'.repeat(70_000), 'too big inline request'],
    [
      'an oversized value',
      `*2\r\n$4\r\nECHO\r\n$${LIMITS.servedRequestBytes + 1}\r\n`,
      'invalid bulk length',
    ],
    [
      'the POST of a web page',
      'POST / HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\nFLUSHALL\r\n',
      'this port speaks RESP, not HTTP',
    ],
  ])('%s closes that connection and nothing else', async (_, bytes, cause) => {
    const { m } = await start();
    const other = openConnection(m);
    await ask(m, 'set k v');
    const { socket, closed } = openConnection(m);
    socket.write(bytes);
    expect(await closed).toBe(`-ERR Protocol error: ${cause}\r\n`);
    other.socket.end('GET k\r\n');
    expect(await other.closed).toBe('$1\r\nv\r\n');
  });

  test('a script that never ends or exhausts the engine gets an error, and the next one runs', async () => {
    const { m } = await start();
    for (const script of [
      'while true do pcall(function() while true do end end) end',
      "local function f() ('a'):gsub('a', f) end f()",
    ]) {
      expect(await ask(m, ['eval', script, '0'], 'eval "return 7" 0')).toMatch(
        /^-ERR sentinelsim stopped the script.* :7$/,
      );
    }
  });

  test('the control server refuses web pages', async () => {
    await start();
    const foreign = [
      { origin: 'https://example.com' },
      { origin: 'null' },
      { origin: 'http://127.0.0.1:1' },
      { host: 'example.com' },
      { host: '127.0.0.1.example.com' },
    ];
    for (const headers of foreign) expect((await inject({ kill: 'm' }, headers)).status).toBe(403);
    expect((await control('GET', '/status', '', { 'sec-fetch-site': 'cross-site' })).status).toBe(403);
    expect(await control('GET', '/status')).toMatchObject({
      master: 'm',
      nodes: { m: { status: 'running' } },
    });
  });

  test('the control server names the cause of an error', async () => {
    await start();
    const failure = (status, cause) => ({ status, error: expect.stringContaining(cause) });
    expect(await inject({ kil: 'm' })).toEqual(failure(400, 'did you mean kill?'));
    expect(await inject({ kill: 'nobody' })).toEqual(failure(400, 'unknown target nobody'));
    expect(await inject([])).toEqual(failure(400, 'not a JSON object'));
    expect(await control('POST', '/inject', '{kill: m')).toEqual(failure(400, 'not JSON'));
    expect(await control('POST', '/inject', 'crahs m')).toEqual(failure(400, "write 'crash m'"));
    expect(
      await control('POST', '/inject', `{"kill":${'['.repeat(100_000)}${']'.repeat(100_000)}}`),
    ).toMatchObject({ status: 400 });
    expect(await control('POST', '/inject', ' '.repeat(2 * LIMITS.injectedEntryBytes))).toEqual(
      failure(413, 'larger than'),
    );
    expect(await control('GET', '/inject')).toEqual(failure(405, 'Use POST'));
    expect(await control('GET', '/')).toEqual(failure(404, 'POST /inject'));
  });
});

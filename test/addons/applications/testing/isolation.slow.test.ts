/** What simulated code sees of Node, and what the rest of the process sees of simulations. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { execFile } from 'node:child_process';
import { pbkdf2, pbkdf2Sync, randomBytes, randomInt, randomUUID } from 'node:crypto';
import { lookup } from 'node:dns/promises';
import { EventEmitter, once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import http from 'node:http';
import { createRequire } from 'node:module';
import net from 'node:net';
import { join } from 'node:path';
import timerPromises from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { createClient, TimeoutError } from 'redis';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { real } from '../../../../src/addons/applications/testing/runtime/realTimers.ts';
import { withCluster } from '../../../../src/testing.ts';
import { temporaryFolder } from '../../../support/temporaryFolder.ts';
import { ioredis, nodeRedis } from './clients.ts';

afterEach(() => vi.useRealTimers());

describe('virtual time', () => {
  test.each([
    ['setTimeout', (ms) => new Promise((resolve) => setTimeout(resolve, ms))],
    ['promisify(setTimeout)', (ms) => promisify(setTimeout)(ms)],
    ['timers/promises', (ms) => timerPromises.setTimeout(ms)],
    ['scheduler.wait', (ms) => timerPromises.scheduler.wait(ms)],
    ['AbortSignal.timeout', (ms) => once(AbortSignal.timeout(ms), 'abort')],
    ['a setTimeout saved before the patches', (ms) => new Promise((resolve) => real.setTimeout(resolve, ms))],
  ])('%s and every clock agree', (_, wait) =>
    withCluster(async () => {
      const read = () => [
        Date.now(),
        Date.parse(new Date().toISOString()),
        performance.now(),
        Number(process.hrtime.bigint()) / 1e6,
      ];
      const before = read();
      const start = process.hrtime();
      await wait(400_000);
      expect(read().map((ms, index) => Math.round(ms - before[index]))).toEqual(before.map(() => 400_000));
      expect(process.hrtime(start)).toEqual([400, 0]);
    }),
  );

  test('timers can be repeated, cleared and refreshed, and keep their context', () =>
    withCluster(async (cluster) => {
      const storage = new AsyncLocalStorage();
      const fired = [];
      const note = (name) => fired.push(`${name} ${cluster.nowMs} ${storage.getStore()}`);
      const interval = storage.run('context', () => setInterval(note, 40, 'interval'));
      const refreshed = setTimeout(note, 50, 'refreshed');
      clearTimeout(Number(setTimeout(note, 10, 'cleared')));
      await cluster.sleep(20);
      refreshed.refresh();
      await cluster.sleep(70);
      clearInterval(interval);
      refreshed.refresh();
      await cluster.sleep(500);
      storage.disable();
      expect(fired).toEqual([
        'interval 40 context',
        'refreshed 70 undefined',
        'interval 80 context',
        'refreshed 140 undefined',
      ]);
    }));

  test('the clock advances under code that polls with setImmediate', () =>
    withCluster(async (cluster) => {
      while (cluster.nowMs < 50) await timerPromises.setImmediate();
    }));

  test('the command time-out of node-redis, which detaches its timer from the context, is virtual', () =>
    withCluster(async (cluster) => {
      const options = { socket: cluster.nodes.r1, commandOptions: { timeout: 30_000 } };
      const redis = await createClient(options)
        .on('error', () => {})
        .connect();
      cluster.inject({ kill: 'r1' });
      await cluster.sleep('1s');
      await expect(redis.get('key')).rejects.toBeInstanceOf(TimeoutError);
      expect(Math.round(cluster.nowMs / 1000)).toBe(31);
    }));

  test('the application and the server have the same date', () =>
    withCluster(async (cluster) => {
      const [seconds] = await ioredis(cluster).time();
      expect(Math.abs(seconds * 1000 - Date.now())).toBeLessThan(1010);
    }));

  test('random numbers follow the seed', async () => {
    const draw = async () => [
      Math.random(),
      randomUUID(),
      crypto.randomUUID(),
      randomInt(1e9),
      String(await promisify(randomBytes)(9)),
    ];
    const [first, again, other] = await Promise.all([1, 1, 2].map((seed) => withCluster({ seed }, draw)));
    expect(again).toEqual(first);
    for (const value of other) expect(first).not.toContain(value);
  });

  test("the runner's fake timers neither stop a simulation nor move with it", async () => {
    vi.useFakeTimers({ now: 0 });
    const fake = vi.fn();
    setTimeout(fake, 1000);
    await withCluster(async (cluster) => {
      const redis = await nodeRedis(cluster);
      cluster.inject({ kill: '@master' });
      await new Promise((resolve) => setTimeout(resolve, 15_000));
      expect(await redis.set('a', '1')).toBe('OK');
      expect(new Date().getUTCFullYear()).toBe(2026);
    });
    expect([Date.now(), fake.mock.calls.length]).toEqual([0, 0]);
    vi.advanceTimersByTime(1000);
    expect(fake).toHaveBeenCalledOnce();
  });

  test('vi.waitFor and console output work in a body', () =>
    withCluster(async (cluster) => {
      // biome-ignore lint/suspicious/noConsole: the runner passes it on with real I/O
      console.log('');
      await vi.waitFor(() => expect(cluster.nowMs).toBeGreaterThan(200_000), {
        timeout: 300_000,
        interval: 1000,
      });
    }));

  test('real timers run during a simulation, and those that it leaves behind never do', async () => {
    let [hasRealFired, ticks] = [false, 0];
    setTimeout(() => {
      hasRealFired = true;
    }, 1);
    await withCluster({ timeLimit: '1000h' }, async (cluster) => {
      setInterval(() => ticks++, 1);
      while (!hasRealFired) await cluster.sleep(1);
    });
    const ticksAtEnd = ticks;
    await timerPromises.setTimeout(10);
    expect(ticks).toBe(ticksAtEnd);
    expect(new Date().constructor).toBe(Date);
  });
});

const startProcess = () => promisify(execFile)(process.execPath, ['--version']);

describe('real work', () => {
  const hash = () => promisify(pbkdf2)('a', 'b', 1000, 8, 'sha1');

  test('a child process is reported, and takes no virtual time once it is declared', async () => {
    await expect(withCluster(startProcess)).rejects.toThrow(
      'a child process.\nFix: wrap the call in cluster.outside',
    );
    const declared = async (cluster) => {
      setInterval(() => {}, 1);
      await cluster.outside(startProcess);
      return cluster.nowMs;
    };
    expect(await withCluster(declared)).toBe(0);
  });

  test('synchronous work and file access take no virtual time', () =>
    withCluster(async (cluster) => {
      setInterval(() => {}, 1);
      gzipSync(pbkdf2Sync('a', 'b', 1, 8, 'sha1'));
      await readFile('package.json');
      await cluster.sleep(0);
      expect(cluster.nowMs).toBe(0);
    }));

  test('a promise that a real event settles is reported', async () => {
    const body = async (cluster) => {
      const events = new EventEmitter();
      const interval = await cluster.outside(() => setInterval(() => events.emit('tick'), 1));
      onTestFinished(() => clearInterval(interval));
      setInterval(() => {}, 10);
      await cluster.sleep(1);
      await once(events, 'tick');
      await cluster.sleep(1);
    };
    await expect(withCluster({ timeLimit: '1000h' }, body)).rejects.toThrow(
      'awaited something outside the simulation',
    );
  });

  test('real work can use a simulated client', () =>
    withCluster(async (cluster) => {
      const redis = ioredis(cluster);
      await redis.set('a', '1');
      expect(await cluster.outside(() => hash().then(() => redis.get('a')))).toBe('1');
    }));

  test('real work that could wait for a client to connect gets a warning', () =>
    withCluster(async (cluster) => {
      const redis = ioredis(cluster);
      await redis.ping();
      cluster.inject({ kill: '@master' });
      await cluster.sleep('1s');
      const [warning] = await cluster.outside(() => once(process, 'warning'));
      expect(warning.message).toContain('no client is connected');
    }));

  test('a body can run another simulation', () =>
    withCluster(async (outer) => {
      await withCluster((inner) => inner.sleep('1m'));
      expect(outer.nowMs).toBe(0);
    }));
});

describe('load', () => {
  function writeModule(last) {
    const file = join(temporaryFolder(), 'redis.mjs');
    const library = JSON.stringify(createRequire(import.meta.url).resolve('ioredis'));
    writeFileSync(
      file,
      `import Redis from ${library};\nexport const redis = new Redis('redis://r1');\n${last}`,
    );
    return file;
  }

  test('a module gets a simulated client, and a cached one is explained', async () => {
    const file = writeModule('');
    const body = async (cluster) => {
      const { redis } = await cluster.load(() => import(file));
      return redis.ping();
    };
    expect(await withCluster(body)).toBe('PONG');
    await expect(withCluster(body)).rejects.toThrow('cached module');
  });

  test('a module can await its connection at the top level', () =>
    withCluster(async (cluster) => {
      const file = writeModule('export const reply = await redis.ping();');
      expect((await cluster.load(() => import(file))).reply).toBe('PONG');
    }));
});

describe('no connection escapes to a loopback listener', () => {
  async function listen() {
    const seen = { connections: 0, requests: 0 };
    const server = http.createServer((_, response) => response.end(String(++seen.requests)));
    server.on('connection', () => seen.connections++);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close().closeAllConnections());
    const { port } = server.address();
    return { seen, port, url: `http://127.0.0.1:${port}/` };
  }
  const failureOf = (emitter) => once(emitter, 'error').then(([error]) => Promise.reject(error));

  test.each([
    ['net.connect', ({ port }) => failureOf(net.connect(port, '127.0.0.1'))],
    ['new Socket', ({ port }) => failureOf(new net.Socket().connect({ port }))],
    ['http', ({ url }) => failureOf(http.get(url))],
    ['fetch', ({ url }) => fetch(url)],
  ])('%s', async (_, connect) => {
    const listener = await listen();
    await expect(withCluster(() => connect(listener))).rejects.toThrow('cluster.outside(');
    // The listener has by now seen any earlier connection.
    expect(
      await withCluster((cluster) => cluster.outside(async () => (await fetch(listener.url)).text())),
    ).toBe('1');
    expect(listener.seen.connections).toBe(1);
  });

  test('fetch names itself, where Node would only say that it failed', async () => {
    const { url } = await listen();
    await withCluster(() => expect(fetch(url)).rejects.toThrow('the virtual clock: fetch().'));
  });

  test('a connection that was opened before takes no writes', async () => {
    const { port, url, seen } = await listen();
    const socket = net.connect(port, '127.0.0.1').on('error', () => {});
    await once(socket, 'connect');
    await expect(withCluster(() => socket.write('GET / HTTP/1.0\r\n\r\n'))).rejects.toThrow(
      'a real connection',
    );
    await fetch(url);
    expect(seen.requests).toBe(1);
  });

  test('code that a failed run leaves behind cannot connect', async () => {
    const { port, url, seen } = await listen();
    let left = Promise.resolve();
    const body = () => {
      left = startProcess().then(() => void net.connect(port, '127.0.0.1'));
      return left;
    };
    await expect(withCluster(body)).rejects.toThrow('a child process');
    await left;
    await fetch(url);
    expect(seen.connections).toBe(1);
  });

  test("code outside the simulation cannot reach a real server at a simulated node's address", async () => {
    const { port, url, seen } = await listen();
    const compose = join(temporaryFolder(), 'compose.yaml');
    const service = (command) => ({ image: 'redis:7.0.15', network_mode: 'host', command });
    const sentinel = `sh -c "echo 'sentinel monitor m 127.0.0.1 ${port} 1' > /tmp/s.conf && redis-sentinel /tmp/s.conf"`;
    writeFileSync(
      compose,
      JSON.stringify({ services: { r1: service(`redis-server --port ${port}`), s1: service(sentinel) } }),
    );
    const outsideAnyRun = AsyncLocalStorage.snapshot();
    await withCluster(compose, async (cluster) => {
      expect(await ioredis(cluster).ping()).toBe('PONG');
      const attempt = () => outsideAnyRun(() => failureOf(net.connect(port, '127.0.0.1')));
      await expect(cluster.outside(attempt)).rejects.toThrow('address of a simulated node');
    });
    await fetch(url);
    expect(seen.connections).toBe(1);
  });

  test('names resolve inside the simulation', () =>
    withCluster(async (cluster) => {
      expect((await lookup('r2')).address).toBe(cluster.nodes.r2.host);
    }));
});

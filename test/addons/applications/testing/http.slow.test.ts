/** Whole services in virtual time: their servers, their clients, and what they do in Node's thread pool. */
import { pbkdf2, scrypt } from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { brotliCompress, gunzip, gzip } from 'node:zlib';
import express from 'express';
import Fastify from 'fastify';
import request from 'supertest';
import { describe, expect, onTestFinished, test } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { withCluster } from '../../../../src/testing.ts';
import { ioredis } from './clients.ts';

const CLIENT = { commandTimeout: 2000, failoverDetector: true, connectTimeout: 500 };

function expressWithSupertest(redis) {
  const app = express().use(express.json());
  app.post('/visits', async ({ body }, response) => response.json(await redis.incrby('visits', body.by)));
  app.use((_error, _request, response, _next) => response.sendStatus(503));
  return async () => {
    const { status, text, headers } = await request(app).post('/visits').send({ by: 1 });
    return { status, text, date: headers.date };
  };
}

async function fastifyWithFetch(redis) {
  const app = Fastify();
  app.post('/visits', ({ body }) => redis.incrby('visits', body.by));
  app.setErrorHandler((_error, _request, reply) => reply.code(503).send());
  const url = await app.listen({ port: 3000 });
  return async () => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${url}/visits`, { method: 'POST', headers, body: '{"by":1}' });
    return { status: response.status, text: await response.text(), date: response.headers.get('date') };
  };
}

describe.each([expressWithSupertest, fastifyWithFetch])('%o', (start) => {
  test.each(['kill', 'pause'])('answers 503 during a %s, and the same for the same seed', async (fault) => {
    const run = (seed) =>
      withCluster({ seed, timeline: [{ at: '1500ms', [fault]: '@master', for: '30s' }] }, async (cluster) => {
        const visit = await start(ioredis(cluster, CLIENT));
        const responses = [];
        while (cluster.nowMs < 14_000) {
          responses.push({ ...(await visit()), atMs: cluster.nowMs });
          await cluster.sleep('1s');
        }
        return responses;
      });
    const first = await run(1);
    expect(first.map(({ status }) => status).join(' ')).toMatch(/^200 200( 503)+( 200)+$/);
    expect(first[2].atMs - first[1].atMs).toBeCloseTo(1000 + CLIENT.commandTimeout, -1);
    expect(first[0].date).toContain('05 Jan 2026');
    const [again, other] = await Promise.all([run(1), run(2)]);
    expect(again).toEqual(first);
    expect(other).not.toEqual(first);
  });
});

async function listen(handler, server = http.createServer()) {
  await once(server.on('request', handler).listen(0), 'listening');
  const { port } = server.address();
  return { server, port, url: `http://localhost:${port}/` };
}
const get = async (...args) => text((await once(http.get(...args), 'response'))[0]);

test('simulations share neither a port nor an idle connection', async () => {
  const run = (name) =>
    withCluster(async (cluster) => {
      const { url } = await listen((_, response) => response.end(name));
      const first = await get(url);
      await cluster.sleep(10);
      return first + (await get(url)) + (await (await fetch(url)).text());
    });
  expect([...(await Promise.all([run('a'), run('b')])), await run('c')]).toEqual(['aaa', 'bbb', 'ccc']);
  expect(Object.keys(http.globalAgent.freeSockets)).toEqual([]);
});

test('the time-outs of HTTP clients are virtual', () =>
  withCluster(async (cluster) => {
    const { url, server } = await listen(() => {});
    const timed = async (attempt) => {
      const startMs = cluster.nowMs;
      const error = await attempt().catch((thrown) => thrown);
      return [error.cause?.code ?? error.name, Math.round((cluster.nowMs - startMs) / 1000)];
    };
    expect(await timed(() => fetch(url, { signal: AbortSignal.timeout(7000) }))).toEqual(['TimeoutError', 7]);
    expect(await timed(() => fetch(url))).toEqual(['UND_ERR_HEADERS_TIMEOUT', 300]);
    expect(await timed(() => request(server).get('/').timeout(9000))).toEqual(['Error', 9]);
  }));

test('a port is taken until its server closes, and then refuses', () =>
  withCluster(async () => {
    const { server, port, url } = await listen((_, response) => response.end());
    expect((await once(net.createServer().listen(port), 'error'))[0].code).toBe('EADDRINUSE');
    await get(url);
    await promisify(server.close).call(server);
    await expect(fetch(url)).rejects.toMatchObject({ cause: { code: 'ECONNREFUSED' } });
  }));

test('a server that one run leaves open can listen in the next', async () => {
  const server = http.createServer((_, response) => response.end('up'));
  const body = async () => {
    await once(server.listen('/no/such/folder/app.sock'), 'listening');
    return get({ socketPath: server.address() });
  };
  expect([await withCluster(body), await withCluster(body)]).toEqual(['up', 'up']);
});

test('a handler runs on the host that listens', () =>
  withCluster(async (cluster) => {
    const handler = async (_, response) => response.end(await ioredis(cluster).ping());
    expect(await get((await cluster.app('web', () => listen(handler))).url)).toBe('PONG');
    expect(cluster.result().apps.map(({ name }) => name)).toEqual(['web']);
  }));

test('a large compressed response arrives whole, and a writer waits for its reader', () =>
  withCluster(async (cluster) => {
    const page = 'sentinel '.repeat(300_000);
    let written = 0;
    const { url } = await listen(async ({ url: path }, response) => {
      if (path === '/')
        return response.setHeader('content-encoding', 'gzip').end(await promisify(gzip)(page));
      for (; written < 20; written++) if (!response.write(page)) await once(response, 'drain');
      return response.end();
    });
    expect((await (await fetch(url)).text()) === page).toBe(true);
    const [response] = await once(http.get(`${url}stream`), 'response');
    await cluster.sleep('1s');
    expect(written).toBeLessThan(3);
    expect((await text(response)).length).toBe(20 * page.length);
  }));

test.each([WebSocket, globalThis.WebSocket].filter(Boolean))('a WebSocket spans a failover (%#)', (Client) =>
  withCluster(async (cluster) => {
    const redis = ioredis(cluster, { maxRetriesPerRequest: null });
    const server = new WebSocketServer({ port: 8080, perMessageDeflate: { threshold: 0 } });
    server.on('connection', (peer) =>
      peer.on('message', async (key) => peer.send(`${await redis.incr(key)}`)),
    );
    const client = new Client('ws://localhost:8080');
    await once(client, 'open');
    await cluster.sleep('6m');
    cluster.inject({ kill: '@master' });
    client.send('visits');
    const { data } = await new Promise((resolve) => client.addEventListener('message', resolve));
    expect([data, cluster.nowMs > 365_000]).toEqual(['1', true]);
  }),
);

test('HTTPS works without certificates', () =>
  withCluster(async () => {
    const handler = ({ socket }, response) => response.end(`${socket.encrypted}`);
    const { port, server } = await listen(handler, https.createServer());
    expect(await (await fetch(`https://localhost:${port}`)).text()).toBe('true');
    expect((await request(server).get('/')).text).toBe('true');
  }));

test('crypto and zlib take no virtual time, and finish in the order in which they began', () =>
  withCluster(async (cluster) => {
    setInterval(() => {}, 1);
    const jobs = [
      promisify(pbkdf2)('a', 'b', 50_000, 8, 'sha1'),
      crypto.subtle.digest('SHA-256', Buffer.from('a')),
      promisify(scrypt)('a', 'b', 8, { N: 2 }),
    ];
    const order = [];
    await Promise.all(jobs.map((job, index) => job.then(() => order.push(index))));
    await promisify(brotliCompress)('text');
    await expect(promisify(gunzip)('not compressed')).rejects.toThrow('header');
    expect([order, cluster.nowMs]).toEqual([[0, 1, 2], 0]);
  }));

describe('outside', () => {
  const duringPause = (duration, work) =>
    withCluster(async (cluster) => {
      const redis = ioredis(cluster, { commandTimeout: 3000 });
      await redis.ping();
      cluster.inject({ pause: '@master', for: duration });
      return cluster.outside(() => work(redis));
    });

  test("fails if a wait outlasts the client's time-out, and only then", async () => {
    await expect(duringPause('3100ms', (redis) => redis.ping())).rejects.toThrow('its timer of 3');
    expect(await duringPause('900ms', (redis) => redis.ping())).toBe('PONG');
  });

  test('sees the time-out in the handler of a real server', async () => {
    let client = null;
    const handler = async (_, response) => {
      const deadline = once(AbortSignal.timeout(2000), 'abort');
      await Promise.race([client.ping(), deadline]).catch(() => {});
      response.end();
    };
    const server = http.createServer(handler).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close().closeAllConnections());
    await once(server, 'listening');
    const work = (redis) => {
      client = redis;
      return once(
        http.get({ host: '127.0.0.1', port: server.address().port }).on('error', () => {}),
        'response',
      );
    };
    await expect(duringPause('2500ms', work)).rejects.toThrow('its timer of 2');
  });

  test('warns of a long wait, because a deadline needs no timer', async () => {
    const warned = once(process, 'warning');
    await duringPause('2s', (redis) => redis.ping());
    expect((await warned)[0].message).toContain('over 1 s of virtual time');
  });

  test('does not reach the real port of a simulated server', async () => {
    let connections = 0;
    const real = net.createServer(() => connections++).listen(0, '127.0.0.1');
    onTestFinished(() => void real.close());
    await once(real, 'listening');
    const { port } = real.address();
    const body = async (cluster) => {
      await once(http.createServer().listen(port), 'listening');
      await cluster.outside(() => get({ host: '127.0.0.1', port }));
    };
    await expect(withCluster(body)).rejects.toThrow('listens only in the simulation');
    expect(connections).toBe(0);
  });
});

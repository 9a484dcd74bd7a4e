/** The simulated nodes have the ports of real loopback listeners, which must see no connection. */
import { AsyncLocalStorage } from 'node:async_hooks';
import dgram from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import net from 'node:net';
import { join } from 'node:path';
import tls from 'node:tls';
import { Redis } from 'ioredis';
import { createClient, createClientPool, createSentinel } from 'redis';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { runTest } from '../../../../src/addons/applications/testing/withCluster.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { withCluster } from '../../../../src/testing.ts';
import { temporaryFolder } from '../../../support/temporaryFolder.ts';
import { ioredis, nodeRedis } from './clients.ts';

const REFUSED = 'address of a simulated node';
const inUnrelatedCode = AsyncLocalStorage.snapshot();
const realLookup = dns.lookup;
let [server, sentinel, lookups] = [null, null, []];

async function listen() {
  let count = 0;
  const listener = net.createServer((socket) =>
    socket
      .on('error', () => {})
      .resume()
      .end(String(count++)),
  );
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void listener.close());
  return { host: '127.0.0.1', port: listener.address().port };
}

const earlierConnections = async (endpoint) => Number(await once(net.connect(endpoint), 'data'));

function compose(settings, masterHost) {
  const file = join(temporaryFolder(), 'compose.yaml');
  const service = (command) => ({ image: 'redis:7.0.15', command });
  const config = `port ${sentinel.port}\\nsentinel resolve-hostnames yes\\nsentinel monitor m ${masterHost} ${server.port} 1\\n`;
  const r1 = { ...service(`redis-server --port ${server.port}`), ...settings(server) };
  const script = `printf '${config}' > /tmp/s.conf && redis-sentinel /tmp/s.conf`;
  const s1 = { ...service(['sh', '-c', script]), ...settings(sentinel) };
  writeFileSync(file, JSON.stringify({ services: { r1, s1 } }));
  return file;
}
const onLoopback = () => compose(() => ({ network_mode: 'host' }), '127.0.0.1');
const withNames = () => compose(() => ({}), 'r1');
const throughHost = () => compose(({ port }) => ({ ports: [`${port}:${port}`] }), 'host.docker.internal');

beforeEach(async () => {
  [server, sentinel, lookups] = [await listen(), await listen(), []];
  dns.lookup = (hostname, options, callback = options) => {
    if (!net.isIP(hostname)) lookups.push(hostname);
    process.nextTick(callback, null, options.all ? [{ address: '127.0.0.1', family: 4 }] : '127.0.0.1', 4);
  };
});

// This also shows that unrelated code reaches the same ports afterwards.
afterEach(async () => {
  dns.lookup = realLookup;
  expect([await earlierConnections(server), await earlierConnections(sentinel)]).toEqual([0, 0]);
});

const quiet = (client) => client.on('error', () => {});
const noRetries = { retryStrategy: null, sentinelRetryStrategy: null };
const direct = (options = {}) => quiet(new Redis({ ...server, ...noRetries, ...options }));
const socketOptions = () => ({ socket: { ...server, reconnectStrategy: false } });
const ping = (client) => client.ping();
const connect = (client) => client.connect();
const reconnectSocket = (socket) => once(socket.connect(server), 'connect');

async function afterCrash(cluster, client) {
  await client.ping();
  cluster.inject({ kill: 'r1' });
  await cluster.sleep('1s');
  return client;
}

describe.each([
  ['a lazy ioredis', () => direct({ lazyConnect: true }), ping],
  ['a lazy ioredis with TLS', () => direct({ lazyConnect: true, tls: {} }), ping],
  ['a lazy ioredis with Sentinels', (cluster) => ioredis(cluster, { lazyConnect: true, ...noRetries }), ping],
  [
    'a duplicate of ioredis',
    () => direct(),
    (client) => quiet(client.duplicate({ lazyConnect: true })).ping(),
  ],
  ['an ioredis that reconnects', (cluster) => afterCrash(cluster, direct()), connect],
  ['a lazy node-redis', () => quiet(createClient(socketOptions())), connect],
  ['a pool of node-redis', () => quiet(createClientPool(socketOptions())), connect],
  [
    'a duplicate of node-redis',
    () => createClient(socketOptions()).connect(),
    (client) => quiet(client.duplicate()).connect(),
  ],
  [
    'a lazy node-redis with Sentinels',
    () => quiet(createSentinel({ name: 'm', sentinelRootNodes: [sentinel], maxCommandRediscovers: 0 })),
    connect,
  ],
  [
    'a node-redis that rediscovers the master',
    async (cluster) => afterCrash(cluster, await nodeRedis(cluster, { maxCommandRediscovers: 0 })),
    ping,
  ],
  ['a new socket', () => new net.Socket(), reconnectSocket],
  ['a closed socket', () => net.connect(server).destroy(), reconnectSocket],
])('%s', (_, create, use) => {
  test.each([
    ['in outside()', (work) => work()],
    ['in a handler without the async context', inUnrelatedCode],
  ])('fails the test %s', async (_, call) => {
    const body = async (cluster) => {
      const client = await create(cluster);
      await cluster.outside(() => call(() => use(client)));
    };
    await expect(withCluster(onLoopback(), body)).rejects.toThrow(
      'cannot connect or reconnect in cluster.outside()',
    );
  });

  test('is refused after the body', async () => {
    const client = await withCluster(onLoopback(), create);
    await expect(use(client)).rejects.toThrow();
  });
});

const outside = (target, work) => withCluster(target, (cluster) => cluster.outside(work));

test.each(['r1', 'R1.', 'localhost', '::ffff:127.0.0.1'])('%s is refused without a lookup', async (host) => {
  for (const module of [net, tls]) {
    const work = () => once(module.connect(server.port, host), 'connect');
    await expect(outside(throughHost(), work)).rejects.toThrow(REFUSED);
  }
  expect(lookups).toEqual([]);
});

test('an unknown name that resolves to a node is refused', () =>
  expect(outside(onLoopback(), () => earlierConnections({ ...server, host: 'alias.test' }))).rejects.toThrow(
    REFUSED,
  ));

test("another port of a node's host stays reachable", async () => {
  const other = { ...(await listen()), host: 'r1' };
  expect(await outside(withNames(), () => earlierConnections(other))).toBe(0);
  const socket = await withCluster(withNames(), () => new net.Socket());
  expect(Number(await once(socket.connect(other), 'data'))).toBe(1);
});

test('a later client of the same library is unaffected', async () => {
  await withCluster(onLoopback(), () => direct().ping());
  await once(direct(), 'connect');
  server = await listen();
});

test('a handler without the async context can use a connected client', () =>
  withCluster(onLoopback(), async (cluster) => {
    const redis = direct();
    await redis.set('a', '1');
    expect(await cluster.outside(() => inUnrelatedCode(() => redis.get('a')))).toBe('1');
  }));

test("a node's name reaches no DNS server", async () => {
  let queries = 0;
  const stub = dgram.createSocket('udp4', (query, { port, address }) => {
    queries++;
    // The flags of a reply that says "no such name".
    query.writeUInt16BE(0x8183, 2);
    stub.send(query, port, address);
  });
  await once(stub.bind(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void stub.close());
  const resolver = new dns.promises.Resolver();
  resolver.setServers([`127.0.0.1:${stub.address().port}`]);
  await expect(withCluster(withNames(), () => resolver.resolve4('r1'))).rejects.toThrow('a real DNS query');
  await outside(withNames(), async () => {
    await expect(resolver.resolve4('r1')).rejects.toThrow(REFUSED);
    await expect(resolver.resolveSrv('_redis._tcp.r1')).rejects.toThrow(REFUSED);
    await expect(new Promise((_, reject) => dns.lookup('s1', reject))).rejects.toThrow(REFUSED);
    await expect(resolver.resolve4('other.test')).rejects.toThrow('ENOTFOUND');
  });
  expect([queries, lookups]).toEqual([1, []]);
});

test('the Services and pods of manifests count as nodes', async () => {
  const { run, outcome } = await runTest(prepare('examples/kubernetes'), {}, ({ sentinels, nodes }) => [
    ...sentinels,
    ...Object.values(nodes),
  ]);
  expect(run.addresses.hasHostname(outcome.value[0].host)).toBe(true);
  for (const { host, port } of outcome.value)
    expect([port, 5432].map((each) => run.addresses.hasEndpoint(host, each))).toEqual([true, false]);
});

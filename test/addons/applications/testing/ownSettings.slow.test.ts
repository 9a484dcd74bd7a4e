/** An application keeps the settings that it has on a developer's machine. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import net from 'node:net';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { expect, onTestFinished, test } from 'vitest';
import { withCluster } from '../../../../src/testing.ts';
import { temporaryFolder } from '../../../support/temporaryFolder.ts';
import { ioredis } from './clients.ts';

function compose(ports) {
  const file = join(temporaryFolder(), 'compose.yaml');
  const config = 'sentinel resolve-hostnames yes\\nsentinel monitor m db 6379 1\\n';
  const script = `printf '${config}' > /tmp/s.conf && redis-sentinel /tmp/s.conf`;
  const db = {
    image: 'redis:7.0.15',
    command: 'redis-server --tls-port 6380 --tls-cert-file a.crt --tls-key-file a.key --tls-auth-clients no',
    ports,
  };
  const watch = { image: 'redis:7.0.15', command: ['sh', '-c', script], ports: ['127.0.0.1:5001:26379'] };
  writeFileSync(file, JSON.stringify({ services: { db, watch } }));
  return file;
}

test('published ports on localhost lead to their nodes', () =>
  withCluster(compose(['7001:6379', '7002:6380', '192.0.2.1:7003:6379']), async (cluster) => {
    await ioredis(cluster, { sentinels: [{ host: 'localhost', port: 5001 }] }).set('a', '1');
    expect(await new Redis('redis://127.0.0.1:7001').get('a')).toBe('1');
    expect(await new Redis('rediss://localhost:7002').get('a')).toBe('1');
    for (const port of [6379, 7002, 7003])
      expect((await once(net.connect(port), 'error'))[0].code).toBe('ECONNREFUSED');
  }));

test('real work does not reach what really listens on a published port', async () => {
  let connections = 0;
  const real = net.createServer(() => connections++).listen(0, '127.0.0.1');
  onTestFinished(() => void real.close());
  await once(real, 'listening');
  const { port } = real.address();
  const body = (cluster) => cluster.outside(() => once(net.connect(port, '127.0.0.1'), 'connect'));
  await expect(withCluster(compose([`${port}:6379`]), body)).rejects.toThrow('address of a simulated node');
  expect(connections).toBe(0);
});

test('TLS options are accepted and noted', () =>
  withCluster(async (cluster) => {
    const tls = { ca: 'not a certificate' };
    await ioredis(cluster, { tls, sentinelTLS: tls, enableTLSForSentinelMode: true }).set('a', '1');
    const client = await createClient({ socket: { ...cluster.nodes.r1, tls: true } }).connect();
    expect(await client.get('a')).toBe('1');
    await new Redis(cluster.nodes.r2).ping();
    const plain = cluster.result().connections.filter((connection) => !connection.tls);
    expect(plain.map(({ node }) => node)).toEqual(['r2']);
  }));

test.each(['kill', 'stop', 'power-off'])('%s with for starts the node that it hit', (fault) =>
  withCluster(async (cluster) => {
    cluster.inject({ [fault]: '@master', for: '20s' });
    await cluster.sleep('40s');
    expect(cluster.result().actions).toMatchObject([
      { do: fault },
      { do: 'start', args: ['r1'], t: expect.closeTo(20_000, 1) },
    ]);
    expect((await new Redis(cluster.nodes.r1).role())[0]).toBe('slave');
  }),
);

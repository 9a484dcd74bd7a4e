/** Checks the responses of the recorder's name server with Node.js's resolver. */
import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildDnsResponse, queriedHostname } from '../../../scripts/record/dnsMessages.ts';

const server = createSocket('udp4');
const resolver = new Resolver();

beforeAll(async () => {
  server.on('message', (query, { port, address }) => {
    server.send(buildDnsResponse(query, queriedHostname(query) === 'r1' ? '10.77.0.2' : null), port, address);
  });
  server.bind(0, '127.0.0.1');
  await once(server, 'listening');
  resolver.setServers([`127.0.0.1:${server.address().port}`]);
});

afterAll(() => server.close());

test('a hostname resolves regardless of letter case', async () => {
  expect(await resolver.resolve4('r1')).toEqual(['10.77.0.2']);
  expect(await resolver.resolve4('R1')).toEqual(['10.77.0.2']);
});

test('a known hostname has no IPv6 address, and an unknown one is not found', async () => {
  await expect(resolver.resolve6('r1')).rejects.toMatchObject({ code: 'ENODATA' });
  await expect(resolver.resolve4('r2')).rejects.toMatchObject({ code: 'ENOTFOUND' });
});

/**
 * The name server of a recording, listening on the address given as its argument. Each input line is a
 * `DnsUpdate` in JSON and is acknowledged with an empty line once applied. The server exits when standard
 * input closes.
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { buildDnsResponse, queriedHostname } from '../dnsMessages.ts';
import type { DnsUpdate } from '../nameServer.ts';

const names = new Map<string, string | number>();
const socket = createSocket('udp4');
socket.on('message', (query, { port, address }) => {
  const entry = names.get(queriedHostname(query)) ?? 0;
  const isUnresolvable = typeof entry === 'number';
  const reply = () => socket.send(buildDnsResponse(query, isUnresolvable ? null : entry), port, address);
  if (isUnresolvable && entry > 0) setTimeout(reply, entry);
  else reply();
});
socket.bind(53, process.argv[2]);
await once(socket, 'listening');
for await (const line of createInterface({ input: process.stdin })) {
  for (const [name, entry] of JSON.parse(line) as DnsUpdate) names.set(name.toLowerCase(), entry);
  process.stdout.write('\n');
}
process.exit(0);

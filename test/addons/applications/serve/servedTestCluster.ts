/** A served cluster in the test's own process, and a client that exchanges raw bytes with it. */
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ServedCluster } from '../../../../src/addons/applications/serve/servedCluster.ts';
import { encodeRequest } from '../../../../src/domain/resp/encode.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { splitRedisArgs } from '../../../../src/util/text/redisCliQuoting.ts';
import { writeFiles } from '../../../support/inputFiles.ts';

/** Writes a scenario with the master `m`, the replica `r` and the Sentinel `s`, and returns its path. */
export function smallCluster(
  serverLines: readonly string[] = [],
  sentinelLines: readonly string[] = [],
): string {
  const shared = ['protected-mode no', 'repl-diskless-sync-delay 0', ...serverLines];
  const topology = {
    redis: { m: shared, r: [...shared, 'replicaof m 6379'] },
    sentinels: {
      s: [
        'sentinel resolve-hostnames yes',
        'sentinel monitor mymaster m 6379 1',
        'sentinel down-after-milliseconds mymaster 2000',
        ...sentinelLines,
      ],
    },
  };
  return join(writeFiles({ 'small.yaml': JSON.stringify({ name: 'small', topology }) }), 'small.yaml');
}

export async function serve(path: string, speed = 1) {
  const cluster = new ServedCluster(prepare(path), { seed: 1, speed, port: 0 });
  const addresses = await cluster.start();
  const ports = Object.fromEntries(Object.entries(addresses.nodes).map(([name, { port }]) => [name, port]));
  return { cluster, ports, control: addresses.control };
}

/** A command is a line as for redis-cli, or its words. */
export type Command = string | readonly string[];

export const encodeCommands = (commands: readonly Command[]) =>
  commands.map((each) => encodeRequest(typeof each === 'string' ? splitRedisArgs(each)! : each)).join('');

/** A connection that collects all that it receives. */
export function openConnection(port: number) {
  const socket = connect(port, '127.0.0.1').setEncoding('latin1');
  let received = '';
  socket.on('data', (text) => {
    received += text;
  });
  socket.on('error', ({ code }: NodeJS.ErrnoException) => {
    received += `<${code}>`;
  });
  const closed = new Promise<string>((resolve) => socket.on('close', () => resolve(received)));
  return { socket, closed, received: () => received };
}

/** Sends the commands, half-closes the connection and returns all replies, with spaces for line ends. */
export async function ask(port: number, ...commands: readonly Command[]): Promise<string> {
  const { socket, closed } = openConnection(port);
  socket.end(encodeCommands(commands), 'latin1');
  return (await closed).replaceAll('\r\n', ' ').trimEnd();
}

export async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await sleep(10);
}

/** Real Redis servers and Sentinels on free loopback ports. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { temporaryFolder } from './temporaryFolder.ts';

export interface RealNode {
  readonly port: number;
  readonly child: ChildProcess;
  /** Runs redis-cli against the node, and returns what it prints. */
  readonly cli: (...args: string[]) => string;
}

export interface NodeOptions {
  /** The config lines besides the defaults, for a port. Default: only `port`. */
  readonly listen?: (port: number) => string;
  readonly cliOptions?: readonly string[];
}

const children: ChildProcess[] = [];

const givenPorts = new Set<number>();

/** Never the same port twice, because its server may not listen yet. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await new Promise((done) => server.close(done));
  if (givenPorts.has(port)) return freePort();
  givenPorts.add(port);
  return port;
}

/** The time limit of the test ends the wait. */
export async function until(isReached: () => boolean): Promise<void> {
  while (!isReached()) await sleep(200);
}

/** The node is a Sentinel if `conf` has a `sentinel` line. */
export async function startNode(conf: string, options: NodeOptions = {}): Promise<RealNode> {
  const { listen = (port) => `port ${port}`, cliOptions = [] } = options;
  const [port, folder] = [await freePort(), temporaryFolder()];
  const isSentinel = /^sentinel /m.test(conf);
  const file = join(folder, 'node.conf');
  const defaults = isSentinel ? '' : 'repl-diskless-sync-delay 0';
  writeFileSync(file, `bind 127.0.0.1\n${listen(port)}\n${defaults}\n${conf}\n`);
  const child = spawn('redis-server', [file, ...(isSentinel ? ['--sentinel'] : [])], { cwd: folder });
  children.push(child);
  let log = '';
  child.stdout.on('data', (data) => {
    log += data;
  });
  child.stderr.on('data', (data) => {
    log += data;
  });
  let isClosed = false;
  child.on('close', () => {
    isClosed = true;
  });
  await until(() => isClosed || /Ready to accept|Sentinel ID is/.test(log));
  // Another process can take the port first.
  if (isClosed && log.includes('Address already in use')) return startNode(conf, options);
  if (isClosed) throw new Error(log);
  const cli = (...args: string[]) =>
    execFileSync('redis-cli', ['-p', String(port), '--no-auth-warning', ...cliOptions, ...args], {
      encoding: 'utf8',
    });
  return { port, child, cli };
}

export interface RealCluster {
  readonly master: RealNode;
  readonly replicas: readonly RealNode[];
  readonly sentinels: readonly RealNode[];
}

/** A master named `orders` with two replicas and three Sentinels, once all know each other. */
export async function startCluster(
  server = '',
  sentinel = '',
  options: NodeOptions = {},
): Promise<RealCluster> {
  const startSeveral = (count: number, conf: string) =>
    Promise.all(Array.from({ length: count }, () => startNode(conf, options)));
  const master = await startNode(server, options);
  const replicas = await startSeveral(2, `${server}\nreplicaof 127.0.0.1 ${master.port}`);
  await until(() => replicas.every(({ cli }) => cli('role').includes('connected')));
  const sentinels = await startSeveral(3, `sentinel monitor orders 127.0.0.1 ${master.port} 2\n${sentinel}`);
  const isSettled = ({ cli }: RealNode) =>
    cli('info', 'sentinel').includes('slaves=2,sentinels=3') &&
    !/\berr\b|disconnected/.test(
      cli('sentinel', 'replicas', 'orders') + cli('sentinel', 'sentinels', 'orders'),
    );
  await until(() => sentinels.every(isSettled));
  return { master, replicas, sentinels };
}

export async function stopNode({ child }: Pick<RealNode, 'child'>): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill('SIGKILL');
  await once(child, 'exit');
}

export async function stopAllNodes(): Promise<void> {
  await Promise.all(children.splice(0).map((child) => stopNode({ child })));
}

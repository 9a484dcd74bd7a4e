/** Real Redis servers and Sentinels on free loopback ports. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { dirname, join } from 'node:path';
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
  const { child, failure } = await launch([file, ...(isSentinel ? ['--sentinel'] : [])]);
  // Another process can take the port first.
  if (failure?.includes('Address already in use')) return startNode(conf, options);
  if (failure !== null) throw new Error(failure);
  const cli = (...args: string[]) =>
    execFileSync('redis-cli', ['-p', String(port), '--no-auth-warning', ...cliOptions, ...args], {
      encoding: 'utf8',
    });
  return { port, child, cli };
}

/** `args` begin with the config file. `failure` is the log of a process that has ended. */
async function launch(args: readonly string[]): Promise<{ child: ChildProcess; failure: string | null }> {
  const child = spawn('redis-server', args, { cwd: dirname(args[0]!) });
  children.push(child);
  let log = '';
  const failure = await new Promise<string | null>((resolve) => {
    const read = (data: Buffer) => {
      log += data;
      if (/Ready to accept|Sentinel ID is/.test(log)) resolve(null);
    };
    child.stdout.on('data', read);
    child.stderr.on('data', read);
    child.on('close', () => resolve(log));
  });
  return { child, failure };
}

/** Kills a node, and starts it from the files that it has left. */
export async function restartNode(node: RealNode): Promise<RealNode> {
  await stopNode(node);
  const { child, failure } = await launch(node.child.spawnargs.slice(1));
  if (failure !== null) throw new Error(failure);
  return { ...node, child };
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

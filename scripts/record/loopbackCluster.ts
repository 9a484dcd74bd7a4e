/** Three real servers and three Sentinels with a password. Each pair has a loopback address, as if it were a host. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

export const MASTER_NAME = 'orders';
const PASSWORD = 'recorded-Pa55word';
const SERVERS = ['redis-1', 'redis-2', 'redis-3'];
const SENTINELS = ['sentinel-1', 'sentinel-2', 'sentinel-3'];
const NODES = [...SERVERS, ...SENTINELS];
const POLL_MS = 500;
const PATIENCE_MS = 60_000;

const SERVER_QUESTIONS = ['INFO', 'ROLE'];
const SENTINEL_QUESTIONS = [
  'INFO',
  'SENTINEL MASTERS',
  ...['REPLICAS', 'SENTINELS', 'CKQUORUM'].map((word) => `SENTINEL ${word} ${MASTER_NAME}`),
];

const isSentinel = (node: string): boolean => SENTINELS.includes(node);
const portOf = (node: string): string => (isSentinel(node) ? '26379' : '6379');

export class LoopbackCluster {
  readonly #root = realpathSync(mkdtempSync(join(tmpdir(), 'cluster-')));
  readonly #running = new Map<string, ChildProcess>();
  readonly #server: string;
  readonly #cli: string;
  readonly #prefix: string;

  /** Clusters with different subnets can run side by side. */
  constructor(server: string, subnet: number) {
    this.#server = server;
    this.#cli = server.replace(/server$/, 'cli');
    this.#prefix = `127.77.${subnet}.`;
  }

  #hostOf(node: string): string {
    return `${this.#prefix}1${node.at(-1)}`;
  }

  #pathOf(node: string, extension: 'conf' | 'log'): string {
    return join(this.#root, 'srv', node, `${node}.${extension}`);
  }

  #roleLinesOf(node: string): string[] {
    const master = `${this.#hostOf('redis-1')} 6379`;
    if (!isSentinel(node)) {
      const lines = [`masterauth ${PASSWORD}`, 'appendonly yes'];
      return node === 'redis-1' ? lines : [...lines, `replicaof ${master}`];
    }
    return [
      `sentinel monitor ${MASTER_NAME} ${master} 2`,
      `sentinel auth-pass ${MASTER_NAME} ${PASSWORD}`,
      `sentinel down-after-milliseconds ${MASTER_NAME} 3000`,
      `sentinel failover-timeout ${MASTER_NAME} 15000`,
    ];
  }

  async #create(node: string): Promise<void> {
    const folder = join(this.#root, 'srv', node);
    const host = this.#hostOf(node);
    const lines = [`port ${portOf(node)}`, `bind ${host}`, `bind-source-addr ${host}`, `dir ${folder}`];
    lines.push(`requirepass ${PASSWORD}`, ...this.#roleLinesOf(node), '');
    mkdirSync(folder, { recursive: true });
    writeFileSync(this.#pathOf(node, 'conf'), lines.join('\n'));
    await this.start(node);
  }

  async #until(what: string, isReached: () => Promise<boolean>): Promise<void> {
    const deadline = Date.now() + PATIENCE_MS;
    while (!(await isReached())) {
      if (Date.now() > deadline) throw new Error(`timed out waiting until ${what}`);
      await sleep(POLL_MS);
    }
  }

  /** What the client prints on a terminal, errors included. */
  async ask(node: string, ...words: string[]): Promise<string> {
    const args = ['--no-raw', '-h', this.#hostOf(node), '-p', portOf(node), ...words];
    const options = { env: { PATH: process.env.PATH, REDISCLI_AUTH: PASSWORD }, timeout: PATIENCE_MS };
    const { stdout, stderr } = await promisify(execFile)(this.#cli, args, options).catch((error) => error);
    return `${stdout}${stderr}`;
  }

  async start(node: string): Promise<void> {
    const log = openSync(this.#pathOf(node, 'log'), 'a');
    const args = [this.#pathOf(node, 'conf'), ...(isSentinel(node) ? ['--sentinel'] : [])];
    const env = { PATH: process.env.PATH, TZ: 'UTC' };
    this.#running.set(node, spawn(this.#server, args, { stdio: ['ignore', log, log], env }));
    closeSync(log);
    await this.#until(`${node} answers`, async () => (await this.ask(node, 'PING')).includes('PONG'));
  }

  async startAll(): Promise<void> {
    for (const node of SERVERS) await this.#create(node);
    const areOnline = async () => (await this.ask('redis-1', 'INFO')).match(/state=online/g)?.length === 2;
    await this.#until('the replicas are online', areOnline);
    for (const node of SENTINELS) await this.#create(node);
  }

  async kill(node: string): Promise<void> {
    const child = this.#running.get(node)!;
    this.#running.delete(node);
    if (child.kill('SIGKILL')) await once(child, 'exit');
  }

  /** The master that this Sentinel names, once it knows its peers and sees each running replica follow that master. */
  async #settledMasterOf(sentinel: string): Promise<string | undefined> {
    const info = await this.ask(sentinel, 'INFO', 'sentinel');
    const host = /status=ok,address=([\d.]+):6379,\w+=2,sentinels=3/.exec(info)?.[1];
    if (host === undefined) return undefined;
    const replicas = (await this.ask(sentinel, 'SENTINEL', 'REPLICAS', MASTER_NAME)).split('"name"');
    const followers = replicas.filter(
      (text) => /"flags"\s+\d+\) "\w+"/.test(text) && text.includes('"ok"') && text.includes(`"${host}"`),
    );
    if (followers.length < SERVERS.filter((node) => this.#running.has(node)).length - 1) return undefined;
    return SERVERS.find((node) => this.#hostOf(node) === host);
  }

  /** Waits until all Sentinels agree on a master other than `replaced`, and returns it. */
  async settle(replaced?: string): Promise<string> {
    let master: string | undefined;
    await this.#until('the Sentinels agree', async () => {
      const masters = await Promise.all(SENTINELS.map((node) => this.#settledMasterOf(node)));
      master = masters[0];
      return master !== undefined && master !== replaced && masters.every((each) => each === master);
    });
    return master!;
  }

  async #transcript(): Promise<string> {
    let text = '';
    for (const node of NODES) {
      for (const question of isSentinel(node) ? SENTINEL_QUESTIONS : SERVER_QUESTIONS) {
        text += `$ ${basename(this.#cli)} -h ${this.#hostOf(node)} -p ${portOf(node)} ${question}\n`;
        text += await this.ask(node, ...question.split(' '));
      }
    }
    return text;
  }

  /** Removes the paths of this machine, and replaces the loopback addresses with those of three hosts. */
  #portable(text: string): string {
    return text
      .replaceAll(this.#root, '')
      .replaceAll(/^executable:[^\r\n]*/gm, `executable:/usr/bin/${basename(this.#server)}`)
      .replaceAll(this.#prefix, '10.0.0.');
  }

  /** The config files and logs as they are now, and the replies of all nodes as `replies.txt`. */
  async collect(): Promise<Record<string, string>> {
    const files: Record<string, string> = { 'replies.txt': this.#portable(await this.#transcript()) };
    for (const path of NODES.flatMap((node) => [this.#pathOf(node, 'conf'), this.#pathOf(node, 'log')]))
      files[basename(path)] = this.#portable(readFileSync(path, 'utf8'));
    return files;
  }

  async remove(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((node) => this.kill(node)));
    rmSync(this.#root, { recursive: true, force: true });
  }
}

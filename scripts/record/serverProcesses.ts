/**
 * The Redis and Sentinel processes of a recording: starts them on their machines, signals them and kills them
 * at the end.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import {
  appendFileSync,
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import type { RedisNode, SentinelNode } from '../../src/domain/deployment/deployment.ts';
import { secretsOf } from '../../src/domain/secrets/secretFields.ts';
import { nowUs } from './clock.ts';
import {
  filterSupportedLines,
  type ProcessLocation,
  type ResolveHost,
  redisConfLines,
  sentinelConfLines,
} from './configFiles.ts';
import type { ControlSocket } from './controlSocket.ts';
import type { NameServer } from './nameServer.ts';
import type { Network } from './network.ts';
import type { RecordingPlan } from './recordingPlan.ts';
import { type RedisBinaries, toServerVersion } from './redisBinaries.ts';

/** A process exit that was not caused by SIGKILL. */
export interface Exit {
  readonly node: string;
  readonly atUs: number;
  readonly status: number;
}

export class ServerProcesses {
  readonly exits: Exit[] = [];
  readonly #plan: RecordingPlan;
  readonly #network: Network;
  readonly #programs: RedisBinaries;
  readonly #folder: string;
  /** Null if the nodes are configured with addresses instead of hostnames. */
  readonly #names: NameServer | null;
  readonly #children = new Map<string, ChildProcess>();
  readonly #paused = new Set<string>();

  constructor(
    plan: RecordingPlan,
    network: Network,
    names: NameServer | null,
    programs: RedisBinaries,
    folder: string,
  ) {
    this.#plan = plan;
    this.#network = network;
    this.#programs = programs;
    this.#folder = folder;
    this.#names = names;
    const addresses = plan.namesToAddresses(network);
    const resolve: ResolveHost = (host) => (names === null ? (addresses.get(host) ?? host) : host);
    for (const node of plan.nodes) this.#writeFiles(node, resolve);
  }

  #writeFiles(node: RedisNode | SentinelNode, resolve: ResolveHost): void {
    mkdirSync(this.#folderOf(node.name));
    const location: ProcessLocation = {
      folder: this.#folderOf(node.name),
      socketPath: this.#socketOf(node.name),
      bind: this.#network.hasNamespaces ? null : this.#network.addressOf(node.name),
    };
    const lines =
      node.kind === 'redis'
        ? redisConfLines(node.config, location, resolve, node.server)
        : sentinelConfLines(node.config, location, resolve);
    const supported = filterSupportedLines(toServerVersion(this.#programs.version), lines);
    writeFileSync(this.#confOf(node.name), `${supported.join('\n')}\n`);
  }

  /** Adds lines as they are, so that the server judges them rather than our reader. */
  appendLines(name: string, lines: readonly string[]): void {
    appendFileSync(this.#confOf(name), lines.map((line) => `${line}\n`).join(''));
  }

  /** Starts the node's process, unless it is already running. */
  start(name: string): void {
    if (this.isRunning(name)) return;
    // Redis removes its socket file only on a clean shutdown.
    rmSync(this.#socketOf(name), { force: true });
    const { kind } = this.node(name);
    const program = kind === 'redis' ? this.#programs.server : this.#programs.sentinel;
    const [first, ...others] = [...(this.#programs.wrapper ?? []), program, this.#confOf(name)];
    const command: [string, string[]] = [first!, others];
    const [file, args] = this.#network.command(name, ...(this.#names?.command(...command) ?? command));
    const log = openSync(this.logPathOf(name), 'a');
    const child = spawn(file, args, {
      cwd: this.#folderOf(name),
      // Log timestamps are parsed as UTC.
      env: { PATH: process.env.PATH, TZ: 'UTC' },
      stdio: ['ignore', log, log],
      detached: true,
    });
    closeSync(log);
    this.#children.set(name, child);
    this.#paused.delete(name);
    child.on('exit', (status, signal) => {
      if (signal !== 'SIGKILL') this.exits.push({ node: name, atUs: nowUs(), status: status ?? 1 });
    });
  }

  signal(name: string, signal: NodeJS.Signals): void {
    if (!this.isRunning(name)) return;
    this.#children.get(name)!.kill(signal);
    if (signal === 'SIGSTOP') this.#paused.add(name);
    else if (signal === 'SIGCONT') this.#paused.delete(name);
  }

  /** Sends SIGTERM, then SIGKILL after the node's grace period. */
  stop(name: string): void {
    const child = this.#children.get(name);
    if (child === undefined || !this.isRunning(name)) return;
    child.kill('SIGTERM');
    const timer = setTimeout(() => child.kill('SIGKILL'), this.node(name).stopGraceMs);
    child.on('exit', () => clearTimeout(timer));
  }

  isRunning(name: string): boolean {
    const child = this.#children.get(name);
    return child !== undefined && child.exitCode === null && child.signalCode === null;
  }

  /** True if the process is running and not paused by SIGSTOP. */
  isResponsive(name: string): boolean {
    return this.isRunning(name) && !this.#paused.has(name);
  }

  /** Kills all running processes and waits for them to exit. */
  async killAll(): Promise<void> {
    const running = [...this.#children].filter(([name]) => this.isRunning(name));
    await Promise.all(
      running.map(
        ([, child]) =>
          new Promise<void>((resolve) => {
            child.on('exit', () => resolve());
            child.kill('SIGKILL');
          }),
      ),
    );
  }

  controlOf(name: string): ControlSocket {
    const laterPasswords = secretsOf(this.#plan.scenario.timeline);
    return { socketPath: this.#socketOf(name), password: this.node(name).config.requirepass, laterPasswords };
  }

  logPathOf(name: string): string {
    return join(this.#folderOf(name), 'log');
  }

  log(name: string): string {
    return existsSync(this.logPathOf(name)) ? readFileSync(this.logPathOf(name), 'utf8') : '';
  }

  /** Returns a Sentinel's id, which it writes to its configuration file on first start. Null before that. */
  idOf(name: string): string | null {
    return /^sentinel myid "?([0-9a-f]{40})/m.exec(readFileSync(this.#confOf(name), 'utf8'))?.[1] ?? null;
  }

  node(name: string): RedisNode | SentinelNode {
    return this.#plan.nodes.find((node) => node.name === name)!;
  }

  #folderOf(name: string): string {
    return join(this.#folder, name);
  }

  #confOf(name: string): string {
    return join(this.#folderOf(name), 'conf');
  }

  #socketOf(name: string): string {
    return join(this.#folderOf(name), 's');
  }
}

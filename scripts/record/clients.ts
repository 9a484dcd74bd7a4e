/** The clients of a recording: a child process for each, started early, told when to write and when to stop. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ApplicationSpec } from '../../models/client/libraries/application.ts';
import type { ClientSpec, WriteRecord } from '../../models/client/state.ts';
import { UsageError } from '../../src/ui/cli/usageError.ts';
import type { Network } from './network.ts';
import type { Plan, PlannedClient } from './plan.ts';
import type { SocketProcess } from './socketHost.ts';

/** What a client process reads on its input. Times in microseconds of the wall clock. */
export interface ClientStart<Spec = ClientSpec | ApplicationSpec> {
  readonly process: SocketProcess<Spec>;
  readonly startUs: number;
  readonly endUs: number;
}

const pathOf = (file: string) => fileURLToPath(new URL(file, import.meta.url));

type Command = [string, string[]];

const node = (file: string, ...words: readonly string[]): Command => [
  process.execPath,
  [...process.execArgv, pathOf(file), ...words],
];

/** Applications with a real library, as it is installed where the recorder runs; those not named here are for Node. */
const APPLICATIONS: Readonly<Record<string, (folder: string) => Command>> = {
  'redis-py': () => ['python3', [pathOf('redisPy.py')]],
  'go-redis': (folder) => [buildGoRedis(join(folder, 'goRedis')), []],
};

/** Built before the cluster starts: that takes a while the first time. */
function buildGoRedis(program: string): string {
  const { error, status, stderr } = spawnSync('go', ['build', '-o', program, pathOf('goRedis.go')]);
  if (status === 0) return program;
  throw new UsageError(
    [
      'error: the application with go-redis cannot be built',
      `  found     ${error === undefined ? String(stderr).trim() : error.message}`,
      '  expected  Go, and a go.mod in this folder that requires github.com/redis/go-redis/v9',
    ].join('\n'),
  );
}

/** The simulator's own client, or an application with the real library. */
function commandFor({ spec }: PlannedClient, folder: string): Command {
  if (!('library' in spec)) return node('../recordClient.ts');
  if (spec.library === 'go-redis' && spec.task.command !== 'SET') throw onlyWrites(spec);
  return APPLICATIONS[spec.library]?.(folder) ?? node('../recordApplication.ts', spec.library);
}

function onlyWrites({ name, task }: ApplicationSpec): UsageError {
  return new UsageError(
    [
      `error: the application ${name} cannot be recorded with go-redis`,
      `  found     ${task.command}`,
      '  expected  an application that writes keys (`write`); other libraries do the rest',
    ].join('\n'),
  );
}

export class Clients {
  readonly #children = new Map<string, ChildProcess>();

  /** Starts the processes; they wait. Programs that have to be built are built in the folder. */
  launch(plan: Plan, network: Network, folder: string): void {
    for (const client of plan.clients) {
      const { name, machine } = client;
      const [file, words] = network.command(machine, ...commandFor(client, folder));
      const child = spawn(file, words, { stdio: ['pipe', 'pipe', 'inherit'], detached: true });
      // A client that is killed has no input to write to any more.
      child.stdin.on('error', () => {});
      this.#children.set(name, child);
    }
  }

  begin(
    client: PlannedClient,
    plan: Plan,
    network: Network,
    times: { startUs: number; endUs: number },
  ): void {
    const start: ClientStart = {
      process: {
        spec: client.spec,
        name: client.name,
        address: network.addressOf(client.machine),
        bindsAddress: !network.hasNamespaces,
        names: [...plan.namesToAddresses(network)],
        seed: plan.seed,
      },
      ...times,
    };
    this.#children.get(client.name)!.stdin!.write(`${JSON.stringify(start)}\n`);
  }

  /** Ends the client and gives its state. */
  async finish(name: string): Promise<WriteRecord> {
    const child = this.#children.get(name)!;
    child.stdin!.write('end\n');
    let text = '';
    for await (const chunk of child.stdout!) text += String(chunk);
    if (text === '') throw new Error(`client ${name} ended without a result`);
    return JSON.parse(text) as WriteRecord;
  }

  kill(): void {
    for (const child of this.#children.values()) child.kill('SIGKILL');
  }
}

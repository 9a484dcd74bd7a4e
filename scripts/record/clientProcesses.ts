/**
 * The client processes of a recording. Each is spawned in advance and then told when to start and stop
 * writing.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ApplicationSpec } from '../../models/client/libraries/application.ts';
import type { ClientSpec, WriteRecord } from '../../models/client/state.ts';
import { UsageError } from '../../src/ui/cli/usageError.ts';
import type { Network } from './network.ts';
import type { PlannedClient, RecordingPlan } from './recordingPlan.ts';
import type { SocketProcess } from './socketHost.ts';

/** The start message that a client process reads on standard input. Times are wall-clock microseconds. */
export interface ClientStart<Spec = ClientSpec | ApplicationSpec> {
  readonly process: SocketProcess<Spec>;
  readonly startUs: number;
  readonly endUs: number;
}

const pathOf = (file: string) => fileURLToPath(new URL(file, import.meta.url));

type Command = [string, string[]];

const nodeCommand = (file: string, ...args: readonly string[]): Command => [
  process.execPath,
  [...process.execArgv, pathOf(file), ...args],
];

/**
 * The commands for applications that use a real library installed on the recording machine. Libraries not
 * listed here run on Node.js.
 */
const APPLICATIONS: Readonly<Record<string, (folder: string) => Command>> = {
  'redis-py': () => ['python3', [pathOf('programs/redisPy.py')]],
  'go-redis': (folder) => [buildGoRedis(join(folder, 'goRedis')), []],
};

/**
 * Builds the go-redis application. This happens before the cluster starts, because the first build is slow.
 */
function buildGoRedis(program: string): string {
  const { error, status, stderr } = spawnSync('go', ['build', '-o', program, pathOf('programs/goRedis.go')]);
  if (status === 0) return program;
  throw new UsageError(
    [
      'error: the application with go-redis cannot be built',
      `  found     ${error === undefined ? String(stderr).trim() : error.message}`,
      '  expected  Go, and a go.mod in this folder that requires github.com/redis/go-redis/v9',
    ].join('\n'),
  );
}

/** Returns the command for the generic client model or for an application with a real library. */
function commandFor({ spec }: PlannedClient, folder: string): Command {
  if (!('library' in spec)) return nodeCommand('programs/builtInClient.ts');
  if (spec.library === 'go-redis' && spec.task.command !== 'SET') throw unsupportedTaskError(spec);
  return APPLICATIONS[spec.library]?.(folder) ?? nodeCommand('programs/nodeLibraryClient.ts', spec.library);
}

function unsupportedTaskError({ name, task }: ApplicationSpec): UsageError {
  return new UsageError(
    [
      `error: the application ${name} cannot be recorded with go-redis`,
      `  found     ${task.command}`,
      '  expected  an application that writes keys (`write`); other libraries do the rest',
    ].join('\n'),
  );
}

export class ClientProcesses {
  readonly #children = new Map<string, ChildProcess>();

  /**
   * Spawns the client processes, which wait for their start message. Compiled programs are built in `folder`.
   */
  launch(plan: RecordingPlan, network: Network, folder: string): void {
    for (const client of plan.clients) {
      const { name, machine } = client;
      const [file, args] = network.command(machine, ...commandFor(client, folder));
      const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'inherit'], detached: true });
      // Ignore errors from writing to a client that has been killed.
      child.stdin.on('error', () => {});
      this.#children.set(name, child);
    }
  }

  begin(
    client: PlannedClient,
    plan: RecordingPlan,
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

  /** Stops a client and returns its record of writes. */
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

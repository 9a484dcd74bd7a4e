/**
 * The client processes of a recording. Each is spawned in advance and then told when to start and stop
 * writing.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import type { ApplicationSpec } from '../../models/client/libraries/application.ts';
import type { ClientSpec, WriteRecord } from '../../models/client/state.ts';
import { UsageError } from '../../src/cli/usageError.ts';
import type { Login } from '../../src/domain/scenario/actionSyntax.ts';
import { launchGoRedis } from './libraries/goRedis.ts';
import { launchLettuce, launchRedisson } from './libraries/java.ts';
import { type Command, type Launcher, nodeCommand } from './libraries/launcher.ts';
import { launchNodeLibrary } from './libraries/nodeLibraries.ts';
import { launchRedisClient } from './libraries/redisClient.ts';
import { launchRedisPy } from './libraries/redisPy.ts';
import { launchStackExchangeRedis } from './libraries/stackExchangeRedis.ts';
import type { Network } from './network.ts';
import type { PlannedClient, RecordingPlan } from './recordingPlan.ts';
import type { SocketProcess } from './socketHost.ts';

/** The start message that a client process reads on standard input. Times are wall-clock microseconds. */
export interface ClientStart<Spec = ClientSpec | ApplicationSpec> {
  readonly process: SocketProcess<Spec>;
  readonly startUs: number;
  readonly endUs: number;
  /** The `login` actions of the client. */
  readonly logins?: readonly { readonly atUs: number; readonly login: Login }[];
}

/** The launcher of each library that can be recorded. */
const LAUNCHERS: Readonly<Record<string, Launcher>> = {
  ioredis: launchNodeLibrary,
  'node-redis': launchNodeLibrary,
  'redis-py': launchRedisPy,
  'go-redis': launchGoRedis,
  lettuce: launchLettuce,
  redisson: launchRedisson,
  'redis-client': launchRedisClient,
  'stackexchange-redis': launchStackExchangeRedis,
};

/** Returns the command for the generic client model or for an application with a real library. */
function commandFor({ spec }: PlannedClient, folder: string): Command {
  if (!('library' in spec)) return nodeCommand('builtInClient.ts');
  const launch = LAUNCHERS[spec.library];
  if (launch !== undefined) return launch(spec, folder);
  throw new UsageError(
    [
      `error: the application ${spec.name} cannot be recorded`,
      `  found     ${spec.library}`,
      `  expected  ${Object.keys(LAUNCHERS).join(', ')}`,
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
    times: Omit<ClientStart, 'process'>,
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

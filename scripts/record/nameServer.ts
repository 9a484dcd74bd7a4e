/**
 * DNS for a recording whose timeline makes hostnames unresolvable. An extra machine on the network runs a
 * name server, and each node uses it through a private resolv.conf.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Network } from './network.ts';
import type { PlannedMachine, RecordingPlan } from './recordingPlan.ts';

/** Pairs of a hostname and either its address or the delay in milliseconds after which its lookup fails. */
export type DnsUpdate = readonly (readonly [string, string | number])[];

export const NAME_SERVER: PlannedMachine = { name: 'name server', address: '10.77.255.254' };

/** `search .` makes the resolver query each hostname once, without a search domain. */
const RESOLV_CONF = `nameserver ${NAME_SERVER.address}\nsearch .\noptions timeout:30 attempts:1\n`;
/** The bind mount affects only this program, because `ip netns exec` creates a mount namespace. */
const WITH_RESOLV_CONF = 'mount --bind "$0" /etc/resolv.conf && exec "$@"';

export class NameServer {
  readonly #addresses: ReadonlyMap<string, string>;
  readonly #server: ChildProcess;
  readonly #resolvConf: string;

  constructor(plan: RecordingPlan, network: Network, folder: string) {
    this.#addresses = plan.namesToAddresses(network);
    this.#resolvConf = join(folder, 'resolv.conf');
    writeFileSync(this.#resolvConf, RESOLV_CONF);
    const program = fileURLToPath(new URL('./programs/dnsServer.ts', import.meta.url));
    const args = [...process.execArgv, program, NAME_SERVER.address];
    const [file, fullArgs] = network.command(NAME_SERVER.name, process.execPath, args);
    this.#server = spawn(file, fullArgs, { stdio: ['pipe', 'pipe', 'inherit'], detached: true });
    this.#server.stdin!.on('error', () => {});
  }

  /** Resolves once the name server is ready. */
  open(): Promise<void> {
    return this.#change([...this.#addresses]);
  }

  /** Wraps a command so that it uses this name server. */
  command(file: string, args: readonly string[]): [string, string[]] {
    return ['sh', ['-c', WITH_RESOLV_CONF, this.#resolvConf, file, ...args]];
  }

  /** Makes lookups of `names` fail after `failsAfterUs`. With null, they resolve again. */
  set(names: readonly string[], failsAfterUs: number | null): Promise<void> {
    return this.#change(
      names.map((name) => [name, failsAfterUs === null ? this.#addresses.get(name)! : failsAfterUs / 1000]),
    );
  }

  async #change(change: DnsUpdate): Promise<void> {
    const done = once(this.#server.stdout!, 'data');
    this.#server.stdin!.write(`${JSON.stringify(change)}\n`);
    await done;
  }

  kill(): void {
    this.#server.kill('SIGKILL');
  }
}

/**
 * A long-running `ip -batch` process in a network namespace. It applies commands without start-up delay, so
 * that several namespaces can change almost simultaneously.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

/** A command with one line of output, which signals that all earlier commands are done. */
const SYNC_COMMAND = 'link show lo';

export class IpBatch {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #outputLines: AsyncIterator<string>;
  readonly #end: Promise<unknown>;
  #stderr = '';

  /** A null `namespace` selects the recorder's own. */
  constructor(namespace: string | null) {
    const args = ['-oneline', ...(namespace === null ? [] : ['-n', namespace]), '-batch', '-'];
    this.#child = spawn('ip', args, { detached: true });
    this.#end = new Promise((resolve) => this.#child.on('close', resolve).on('error', resolve));
    this.#outputLines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
    this.#child.stdin.on('error', () => {});
    this.#child.stderr.on('data', (chunk) => {
      this.#stderr += String(chunk);
    });
  }

  /** Runs the commands in order. The first failure ends the process and throws. */
  async run(lines: readonly string[]): Promise<void> {
    this.#child.stdin.write(`${[...lines, SYNC_COMMAND].join('\n')}\n`);
    const { done } = await this.#outputLines.next();
    if (done !== true) return;
    await this.#end;
    throw new Error(`${this.#child.spawnargs.join(' ')}: ${this.#stderr.trim()}`);
  }

  end(): void {
    this.#child.stdin.end();
  }
}

/** Runs the commands in a new `ip` process, which then exits. */
export async function runIpCommands(lines: readonly string[], namespace: string | null): Promise<void> {
  const program = new IpBatch(namespace);
  try {
    await program.run(lines);
  } finally {
    program.end();
  }
}

/** stdout and stderr, for readers that leave early and disks that fill up. */
import { fstatSync } from 'node:fs';
import { writeError } from '../util/environmentError.ts';
import { writeAll } from '../util/files/descriptors.ts';
import type { OutputStream } from './printing.ts';

/** What a shell reports for a program that SIGPIPE has ended. */
export const EXIT_CLOSED_PIPE = 141;

/** Drops all output after the first error, so that the command can end with its own exit status. */
class StandardStream implements OutputStream {
  readonly isTTY: boolean;
  error: NodeJS.ErrnoException | null = null;
  readonly #stream: NodeJS.WriteStream & { readonly fd: number };
  readonly #isFile: boolean;
  readonly #waiting: (() => void)[] = [];

  constructor(stream: NodeJS.WriteStream & { readonly fd: number }) {
    this.#stream = stream;
    this.isTTY = stream.isTTY === true;
    this.#isFile = fstatSync(stream.fd).isFile();
    const release = () => {
      for (const listener of this.#waiting.splice(0)) listener();
    };
    stream.on('drain', release);
    stream.on('error', (error) => {
      this.error ??= error;
      release();
    });
  }

  write(text: string): boolean {
    if (this.error !== null) return true;
    if (!this.#isFile) return this.#stream.write(text);
    // Node's own stream for files ignores a short write, which is how a disk reports that it has filled up.
    try {
      writeAll(this.#stream.fd, text);
    } catch (error) {
      this.error = error as NodeJS.ErrnoException;
    }
    return true;
  }

  once(_: 'drain', listener: () => void): void {
    if (this.error === null) this.#waiting.push(listener);
    else listener();
  }
}

let streams: { readonly out: StandardStream; readonly err: StandardStream } | undefined;

export function standardStreams(): { readonly out: OutputStream; readonly err: OutputStream } {
  streams ??= { out: new StandardStream(process.stdout), err: new StandardStream(process.stderr) };
  return streams;
}

/** Whether further output is dropped. A command that streams its output stops then. */
export function isStdoutClosed(): boolean {
  return streams?.out.error != null;
}

/** The error that cut off stdout. Null if there was none, or if the reader chose to leave. */
export function stdoutFailure(): Error | null {
  const error = streams?.out.error ?? null;
  return error === null || error.code === 'EPIPE' || error.code === 'ECONNRESET'
    ? null
    : writeError('to stdout', error);
}

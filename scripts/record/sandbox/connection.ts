/** A Redis connection for one command at a time, each with a timeout that also covers connecting. */
import { connect, type Socket } from 'node:net';
import type { Reply } from '../../../models/commands.ts';
import { encodeRequest, ReplyReader } from '../resp.ts';

export class Connection {
  readonly #socket: Socket;
  readonly #waiting: ((reply: Reply) => void)[] = [];

  constructor(host: string, port: number, password: string) {
    const reader = new ReplyReader();
    this.#socket = connect({ host, port, family: 4, noDelay: true })
      .on('error', ({ code }: NodeJS.ErrnoException) => this.close(code))
      .on('end', () => this.close())
      .on('data', (chunk: Buffer) => {
        for (const reply of reader.read(chunk)) this.#waiting.shift()?.(reply);
      });
    // A Sentinel without a password rejects this, which does no harm.
    if (password !== '') this.#send(['AUTH', password], () => {});
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed;
  }

  /** A failure of the connection is an error reply too. */
  ask(command: string, timeoutMs: number): Promise<Reply> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.close('TIMEOUT'), timeoutMs);
      this.#send(command.split(' '), (reply) => {
        clearTimeout(timer);
        resolve(reply);
      });
    });
  }

  close(reason = 'CLOSED'): void {
    this.#socket.destroy();
    for (const settle of this.#waiting.splice(0)) settle({ kind: 'error', text: reason });
  }

  #send(words: readonly string[], settle: (reply: Reply) => void): void {
    this.#waiting.push(settle);
    this.#socket.write(encodeRequest(words));
  }
}

/** The first word of an error. Null for any other reply. */
export const errorOf = (reply: Reply): string | null =>
  reply.kind === 'error' ? reply.text.split(' ')[0]! : null;

/** The strings of a reply, in order. */
export function textsOf(reply: Reply): string[] {
  if (reply.kind === 'array') return reply.items?.flatMap(textsOf) ?? [];
  return reply.kind === 'bulk' && reply.text !== null ? [reply.text] : [];
}

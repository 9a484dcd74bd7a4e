/** What file descriptors refer to. The commands of a pipeline run one after the other, so a pipe is a buffer. */
import { refuse } from './shellErrors.ts';

export interface ShellStream {
  /** What has not been read yet. */
  text: string;
  readonly path?: string;
  readonly isDiscarded?: boolean;
  readonly isSubstitution?: boolean;
  /** Without it, output is added to `text`. */
  readonly write?: (text: string) => Promise<void> | void;
  onWrite?: ((text: string) => void) | undefined;
}

export type Streams = Readonly<Record<number, ShellStream | undefined>>;

const MAX_TEXT_LENGTH = 4_000_000;

export function checkLength(length: number): void {
  if (length > MAX_TEXT_LENGTH) refuse(`a text of more than ${MAX_TEXT_LENGTH} characters`);
}

export function writeTo(stream: ShellStream | undefined, text: string): Promise<void> | void {
  if (stream === undefined || text === '') return;
  stream.onWrite?.(text);
  if (stream.write !== undefined) return stream.write(text);
  checkLength(stream.text.length + text.length);
  stream.text += text;
}

export function readAll(stream: ShellStream = { text: '' }): string {
  const { text } = stream;
  stream.text = '';
  return text;
}

/** The descriptor that a path such as `/dev/stderr` or `/dev/fd/3` names. -1 for any other path. */
export function descriptorOf(path: string): number {
  const [, fd] = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path) ?? [];
  return fd === undefined ? ['/dev/stdin', '/dev/stdout', '/dev/stderr'].indexOf(path) : Number(fd);
}

/** The ways in which a command ends early. */

import { FileError } from '../../containerFiles.ts';
import { unknownIn } from './unknownText.ts';

/** The real result is not known. The shell tells its host, so no redirection or `|| true` can hide it. */
export class NotSimulated extends Error {}

/** The command itself is valid, and only its input or output is not known. */
export class UnknownData extends NotSimulated {}

export function requireKnown(text: string): string {
  const what = unknownIn(text);
  if (what !== null) throw new UnknownData(what);
  return text;
}

/** `what` completes "it uses". It must not quote the script's data, which may be a password. */
export function refuse(what: string): never {
  throw new NotSimulated(what);
}

/** An error at which dash and ash exit. bash only drops the rest of the line, unless `endsBash` is set. */
export class ShellError extends Error {
  readonly endsBash: boolean;

  constructor(message: string, endsBash = false) {
    super(message);
    this.endsBash = endsBash;
  }
}

/** An expression has no valid value. bash does not exit for that, even with `set -e`. */
export class BadExpression extends ShellError {}

export class BadArithmetic extends BadExpression {}

/** An error that only fails its command. */
export class ShellCommandError extends Error {
  readonly status: number;

  constructor(message: string, status = 1) {
    super(message);
    this.status = status;
  }
}

/** Leaves enclosing commands. It is no `Error`, because a stack trace is slow. */
export class Jump {
  readonly kind: 'exit' | 'return' | 'break' | 'continue' | 'next-line';
  /** The status, or the number of loops. */
  value: number;
  /** bash runs its `EXIT` trap before it undoes the redirections around `exit`. */
  readonly keepsRedirections: boolean;
  streams?: object;

  constructor(kind: Jump['kind'], value: number, keepsRedirections = false) {
    this.keepsRedirections = keepsRedirections;
    this.kind = kind;
    this.value = value;
  }
}

const REASONS: Readonly<Partial<Record<FileError['code'], string>>> = {
  ENOENT: 'No such file or directory',
  EROFS: 'Read-only file system',
  EISDIR: 'Is a directory',
  ECONNREFUSED: 'Connection refused',
};

export const isMissingFile = (error: unknown): boolean =>
  error instanceof FileError && error.code === 'ENOENT';

/** A real program's words for a file that it cannot open. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof FileError)) throw error;
  return REASONS[error.code] ?? error.message;
}

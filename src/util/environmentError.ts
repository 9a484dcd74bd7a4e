/**
 * A failure of the machine that sentinelsim runs on, such as a full disk or a killed worker process. The CLI
 * prints the message and exits with status 2.
 */
export class EnvironmentError extends Error {
  override readonly name: string = 'EnvironmentError';
}

/** Ctrl-C ended a wait for another program, or work that has no partial result. */
export class InterruptedError extends EnvironmentError {}

export class WriteError extends EnvironmentError {
  /** The message without its label. */
  readonly problem: string;

  constructor(problem: string, options: ErrorOptions) {
    super(`error: ${problem}`, options);
    this.problem = problem;
  }
}

const SYSTEM_ERROR_TEXTS: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EBADF: 'it is not open for writing',
  EDQUOT: 'the disk quota is used up',
  EFBIG: 'the file is too large',
  EIO: 'input/output error',
  EISDIR: 'it is a folder',
  ELOOP: 'its symbolic links form a loop',
  EMFILE: 'too many open files',
  ENAMETOOLONG: 'the name is too long',
  ENOENT: 'its folder does not exist or does not accept new files',
  ENOSPC: 'the disk is full',
  ENOTDIR: 'part of the path is not a folder',
  EPERM: 'permission denied',
  EPIPE: 'the reader has closed the pipe',
  EROFS: 'the file system is read-only',
};

/** Whether the operating system refused a call. Without `instanceof`, because in Jest Node's errors have another class. */
export function isSystemError(error: unknown): error is NodeJS.ErrnoException {
  return typeof error === 'object' && error !== null && 'syscall' in error && 'code' in error;
}

/** `what` names the destination, such as `--out result.json`. */
export function writeError(what: string, cause: NodeJS.ErrnoException | string): EnvironmentError {
  const reason = typeof cause === 'string' ? cause : (SYSTEM_ERROR_TEXTS[cause.code ?? ''] ?? cause.message);
  return new WriteError(`cannot write ${what}: ${reason}`, { cause });
}

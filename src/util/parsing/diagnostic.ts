/** Diagnostics for invalid input: the position, what was found, what was expected, and a hint. */
import { escapeLine } from '../text/escapes.ts';
import { withExampleNames } from '../text/exampleNames.ts';
export interface Position {
  readonly file: string;
  /** 1-based, as is `column`. */
  readonly line: number;
  readonly column: number;
}

/** The position of an offset in a file's text. */
export function positionAt(file: string, text: string, offset: number): Position {
  let line = 1;
  let start = 0;
  for (let end = text.indexOf('\n'); end >= 0 && end < offset; end = text.indexOf('\n', start)) {
    line++;
    start = end + 1;
  }
  return { file, line, column: offset - start + 1 };
}

/** Marks the diagnostics on which a decision depends, so that their messages can be reworded freely. */
export type DiagnosticCode =
  /** The file is unreadable, past a limit or of another kind, which says nothing about a deployment. */
  | 'no-deployment'
  | 'several-deployments'
  | 'malformed-yaml'
  | 'duplicate-key'
  | 'unknown-target'
  | 'ignored-option'
  /** The hint is an option to pass. */
  | 'needs-option'
  | 'compose-format-1'
  /** The message already names Docker or Compose as the program that refuses. */
  | 'refused-by-docker'
  /** The required Compose variable `quoted` has no value. With `missing-password`, it holds a password. */
  | 'missing-variable'
  | 'missing-password'
  /** A misspelled key of a service, without which its server is still read correctly. */
  | 'stray-key'
  /** Another Compose file may define what this one refers to. */
  | 'undefined-reference'
  | 'missing-env-file'
  /** The manifests or the folder were read, and nothing in them runs a server or Sentinel. */
  | 'no-server'
  | 'missing-object'
  /** A Secret that is not in the manifests. With `missing-settings`, it may hold more than passwords and TLS files. */
  | 'missing-secret'
  | 'missing-settings'
  /** Some versions or tools accept the input, and it then works as intended. */
  | 'may-be-accepted'
  /** An unread file or an unknown image may start Sentinels or replicas. */
  | 'unknown-roles'
  /** A file that was left out may add a replica to those that were read. */
  | 'unread-replica'
  /** The value of the directive `notChecked` is unknown. */
  | 'unknown-value'
  /** Redis refuses the line of an ACL user, and the rest of the file is still read. */
  | 'refused-user'
  | 'monitors-nothing'
  | 'unmonitored-server'
  /** A copy of a finding, which its rule must not report again. */
  | 'lint-finding'
  /** The node is simulated as down, so the deployment still loads. For `check` it is an error. */
  | 'never-starts'
  /** The deployment was loaded without a part of a script that may change it. */
  | 'script-not-simulated'
  /** An IP address that no node has. It may belong to a host outside the files. */
  | 'unknown-address';

export interface Diagnostic {
  readonly severity: 'error' | 'warning' | 'note';
  readonly at: Position;
  /** One sentence. If Redis itself would reject the input, this quotes its error message. */
  readonly message: string;
  /** What may be shown of the text at the position. Empty if that is nothing. */
  readonly found: string;
  readonly expected: string;
  /**
   * A suggested fix, such as the closest valid word, a directive to add or a file to mount. Empty if none is
   * known.
   */
  readonly hint: string;
  /** Id of the `sentinelsim check` rule that covers this diagnostic, if any. */
  readonly rule?: string;
  /** Set for a part of the input that may matter and is not simulated: its name, such as `loadmodule`. */
  readonly notChecked?: string;
  /** What the message quotes: the error of Redis, or the name of a missing variable. */
  readonly quoted?: string;
  /** Files of which one must be chosen with `--file`. */
  readonly choices?: readonly string[];
  /** Set if the message names an invisible or lookalike character as the cause. */
  readonly hasLookalike?: true;
  /** Later releases may add values. */
  readonly code?: DiagnosticCode;
}

/** Invalid input. The CLI prints the diagnostics and exits with status 2. */
export class InputError extends Error {
  readonly diagnostics: readonly Diagnostic[];

  constructor(diagnostics: readonly Diagnostic[]) {
    const isError = ({ severity }: Diagnostic) => Number(severity === 'error');
    const errorsFirst = [...diagnostics].sort((a, b) => isError(b) - isError(a));
    super(errorsFirst.map(formatDiagnostic).join('\n'));
    this.name = 'InputError';
    this.diagnostics = errorsFirst;
  }
}

/**
 * Unlike `instanceof`, also recognizes an InputError from another bundle, which has its own copy of the
 * class.
 */
export function isInputError(error: unknown): error is InputError {
  return error instanceof Error && error.name === 'InputError' && 'diagnostics' in error;
}

/** Calls `read`. Null if it throws an InputError. */
export function unlessInputError<Result>(read: () => Result): Result | null {
  const result = readOrError(read);
  return result instanceof InputError ? null : result;
}

export function readOrError<Result>(read: () => Result): Result | InputError {
  try {
    return read();
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/** Formats `file:line:column: severity: message`, followed by lines for found, expected and the hint. */
export function formatDiagnostic(diagnostic: Diagnostic): string {
  const { at, severity, message, found, expected, hint, code, rule } = diagnostic;
  // A deployment that was sent to a worker process has no file names.
  const place = at.file === '' ? '' : `${withExampleNames(at.file)}:${at.line}:${at.column}: `;
  const id = code === 'lint-finding' ? ` (${rule})` : '';
  const lines = [`${place}${severity}: ${message}${id}`];
  if (found !== '') lines.push(`  found     ${found}`);
  if (expected !== '') lines.push(`  expected  ${expected}`);
  if (hint !== '') lines.push(`  try       ${hint}`);
  return lines.map(escapeLine).join('\n');
}

export const isSameLine = (a: Position, b: Position): boolean => a.file === b.file && a.line === b.line;

/** The file and line, or the flag that has set a value. */
export const lineText = ({ file, line }: Position): string =>
  file.startsWith('--') ? file : `${file}:${line}`;

/** Precedes the place of a fix. A bare option would read as the fix, although it is the mistake. */
export const fixPlaceLead = ({ file }: Position): string => (file.startsWith('--') ? 'instead of ' : '');

/**
 * Checks the paths in a configuration (`dir`, `logfile`, Sentinel scripts). A server exits at startup if one
 * is unusable.
 */

import { posix } from 'node:path';
import { lookUp } from '../../../models/lookUp.ts';
import type { ConfLine } from '../../domain/deployment/config/confFile.ts';
import { shownConfLine } from '../../domain/deployment/config/shownConfLine.ts';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { StartedServer } from '../../platforms/containers/container.ts';
import {
  checkWrite,
  entryOf,
  FileError,
  type FileErrorCode,
  mountOf,
  realPath,
} from '../../platforms/containers/containerFiles.ts';
import { type Image, runStepsText } from '../../platforms/containers/images/image.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { isExecutable } from '../../util/parsing/readFiles.ts';

/** Error texts as printed by the C library's `strerror`. */
const ERROR_TEXTS: Readonly<Partial<Record<FileErrorCode, string>>> = {
  ENOENT: 'No such file or directory',
  ENOTDIR: 'Not a directory',
  EISDIR: 'Is a directory',
  EROFS: 'Read-only file system',
};

/** Folders that are writable by all users or by the server's user. */
const WRITABLE_PATH = /^\/(?:tmp|var\/tmp|dev|data|bitnami|opt\/bitnami)(?:\/|$)/;

/**
 * Whether the server's user lacks write permission for `path`, unless a script grants it. In the official images that user
 * owns only /data.
 */
export function belongsToRoot({ files, isRoot, owned }: StartedServer, path: string): boolean {
  const mount = mountOf(files, path);
  const isWritable =
    posix.dirname(path).startsWith(owned ?? '/data') ||
    WRITABLE_PATH.test(path) ||
    files.written.has(posix.dirname(path));
  const isRootOwned = mount === undefined || mount.isRootOwned === true;
  return !isRoot && !isWritable && isRootOwned;
}

export function isWriteDenied(server: StartedServer, image: Image, path: string): boolean {
  return belongsToRoot(server, path) && !/\bch(?:own|mod)\b/.test(runStepsText(image));
}

/** The reason why a file cannot be created at `path`. Null if it can. */
function newFileError(server: StartedServer, image: Image, path: string): string | null {
  try {
    checkWrite(server.files, path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return ERROR_TEXTS[error.code] ?? error.message;
  }
  return isWriteDenied(server, image, realPath(server.files, path)) ? 'Permission denied' : null;
}

/** Whether a file in the container exists and is executable. */
export function canExecute({ files }: StartedServer, image: Image, path: string): boolean {
  const entry = entryOf(files, path);
  if (entry?.kind !== 'file') return false;
  const isUntouched = entry.origin !== null && entry.text === '' && !runStepsText(image).includes('chmod');
  return isUntouched ? isExecutable(entry.origin!) : entry.executable;
}

const SCRIPT_ERRORS: Readonly<Record<string, string>> = {
  'notification-script': 'Notification script seems non existing or non executable',
  'client-reconfig-script': 'Client reconfiguration script seems non existing or non executable',
};

function reportRejectedLine(line: ConfLine, reason: string, hint: string, problems: Problems): void {
  const { at, text } = line;
  const program = text.toLowerCase().startsWith('sentinel') ? 'Sentinel' : 'Redis';
  addError(problems, at, `${program} refuses the line: '${reason}'`, {
    shown: shownConfLine(line),
    hint,
    rule: 'bad-directive',
  });
}

/** Reports directives whose path is unusable. Skips unrecognised images, whose files are unknown. */
export function reportUnusablePaths(
  lines: readonly ConfLine[],
  server: StartedServer,
  image: Image,
  whyMayExist: (path: string) => string | null,
  problems: Problems,
): void {
  if (image.vendor === 'other') return;
  const mayExist = (path: string) => entryOf(server.files, path) === null && whyMayExist(path) !== null;
  let { folder } = server;
  const linesFor = (name: string) =>
    lines.filter(({ words }) => words[0]!.text.toLowerCase() === name && words.length === 2);
  for (const line of linesFor('dir')) {
    const path = posix.resolve(folder, line.words[1]!.text);
    const kind = entryOf(server.files, path)?.kind;
    if (kind === 'folder' || mayExist(path)) folder = path;
    else
      reportRejectedLine(
        line,
        ERROR_TEXTS[kind === undefined ? 'ENOENT' : 'ENOTDIR']!,
        `mount a folder at ${path}, or use dir /data`,
        problems,
      );
  }
  const log = linesFor('logfile').at(-1);
  if (log !== undefined && log.words[1]!.text !== '') {
    const path = posix.resolve(folder, log.words[1]!.text);
    const reason = mayExist(posix.dirname(path)) ? null : newFileError(server, image, path);
    const hint = 'remove the line to log to docker logs, or use a file in /data';
    if (reason !== null) reportRejectedLine(log, `Can't open the log file: ${reason}`, hint, problems);
  }
  const socket = linesFor('unixsocket').at(-1);
  if (socket !== undefined && socket.words[1]!.text !== '') {
    const reason = newFileError(server, image, posix.resolve(folder, socket.words[1]!.text));
    if (reason !== null)
      addNotChecked(
        problems,
        socket.at,
        'unixsocket',
        `the server exits if it cannot create its unixsocket (${reason})`,
      );
  }
  for (const line of lines) {
    const [first, directive, , path] = line.words.map(({ text }) => text);
    const reason = lookUp(SCRIPT_ERRORS, directive?.toLowerCase() ?? '');
    if (first?.toLowerCase() !== 'sentinel' || reason === undefined || path === undefined) continue;
    const full = posix.resolve(folder, path);
    if (canExecute(server, image, full) || mayExist(full)) continue;
    const exists = entryOf(server.files, full)?.kind === 'file';
    reportRejectedLine(
      line,
      reason,
      exists ? 'make the script executable with chmod +x' : `mount the script at ${full}, or remove the line`,
      problems,
    );
  }
}

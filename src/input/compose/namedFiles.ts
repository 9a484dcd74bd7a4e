/** Files and folders that a configuration names, and without which a server ends at once. */
import { posix } from 'node:path';
import type { ConfLine } from '../../domain/deployment/confFile.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { isExecutable } from '../../util/parsing/source.ts';
import type { StartedServer } from '../docker/container.ts';
import { checkWrite, entryOf, FileError, type FileErrorCode, mountOf, realPath } from '../docker/files.ts';
import { type Image, installedIn } from '../docker/image.ts';

/** As the C library says it. */
const REASONS: Readonly<Partial<Record<FileErrorCode, string>>> = {
  ENOENT: 'No such file or directory',
  ENOTDIR: 'Not a directory',
  EISDIR: 'Is a directory',
  EROFS: 'Read-only file system',
};

/** Where everybody may write, or the user of the server. */
const OPEN = /^\/(?:tmp|var\/tmp|dev|data|bitnami|opt\/bitnami)(?:\/|$)/;

/** The official images give /data alone to the user that their servers run as. */
function isDenied({ files, isRoot, owned = '/data' }: StartedServer, image: Image, path: string): boolean {
  const mount = mountOf(files, path);
  const isOwn =
    posix.dirname(path).startsWith(owned) || OPEN.test(path) || files.written.has(posix.dirname(path));
  const isRoots = mount === undefined || mount.isRoots === true;
  return !isRoot && !isOwn && isRoots && !/\bch(?:own|mod)\b/.test(installedIn(image));
}

/** Why no log can be written there; null: it can. */
function logProblem(server: StartedServer, image: Image, path: string): string | null {
  try {
    checkWrite(server.files, path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return REASONS[error.code] ?? error.message;
  }
  return isDenied(server, image, realPath(server.files, path)) ? 'Permission denied' : null;
}

/** Whether Linux runs a file of the container as a program. */
export function canRun({ files }: StartedServer, image: Image, path: string): boolean {
  const entry = entryOf(files, path);
  if (entry?.kind !== 'file') return false;
  const isUntouched = entry.origin !== null && entry.text === '' && !installedIn(image).includes('chmod');
  return isUntouched ? isExecutable(entry.origin!) : entry.executable;
}

const SCRIPTS: Readonly<Record<string, string>> = {
  'notification-script': 'Notification script seems non existing or non executable',
  'client-reconfig-script': 'Client reconfiguration script seems non existing or non executable',
};

function refuse({ at, text }: ConfLine, reason: string, hint: string, problems: Problems): void {
  const who = text.toLowerCase().startsWith('sentinel') ? 'Sentinel' : 'Redis';
  addError(problems, at, `${who} refuses the line: '${reason}'`, {
    found: text,
    hint,
    rule: 'bad-directive',
  });
}

/** What packages put into images of others is not known. */
export function reportNamedFiles(
  lines: readonly ConfLine[],
  server: StartedServer,
  image: Image,
  problems: Problems,
): void {
  if (image.flavour === 'other') return;
  let { folder } = server;
  const valuesOf = (name: string) =>
    lines.filter(({ words }) => words[0]!.text.toLowerCase() === name && words.length === 2);
  for (const line of valuesOf('dir')) {
    const path = posix.resolve(folder, line.words[1]!.text);
    const kind = entryOf(server.files, path)?.kind;
    if (kind === 'folder') folder = path;
    else
      refuse(
        line,
        REASONS[kind === undefined ? 'ENOENT' : 'ENOTDIR']!,
        `mount a folder at ${path}, or write /data`,
        problems,
      );
  }
  const log = valuesOf('logfile').at(-1);
  if (log !== undefined && log.words[1]!.text !== '') {
    const path = posix.resolve(folder, log.words[1]!.text);
    const reason = logProblem(server, image, path);
    const hint = 'remove the line: without it docker logs has them; or name a file in /data';
    if (reason !== null) refuse(log, `Can't open the log file: ${reason}`, hint, problems);
  }
  for (const line of lines) {
    const [first, directive, , path] = line.words.map(({ text }) => text);
    const reason = SCRIPTS[directive?.toLowerCase() ?? ''];
    if (first?.toLowerCase() !== 'sentinel' || reason === undefined || path === undefined) continue;
    const full = posix.resolve(folder, path);
    if (canRun(server, image, full)) continue;
    const isThere = entryOf(server.files, full)?.kind === 'file';
    refuse(
      line,
      reason,
      isThere ? 'chmod +x that file' : `mount the script at ${full}, or remove the line`,
      problems,
    );
  }
}

/**
 * File access for a server in a container: reads its configuration files, with hints for missing ones, and
 * determines whether it can rewrite them.
 */

import { basename, dirname, join, posix, relative, resolve, sep } from 'node:path';
import type { AclFile } from '../../../models/acl/user.ts';
import type { FileView } from '../../domain/deployment/config/confFile.ts';
import type { FileMount } from '../../domain/deployment/deployment.ts';
import type { ServerVersion } from '../../domain/deployment/versions/serverVersion.ts';
import { serverHas } from '../../domain/deployment/versions/versions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { type FileReadResult, listFolder, pathKind } from '../../util/parsing/readFiles.ts';
import type { StartedServer } from './container.ts';
import {
  type ContainerFiles,
  FileError,
  filesMatching,
  mountOf,
  readFile,
  realPath,
  unlessFileError,
} from './containerFiles.ts';
import { LineOrigins, sourceLinesOf } from './lineOrigins.ts';

/** The Compose context that diagnostics need in addition to the container. */
export interface DiagnosticContext {
  /** The folder of the compose file. */
  readonly folder: string;
  /** The path of the Compose file. */
  readonly file: string;
  readonly commandAt: Position;
  /**
   * The position of the environment variable that produces a configuration line. Undefined if there is none.
   */
  readonly variableAt: (line: string) => Position | undefined;
}

/**
 * Finds a file of the same name next to the Compose file or one folder down: probably the one that should
 * have been mounted.
 */
function findNearbyFile(folder: string, path: string): string | null {
  const name = basename(path);
  const folders = listFolder(folder).filter((entry) => !entry.startsWith('.') && entry !== 'node_modules');
  const candidates = ['', ...folders].map((entry) => join(folder, entry, name));
  return candidates.find((candidate) => pathKind(candidate) === 'file') ?? null;
}

/**
 * Finds the likely template of a missing file: `sentinel.conf` for `.sentinel1.conf`, `redis.conf.example`
 * for `redis.conf`.
 */
function findTemplate(path: string): string | null {
  const withoutTemplateSuffix = (name: string) =>
    name.replace(/^\.+|[-_.]?(?:example|sample|template|tmpl|tpl|dist)\b/gi, '');
  const withoutNumber = (name: string) => withoutTemplateSuffix(name).replace(/[-_]?\d+/g, '');
  const folder = pathKind(dirname(path)) === 'missing' ? dirname(dirname(path)) : dirname(path);
  const names = listFolder(folder);
  const wanted = basename(path);
  const found =
    names.find((name) => withoutTemplateSuffix(name) === withoutTemplateSuffix(wanted)) ??
    names.find((name) => withoutNumber(name) === withoutNumber(wanted));
  return found === undefined ? null : join(folder, found);
}

/**
 * Formats a path relative to the project folder, or as an absolute path if it is two or more levels above it.
 */
function displayPath(path: string, folder: string): string {
  const relativePath = relative(folder, path);
  return relativePath.startsWith(join('..', '..')) ? resolve(path) : relativePath;
}

/** The hint for a mount source that does not exist. `at` is the file and line of the mount. */
function missingSourceHint(source: string, folder: string, at: string): string {
  const name = basename(source).toLowerCase();
  const caseVariant = listFolder(dirname(source)).find((other) => other.toLowerCase() === name);
  if (caseVariant !== undefined) {
    return `use ${displayPath(join(dirname(source), caseVariant), folder)} in ${at} (file names are case-sensitive on Linux)`;
  }
  const template = findTemplate(source);
  const isFolderMissing = pathKind(dirname(source)) === 'missing';
  const mkdir = isFolderMissing ? `mkdir -p ${displayPath(dirname(source), folder)} && ` : '';
  const fix =
    template === null
      ? 'create the file'
      : `run ${mkdir}cp ${displayPath(template, folder)} ${displayPath(source, folder)}`;
  return `${fix}, or correct the path in ${at}`;
}

/**
 * Maps a path from another machine into the project: `/opt/shop/redis.conf` becomes `redis.conf` if the
 * Compose file's folder is named `shop`. Null if there is no such file.
 */
function findRelocatedPath(source: string, folder: string): string | null {
  const parts = resolve(source).split(sep);
  const index = parts.lastIndexOf(basename(resolve(folder)));
  if (index < 0 || !relative(folder, source).startsWith('..')) return null;
  const localPath = join(folder, ...parts.slice(index + 1));
  return pathKind(localPath) === 'missing' ? null : localPath;
}

/**
 * The hint for a script with \r
 * line endings.
 */
export const LINE_ENDINGS_HINT =
  'convert the script to LF line endings with sed -i "s/\\r$//", and add * text=auto eol=lf to .gitattributes';

function missingFileError(
  files: ContainerFiles,
  path: string,
  { folder }: DiagnosticContext,
): FileReadResult {
  if (path.endsWith('\r')) {
    const why = 'its lines end in \\r\\n, so \\r becomes part of the file name';
    return { error: 'No such file or directory', hint: `${LINE_ENDINGS_HINT} (${why})` };
  }
  const mount = mountOf(files, path);
  if (mount?.source != null && pathKind(mount.source) === 'missing') {
    const isFolder = mount.target === path;
    const source = isFolder ? mount.source : join(mount.source, posix.relative(mount.target, path));
    const at = `${mount.at.file}:${mount.at.line}`;
    const localPath = findRelocatedPath(source, folder);
    return {
      error: `${displayPath(mount.source, folder)} does not exist, so Docker mounts an empty folder instead`,
      hint:
        localPath === null
          ? missingSourceHint(source, folder, at)
          : `use ./${relative(folder, findRelocatedPath(mount.source, folder)!)} in ${at}, or move the files to the mounted path`,
      ...(isFolder ? { isFolder } : {}),
      ...(localPath === null ? {} : { meant: localPath }),
    };
  }
  const nearby = findNearbyFile(folder, path);
  const error = 'No such file or directory';
  if (nearby === null) return { error, hint: 'mount the file at that path' };
  return { error, hint: `add the volume ./${relative(folder, nearby)}:${path}`, meant: nearby };
}

export function serverFileView(
  { files, folder, input }: StartedServer,
  context: DiagnosticContext,
): FileView {
  const absolute = (path: string) => posix.resolve(folder, path);
  let lineOrigins: LineOrigins | null = null;
  const positionOf = (line: string) => {
    const known = context.variableAt(line);
    if (known !== undefined) return known;
    lineOrigins ??= new LineOrigins([...files.read, context.file].flatMap(sourceLinesOf), context.commandAt);
    return lineOrigins.placeOf(line);
  };
  return {
    open: (path) => {
      if (path === '-') return { file: context.file, text: input, placeOf: positionOf };
      try {
        const { text, origin } = readFile(files, absolute(path));
        return origin === null ? { file: context.file, text, placeOf: positionOf } : { file: origin, text };
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        if (error.code === 'ENOENT' || error.code === 'EISDIR')
          return missingFileError(files, absolute(path), context);
        if (error.unreadable !== null) return error.unreadable;
        return { error: error.problem, hint: '' };
      }
    },
    mountOf: (path) => unlessFileError(() => mountKindOf(files, absolute(path), false), 'writable'),
    expand: (pattern) => filesMatching(files, absolute(pattern)),
  };
}

/**
 * Whether the server can rewrite its configuration file. A single-file mount cannot be replaced by a rename, but
 * old versions rewrite it in place.
 */
export function configMountKind(
  { files, folder }: StartedServer,
  path: string | null,
  version: ServerVersion | undefined,
): FileMount {
  if (path === null || path === '-') return 'none';
  const isInPlace = version !== undefined && !serverHas(version, 'rewritesByRename');
  return mountKindOf(files, posix.resolve(folder, path), isInPlace);
}

function mountKindOf(files: ContainerFiles, path: string, isInPlace: boolean): AclFile {
  const full = realPath(files, path);
  const mount = mountOf(files, full);
  // An inline Compose config or secret is copied into the container rather than mounted.
  if (mount === undefined || mount.content !== null) return 'writable';
  if (mount.readOnly) return 'read-only';
  return mount.target === full && !isInPlace ? 'not-replaceable' : 'writable';
}

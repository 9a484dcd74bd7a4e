/** The files that a server in a container reads, and how it can rewrite its own. */
import { basename, dirname, join, posix, relative, resolve, sep } from 'node:path';
import type { FileView } from '../../domain/deployment/confFile.ts';
import type { FileMount } from '../../domain/deployment/deployment.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { listFolder, type Opened, pathKind } from '../../util/parsing/source.ts';
import type { StartedServer } from './container.ts';
import { type ContainerFiles, FileError, mountOf, namesIn, readFile, realPath } from './files.ts';
import { Origins } from './writtenLines.ts';

/** What the messages need to know beside the container. */
export interface Surroundings {
  /** The folder of the compose file. */
  readonly folder: string;
  /** The compose file. */
  readonly file: string;
  readonly commandAt: Position;
  /** Where a variable stands that says a line of a configuration; undefined: none does. */
  readonly variableAt: (line: string) => Position | undefined;
}

/** A file of the same name beside the compose file: probably the one that should have been mounted. */
function nearbyFile(folder: string, path: string): string | null {
  const name = basename(path);
  const folders = listFolder(folder).filter((entry) => !entry.startsWith('.') && entry !== 'node_modules');
  const places = ['', ...folders].map((entry) => join(folder, entry, name));
  return places.find((place) => pathKind(place) === 'file') ?? null;
}

/** What a script of the project is likely to copy there: `sentinel.conf` for `.sentinel1.conf`, `redis.conf.example` for `redis.conf`. */
function templateOf(path: string): string | null {
  const plain = (name: string) =>
    name.replace(/^\.+|[-_.]?(?:example|sample|template|tmpl|tpl|dist)\b/gi, '');
  const withoutNumber = (name: string) => plain(name).replace(/[-_]?\d+/g, '');
  const folder = pathKind(dirname(path)) === 'missing' ? dirname(dirname(path)) : dirname(path);
  const names = listFolder(folder);
  const wanted = basename(path);
  const found =
    names.find((name) => plain(name) === plain(wanted)) ??
    names.find((name) => withoutNumber(name) === withoutNumber(wanted));
  return found === undefined ? null : join(folder, found);
}

/** A path far from the project is told as it is. */
function shown(path: string, folder: string): string {
  const way = relative(folder, path);
  return way.startsWith(join('..', '..')) ? resolve(path) : way;
}

/** For a path that is mounted at `at`, and not there. */
function wayOut(source: string, folder: string, at: string): string {
  const name = basename(source).toLowerCase();
  const alike = listFolder(dirname(source)).find((other) => other.toLowerCase() === name);
  if (alike !== undefined) {
    return `write ${shown(join(dirname(source), alike), folder)} in ${at}: Linux tells capital letters from small ones`;
  }
  const template = templateOf(source);
  const isApart = pathKind(dirname(source)) === 'missing';
  const first = isApart ? `mkdir -p ${shown(dirname(source), folder)} && ` : '';
  const way =
    template === null ? 'make the file' : `${first}cp ${shown(template, folder)} ${shown(source, folder)}`;
  return `${way}, or mend ${at}`;
}

/** `/opt/shop/redis.conf` is `redis.conf` here, where the folder of the compose file is called shop: it has been copied to another place. */
function copiedHere(source: string, folder: string): string | null {
  const parts = resolve(source).split(sep);
  const at = parts.lastIndexOf(basename(resolve(folder)));
  if (at < 0 || !relative(folder, source).startsWith('..')) return null;
  const here = join(folder, ...parts.slice(at + 1));
  return pathKind(here) === 'missing' ? null : here;
}

/** The way out where lines of a script end in \r\n. */
export const LINE_ENDS =
  'let them end in \\n: sed -i "s/\\r$//" on that file, and * text=auto eol=lf in .gitattributes, so that it stays so';

function missing(files: ContainerFiles, path: string, { folder }: Surroundings): Opened {
  if (path.endsWith('\r')) {
    const why = 'lines of the script that names it end in \\r\\n, and \\r is taken for a part of the name';
    return { error: 'No such file or directory', hint: `${why}: ${LINE_ENDS}` };
  }
  const mount = mountOf(files, path);
  if (mount?.source != null && pathKind(mount.source) === 'missing') {
    const isFolder = mount.target === path;
    const source = isFolder ? mount.source : join(mount.source, posix.relative(mount.target, path));
    const at = `${mount.at.file}:${mount.at.line}`;
    const here = copiedHere(source, folder);
    return {
      error: `${shown(mount.source, folder)} is not there, and Docker makes an empty folder in its place`,
      hint:
        here === null
          ? wayOut(source, folder, at)
          : `write ./${relative(folder, copiedHere(mount.source, folder)!)} in ${at}, or put this folder there`,
      ...(isFolder ? { isFolder } : {}),
      ...(here === null ? {} : { meant: here }),
    };
  }
  const near = nearbyFile(folder, path);
  const error = 'No such file or directory';
  if (near === null) return { error, hint: 'mount the file there' };
  return { error, hint: `add to the volumes: ./${relative(folder, near)}:${path}`, meant: near };
}

/** `*` and `?` in the last part of a path. */
export function segmentPattern(segment: string): RegExp {
  const source = segment
    .replace(/[.+^${}()|\\]/g, '\\$&')
    .replace(/\*/g, '.*')
    .replace(/\?/g, '.');
  try {
    return new RegExp(`^${source}$`);
  } catch {
    return /(?!)/;
  }
}

export function viewOf({ files, folder, input }: StartedServer, around: Surroundings): FileView {
  const absolute = (path: string) => posix.resolve(folder, path);
  let origins: Origins | null = null;
  const placeOf = (line: string) => {
    origins ??= new Origins([...files.read, around.file], around.commandAt);
    return around.variableAt(line) ?? origins.placeOf(line);
  };
  return {
    open: (path) => {
      if (path === '-') return { file: around.file, text: input, placeOf };
      try {
        const { text, origin } = readFile(files, absolute(path));
        return origin === null ? { file: around.file, text, placeOf } : { file: origin, text };
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        if (error.code === 'ENOENT' || error.code === 'EISDIR') return missing(files, absolute(path), around);
        if (error.unreadable !== null) return error.unreadable;
        return { error: error.message.replace(/^\w+: /, ''), hint: '' };
      }
    },
    expand: (pattern) => {
      const full = absolute(pattern);
      const folder = posix.dirname(full);
      const matches = segmentPattern(posix.basename(full));
      try {
        return namesIn(files, folder)
          .filter((name) => matches.test(name) && !name.startsWith('.'))
          .map((name) => posix.join(folder, name));
      } catch {
        return [];
      }
    },
  };
}

/** How the process can rewrite its configuration file. */
export function mountKind({ files, folder }: StartedServer, path: string | null): FileMount {
  if (path === null || path === '-') return 'none';
  const full = realPath(files, posix.resolve(folder, path));
  const mount = mountOf(files, full);
  // The text of a config or a secret is copied into the container.
  if (mount === undefined || mount.content !== null) return 'writable';
  if (mount.readOnly) return 'read-only';
  return mount.target === full ? 'not-replaceable' : 'writable';
}

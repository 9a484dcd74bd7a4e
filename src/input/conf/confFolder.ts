/** Reads a folder of redis.conf and sentinel.conf files as a deployment with one node per file. */

import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { canonicalDirective } from '../../../models/redis/config/directives.ts';
import { isOnSharedMachine } from '../../domain/deployment/addressResolution.ts';
import { type FileView, readConfLines } from '../../domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../../domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../../domain/deployment/config/sentinelConf.ts';
import { RUN_BY_SYSTEMD } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { Hosts } from '../../domain/deployment/loadOptions.ts';
import { readNamingVersion } from '../../domain/deployment/versions/assumedVersion.ts';
import { parseServerName, type ServerVersion } from '../../domain/deployment/versions/serverVersion.ts';
import {
  aclRuleNameOf,
  introducedIn,
  type NameKind,
  supportsName,
} from '../../domain/deployment/versions/versionSupport.ts';
import {
  hasKnownDirectives,
  isVersionAtLeast,
  resolvesHostnamesOnce,
} from '../../domain/deployment/versions/versions.ts';
import { isGlob, matchesAsGlob } from '../../util/fileGlobs.ts';
import { LIMITS } from '../../util/limits.ts';
import { decodeText } from '../../util/parsing/decodeText.ts';
import { unlessInputError } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  addNote,
  addWarning,
  CHOICE_RULE,
  fileStart,
  type Problems,
} from '../../util/parsing/problems.ts';
import { listFolder, pathKind, readTextBytes, readVerbatim } from '../../util/parsing/readFiles.ts';
import { measuredKeysOf } from '../snapshot/measuredKeys.ts';
import { readSnapshot } from '../snapshot/snapshotFile.ts';
import { withSnapshotLogins } from '../snapshot/snapshotLogins.ts';
import { draftFromNodes } from './draftFromNodes.ts';
import { readAsIntended } from './intendedLines.ts';

interface ConfFile {
  readonly path: string;
  /** The first two words of each directive and all of a `user` line, as an editor shows them. Null if the file cannot be read. */
  readonly words: readonly (readonly string[])[] | null;
  /** The subfolder that holds the file. Empty for the root folder. */
  readonly folder: string;
}

/** Skips hidden files, such as the `._` files of macOS and the `.#` lock files of Emacs. */
function filesIn(root: string, folder: string): readonly ConfFile[] {
  const names = listFolder(join(root, folder)).filter(
    (name) => name.endsWith('.conf') && !name.startsWith('.'),
  );
  return names.flatMap((name) => {
    const path = join(root, folder, name);
    if (pathKind(path) === 'folder') return [];
    // A file that cannot be read is classified by its name, and the error is reported when it is parsed.
    const opened = readTextBytes(path);
    return [{ path, words: 'bytes' in opened ? leadingWords(decodeText(opened.bytes)) : null, folder }];
  });
}

export function leadingWords(text: string): readonly (readonly string[])[] {
  const directives: string[][] = [];
  for (const [line] of text.replace(/[\0\p{Cf}]/gu, '').matchAll(/^[^\S\n]*[^\s#].*/gm)) {
    const words = line.trim().split(/\s+/, /^\s*user\s/i.test(line) ? undefined : 2);
    if (directives.push(words) > LIMITS.confLines) break;
  }
  return directives;
}

function tokensAt({ words }: ConfFile, index: number): readonly string[] {
  return (words ?? []).map((line) => line[index] ?? '');
}

const ONLY_IN_REDIS = /^(?:replicaof|slaveof|masterauth|requirepass|appendonly|protected-mode|dbfilename)$/;

/** Classifies a .conf file by its directives and name. Null if it belongs to another program. */
function kindOf(file: ConfFile): 'redis' | 'sentinel' | null {
  const directives = tokensAt(file, 0).map((word) => word.toLowerCase());
  const name = basename(file.path);
  if (directives.includes('sentinel') || /sentinel/i.test(name)) return 'sentinel';
  // One mistyped directive must not hide a server, so a directive that only Redis has is enough.
  const isKnown = (word: string) => word === 'include' || canonicalDirective(word) !== null;
  const isRedis =
    (directives.length > 0 && directives.every(isKnown)) ||
    directives.some((word) => ONLY_IN_REDIS.test(word));
  return isRedis || (file.words === null && file.folder === '') || /redis|valkey|^\d+\.conf$/i.test(name)
    ? 'redis'
    : null;
}

/** Matches the names of templates and backups, such as `redis.default.conf`. */
const TEMPLATE = /(?:^|[-_.])(?:default|example|sample|template|orig|bak)(?=[-_.])/i;

/**
 * The .conf files that define nodes. Excludes included files, and templates if a real file of the same kind
 * exists.
 */
function nodeFiles(root: string): readonly ConfFile[] {
  // A snapshot is a whole cluster, and not a host.
  const isHost = (path: string): boolean =>
    pathKind(path) === 'folder' && unlessInputError(() => readSnapshot(path)) === null;
  const folders = listFolder(root).filter(
    (name) => !name.startsWith('.') && name !== 'node_modules' && isHost(join(root, name)),
  );
  const files = ['', ...folders].flatMap((folder) => filesIn(root, folder));
  const included = files.flatMap((file) =>
    (file.words ?? []).flatMap(([directive, word = '']) => {
      if (directive!.toLowerCase() !== 'include') return [];
      const path = word.replace(/^["']|["']$/g, '');
      if (!isGlob(path)) return basename(path);
      return matchesOf(path, file.path).map((each) => resolve(localPathOf(each, file.path)));
    }),
  );
  const candidates = files.filter(
    (file) =>
      kindOf(file) !== null &&
      ![basename(file.path), resolve(file.path)].some((each) => included.includes(each)),
  );
  const isTemplate = ({ path }: ConfFile) => TEMPLATE.test(basename(path));
  return candidates.filter(
    (file) =>
      !isTemplate(file) || !candidates.some((other) => !isTemplate(other) && kindOf(other) === kindOf(file)),
  );
}

/** An absolute path refers to the original machine, so its last folder is looked up next to `file`, or else its name. */
function localPathOf(path: string, file: string): string {
  if (!path.startsWith('/')) return join(dirname(file), path);
  const inFolder = join(dirname(file), basename(dirname(path)), basename(path));
  const hasFolder = pathKind(dirname(inFolder)) === 'folder';
  const isThere = isGlob(path) ? hasFolder : pathKind(inFolder) === 'file';
  const beside = join(dirname(file), basename(path));
  return isThere && pathKind(beside) === 'missing' ? inFolder : beside;
}

/** Returns the pattern itself if the files of its folder are unknown. */
function matchesOf(pattern: string, file: string): string[] {
  const folder = dirname(localPathOf(pattern, file));
  const names = listFolder(folder).filter(
    (name) => matchesAsGlob(name, basename(pattern)) && pathKind(join(folder, name)) !== 'folder',
  );
  // A pattern that would include the file itself is meant for another folder.
  const isOtherFolder =
    pattern.startsWith('/') &&
    folder === dirname(file) &&
    (names.length === 0 || names.includes(basename(file)));
  if (isOtherFolder || pathKind(folder) !== 'folder') return [pattern];
  return names.map((name) => relative(dirname(file), join(folder, name)));
}

function viewFrom(file: string): FileView {
  return {
    open: (path) => {
      if (path === file) return readVerbatim(file);
      const local = localPathOf(path, file);
      if (pathKind(local) !== 'missing') return readVerbatim(local);
      const error = `the included file ${path} is not next to this one`;
      const target = isGlob(path) ? join(dirname(file), basename(dirname(path)), sep) : local;
      return {
        error,
        hint: `copy ${target === local ? 'it' : 'them'} from the server to ${target}`,
        isUnknown: true,
      };
    },
    expand: (pattern) => matchesOf(pattern, file),
  };
}

/**
 * The node name: the file name without `.conf`. In a subfolder it is the folder's name, plus the file name if
 * the folder has several nodes.
 */
function nameOf({ path, folder }: ConfFile, files: readonly ConfFile[]): string {
  const stem = basename(path, '.conf');
  if (folder === '') return stem;
  return files.filter((file) => file.folder === folder).length === 1 ? folder : `${folder}-${stem}`;
}

export function readRedis(
  path: string,
  name: string,
  problems: Problems,
  server?: ServerVersion,
  files: FileView = viewFrom(path),
): RedisDraft {
  const lines = readConfLines(path, fileStart(path), files, problems);
  const { config, places } = readAsIntended(lines, problems, (each, found) => {
    // Protected mode came with Redis 3.2, and roles still install older versions.
    const config = { ...defaultRedisConfig(), protectedMode: isVersionAtLeast(server, '3.2') };
    return { config, places: applyRedisLines(config, each, found, server) };
  });
  return {
    node: { kind: 'redis', name, config, ...(server && { server }), ...RUN_BY_SYSTEMD, at: fileStart(path) },
    places,
  };
}

export function readSentinel(
  path: string,
  name: string,
  problems: Problems,
  server?: ServerVersion,
  files: FileView = viewFrom(path),
): SentinelDraft {
  const lines = readConfLines(path, fileStart(path), files, problems);
  const { config, places } = readAsIntended(lines, problems, (each, all) =>
    readNamingVersion(server, all, (found, version) => readSentinelLines(each, found, version), 'this file'),
  );
  return {
    node: {
      kind: 'sentinel',
      name,
      config,
      ...(server && { server }),
      ...RUN_BY_SYSTEMD,
      at: fileStart(path),
    },
    places,
  };
}

/** The words of a line that a version may lack. */
function versionedNamesOf([first = '', ...rest]: readonly string[]): [NameKind, string][] {
  const directive = first.toLowerCase();
  if (directive === 'sentinel') return [['sentinel.conf', rest[0]?.toLowerCase() ?? '']];
  if (directive !== 'user') return [['redis.conf', directive]];
  const rules = rest.slice(1).map(aclRuleNameOf);
  return rules.filter((name) => /^[a-z]+$/.test(name)).map((name) => ['acl-rule', name]);
}

/**
 * A config file does not say which version reads it. Returns the first version that has all its words,
 * with a note, or undefined if the simulated version has them.
 */
export function requiredServer(files: readonly ConfFile[], problems: Problems): ServerVersion | undefined {
  const newer = files.flatMap((file) =>
    (file.words ?? [])
      .flatMap(versionedNamesOf)
      .filter(([kind, name]) => supportsName(undefined, kind, name) === false)
      .map(([kind, name]) => ({ file, kind, name, since: introducedIn(kind, name) ?? 'Redis 8.0' })),
  );
  for (const { file, kind, name, since } of newer) {
    const server = parseServerName(since.toLowerCase().replace(' ', ':')) ?? undefined;
    if (newer.some((each) => supportsName(server, each.kind, each.name) === false)) continue;
    addNote(
      problems,
      fileStart(file.path),
      `the files are read as ${since}, because of the ${kind === 'acl-rule' ? 'ACL rule' : 'directive'} ${name}. That is a guess`,
      {
        rule: CHOICE_RULE,
        hint: 'set the version with --change server=redis:8.0',
      },
    );
    return server && { ...server, isGuess: true };
  }
  return undefined;
}

function reportEmptyFile(file: ConfFile, problems: Problems): void {
  if (file.words?.length !== 0) return;
  const at = fileStart(file.path);
  const hint = 'copy the config file again, or remove it from the folder';
  if (kindOf(file) === 'sentinel')
    addError(problems, at, 'the file is empty, so this Sentinel monitors no master', { hint });
  else
    addWarning(problems, at, 'the file is empty, so it is read as a server with default settings', { hint });
}

/** Whether the file is read as the stated version, because that may accept a line that others refuse. */
function decidesSyntax(stated: ServerVersion, file: ConfFile): boolean {
  if (!hasKnownDirectives(stated)) return true;
  if (tokensAt(file, 0).some((word) => /^(?:user|aclfile)$/i.test(word)))
    return isVersionAtLeast(stated, '6.0');
  const hasNewerHostnames = tokensAt(file, 1).some((word) => /^(?:resolve|announce)-hostnames$/i.test(word));
  return kindOf(file) === 'sentinel' && resolvesHostnamesOnce(stated) && !hasNewerHostnames;
}

/** Reads the nodes in `root` and its subfolders. Null if there are no Redis or Sentinel configuration files. */
export function readConfFolder(
  root: string,
  hosts: Hosts,
  problems: Problems,
  stated: ServerVersion | null = null,
): DeploymentDraft | null {
  const files = nodeFiles(root);
  if (files.length === 0) return null;
  const snapshot = readSnapshot(root);
  const saved = new Map(snapshot?.files.map((file) => [file.name, file]));
  const savedHosts = new Map<string, string>();
  const asStated = files.filter((file) => stated !== null && decidesSyntax(stated, file));
  const others = files.filter((file) => !asStated.includes(file));
  const guessed = snapshot === null ? requiredServer(others, problems) : undefined;
  const nodes = files.map((file) => {
    reportEmptyFile(file, problems);
    const name = nameOf(file, files);
    const { host, server } = saved.get(name) ?? {};
    if (host !== undefined) savedHosts.set(name, host);
    const required = asStated.includes(file) ? stated! : guessed;
    const reader = kindOf(file) === 'sentinel' ? readSentinel : readRedis;
    return {
      draft: reader(file.path, name, problems, parseServerName(server ?? '') ?? required),
      folder: file.folder || name,
    };
  });
  const placed = draftFromNodes(root, nodes, new Map([...savedHosts, ...hosts]), problems);
  // A subfolder is a host, also if it has only one node.
  const alone = files
    .filter((file) => file.folder !== '' && !isOnSharedMachine(nameOf(file, files), placed.wiring))
    .map((file) => [nameOf(file, files), [nameOf(file, files)]] as const);
  const draft = {
    ...placed,
    wiring: { ...placed.wiring, shared: new Map([...placed.wiring.shared, ...alone]) },
  };
  return snapshot === null
    ? draft
    : {
        ...withSnapshotLogins(draft, snapshot),
        snapshot,
        ...(snapshot.workload && { conditions: { ...measuredKeysOf(snapshot.nodes), ...snapshot.workload } }),
      };
}

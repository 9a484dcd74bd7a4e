/** Reads the configuration that a server's command line and a container's files give. */

import { posix } from 'node:path';
import { defaultRedisConfig, type RedisConfig } from '../../../models/redis/config/config.ts';
import type { SentinelConfig } from '../../../models/sentinel/config.ts';
import { expandIncludes, type FileView, readConfLines } from '../../domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../../domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../../domain/deployment/config/sentinelConf.ts';
import type { FirstCall } from '../../domain/deployment/platforms/containerSetup.ts';
import type { ServerVersion } from '../../domain/deployment/versions/serverVersion.ts';
import { isVersionAtLeast } from '../../domain/deployment/versions/versions.ts';
import { fileStart, type Problems } from '../../util/parsing/problems.ts';
import {
  type ContainerFiles,
  filesMatching,
  readFile,
  realPath,
  unlessFileError,
} from '../containers/containerFiles.ts';
import { parseServerCommandLine } from '../containers/serverCommandLine.ts';
import { createReadingCache } from './cachedReading.ts';

export type ServerCall = Omit<FirstCall, 'node'>;

export type StartConfig = {
  /** Absolute paths in the container. A Sentinel has no data files. */
  readonly configPath: string | null;
  readonly aclPath: string | null;
  readonly rdbPath: string | null;
  /** It writes the first. Since 7.0 that is a folder, into which it moves the single file of an earlier version. */
  readonly aofPaths: readonly string[];
  readonly isDaemon: boolean;
  /** The reasons why the process would exit at once, in its own words. */
  readonly refusals: readonly string[];
  /** The names of what is not simulated, and may keep it from starting too. */
  readonly notChecked: readonly string[];
} & (
  | { readonly kind: 'redis'; readonly config: RedisConfig }
  | { readonly kind: 'sentinel'; readonly config: SentinelConfig }
);

function fileViewOf(files: ContainerFiles, { folder, input }: ServerCall): FileView {
  return {
    open(path) {
      const text =
        path === '-' ? input : unlessFileError(() => readFile(files, posix.resolve(folder, path)).text, null);
      return text === null ? { error: 'No such file or directory', hint: '' } : { file: path, text };
    },
    expand: (pattern) => filesMatching(files, posix.resolve(folder, pattern)),
  };
}

function startProblemsOf(problems: Problems): Pick<StartConfig, 'refusals' | 'notChecked'> {
  const errors = problems.filter(({ severity }) => severity === 'error');
  return {
    refusals: errors.map(({ quoted, message }) => quoted ?? message),
    notChecked: problems.flatMap(({ notChecked }) => notChecked ?? []),
  };
}

/** Leaves symbolic links in the paths unresolved. */
function parseStartConfig(call: ServerCall, view: FileView, version: ServerVersion | undefined): StartConfig {
  const problems: Problems = [];
  const at = fileStart('');
  const { kind, configPath: path, options } = parseServerCommandLine(call.words, at, version);
  const lines = [
    ...(path === null ? [] : readConfLines(path, at, view, problems)),
    ...expandIncludes(options, view, problems),
  ];
  const absolute = (...parts: string[]) => posix.resolve(call.folder, ...parts);
  const settingOf = (name: string) =>
    lines.findLast(({ words }) => words[0]!.text.toLowerCase() === name)?.words[1]?.text ?? '';
  const common = {
    configPath: path === null || path === '-' ? null : absolute(path),
    aclPath: settingOf('aclfile') === '' ? null : absolute(settingOf('dir'), settingOf('aclfile')),
    isDaemon: settingOf('daemonize').toLowerCase() === 'yes',
  };
  if (kind === 'sentinel') {
    const { config } = readSentinelLines(lines, problems, version);
    return { ...common, kind, config, rdbPath: null, aofPaths: [], ...startProblemsOf(problems) };
  }
  const config = defaultRedisConfig();
  applyRedisLines(config, lines, problems, version);
  const {
    dir = '',
    dbfilename = 'dump.rdb',
    appenddirname = 'appendonlydir',
    appendfilename = 'appendonly.aof',
  } = config.unmodelled;
  const aofNames = isVersionAtLeast(version, '7.0') ? [appenddirname, appendfilename] : [appendfilename];
  return {
    ...common,
    kind,
    config,
    rdbPath: absolute(dir, dbfilename),
    aofPaths: aofNames.map((name) => absolute(dir, name)),
    ...startProblemsOf(problems),
  };
}

const readCached = createReadingCache<StartConfig>();

/** Runs share the returned configuration, so it must not be changed. */
export function readStartConfig(
  call: ServerCall,
  files: ContainerFiles,
  version: ServerVersion | undefined,
): StartConfig {
  const view = fileViewOf(files, call);
  // Nodes often have one command line, and differ in the file that it names first.
  const key = JSON.stringify([call.words, call.folder, version, view.open(call.words[1] ?? '')]);
  const start = readCached(key, view, (recorded) => parseStartConfig(call, recorded, version));
  const real = (path: string | null) => path && unlessFileError(() => realPath(files, path), path);
  return {
    ...start,
    configPath: real(start.configPath),
    aclPath: real(start.aclPath),
    rdbPath: real(start.rdbPath),
    aofPaths: start.aofPaths.map((path) => real(path)!),
  };
}

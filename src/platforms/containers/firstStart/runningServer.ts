/** A server that is already running while other containers start, with its parsed configuration. */
import { posix } from 'node:path';
import { defaultRedisConfig, type RedisConfig } from '../../../../models/redis/config/config.ts';
import type { SentinelConfig } from '../../../../models/sentinel/config.ts';
import { expandIncludes, readConfLines } from '../../../domain/deployment/config/confFile.ts';
import type { AnyConfig } from '../../../domain/deployment/config/configChanges.ts';
import { applyRedisLines } from '../../../domain/deployment/config/redisConf.ts';
import { rewrittenConf } from '../../../domain/deployment/config/rewrittenConf.ts';
import { readSentinelLines } from '../../../domain/deployment/config/sentinelConf.ts';
import type { FileMount, RedisNode, SentinelNode } from '../../../domain/deployment/deployment.ts';
import { fileStart, hasErrors, type Problems } from '../../../util/parsing/problems.ts';
import type { Container, StartedServer } from '../container.ts';
import { type ContainerFiles, readFile, unlessFileError, writeFile } from '../containerFiles.ts';
import { parseServerCommandLine } from '../serverCommandLine.ts';
import { configMountKind, serverFileView } from '../serverFiles.ts';

interface RunningBase {
  readonly container: Container;
  readonly started: StartedServer;
  readonly configFile: FileMount;
  readonly configPath: string | null;
  sinceS: number;
  /** Set once a command has changed `config`. */
  sent?: { readonly before: AnyConfig; readonly senders: readonly string[]; isSaved: boolean };
}

export interface RunningRedis extends RunningBase {
  readonly kind: 'redis';
  readonly config: RedisConfig;
}

export interface RunningSentinel extends RunningBase {
  readonly kind: 'sentinel';
  readonly config: SentinelConfig;
}

export type RunningServer = RunningRedis | RunningSentinel;

/**
 * Parses a started server's configuration. Null if the configuration is invalid, so that the server exits at
 * once.
 */
export function runningServerOf(
  server: StartedServer,
  container: Container,
  sinceS: number,
): RunningServer | null {
  const version = container.placement.version ?? undefined;
  const at = fileStart('');
  const problems: Problems = [];
  const call = parseServerCommandLine(server.words, at, version);
  const view = serverFileView(server, { folder: '/', file: '', commandAt: at, variableAt: () => at });
  const fileLines = call.configPath === null ? [] : readConfLines(call.configPath, at, view, problems);
  const lines = [...fileLines, ...expandIncludes(call.options, view, problems)];
  const base = { container, started: server, sinceS, configPath: call.configPath };
  const configFile = configMountKind(server, call.configPath, version);
  if (call.kind === 'sentinel') {
    const { config } = readSentinelLines(lines, problems, version);
    // A read-only file is reported when the node is read; scripts that wait for it need not fail too.
    const usable = configFile === 'not-replaceable' ? configFile : 'writable';
    return hasErrors(problems) ? null : { ...base, kind: 'sentinel', config, configFile: usable };
  }
  // The official images are built with protected mode off.
  const config = { ...defaultRedisConfig(), protectedMode: false };
  applyRedisLines(config, lines, problems, version);
  return hasErrors(problems) ? null : { ...base, kind: 'redis', config, configFile };
}

/** Writes what a server has saved to its file, which the script may go on to read, or start another server from. */
export function rewriteConfigFile(
  { kind, config, configPath, started, container }: RunningServer,
  files: ContainerFiles,
): void {
  if (configPath === null) return;
  const path = posix.resolve(started.folder, configPath);
  const node = { kind, config, server: container.placement.version ?? undefined } as RedisNode | SentinelNode;
  unlessFileError(() => writeFile(files, path, rewrittenConf(readFile(files, path).text, node)), undefined);
}

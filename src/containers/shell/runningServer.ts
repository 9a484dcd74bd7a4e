/** A server that is already running while other containers start, with its parsed configuration. */
import { defaultRedisConfig, type RedisConfig } from '../../../models/redis/config.ts';
import type { SentinelConfig } from '../../../models/sentinel/config.ts';
import { expandIncludes, readConfLines } from '../../domain/deployment/confFile.ts';
import { applyRedisLines } from '../../domain/deployment/redisConf.ts';
import { readSentinelLines } from '../../domain/deployment/sentinelConf.ts';
import { fileStart, hasErrors, type Problems } from '../../util/parsing/problems.ts';
import type { Container, StartedServer } from '../container.ts';
import { parseServerCommandLine } from '../serverCommandLine.ts';
import { serverFileView } from '../serverFiles.ts';

interface RunningBase {
  readonly container: Container;
  readonly sinceS: number;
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
  const call = parseServerCommandLine(server.words, at);
  const view = serverFileView(server, { folder: '/', file: '', commandAt: at, variableAt: () => at });
  const fileLines = call.configPath === null ? [] : readConfLines(call.configPath, at, view, problems);
  const lines = [...fileLines, ...expandIncludes(call.options, view, problems)];
  if (call.kind === 'sentinel') {
    const { config } = readSentinelLines(lines, problems, version);
    return hasErrors(problems) ? null : { kind: 'sentinel', config, container, sinceS };
  }
  const config = defaultRedisConfig();
  applyRedisLines(config, lines, problems, version);
  return hasErrors(problems) ? null : { kind: 'redis', config, container, sinceS };
}

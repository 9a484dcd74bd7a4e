/** The Redis and Sentinel executables to record, and their version. */
import { spawnSync } from 'node:child_process';
import { UsageError } from '../../src/cli/usageError.ts';
import type { Deployment } from '../../src/domain/deployment/deployment.ts';
import { formatVersion, type ServerVersion } from '../../src/domain/deployment/versions/serverVersion.ts';

export interface RedisBinaries {
  readonly server: string;
  readonly sentinel: string;
  /** The version as in a run result's `source`, such as `redis 7.0.15`. */
  readonly version: string;
  /** A command that runs each of them, such as `prlimit` with its options. */
  readonly wrapper?: readonly string[];
}

/** Checks that both executables can be started, and reads the server's version. */
export function findBinaries(server: string, sentinel: string): RedisBinaries {
  const version = versionOf(server);
  versionOf(sentinel);
  return { server, sentinel, version };
}

/** A warning if a node names another series than the executables have, otherwise null. */
export function versionMismatch({ redis, sentinels }: Deployment, { version }: RedisBinaries): string | null {
  const found = toServerVersion(version);
  const matches = (server: ServerVersion) =>
    server.product === found.product &&
    server.version.slice(0, 2).every((part, index) => part === found.version[index]);
  const other = [...redis, ...sentinels].find(({ server }) => server !== undefined && !matches(server));
  if (other?.server === undefined) return null;
  return `warning: ${other.name} runs ${formatVersion(other.server)} in the scenario, but ${formatVersion(found)} is recorded; see --redis-server and --redis-sentinel`;
}

export function versionOf(program: string): string {
  const { stdout, error } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  if (error !== undefined) {
    throw new UsageError(
      [
        `error: cannot start ${program}: ${(error as NodeJS.ErrnoException).code === 'ENOENT' ? 'there is no such program on the PATH' : error.message}`,
        '  expected  Redis and its Sentinel, for instance from the packages redis-server and redis-sentinel',
        '  try       --redis-server <path> --redis-sentinel <path>',
      ].join('\n'),
    );
  }
  return parseVersion(stdout);
}

/** Parses the first line of `--version`: `Redis server v=7.0.15 sha=…`. */
export function parseVersion(line: string): string {
  const [, name = 'redis', version = 'of unknown version'] = /^(\w+) server v=(\S+)/.exec(line) ?? [];
  return `${name.toLowerCase()} ${version}`;
}

/**
 * Converts the result of `parseVersion` to a product and version numbers. An unknown version counts as the
 * latest.
 */
export function toServerVersion(version: string): ServerVersion {
  const numbers = /\d+(?:\.\d+)*/.exec(version)?.[0].split('.').map(Number) ?? [];
  return { product: version.startsWith('valkey') ? 'valkey' : 'redis', version: numbers };
}

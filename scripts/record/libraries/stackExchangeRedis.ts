/**
 * Builds and starts the application that uses StackExchange.Redis. Its installation is a folder with the
 * library's assembly and those that it needs. The build goes to `artifacts` there, because it is slow.
 */
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { UsageError } from '../../../src/cli/usageError.ts';
import { installationOf, type Launcher, programPath } from './launcher.ts';

const builtFolders = new Set<string>();

export const launchStackExchangeRedis: Launcher = (spec) => {
  const folder = resolve(installationOf(spec) ?? '.');
  const artifacts = join(folder, 'artifacts');
  if (!builtFolders.has(folder)) build(folder, artifacts);
  builtFolders.add(folder);
  return ['dotnet', [join(artifacts, 'bin/Application/release/Application.dll')]];
};

function build(folder: string, artifacts: string): void {
  const { error, status, stdout } = spawnSync('dotnet', [
    'build',
    programPath('stackExchangeRedis'),
    '--configuration=Release',
    '--disable-build-servers',
    `--artifacts-path=${artifacts}`,
    `--property:LibraryFolder=${folder}`,
  ]);
  if (status === 0) return;
  throw new UsageError(
    [
      'error: the application with StackExchange.Redis cannot be built',
      `  found     ${error === undefined ? String(stdout).trim() : error.message}`,
      `  expected  the .NET 10 SDK, and StackExchange.Redis.dll with its dependencies in ${folder}`,
    ].join('\n'),
  );
}

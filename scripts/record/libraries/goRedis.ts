/** Builds and starts the application that uses go-redis. Its installation is a folder with a go.mod. */
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import type { ApplicationSpec } from '../../../models/client/libraries/application.ts';
import { UsageError } from '../../../src/cli/usageError.ts';
import { installationOf, type Launcher, programPath } from './launcher.ts';

export const launchGoRedis: Launcher = (spec, folder) => {
  if (spec.task.command !== 'SET') throw unsupportedTaskError(spec);
  return [buildGoRedis(resolve(join(folder, `goRedis-${spec.version}`)), installationOf(spec)), []];
};

function buildGoRedis(program: string, cwd: string | undefined): string {
  const { error, status, stderr } = spawnSync('go', ['build', '-o', program, programPath('goRedis.go')], {
    cwd,
  });
  if (status === 0) return program;
  throw new UsageError(
    [
      'error: the application with go-redis cannot be built',
      `  found     ${error === undefined ? String(stderr).trim() : error.message}`,
      '  expected  Go, and a go.mod in this folder that requires github.com/redis/go-redis/v9',
    ].join('\n'),
  );
}

function unsupportedTaskError({ name, task }: ApplicationSpec): UsageError {
  return new UsageError(
    [
      `error: the application ${name} cannot be recorded with go-redis`,
      `  found     ${task.command}`,
      '  expected  an application that writes keys (`write`); other libraries do the rest',
    ].join('\n'),
  );
}

/**
 * Builds and starts the applications that use Lettuce or Redisson. An installation is a class path with the
 * library, its dependencies and SnakeYAML.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { ApplicationSpec } from '../../../models/client/libraries/application.ts';
import { UsageError } from '../../../src/cli/usageError.ts';
import { installationOf, type Launcher, programPath } from './launcher.ts';

/** Several JVMs start beside the cluster, so each should use little CPU. */
const JVM_OPTIONS = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];

function recordingError({ name, library }: ApplicationSpec, found: string, expected: string): UsageError {
  return new UsageError(
    [
      `error: the application ${name} cannot be recorded with ${library}`,
      `  found     ${found}`,
      `  expected  ${expected}`,
    ].join('\n'),
  );
}

function compile(spec: ApplicationSpec, mainClass: string, classPath: string, classes: string): void {
  const sources = ['Application', mainClass].map((name) => programPath(`java/${name}.java`));
  const options = [...JVM_OPTIONS.map((option) => `-J${option}`), '-cp', classPath, '-d', classes];
  const { error, status, stderr } = spawnSync('javac', [...options, ...sources]);
  if (status === 0) return;
  throw recordingError(
    spec,
    error?.message ?? String(stderr).split('\n')[0]!,
    `JDK 17 or later, and a class path with the library and SnakeYAML in RECORD_${spec.library.toUpperCase()}`,
  );
}

const launcherOf =
  (mainClass: string): Launcher =>
  (spec, folder) => {
    const { command } = spec.task;
    if (command !== 'SET' && command !== 'SUBSCRIBE')
      throw recordingError(
        spec,
        command,
        'an application that writes keys (`write`) or subscribes (`listen`)',
      );
    const classes = join(folder, `${spec.library}-${spec.version}`);
    const classPath = [classes, installationOf(spec) ?? '.'].join(delimiter);
    if (!existsSync(classes)) compile(spec, mainClass, classPath, classes);
    return ['java', [...JVM_OPTIONS, '-cp', classPath, mainClass]];
  };

export const launchLettuce = launcherOf('LettuceApplication');
export const launchRedisson = launcherOf('RedissonApplication');

/** Modules are not simulated, except that a server exits if it is configured to load one twice. */
import type { RedisConfig } from './config.ts';

/** The arguments of each `loadmodule`. */
export function modulesOf({ unmodelled }: RedisConfig): string[] {
  return unmodelled.loadmodule ? unmodelled.loadmodule.split('\n') : [];
}

/** The path of the first module whose file name has occurred before. */
export function findRepeatedModule(modules: readonly string[]): string | undefined {
  const paths = modules.map((line) => line.split(' ')[0]!);
  const names = paths.map((path) => path.split('/').at(-1));
  return paths.find((_, index) => names.indexOf(names[index]) < index);
}

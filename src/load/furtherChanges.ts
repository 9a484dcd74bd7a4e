import type { Change, LoadOptions } from '../domain/deployment/loadOptions.ts';

/** Adds `--change` options, which take the place of earlier ones for the same setting. */
export function withFurtherChanges<Options extends LoadOptions>(
  options: Options,
  added: readonly Change[],
): Options {
  const kept = (options.change ?? []).filter(({ name }) => !added.some((each) => each.name === name));
  return { ...options, change: [...kept, ...added] };
}

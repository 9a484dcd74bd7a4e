/** What is said about a deployment beside its path: options of a command, or keys beside `path` in a scenario's `deployment`. */
import type { Change } from './changes.ts';

/** `--set run.cache=off` → `run.cache`, `off`. */
export interface Setting {
  readonly key: string;
  readonly value: string;
}

export interface LoadOptions {
  /** Further compose files, each over those before it. */
  readonly file?: readonly string[];
  /** Values of `x-sentinelsim`. */
  readonly set?: readonly Setting[];
  /** Where the nodes of a folder of configuration files run. */
  readonly hosts?: Hosts;
  /** What is to be otherwise than the files say. */
  readonly change?: readonly Change[];
  /** What has one plain mend and keeps Sentinels from starting is mended: for whoever has told of it and goes on. */
  readonly asIfMended?: true;
  /** A deployment without Sentinels will do. */
  readonly sentinelsOptional?: true;
}

/** The options of a command that say the same. */
export function readingWords({
  file = [],
  set = [],
  hosts = new Map(),
  change = [],
}: LoadOptions): readonly string[] {
  const places = [...hosts].map(([name, host]) => `${name}=${host}`).join(',');
  return [
    ...file.flatMap((each) => ['--file', each]),
    ...set.flatMap(({ key, value }) => ['--set', `${key}=${value}`]),
    ...(places === '' ? [] : ['--hosts', places]),
    ...change.flatMap(({ name, value }) => ['--change', `${name}=${value}`]),
  ];
}

/** The keys of a scenario's `deployment` that say the same; `pathOf` gives a path as it is written there. */
export function readingValue(
  { file = [], set = [], hosts = new Map(), change = [] }: LoadOptions,
  pathOf: (path: string) => string,
): Record<string, unknown> {
  return {
    ...(file.length > 0 ? { file: file.map(pathOf) } : {}),
    ...(set.length > 0 ? { set: Object.fromEntries(set.map(({ key, value }) => [key, value])) } : {}),
    ...(hosts.size > 0 ? { hosts: Object.fromEntries(hosts) } : {}),
    ...(change.length > 0
      ? { change: Object.fromEntries(change.map(({ name, value }) => [name, value])) }
      : {}),
  };
}

/** Node or folder → address or host name. */
export type Hosts = ReadonlyMap<string, string>;

/**
 * Options for loading a deployment. They come from the command line, or from the keys next to `path` in a
 * scenario's `deployment`.
 */

/** One override, such as name `down-after-milliseconds` and value `2000`. */
export interface Change {
  readonly name: string;
  readonly value: string;
}

/** One `--set` option: `--set run.cache=off` has the key `run.cache` and the value `off`. */
export interface Setting {
  readonly key: string;
  readonly value: string;
}

export interface LoadOptions {
  /** Additional Compose files; each overrides the earlier ones. */
  readonly file?: readonly string[];
  /** The Compose profiles to activate. Without them, those that make the deployment whole are chosen. */
  readonly profile?: readonly string[];
  /** Values for the `x-sentinelsim` Compose extension. */
  readonly set?: readonly Setting[];
  /** The hosts on which the nodes of a folder of configuration files run. */
  readonly hosts?: Hosts;
  /** Overrides of the settings in the files. */
  readonly change?: readonly Change[];
  /** Faults such as `pause @master for 8s`. They replace the built-in failover test, or join a scenario's timeline. */
  readonly fault?: readonly string[];
  /**
   * Loads the deployment as if startup errors with one obvious fix, such as a missing `resolve-hostnames
   * yes`, were fixed. For callers that have already reported these errors and go on.
   */
  readonly asIfMended?: true;
  /** Accepts a deployment without Sentinels. */
  readonly sentinelsOptional?: true;
  /**
   * Set for the deployment of a scenario or study file, whose timeline names its nodes. If the path loads, no
   * other deployment or profile is preferred to it.
   */
  readonly isStored?: true;
  /** Keeps the servers that no Sentinel monitors, except those of a Redis Cluster. */
  readonly keepsUnmonitored?: true;
}

/** The options that state a choice. */
export type StatedChoice = Pick<LoadOptions, 'change' | 'set' | 'hosts'>;

/** What a reader has chosen because the files do not say it. */
export interface Guess {
  readonly subject: 'version' | 'latest' | 'hosts' | 'release';
  /** Such as `Redis 7.0.15`. */
  readonly chosen: string;
  readonly stated: StatedChoice;
  /** The other plausible choices that the files do not contradict, the most likely first. */
  readonly others: readonly StatedChoice[];
}

const OPTION_KEYS: Record<keyof LoadOptions, true> = {
  file: true,
  profile: true,
  set: true,
  hosts: true,
  change: true,
  fault: true,
  asIfMended: true,
  sentinelsOptional: true,
  isStored: true,
  keepsUnmonitored: true,
};

/** A command passes its whole request, whose other members, such as the path of an output, must not be stored. */
export const onlyLoadOptions = (options: LoadOptions): LoadOptions =>
  Object.fromEntries(Object.entries(options).filter(([key]) => Object.hasOwn(OPTION_KEYS, key)));

/** The last value of a key wins, but those of `allow` add up. */
function settingsByKey(settings: readonly Setting[]): Record<string, string> {
  const allowed = settings.flatMap(({ key, value }) => (key === 'allow' ? value : [])).join(',');
  return Object.fromEntries(settings.map(({ key, value }) => [key, key === 'allow' ? allowed : value]));
}

/**
 * Converts load options to the equivalent keys of a scenario's `deployment`. `pathOf` formats a path for the
 * scenario file.
 */
export function loadOptionsToScenarioKeys(
  { file = [], profile = [], set = [], hosts = new Map(), change = [] }: LoadOptions,
  pathOf: (path: string) => string,
): Record<string, unknown> {
  // The order of changes counts, and a repeated key would keep its first place.
  const lastChanges = change.filter(
    ({ name }, index) => index === change.findLastIndex((each) => each.name === name),
  );
  return {
    ...(file.length > 0 ? { file: file.map(pathOf) } : {}),
    ...(profile.length > 0 ? { profile } : {}),
    ...(set.length > 0 ? { set: settingsByKey(set) } : {}),
    ...(hosts.size > 0 ? { hosts: Object.fromEntries(hosts) } : {}),
    ...(change.length > 0
      ? { change: Object.fromEntries(lastChanges.map(({ name, value }) => [name, value])) }
      : {}),
  };
}

/** Maps a node or folder name to an address or hostname. */
export type Hosts = ReadonlyMap<string, string>;

/** Apart from loadOptions.ts, because a deployment holds its options, and the functions there need the deployment's modules. */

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

/** Maps a node or folder name to an address or hostname. */
export type Hosts = ReadonlyMap<string, string>;

/** One setting that a variant changes. */
export interface StudySetting {
  /** The name that the user gave, e.g. `down-after-milliseconds`, `sentinels`, `ioredis.failoverDetector`. */
  readonly name: string;
  /** The value in config file syntax, e.g. `5000`. */
  readonly value: string;
  /** The value formatted for display, e.g. `5 s`. */
  readonly text: string;
}

/** The command statistics of a server. */

/** What INFO counts since the start. */
export interface Counts {
  commands: number;
  slow: number;
  hits: number;
  misses: number;
  expired: number;
  evicted: number;
  saves: number;
  rewrites: number;
  /** The number of error replies, by their first word. */
  readonly errors: Map<string, number>;
}

export function noCounts(): Counts {
  return {
    commands: 0,
    slow: 0,
    hits: 0,
    misses: 0,
    expired: 0,
    evicted: 0,
    saves: 0,
    rewrites: 0,
    errors: new Map(),
  };
}

/** An entry of the slow log. */
export interface SlowCommand {
  readonly id: number;
  readonly wallSec: number;
  readonly tookUs: number;
  readonly words: readonly string[];
  readonly address: string;
  readonly name: string;
}

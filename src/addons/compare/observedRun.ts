/** A run reduced to the data that both recordings and simulations provide. */

/** An event of a run; `t` is in milliseconds from the scenario's time zero. */
export interface ObservedEvent {
  readonly t: number;
  readonly node: string;
  readonly event: string;
  readonly message: string;
}

export interface ClientObservations {
  readonly name: string;
  readonly gaps: readonly (readonly [number, number])[];
  /** Refused writes by kind of error: their number and the times of the first and the last. */
  readonly refusals: ReadonlyMap<string, ObservedRefusals>;
  /** Number of acknowledged writes missing from the master at the end. Null if there is no single master. */
  readonly lost: number | null;
}

export interface ObservedRefusals {
  readonly count: number;
  readonly first: number;
  readonly last: number;
}

export interface RunObservations {
  readonly events: readonly ObservedEvent[];
  readonly clients: readonly ClientObservations[];
  /**
   * The final state that each node reports, such as `r1 role replica`. Interchangeable nodes share one label.
   */
  readonly finalFacts: readonly string[];
}

/** Which optional kinds of data the recordings contain. */
export interface RecordingCoverage {
  readonly clients: boolean;
  readonly finalViews: boolean;
  /** Events from the logs of the Redis servers. */
  readonly redisEvents: boolean;
}

/**
 * Returns the kinds of data that at least one recording contains. `servers` holds the names of the Redis
 * nodes.
 */
export function coverageOf(
  recordings: readonly RunObservations[],
  servers: ReadonlySet<string>,
): RecordingCoverage {
  return {
    clients: recordings.some(({ clients }) => clients.length > 0),
    finalViews: recordings.some(({ finalFacts }) => finalFacts.length > 0),
    redisEvents: recordings.some(({ events }) => events.some(({ node }) => servers.has(node))),
  };
}

/** Removes from a run the kinds of data that the recordings lack. */
export function restrictToCoverage(
  run: RunObservations,
  coverage: RecordingCoverage,
  servers: ReadonlySet<string>,
): RunObservations {
  return {
    events: coverage.redisEvents ? run.events : run.events.filter(({ node }) => !servers.has(node)),
    clients: coverage.clients ? run.clients : [],
    finalFacts: coverage.finalViews ? run.finalFacts : [],
  };
}

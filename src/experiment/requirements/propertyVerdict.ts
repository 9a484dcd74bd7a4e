/** One law in one run. */
export interface PropertyVerdict {
  /** What breaks it, in words; null when it holds or was not put to the test. */
  readonly violation: string | null;
  readonly witnessed: boolean;
  /** A time limit and the nearest that the run came to it, in milliseconds. */
  readonly observed?: {
    readonly bound: number;
    readonly tightest: number;
  };
  /** What was measured: percentiles and the worst run are found by it. */
  readonly value?: number;
}

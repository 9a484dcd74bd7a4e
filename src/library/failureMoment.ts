/** Whether a predicate has failed for the state at one moment, or for the figures of its whole run. */

interface Reads {
  stateAtMs?: number;
  figuresAtMs?: number;
}

let reads: Reads = {};

/** The predicate has read the state of a node, or has waited in vain for an event. */
export function noteStateRead(atMs: number): void {
  reads.stateAtMs = atMs;
}

export function noteFiguresRead(atMs: number): void {
  reads.figuresAtMs = atMs;
}

/** Calls `predicate`, and also returns the last time at which it read the state but no figures. */
export function withMomentOf<Result>(predicate: () => Result): [Result, momentMs: number | undefined] {
  reads = {};
  const result = predicate();
  const { stateAtMs, figuresAtMs } = reads;
  return [result, stateAtMs === figuresAtMs ? undefined : stateAtMs];
}

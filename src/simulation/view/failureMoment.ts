/** Whether a predicate has failed for the state at one moment, or for the figures of its whole run. */

interface MomentClock {
  readonly nowMs: number;
}

const stateReadAtMs = new WeakMap<MomentClock, number>();
const figuresReadAtMs = new WeakMap<MomentClock, number>();

/** The predicate has read the state of a node, or has waited in vain for an event. */
export function noteStateRead(run: MomentClock): void {
  stateReadAtMs.set(run, run.nowMs);
}

export function noteFiguresRead(run: MomentClock): void {
  figuresReadAtMs.set(run, run.nowMs);
}

/** True if the predicate has read the present state of the run, but not its present figures. */
export function hasReadOnlyState(run: MomentClock): boolean {
  return stateReadAtMs.get(run) === run.nowMs && figuresReadAtMs.get(run) !== run.nowMs;
}

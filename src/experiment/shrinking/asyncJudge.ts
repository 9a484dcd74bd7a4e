/** Lets the synchronous steps of shrinking use a check that is asynchronous. */

import type { ArbitraryRun } from '../arbitraries/printableRun.ts';
import type { Failure, Judge } from './failingRun.ts';

/** Interrupts the steps at a run whose verdict is not known yet. Code that catches a judge's errors must pass it on. */
export class PendingVerdict {
  readonly run: ArbitraryRun;

  constructor(run: ArbitraryRun) {
    this.run = run;
  }
}

/**
 * Repeats `steps` with one more verdict each time, until it needs no further one. So `steps` must be deterministic,
 * and must have no effect before its last verdict. `judge` gets the same runs as a synchronous one would.
 */
export async function withAsyncJudge<Result>(
  judge: (run: ArbitraryRun) => Promise<Failure | null>,
  steps: (judge: Judge) => Result,
): Promise<Result> {
  const verdicts: PromiseSettledResult<Failure | null>[] = [];
  for (;;) {
    let asked = 0;
    const fromRecord: Judge = (run) => {
      const verdict = verdicts[asked++];
      if (verdict === undefined) throw new PendingVerdict(run);
      if (verdict.status === 'rejected') throw verdict.reason;
      return verdict.value;
    };
    try {
      return steps(fromRecord);
    } catch (error) {
      if (!(error instanceof PendingVerdict)) throw error;
      verdicts.push(...(await Promise.allSettled([judge(error.run)])));
    }
  }
}

/** Ends the loops of the host's scripts that would not end by themselves. */
import { type LoopRun, loopKindOf } from '../../../../platforms/containers/shell/interpreter/commandUse.ts';
import type { DockerHost } from '../dockerHost.ts';
import { errorResult } from './hostCommand.ts';

/** A user watches an endless loop for this many iterations, or until the cluster has settled. */
const WATCHED_ITERATIONS = { min: 5, max: 20 };
/** A loop that polls something that is not simulated is left after this many iterations. */
const BLIND_ITERATIONS = 10;
/** A loop that has waited this long, and for at least this many iterations, never ends. */
const PATIENCE = { ms: 600_000, iterations: 30, iterationsMax: 1_000 };

/** The result tells whether to run another iteration. */
export function loopGuard(host: DockerHost, run: LoopRun): () => boolean {
  const kind = loopKindOf(run);
  const { runtime, gaps } = host;
  const [startMs, gapCount] = [runtime.nowMs, gaps.length];
  let iterations = 0;
  return () => {
    iterations++;
    if (kind === 'endless')
      return (
        iterations <= WATCHED_ITERATIONS.min || (iterations <= WATCHED_ITERATIONS.max && !host.isSettled())
      );
    if (kind === 'counting') return true;
    const isBlind = gaps.slice(gapCount).some(({ isUsed }) => isUsed);
    if (isBlind)
      return iterations <= BLIND_ITERATIONS || (iterations <= PATIENCE.iterations && !host.isSettled());
    const hasWaited = runtime.nowMs - startMs >= PATIENCE.ms && iterations > PATIENCE.iterations;
    if (!hasWaited && iterations <= PATIENCE.iterationsMax) return true;
    if (hasWaited && kind === 'waiting')
      host.record('loop', [], null, errorResult('the loop is still waiting after 10 min'), false);
    else host.notFollowed('a loop does not end in the simulation', 'output');
    return false;
  };
}

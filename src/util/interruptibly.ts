/** Lets Ctrl-C end synchronous work, during which no handler of the signal can run. */
import { InterruptedError } from './environmentError.ts';

type Runner = <Result>(work: () => Result) => Result | Promise<Result>;

/** In the library, signals belong to the caller. */
let run: Runner = (work) => work();

/** `runner` calls the work through `node:vm`, with `breakOnSigint`. */
export function allowInterruptions(runner: Runner): void {
  run = runner;
}

/**
 * The work must write no files, because an interruption skips its `finally` blocks. Node can lose a signal that comes
 * just as the work begins or ends, so pass only work that takes long.
 * @throws InterruptedError after Ctrl-C.
 */
export async function interruptibly<Result>(work: () => Result): Promise<Result> {
  try {
    return await run(work);
  } catch (error) {
    const isInterrupted = (error as { code?: string }).code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED';
    throw isInterrupted ? new InterruptedError('Interrupted.') : error;
  }
}

/** `sentinelsim worker`: runs study jobs from a queue until it is stopped. */
import { availableParallelism } from 'node:os';
import { serve } from '../../../analysis/study/queue/serve.ts';
import { count } from '../../../util/text/numbers.ts';
import { VERSION } from '../../../util/version.ts';
import type { WorkerRequest } from '../arguments/workerArguments.ts';
import { buildOf } from '../build.ts';
import { complainOnce, type Output, printText } from '../printing.ts';
import { EXIT_HELD } from './runCommand.ts';

export async function workerCommand(
  { address, workers }: WorkerRequest,
  worker: URL,
  output: Output,
  interrupted: AbortController,
): Promise<number> {
  // Container runtimes stop a process with SIGTERM.
  process.once('SIGTERM', () => interrupted.abort());
  const processes = workers ?? availableParallelism();
  const runs = await serve(address, buildOf(worker), {
    worker,
    processes,
    stop: interrupted.signal,
    onReady: () =>
      printText(
        output,
        `sentinelsim ${VERSION} plays for ${address.text} in ${count(processes, 'process', 'processes')}`,
      ),
    log: complainOnce(output),
  });
  printText(output, `${count(runs, 'run')} played`);
  return EXIT_HELD;
}

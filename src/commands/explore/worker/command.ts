/** `sentinelsim worker`: runs study jobs from a queue until it is stopped. */
import { availableParallelism } from 'node:os';
import { buildIdOf } from '../../../cli/buildId.ts';
import { EXIT_OK } from '../../../cli/exitStatus.ts';
import { createWarnOnce, type Output, printText } from '../../../cli/printing.ts';
import { pluralize } from '../../../util/text/format.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import { VERSION } from '../../../util/version.ts';
import { QueueInterruptedError } from '../queue/queueError.ts';
import { runQueueWorker } from '../queue/queueWorker.ts';
import type { WorkerRequest } from './arguments.ts';

export async function workerCommand(
  { address, workers }: WorkerRequest,
  worker: URL,
  output: Output,
  interrupted: AbortController,
): Promise<number> {
  // Container runtimes stop a process with SIGTERM.
  process.once('SIGTERM', () => interrupted.abort());
  const processes = workers ?? availableParallelism();
  const runs = await runQueueWorker(address, buildIdOf(worker), {
    worker,
    processes,
    stop: interrupted.signal,
    onReady: () =>
      printText(
        output,
        `sentinelsim ${VERSION} is waiting for jobs from ${address.text} with ${pluralize(processes, 'process', 'processes')}`,
      ),
    log: createWarnOnce(output),
  }).catch((error) => {
    if (error instanceof QueueInterruptedError) return 0;
    throw error;
  });
  printText(output, createPaint(output.colour).bold(`Finished ${pluralize(runs, 'run')}.`));
  return EXIT_OK;
}

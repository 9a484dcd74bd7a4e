/** `sentinelsim worker`: runs study jobs from a queue until it is stopped. */

import { availableParallelism } from 'node:os';
import { buildIdOf } from '../../../cli/buildId.ts';
import type { CommandHost } from '../../../cli/command.ts';
import { EXIT_OK } from '../../../cli/exitStatus.ts';
import { createWarnOnce, printText } from '../../../cli/printing.ts';
import { InterruptedError } from '../../../util/environmentError.ts';
import { pluralize } from '../../../util/text/format.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import { VERSION } from '../../../util/version.ts';
import { runQueueWorker } from '../queue/queueWorker.ts';
import type { WorkerRequest } from './arguments.ts';

export async function workerCommand(
  { address, workers }: WorkerRequest,
  { worker, output, interrupted }: CommandHost,
): Promise<number> {
  const terminated = new AbortController();
  // Container runtimes stop a process with SIGTERM.
  process.once('SIGTERM', () => terminated.abort());
  const processes = workers ?? availableParallelism();
  const runs = await runQueueWorker(address, buildIdOf(worker), {
    worker,
    processes,
    stop: AbortSignal.any([interrupted, terminated.signal]),
    onReady: () =>
      printText(
        output,
        `sentinelsim ${VERSION} is waiting for jobs from ${address.text} with ${pluralize(processes, 'process', 'processes')}`,
      ),
    log: createWarnOnce(output),
  }).catch((error) => {
    if (error instanceof InterruptedError) return 0;
    throw error;
  });
  printText(output, createPaint(output.colour).bold(`Finished ${pluralize(runs, 'run')}.`));
  return EXIT_OK;
}

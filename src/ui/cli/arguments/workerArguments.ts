/** The argument specification of `sentinelsim worker`. */
import type { Command } from 'commander';
import type { QueueAddress } from '../../../analysis/study/queue/address.ts';
import { parseQueueOption, parseWorkers } from './exploreArguments.ts';

export interface WorkerRequest {
  readonly command: 'worker';
  readonly address: QueueAddress;
  readonly workers?: number;
  readonly color: boolean;
}

const EXAMPLES = `
Examples:
  sentinelsim worker redis://queue.example                      on each machine that shall help
  sentinelsim worker sentinel://host1,host2,host3/mymaster      the queue's Redis may fail over
  sentinelsim explore . --on redis://queue.example              the study, on any machine

It needs bullmq and ioredis beside sentinelsim, and the same version of sentinelsim everywhere.
It may end at any time: others play what it has not finished.

Exit status: 0 after Ctrl-C; 2 where a study of another version waits.`;

export function registerWorker(program: Command, accept: (request: WorkerRequest) => void): void {
  program
    .command('worker')
    .description('play runs for studies on other machines, until it is stopped')
    .argument('<address>', 'redis://host, or sentinel://host1,host2/mymaster', parseQueueOption)
    .option('--workers <n>', 'processes (default: one a core)', parseWorkers)
    .option('--no-color', 'plain text (as NO_COLOR does)')
    .addHelpText('after', EXAMPLES)
    .action((address: QueueAddress, options: Omit<WorkerRequest, 'command' | 'address'>) =>
      accept({ ...options, command: 'worker', address }),
    );
}

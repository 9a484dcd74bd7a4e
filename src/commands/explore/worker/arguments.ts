/** The argument specification of `sentinelsim worker`. */
import type { Command } from 'commander';
import { parseQueueOption, parseWorkers } from '../arguments.ts';
import type { QueueAddress } from '../queue/address.ts';

export interface WorkerRequest {
  readonly command: 'worker';
  readonly address: QueueAddress;
  readonly workers?: number;
  readonly color: boolean;
}

const EXAMPLES = `
Examples:
  sentinelsim worker redis://queue.example                    start on each host
  sentinelsim worker sentinel://host1,host2,host3/mymaster    use a queue behind Sentinel
  sentinelsim explore . --on redis://queue.example            start the study on any host

Every host needs the packages bullmq and ioredis, and the same version of sentinelsim.
You can stop a worker at any time. Other workers take over its unfinished jobs.

Exit status: 0 after Ctrl-C; 2 bad input, or the queue is used by another version.`;

export function registerWorker(program: Command, accept: (request: WorkerRequest) => void): void {
  program
    .command('worker')
    .description('Run explore jobs from a Redis queue until stopped')
    .argument('<address>', 'the queue: redis://host or sentinel://host1,host2/mymaster', parseQueueOption)
    .option('--workers <n>', 'number of processes (default: one per core)', parseWorkers)
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((address: QueueAddress, options: Omit<WorkerRequest, 'command' | 'address'>) =>
      accept({ ...options, command: 'worker', address }),
    );
}

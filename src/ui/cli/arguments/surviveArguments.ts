/** The argument specification of `sentinelsim survive`. */
import type { Command } from 'commander';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import { addDeploymentOptions, withTarget } from './deploymentOptions.ts';
import { parseFirstSeed, parseRunCount } from './integerOptions.ts';

export interface SurviveRequest extends LoadOptions {
  readonly command: 'survive';
  readonly target: string;
  /** Number of runs per failure. */
  readonly runs: number;
  /** Seed of the first run of each failure. */
  readonly seed: number;
  readonly json?: true;
  /** Output file for the HTML report. */
  readonly html?: string;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const DEFAULT_RUNS = 20;

const EXAMPLES = `
Every process, every machine, the link between any two machines and every data centre is lost, alone and
together with any other one: once it crashes, once it hangs or is cut off. Losses that behave alike are one line.

What is on which machine is said in the compose file:
  x-sentinelsim: { boxes: { a: [redis-master, redis-sentinel-1], b: [redis-replica-1, redis-sentinel-2] } }
A box that holds all nodes of another is a data centre.

Examples:
  sentinelsim survive examples/redis-ha
  sentinelsim survive . --change min-replicas-to-write=0
  sentinelsim survive . --html survival.html

Exit status: 0 it survives every loss of one; 1 it does not; 2 bad input; 70 an error of sentinelsim itself;
130 interrupted.`;

export function registerSurvive(program: Command, accept: (request: SurviveRequest) => void): void {
  addDeploymentOptions(program.command('survive'))
    .description('what can this deployment lose? every loss of one and of two, in one table')
    .argument('[target]', 'a deployment or a scenario file')
    .option('--runs <n>', 'runs of each loss, with consecutive seeds', parseRunCount, DEFAULT_RUNS)
    .option('--seed <n>', 'seed of the first run of each loss', parseFirstSeed, 1)
    .option('--json', 'print one JSON document and nothing else')
    .option('--html <file>', 'write a page as well: the cluster as a map, and the table')
    .option('--no-color', 'plain text (as NO_COLOR does)')
    .addHelpText('after', EXAMPLES)
    .action((target: string | undefined, options: Omit<SurviveRequest, 'command' | 'target'>) => {
      accept({ command: 'survive', ...withTarget(target, options, 'sentinelsim survive --help') });
    });
}

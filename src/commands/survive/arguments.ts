/** The argument specification of `sentinelsim survive`. */

import type { Command } from 'commander';
import type { FailOnOption } from '../../cli/exitStatus.ts';
import {
  addClientOption,
  addDeploymentOptions,
  addVerboseOption,
  type ClientOption,
  failOnOption,
  type VerboseOption,
  withTarget,
} from '../../cli/options/deploymentOptions.ts';
import { settingsHelp } from '../../cli/options/helpTopics.ts';
import { defaultRunsField, parseFirstSeed, parseRunCount } from '../../cli/options/integerOptions.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';

export interface SurviveRequest extends LoadOptions, FailOnOption, ClientOption, VerboseOption {
  readonly command: 'survive';
  readonly target: string;
  /** Number of runs per failure. */
  readonly runs: number;
  /** Set if `runs` is the default. Pods then get {@link DEFAULT_POD_RUNS}, and double failures may get fewer. */
  readonly hasDefaultRuns?: true;
  /** Seed of the first run of each failure. */
  readonly seed: number;
  readonly json?: true;
  /** Output file for the HTML report. */
  readonly html?: string;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const DEFAULT_RUNS = 20;
/** Pods have twice as many failures, and their scripts make each run slower. */
export const DEFAULT_POD_RUNS = 5;

const EXAMPLES = `
Every node, host, link between two hosts and site fails for a day, alone and with any other one.
Nodes crash or are paused. Hosts and sites are down or partitioned.
On Kubernetes, containers crash or are paused, and pods are killed and not replaced. A deletion,
a drain and a rolling update are each tried alone, and --runs defaults to ${DEFAULT_POD_RUNS}.
Without --runs, double failures get fewer runs where the first ones end alike.

${settingsHelp()}
To state your own placement, add it to the Compose file:
  x-sentinelsim: { hosts: { a: [redis-1, sentinel-1], b: [redis-2] }, sites: { east: [a, b] } }

Examples:
  sentinelsim survive . --client ioredis
  sentinelsim survive example:basic --change replicas=3
  sentinelsim survive . --html survival.html

Exit status: 0 PASS; 1 WARN, FAIL or INCONCLUSIVE; 2 invalid input; 70 internal error.`;

export function registerSurvive(program: Command, accept: (request: SurviveRequest) => void): void {
  addVerboseOption(
    addClientOption(addDeploymentOptions(program.command('survive'))),
    'every row, every failure and the hosts',
  )
    .description('List the single and double failures that need manual recovery')
    .argument('[target]', 'a deployment or a scenario file')
    .option('--runs <n>', 'runs per failure, with consecutive seeds', parseRunCount, DEFAULT_RUNS)
    .option('--seed <n>', 'seed of the first run of each failure', parseFirstSeed, 1)
    .option('--json', 'print the result as JSON')
    .option('--html <file>', 'also write an HTML report with a map of the hosts')
    .addOption(failOnOption())
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action(
      (target: string | undefined, options: Omit<SurviveRequest, 'command' | 'target'>, command: Command) => {
        accept({
          command: 'survive',
          ...defaultRunsField(command),
          ...withTarget(target, options, 'sentinelsim survive --help'),
        });
      },
    );
}

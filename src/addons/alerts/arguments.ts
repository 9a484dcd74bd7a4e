/** The argument specification of `sentinelsim alerts`. */

import type { Command } from 'commander';
import type { FailOnOption } from '../../cli/exitStatus.ts';
import {
  addDeploymentOptions,
  addVerboseOption,
  collectRepeated,
  failOnOption,
  type VerboseOption,
} from '../../cli/options/deploymentOptions.ts';
import { defaultRunsField, parseFirstSeed, parseRunCount } from '../../cli/options/integerOptions.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';

export interface AlertsRequest extends FailOnOption, LoadOptions, VerboseOption {
  readonly command: 'alerts';
  /** Prometheus rule files, an optional prometheus.yml, and one deployment or scenario, in any order. */
  readonly files: readonly string[];
  readonly seed: number;
  readonly runs: number;
  /** Set if `runs` is the default, so that a fault may get fewer. */
  readonly hasDefaultRuns?: true;
  /** Names of faults for which it is acceptable that no alert fires. */
  readonly except?: readonly string[];
  /** Output file for the time series of the first run of each fault. */
  readonly metrics?: string;
  readonly json?: true;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const DEFAULT_RUNS = 20;

const EXAMPLES = `
Examples:
  sentinelsim alerts rules.yml compose.yaml                find faults that raise no alert
  sentinelsim alerts prometheus.yml compose.yaml           use its rules, targets and intervals
  sentinelsim alerts rules.yml compose.yaml --except disk  skip a fault
  sentinelsim alerts rules.yml scenario.yaml --runs 100    show when each alert fires in a scenario

The metrics are those of redis_exporter. Without a prometheus.yml, each node is a target with
instance="<node>" and job="redis" or job="sentinel", scraped and evaluated every 15 s.
Without --runs, a fault gets fewer runs if the first ones all raise a lasting alert.

Exit status: 0 PASS, or a scenario; 1 WARN, FAIL or INCONCLUSIVE; 2 invalid input;
70 internal error.`;

export function registerAlerts(program: Command, accept: (request: AlertsRequest) => void): void {
  addVerboseOption(
    addDeploymentOptions(program.command('alerts')),
    'all rows and warnings, and the faults that each alert detects',
  )
    .description('Find the faults that your Prometheus alerts miss')
    .usage('[options] <rules.yml...> <deployment|scenario>')
    .argument('<files...>', 'Prometheus rule files or prometheus.yml, and a deployment or scenario')
    .option('--seed <n>', 'seed of the first run', parseFirstSeed, 1)
    .option('--runs <n>', 'runs per fault, with consecutive seeds', parseRunCount, DEFAULT_RUNS)
    .option('--except <fault>', 'skip a fault that needs no alert (repeatable)', collectRepeated)
    .option('--metrics <file>', 'write the metrics of the first run of each fault as OpenMetrics')
    .option('--json', 'print the result as JSON')
    .addOption(failOnOption())
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((files: string[], options: Omit<AlertsRequest, 'command' | 'files'>, command: Command) => {
      accept({ command: 'alerts', files, ...defaultRunsField(command), ...options });
    });
}

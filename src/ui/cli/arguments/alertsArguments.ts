/** The argument specification of `sentinelsim alerts`. */
import type { Command } from 'commander';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import { addDeploymentOptions, collectRepeated } from './deploymentOptions.ts';
import { parseFirstSeed, parseRunCount } from './integerOptions.ts';

export interface AlertsRequest extends LoadOptions {
  readonly command: 'alerts';
  /** Prometheus rule files, an optional prometheus.yml, and one deployment or scenario, in any order. */
  readonly files: readonly string[];
  readonly seed: number;
  readonly runs: number;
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
  sentinelsim alerts rules.yml docker-compose.yml               which faults go unalerted
  sentinelsim alerts prometheus.yml docker-compose.yml          with the rules, targets and intervals that it names
  sentinelsim alerts rules.yml docker-compose.yml --except disk
  sentinelsim alerts rules.yml scenario.yaml --runs 100 --json  when each alert fires in a scenario

The series are those of the common Redis exporter. Where no prometheus.yml is named or found beside the files, each node is a
target: job="redis" or job="sentinel", instance="<node>", scraped and evaluated every 15 s.

Exit status: 0, 1 a fault may go unalerted, 2 bad input, 70 an error of sentinelsim itself.`;

export function registerAlerts(program: Command, accept: (request: AlertsRequest) => void): void {
  addDeploymentOptions(program.command('alerts'))
    .description('tell when your Prometheus alerts fire, and for which fault none does')
    .usage('[options] <rules.yml...> <deployment|scenario>')
    .argument('<files...>', 'rule files of Prometheus, its prometheus.yml, and a deployment or a scenario')
    .option('--seed <n>', 'seed of the first run', parseFirstSeed, 1)
    .option('--runs <n>', 'number of runs of each fault, with consecutive seeds', parseRunCount, DEFAULT_RUNS)
    .option('--except <fault>', 'a fault that needs no alert (repeatable)', collectRepeated)
    .option('--metrics <file>', "write the series of the first run of each fault, in Prometheus' text format")
    .option('--json', 'print one JSON document and nothing else')
    .option('--no-color', 'plain text (as NO_COLOR does)')
    .addHelpText('after', EXAMPLES)
    .action((files: string[], options: Omit<AlertsRequest, 'command' | 'files'>) => {
      accept({ command: 'alerts', files, ...options });
    });
}

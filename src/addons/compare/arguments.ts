/** The argument specification of `sentinelsim compare`. */

import type { Command } from 'commander';
import type { FailOnOption } from '../../cli/exitStatus.ts';
import { addVerboseOption, failOnOption, type VerboseOption } from '../../cli/options/deploymentOptions.ts';
import { integerParser, parseFirstSeed, parseRunCount } from '../../cli/options/integerOptions.ts';
import { UsageError } from '../../cli/usageError.ts';
import { MIN_AGREEING_SHARE } from './compareRuns.ts';

export interface CompareRequest extends FailOnOption, VerboseOption {
  readonly command: 'compare';
  /** Files with recorded runs. */
  readonly recordings: readonly string[];
  readonly scenario: string;
  readonly seed: number;
  readonly runs: number;
  readonly json?: true;
  /** Also list the measures on which real and simulated runs agree. */
  readonly all?: true;
  /** Minimum percentage of measures on which real and simulated runs must agree. */
  readonly least: number;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const DEFAULT_RUNS = 200;
const parsePercent = integerParser(0, 100);

const EXAMPLES = `
Examples:
  sentinelsim compare real-*.json scenario.yaml       compare recordings with 200 simulated runs
  sentinelsim compare real.json scenario.yaml --all   show the values of every measure

A recording file holds run results (JSON): one object, an array, or one per line. Create one from
logs with sentinelsim import. Use at least five recordings; fewer can hide differences.

A measure is one number per run, such as the time of the first +sdown. About 1 in 100 differs by
chance, and rare events may be missing from the recordings, so --least defaults to less than 100.

Exit status: 0 enough measures agree, 1 too many differ, 2 invalid input, 70 internal error.`;

export function registerCompare(program: Command, accept: (request: CompareRequest) => void): void {
  const command = program
    .command('compare')
    .description('Compare recordings of a real cluster with the simulation')
    .usage('[options] <real.json...> <scenario.yaml>')
    .argument('<files...>', 'the recordings, followed by their scenario')
    .option('--seed <n>', 'seed of the first simulated run', parseFirstSeed, 1)
    .option('--runs <n>', 'number of simulated runs, with consecutive seeds', parseRunCount, DEFAULT_RUNS)
    .option(
      '--least <percent>',
      'percentage of measures that must agree',
      parsePercent,
      MIN_AGREEING_SHARE * 100,
    )
    .option('--all', 'like --verbose, plus the values of the measures that agree');
  addVerboseOption(command, 'every difference, its p-values and the method')
    .option('--json', 'print the result as JSON')
    .addOption(failOnOption())
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((files: string[], options: Omit<CompareRequest, 'command' | 'recordings' | 'scenario'>) => {
      const scenario = files.pop()!;
      if (files.length === 0) {
        throw new UsageError(
          `error: compare needs at least one recording, followed by the scenario\nSee sentinelsim compare --help.`,
        );
      }
      accept({ command: 'compare', recordings: files, scenario, ...options });
    });
}

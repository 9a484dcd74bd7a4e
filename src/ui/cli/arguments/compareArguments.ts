/** The argument specification of `sentinelsim compare`. */
import type { Command } from 'commander';
import { MIN_AGREEING_SHARE } from '../../../analysis/compare/compareRuns.ts';
import { UsageError } from '../usageError.ts';
import { integerParser, parseFirstSeed, parseRunCount } from './integerOptions.ts';

export interface CompareRequest {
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
  sentinelsim compare real-*.json scenario.yaml          your recordings against 200 seeds of the scenario
  sentinelsim compare real.json scenario.yaml --all      the figures of what agrees, too
  sentinelsim compare real.json scenario.yaml --json     the same as one JSON document

A recording is a run document, a list of them, or one a line. Five recordings or more tell most differences.

Of a hundred measures that are true about one is said to differ by chance, and the fewer recordings, the more rare things are
missing in them: so 97 % are asked for unless --least says otherwise.

Exit status: 0 enough measures agree, 1 too many differ, 2 bad input, 70 an error of sentinelsim itself.`;

export function registerCompare(program: Command, accept: (request: CompareRequest) => void): void {
  program
    .command('compare')
    .description('compare recordings of a real cluster with simulated runs of the same scenario')
    .usage('[options] <real.json...> <scenario.yaml>')
    .argument('<files...>', 'recorded runs, and the scenario that they played as the last one')
    .option('--seed <n>', 'seed of the first simulated run', parseFirstSeed, 1)
    .option('--runs <n>', 'number of simulated runs, with consecutive seeds', parseRunCount, DEFAULT_RUNS)
    .option('--least <percent>', 'measures that have to agree', parsePercent, MIN_AGREEING_SHARE * 100)
    .option('--all', 'list what agrees, too')
    .option('--json', 'print one JSON document and nothing else')
    .option('--no-color', 'plain text (as NO_COLOR does)')
    .addHelpText('after', EXAMPLES)
    .action((files: string[], options: Omit<CompareRequest, 'command' | 'recordings' | 'scenario'>) => {
      const scenario = files.pop()!;
      if (files.length === 0) {
        throw new UsageError(
          `error: nothing to compare ${scenario} with: name recorded runs, then the scenario\nSee sentinelsim compare --help.`,
        );
      }
      accept({ command: 'compare', recordings: files, scenario, ...options });
    });
}

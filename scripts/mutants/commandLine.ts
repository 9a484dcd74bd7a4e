/** Command-line options of `npm run mutants`. */
import { Command, InvalidArgumentError, Option } from 'commander';
import { MUTANTS } from './allMutants.ts';
import type { Mutant } from './mutant.ts';

export interface Options {
  readonly only: string;
  readonly every: number;
  readonly list: boolean;
  readonly json: boolean;
  readonly write: boolean;
  readonly tests: boolean;
  readonly check: boolean;
  readonly defaultRuns?: number;
}

function parsePositiveInteger(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Expected a whole number of at least 1.');
  return Number(text);
}

export function parseOptions(args: readonly string[]): Options {
  return new Command('mutants')
    .description(
      'Puts deliberate faults into models/, one at a time, and shows which properties of properties/ and which tests catch them.\n' +
        'Exit 1: fewer than 95 % are caught.',
    )
    .option('--only <part>', 'those with this in their id or path', '')
    .option('--every <n>', 'each n-th of them', parsePositiveInteger, 1)
    .option('--list', 'show them and run nothing', false)
    .option('--tests', 'ask the tests about every one, not only about those that the properties miss', false)
    .option(
      '--check',
      'only those that scripts/mutants/verdicts.json says properties catch, against the properties',
      false,
    )
    .addOption(
      new Option('--default-runs <n>', 'only the properties, on n runs of clusterOf instead of 500')
        .argParser(parsePositiveInteger)
        .conflicts('write'),
    )
    .option('--json', 'print the outcomes as JSON', false)
    .option('--write', 'renew their rows in scripts/mutants/verdicts.json', false)
    .allowExcessArguments(false)
    .parse(args, { from: 'user' })
    .opts<Options>();
}

export function selectMutants({ only, every }: Options): Mutant[] {
  const matching = MUTANTS.filter(({ id, file }) => id.includes(only) || file.includes(only));
  return matching.filter((_, index) => index % every === 0);
}

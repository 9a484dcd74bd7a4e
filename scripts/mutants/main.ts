import { caughtByProperties } from './againstProperties.ts';
import { caughtByTests } from './againstTests.ts';
import { MutantError, readMutatedFile } from './applyMutant.ts';
import { type Options, parseOptions, selectMutants } from './commandLine.ts';
import type { Mutant } from './mutant.ts';
import {
  caughtFraction,
  formatSummary,
  isCaught,
  MIN_CAUGHT_FRACTION,
  type MutantOutcome,
} from './outcome.ts';
import { propertiesIn, readVerdicts, saveOutcomes } from './savedVerdicts.ts';

async function testMutant(mutant: Mutant, { tests, check, defaultRuns }: Options): Promise<MutantOutcome> {
  const properties = await caughtByProperties(mutant, defaultRuns);
  if (check || defaultRuns || (properties.length > 0 && !tests)) return { mutant, properties };
  return { mutant, properties, test: await caughtByTests(mutant) };
}

function formatOutcome(outcome: MutantOutcome): string {
  const { mutant, properties, test } = outcome;
  const caughtBy = [...properties, ...(test === null || test === undefined ? [] : [test])];
  return `${isCaught(outcome) ? 'caught  ' : 'SURVIVED'} ${mutant.id.padEnd(44)} ${caughtBy.join(', ')}`.trimEnd();
}

function formatMutant({ id, file, rule, wrong }: Mutant): string {
  return `${id.padEnd(44)} ${rule.padEnd(14)} ${file}\n    ${wrong}`;
}

/** The mutants to run. With `--check`, only those that verdicts.json lists as caught by properties. */
function mutantsToRun(options: Options): Mutant[] {
  if (!options.check) return selectMutants(options);
  const verdicts = readVerdicts();
  return selectMutants({ ...options, every: 1 })
    .filter(({ id }) => propertiesIn(verdicts.get(id) ?? '').some((name) => name !== ''))
    .filter((_, index) => index % options.every === 0);
}

async function run(options: Options): Promise<boolean> {
  const mutants = mutantsToRun(options);
  if (mutants.length === 0) {
    throw new MutantError(
      `--only ${options.only}: no mutant has this in its id or path; --list shows them all`,
    );
  }
  for (const mutant of mutants) readMutatedFile(mutant);
  if (options.list) {
    process.stdout.write(`${mutants.map(formatMutant).join('\n')}\n${mutants.length} mutants\n`);
    return true;
  }
  const outcomes: MutantOutcome[] = [];
  for (const mutant of mutants) {
    const outcome = await testMutant(mutant, options);
    outcomes.push(outcome);
    if (!options.json) process.stdout.write(`${formatOutcome(outcome)}\n`);
  }
  if (options.write) saveOutcomes(outcomes);
  if (options.json) process.stdout.write(`${JSON.stringify(outcomes, null, 2)}\n`);
  else process.stdout.write(`\n${formatSummary(outcomes)}\n`);
  return options.check ? outcomes.every(isCaught) : caughtFraction(outcomes) >= MIN_CAUGHT_FRACTION;
}

try {
  if (!(await run(parseOptions(process.argv.slice(2))))) process.exitCode = 1;
} catch (error) {
  if (!(error instanceof MutantError)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}

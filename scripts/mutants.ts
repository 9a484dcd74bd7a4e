/**
 * `npm run mutants`: mutation testing of the models against the properties and tests. The options are defined
 * in scripts/mutants/arguments.ts.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { caughtByProperties } from './mutants/againstProperties.ts';
import { caughtByTests } from './mutants/againstTests.ts';
import { mutatedFile, Refusal } from './mutants/apply.ts';
import { chosen, type Options, readOptions } from './mutants/arguments.ts';
import type { Mutant } from './mutants/mutant.ts';
import { isCaught, LEAST_SHARE, type Outcome, shareCaught, summary } from './mutants/outcome.ts';
import { propertiesIn, readVerdicts, withOutcomes } from './mutants/table.ts';

const PAGE = new URL('../docs/mutants.md', import.meta.url);
const readPage = () => readFileSync(PAGE, 'utf8');

async function testMutant(mutant: Mutant, { tests, check }: Options): Promise<Outcome> {
  const properties = await caughtByProperties(mutant);
  if (check || (properties.length > 0 && !tests)) return { mutant, properties };
  return { mutant, properties, test: await caughtByTests(mutant) };
}

function formatOutcome(outcome: Outcome): string {
  const { mutant, properties, test } = outcome;
  const caughtBy = [...properties, ...(test === null || test === undefined ? [] : [test])];
  return `${isCaught(outcome) ? 'caught  ' : 'SURVIVED'} ${mutant.id.padEnd(44)} ${caughtBy.join(', ')}`.trimEnd();
}

function formatMutant({ id, file, rule, wrong }: Mutant): string {
  return `${id.padEnd(44)} ${rule.padEnd(14)} ${file}\n    ${wrong}`;
}

/** The mutants to run. With `--check`, only those that docs/mutants.md lists as caught by properties. */
function mutantsToRun(options: Options): Mutant[] {
  if (!options.check) return chosen(options);
  const verdicts = readVerdicts(readPage());
  return chosen({ ...options, every: 1 })
    .filter(({ id }) => propertiesIn(verdicts.get(id) ?? '').some((name) => name !== ''))
    .filter((_, index) => index % options.every === 0);
}

async function run(options: Options): Promise<boolean> {
  const mutants = mutantsToRun(options);
  if (mutants.length === 0) {
    throw new Refusal(`--only ${options.only}: no mutant has this in its id or path; --list shows them all`);
  }
  for (const mutant of mutants) mutatedFile(mutant);
  if (options.list) {
    process.stdout.write(`${mutants.map(formatMutant).join('\n')}\n${mutants.length} mutants\n`);
    return true;
  }
  const outcomes: Outcome[] = [];
  for (const mutant of mutants) {
    const outcome = await testMutant(mutant, options);
    outcomes.push(outcome);
    if (!options.json) process.stdout.write(`${formatOutcome(outcome)}\n`);
  }
  if (options.write) writeFileSync(PAGE, withOutcomes(readPage(), outcomes));
  if (options.json) process.stdout.write(`${JSON.stringify(outcomes, null, 2)}\n`);
  else process.stdout.write(`\n${summary(outcomes)}\n`);
  return options.check ? outcomes.every(isCaught) : shareCaught(outcomes) >= LEAST_SHARE;
}

try {
  if (!(await run(readOptions(process.argv.slice(2))))) process.exitCode = 1;
} catch (error) {
  if (!(error instanceof Refusal)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}

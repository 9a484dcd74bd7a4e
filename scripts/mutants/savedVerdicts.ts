/** Reads and writes what catches each mutant, and the total in docs/contributing/tools.md. */
import { readFileSync, writeFileSync } from 'node:fs';
import { MUTANTS } from './allMutants.ts';
import type { MutantOutcome } from './outcome.ts';
import { SURVIVOR_EXPLANATIONS } from './survivorExplanations.ts';

const VERDICTS = new URL('./verdicts.json', import.meta.url);
const PAGE = new URL('../../docs/contributing/tools.md', import.meta.url);
const START = '<!-- mutants -->\n';
const END = '<!-- end mutants -->';
const BY_TEST = 'test ';
const SURVIVES = 'survives';
const NOT_RUN = 'not run';

/** By mutant id: the properties or the test that catch it. */
export type MutantVerdicts = ReadonlyMap<string, string>;

export function readVerdicts(): MutantVerdicts {
  return new Map(Object.entries(JSON.parse(readFileSync(VERDICTS, 'utf8'))));
}

/** Names of the properties in a verdict. Empty if no property caught the mutant. */
export function propertiesIn(verdict: string): string[] {
  const isNotByProperty = verdict.startsWith(BY_TEST) || verdict.startsWith(SURVIVES) || verdict === NOT_RUN;
  return isNotByProperty ? [] : verdict.split(', ');
}

export function isSurvivor(verdict: string): boolean {
  return verdict.startsWith(SURVIVES) || verdict === NOT_RUN;
}

function verdictOf({ mutant, properties, test }: MutantOutcome): string {
  if (properties.length > 0) return properties.join(', ');
  if (test === undefined) return NOT_RUN;
  if (test === null) return `${SURVIVES}: ${SURVIVOR_EXPLANATIONS[mutant.id] ?? 'not explained'}`;
  return `${BY_TEST}${test
    .split(' › ')[0]!
    .replace(/^test\//, '')
    .replace(/\.test\.ts$/, '')}`;
}

const percent = (part: number, total: number) => `${((100 * part) / total).toFixed(1)} %`;

export function formatScores(verdicts: readonly string[]): string {
  const total = verdicts.length;
  const byProperties = verdicts.filter((verdict) => propertiesIn(verdict).length > 0).length;
  const survived = verdicts.filter(isSurvivor).length;
  return (
    `${total} mutants: properties catch ${byProperties} (${percent(byProperties, total)}), tests alone ` +
    `${total - byProperties - survived}, survivors: ${survived}; ${percent(total - survived, total)} are caught.`
  );
}

/** Mutants that were not run keep their verdicts; those of deleted mutants are removed. */
export function saveOutcomes(outcomes: readonly MutantOutcome[]): void {
  const known = new Map(readVerdicts());
  for (const outcome of outcomes) known.set(outcome.mutant.id, verdictOf(outcome));
  const verdicts = Object.fromEntries(MUTANTS.map(({ id }) => [id, known.get(id) ?? NOT_RUN]));
  writeFileSync(VERDICTS, `${JSON.stringify(verdicts, null, 2)}\n`);
  const page = readFileSync(PAGE, 'utf8');
  writeFileSync(
    PAGE,
    `${page.split(START)[0]}${START}${formatScores(Object.values(verdicts))}\n${END}${page.split(END)[1]}`,
  );
}

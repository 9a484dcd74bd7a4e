/** Reads one run result from a file. */
import { shownMessage } from '../../domain/secrets/shownMessage.ts';
import { addError, fileStart, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { type ExplainableRun, explainableRun, runDocumentSchema } from './explainableRun.ts';
import { type JsonRecord, readJsonRecords } from './jsonRecords.ts';
import { validateRecords } from './schemaErrors.ts';

const SCENARIO_HINT = 'this looks like a scenario; rename it to end in .yaml';
const SEEDS_SHOWN_MAX = 10;

/**
 * Reads the run with the given seed, or the first run if `seed` is null.
 * @returns the run, in `of` the number of runs in the file, and in `at` the positions of the run's values.
 * @throws InputError if the file or the run is invalid.
 */
export function readRunDocument(
  file: string,
  seed: number | null,
): { run: ExplainableRun; of: number; at: JsonRecord['at'] } {
  const problems: Problems = [];
  const records = readJsonRecords(file, problems);
  throwIfErrors(problems);
  const chosen = seed === null ? records[0] : records.find(({ value }) => seedOf(value) === seed);
  if (chosen === undefined) addNoSuchSeed(file, seed, records, problems);
  const [parsed] = validateRecords(
    chosen === undefined ? [] : [chosen],
    runDocumentSchema,
    SCENARIO_HINT,
    problems,
  );
  throwIfErrors(problems);
  const run = withShownLogLines(explainableRun(parsed!.document));
  return { run, of: records.length, at: parsed!.record.at };
}

/** Releases up to 0.12.0 stored the lines of imported logs whole. */
function withShownLogLines(run: ExplainableRun): ExplainableRun {
  if (run.logs === undefined) return run;
  const lines = run.logs.lines.map((line) => ({ ...line, text: shownMessage(line.text) }));
  return { ...run, logs: { ...run.logs, lines } };
}

function addNoSuchSeed(
  file: string,
  seed: number | null,
  records: readonly JsonRecord[],
  problems: Problems,
): void {
  const seeds = records.map(({ value }) => seedOf(value)).filter((each) => each !== undefined);
  const more = seeds.length > SEEDS_SHOWN_MAX ? ' …' : '';
  addError(problems, fileStart(file), `no run with seed ${seed} in this file`, {
    shown: seeds.length === 0 ? 'no seeds' : `seeds ${seeds.slice(0, SEEDS_SHOWN_MAX).join(', ')}${more}`,
    expected: 'a seed from the file, or no --seed',
  });
}

function seedOf(value: unknown): number | undefined {
  const seed = (value as { readonly seed?: unknown } | null)?.seed;
  return typeof seed === 'number' ? seed : undefined;
}

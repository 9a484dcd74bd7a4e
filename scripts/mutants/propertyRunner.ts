/**
 * Checks the properties against the (mutated) models that this file is bundled with. Runs as a separate
 * process, because a mutant may loop forever. Prints one line per run, with the properties that this run is
 * the first to violate.
 */

import { catalogue } from '../../properties/subjects/catalogue.ts';
import { tuneV8ForManyRuns } from '../../src/cli/v8Flags.ts';
import { checkRun } from '../../src/library/properties/checkRun.ts';
import type { ArbitraryRun } from '../../src/properties.ts';
import { defaultRuns } from './defaultRuns.ts';
import { THROWS } from './outcome.ts';

/**
 * Properties that are not checked here, because they test the determinism of the engine rather than the
 * models.
 */
const ENGINE_PROPERTIES = ['same-seed-same-run', 'nothing-before-its-cause', 'forks-start-the-same'];
/** Number of further runs after the first violation, to find other properties that catch the mutant. */
const RUNS_AFTER_FIRST_VIOLATION = 15;
/** Event budget: several times what the runs need with the unmodified models. */
const MAX_EVENTS = 200_000_000;

let remainingProperties = catalogue.filter(({ name, holds }) => holds && !ENGINE_PROPERTIES.includes(name));
let events = 0;

/** Names of the properties that this run violates. */
function violatedProperties(draw: () => ArbitraryRun): string[] {
  try {
    const { prepared, seed } = draw();
    const { judgements, handledEvents } = checkRun(prepared, seed, remainingProperties);
    events += handledEvents;
    return judgements
      .filter(({ verdict }) => verdict.violation !== null)
      .map(({ property }) => property.name);
  } catch {
    return [THROWS];
  }
}

tuneV8ForManyRuns(true);
const violated = new Set<string>();
let runsLeft = Number.POSITIVE_INFINITY;
for (const run of defaultRuns(Number(process.argv[2]) || undefined)) {
  const newlyViolated = violatedProperties(run).filter((name) => !violated.has(name));
  for (const name of newlyViolated) violated.add(name);
  remainingProperties = remainingProperties.filter(({ name }) => !violated.has(name));
  process.stdout.write(`${newlyViolated.join(' ')}\n`);
  runsLeft = Math.min(
    runsLeft - 1,
    violated.size > 0 ? RUNS_AFTER_FIRST_VIOLATION : Number.POSITIVE_INFINITY,
  );
  if (runsLeft <= 0 || events > MAX_EVENTS) break;
}

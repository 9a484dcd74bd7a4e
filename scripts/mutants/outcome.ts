/** The outcome of testing a mutant, and summary figures over all outcomes. */
import type { Mutant } from './mutant.ts';

/** Reported instead of a property name if the mutated model threw an error. */
export const THROWS = '(throws)';
/** Reported instead of a property or test name if the simulation timed out. */
export const NEVER_ENDS = '(never-ends)';

export interface MutantOutcome {
  readonly mutant: Mutant;
  /** Names of the properties that caught the mutant. Empty if none did. */
  readonly properties: readonly string[];
  /**
   * The first test that caught the mutant, as `file › title`. Null if none did, undefined if no tests were
   * run.
   */
  readonly test?: string | null;
}

export function isCaught({ properties, test }: MutantOutcome): boolean {
  return properties.length > 0 || (test !== null && test !== undefined);
}

/** Minimum fraction of mutants that must be caught. */
export const MIN_CAUGHT_FRACTION = 0.95;

export function caughtFraction(outcomes: readonly MutantOutcome[]): number {
  return outcomes.filter(isCaught).length / outcomes.length;
}

const percent = (part: number, total: number) => `${((100 * part) / total).toFixed(1)} %`;

/** One-line summary: `N mutants: ...`. */
export function formatSummary(outcomes: readonly MutantOutcome[]): string {
  const byProperties = outcomes.filter(({ properties }) => properties.length > 0).length;
  const caught = outcomes.filter(isCaught).length;
  const total = outcomes.length;
  return (
    `${total} mutants: ${byProperties} caught by properties (${percent(byProperties, total)}), ` +
    `${caught - byProperties} by tests only, ${total - caught} survived; ${percent(caught, total)} caught`
  );
}

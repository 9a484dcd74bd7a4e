/** Applies a mutant to the source text of its file. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Mutant } from './mutant.ts';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** An expected failure whose message is shown to the user without a stack trace. */
export class MutantError extends Error {}

/**
 * Returns the text with the mutation applied.
 * @throws {@link MutantError} unless `find` occurs exactly once.
 */
export function applyMutant({ id, file, find, replace }: Mutant, text: string): string {
  const occurrences = text.split(find).length - 1;
  if (occurrences === 1) return text.replace(find, () => replace);
  throw new MutantError(
    `mutant ${id}: in ${file} this stands ${occurrences} times, expected once; change its \`find\` in scripts/mutants/list/:\n${find}`,
  );
}

/** Reads the mutant's file and returns its mutated text. */
export function readMutatedFile(mutant: Mutant): string {
  return applyMutant(mutant, readFileSync(`${ROOT}${mutant.file}`, 'utf8'));
}

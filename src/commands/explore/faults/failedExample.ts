/** Chooses the variant whose failure a report explains. */
import type { FaultVariant } from '../shared/faultAnswer.ts';

/** True for the values on both sides of a limit. */
export function bordersLimit(variant: FaultVariant, variants: readonly FaultVariant[]): boolean {
  const index = variants.indexOf(variant);
  return [variants[index - 1], variants[index + 1]].some(
    (other) => other?.configuration === variant.configuration && other.verdict !== variant.verdict,
  );
}

/** In a list it is the current one if that fails, so that no variant is charged with a failure of the files. */
export function failedExampleOf(variants: readonly FaultVariant[]): FaultVariant | undefined {
  const failed = variants.filter(({ failure }) => failure !== null);
  const current = failed.find(({ isCurrent, value }) => isCurrent && value === null);
  return current ?? failed.find((each) => bordersLimit(each, variants)) ?? failed[0];
}

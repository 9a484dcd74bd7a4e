import { drawBelow, type RandomStream } from '../../models/random.ts';

/** Further simulations are expensive, so only one run in this many is checked. */
export const SAMPLE_ONE_IN = 20;

/** True for one run in {@link SAMPLE_ONE_IN}, chosen by its seed. */
export function isSampled(random: RandomStream): boolean {
  return drawBelow(random, SAMPLE_ONE_IN) === 0;
}

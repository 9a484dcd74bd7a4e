/** The sentences of a fix. */

import { capitalize } from '../../util/text/format.ts';
import type { TriedFix } from './explanation.ts';
import { effectsText } from './figures.ts';

/** For advice that no replay has tried. */
export const notSimulated = (advice: string): string => `${advice} (not simulated)`;

/** The instruction and its effect, in lower case and without a full stop. */
export function triedFixText({ text, effects, limit, rest, tradeOff }: TriedFix): string {
  return [`${text}: ${effectsText(effects)}`, limit && `But ${limit}`, rest && capitalize(rest), tradeOff]
    .filter(Boolean)
    .join('. ');
}

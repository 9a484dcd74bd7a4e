/** The sentences of a fix. */

import type { TriedFix } from '../explanation.ts';
import { effectsText } from './figures.ts';

/** For advice that no replay has tried. It goes before a trade-off. */
export const notSimulated = (advice: string): string =>
  advice.replace(/(\. Trade-off: .*)?$/, (tradeOff) => ` (not simulated)${tradeOff}`);

/** The instruction and its effect, in lower case and without a full stop. */
export function triedFixText({ text, effects, limit, tradeOff }: TriedFix): string {
  return [`${text}: ${effectsText(effects)}`, limit && `But ${limit}`, tradeOff].filter(Boolean).join('. ');
}

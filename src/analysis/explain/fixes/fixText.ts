/** The sentences of a fix. */

import { shellCommand } from '../../../util/text/shellCommand.ts';
import type { TriedFix } from '../explanation.ts';
import { effectsText } from './figures.ts';

/** For advice that no replay has tried. It goes before a trade-off. */
export const notSimulated = (advice: string): string =>
  advice.replace(/(\. Trade-off: .*)?$/, (tradeOff) => ` (not simulated)${tradeOff}`);

/** The instruction and its effect, in lower case and without a full stop. */
export function triedFixText({ text, effects, tradeOff }: TriedFix): string {
  return `${text}: ${effectsText(effects)}${tradeOff === undefined ? '' : `. ${tradeOff}`}`;
}

/** Empty if the fix is an edit of the scenario. */
export const fixOptionsText = ({ options }: TriedFix): string => shellCommand(options);

/** The sentences of a fix. */

import { capitalize } from '../util/text/format.ts';
import type { TriedFix } from './explanation.ts';
import { effectsText } from './figures.ts';

/** For advice that no replay has tried. */
export const notSimulated = (advice: string): string => `${advice} (not simulated)`;

export const LAST_RESORT = 'This risks data, but without it writes do not resume in this run';

/** The instruction and its effect, in lower case and without a full stop. */
export function fixWithoutCostText({ text, effects, rest, tradeOff, isLastResort }: TriedFix): string {
  return [`${text}: ${effectsText(effects)}`, rest && capitalize(rest), isLastResort && LAST_RESORT, tradeOff]
    .filter(Boolean)
    .join('. ');
}

/** For a report without a row `Cost`. */
export const withCostText = (fix: string, cost: string | undefined): string =>
  cost === undefined ? fix : `${fix}. Cost: ${cost}`;

export const triedFixText = (fix: TriedFix): string => withCostText(fixWithoutCostText(fix), fix.limit);

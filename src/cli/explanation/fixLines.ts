/** The fixes of an incident on the screens of `run` and `explain`. */

import type { TriedFix } from '../../analysis/explain/explanation.ts';
import { fixOptionsText, triedFixText } from '../../analysis/explain/fixes/fixText.ts';
import { capitalizeWord, pluralize } from '../../util/text/format.ts';
import { PAGE_WIDTH, withLabelColumn, wrapKeepingUnits } from '../../util/text/wrap.ts';
import { LABEL_WIDTH } from '../footer.ts';

const WIDTH = PAGE_WIDTH - LABEL_WIDTH;

function linesOf(fix: TriedFix): string[] {
  const lines = wrapKeepingUnits(`${capitalizeWord(triedFixText(fix))}.`, WIDTH);
  const options = fixOptionsText(fix);
  if (options === '') return lines;
  // The options are never wrapped, so that they can be copied.
  const last = `${lines.at(-1)} Try ${options}`;
  return last.length <= WIDTH ? lines.with(-1, last) : [...lines, `Try ${options}`];
}

/** The lines of each fix, the best first. */
export function fixBlocks(fixes: readonly TriedFix[], failedTries: number): string[][] {
  if (fixes.length > 0) return fixes.map((fix) => withLabelColumn('Fix:', linesOf(fix), LABEL_WIDTH));
  const text = `${pluralize(failedTries, 'change was', 'changes were')} replayed, and none clearly helps.`;
  return failedTries === 0 ? [] : [withLabelColumn('No fix', [text], LABEL_WIDTH)];
}

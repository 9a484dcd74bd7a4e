/** The lines with which `explain --require` begins. They judge only the thresholds, so they have no verdict. */

import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrapKeepingUnits } from '../../../util/text/wrap.ts';
import type { IncidentThreshold } from '../judgeThresholds.ts';

const OUTCOMES = [
  { status: 'failed', mark: '✗', colour: 'red', outcome: 'is not met' },
  { status: 'unexercised', mark: '?', colour: 'yellow', outcome: 'cannot be judged' },
  { status: 'passed', mark: '✓', colour: 'green', outcome: 'is met' },
] as const;

/** Each threshold with its figure and reason, the worst first, and then a blank line. */
export function thresholdLines(thresholds: readonly IncidentThreshold[], paint: Paint): string[] {
  const lines = OUTCOMES.flatMap(({ status, mark, colour, outcome }) =>
    thresholds
      .filter((each) => each.status === status)
      .flatMap(({ text, observed, reasons }) => {
        const texts = [`"${text}" ${outcome} in this run: observed ${observed}.`, ...reasons];
        const [first, ...rest] = withLabelColumn(
          mark,
          texts.flatMap((each) => wrapKeepingUnits(each, PAGE_WIDTH - 2)),
          2,
        );
        return [first!.replace(mark, paint[colour]), ...rest];
      }),
  );
  return lines.length === 0 ? [] : [...lines, ''];
}

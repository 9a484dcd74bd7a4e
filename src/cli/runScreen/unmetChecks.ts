/** Lists the checks that failed or had nothing to measure. */
import type { CheckOutcome } from '../../domain/verdict/verdict.ts';
import type { Paint } from '../../util/text/terminalColours.ts';
import { hangingLines } from './screenLayout.ts';

export const unmetMark = ({ status }: CheckOutcome): string => (status === 'failed' ? '✗' : '?');

export function unmetCheckLines(check: CheckOutcome, text: string, paint: Paint): string[] {
  const mark = unmetMark(check);
  const [first, ...rest] = hangingLines(`  ${mark} `, text);
  return [first!.replace(mark, check.status === 'failed' ? paint.red : paint.yellow), ...rest];
}

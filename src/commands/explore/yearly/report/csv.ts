/** Formats the result of a study as CSV, with one line per variant and figure. Times are in ms per year. */

import { csvCell } from '../../../../util/text/escapes.ts';
import type { Answer } from '../../shared/studyResult.ts';

export function studyCsv({ variants, figures }: Answer): string {
  const rows = variants.flatMap(({ name, isRecommended, runs, year }) =>
    figures.map((figure) => {
      const { value, low, high } = year[figure.name];
      return [name, isRecommended ? 'yes' : 'no', runs, figure.name, figure.unit, value, low, high];
    }),
  );
  const header = ['variant', 'recommended', 'runs', 'figure', 'unit', 'a year', 'low', 'high'];
  return [header, ...rows].map((row) => row.map(csvCell).join(',')).join('\n');
}

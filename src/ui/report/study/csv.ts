/** The answer of a study as CSV: a line for each variant and figure. Times are milliseconds a year. */
import type { Answer } from '../../../analysis/study/answer.ts';

function field(value: string | number | null): string {
  const text = value === null ? '' : String(value);
  return /[",\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

export function studyCsv({ variants, figures }: Answer): string {
  const rows = variants.flatMap(({ name, isRecommended, runs, year }) =>
    figures.map((figure) => {
      const { value, low, high } = year[figure.name];
      return [name, isRecommended ? 'yes' : 'no', runs, figure.name, figure.unit, value, low, high];
    }),
  );
  const head = ['variant', 'recommended', 'runs', 'figure', 'unit', 'a year', 'low', 'high'];
  return [head, ...rows].map((row) => row.map(field).join(',')).join('\n');
}

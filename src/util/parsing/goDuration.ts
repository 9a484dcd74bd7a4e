/** Parses durations in Go's syntax, as Docker does. */

const UNITS_MS: Readonly<Record<string, number>> = {
  ns: 0.000_001,
  us: 0.001,
  µs: 0.001,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
};
const PART = /(\d+(?:\.\d*)?|\.\d+)(ns|us|µs|ms|s|m|h|d|w)/g;

/** Parses a duration such as `1m30s` into ms. Null if the text is invalid. */
export function parseGoDurationMs(text: string): number | null {
  if (text === '0') return 0;
  if (text === '' || text.replace(PART, '') !== '') return null;
  let total = 0;
  for (const [, number, unit] of text.matchAll(PART)) total += Number(number) * UNITS_MS[unit!]!;
  return Math.round(total);
}

/** Times in container scripts. */

/** The Unix time at which the first start begins. */
export const FIRST_START_S = 1_735_689_600;

const SECONDS_PER_UNIT: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 };

/** Parses an argument of `sleep` or `timeout`, such as `5`, `1.5m` or `infinity`. NaN if it is invalid. */
export function parseDurationUs(time: string): number {
  if (/^inf/i.test(time)) return Infinity;
  const [, amount, unit = ''] = /^([\d.]+)([smhd]?)$/.exec(time) ?? [];
  return Math.round(Number(amount) * SECONDS_PER_UNIT[unit]! * 1e6);
}

/** The worst of some runs varies with the seeds, because detection and replication have periods of a second. */
const VARIATION = { ms: { share: 0.03, least: 1000 }, count: { share: 0.1, least: 1 } } as const;

/** Whether a worst figure has grown by more than other seeds usually explain. */
export function exceedsVariation(before: number, after: number, unit: keyof typeof VARIATION): boolean {
  const { share, least } = VARIATION[unit];
  return after - before >= Math.max(least, share * before);
}

/**
 * The share of a JSON value's bytes that LZF leaves, by byte range, from scripts/measure/snapshotSpeeds.ts.
 * Each value is compressed alone, so short ones do not shrink.
 */
const RANGES = [
  { fromBytes: 0, toBytes: 100, share: 1 },
  { fromBytes: 100, toBytes: 1000, share: 0.62 },
  { fromBytes: 1000, toBytes: Number.POSITIVE_INFINITY, share: 0.46 },
] as const;

/** The bytes of a value in an RDB (R-FULL-7). A `ratio` of 2 halves it. */
export function compressedBytes(valueBytes: number, ratio?: number): number {
  if (ratio !== undefined) return Math.ceil(valueBytes / ratio);
  let bytes = 0;
  for (const { fromBytes, toBytes, share } of RANGES)
    bytes += share * Math.max(0, Math.min(valueBytes, toBytes) - fromBytes);
  return Math.ceil(bytes);
}

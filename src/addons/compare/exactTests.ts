/**
 * Two-sided exact tests for small samples: Fisher's for proportions, Kolmogorov-Smirnov for distributions.
 */

/** Relative tolerance for rounding errors in floating-point comparisons. */
const RELATIVE_ERROR = 1e-9;

/** Cache of log(n!), indexed by n. */
const logFactorials: number[] = [0];

function logFactorial(n: number): number {
  for (let i = logFactorials.length; i <= n; i++) logFactorials.push(logFactorials[i - 1]! + Math.log(i));
  return logFactorials[n]!;
}

function logChoose(n: number, k: number): number {
  return logFactorial(n) - logFactorial(k) - logFactorial(n - k);
}

/** Returns the p-value of Fisher's exact test for the hypothesis that both samples have the same hit rate. */
export function fisherExact(hitsA: number, totalA: number, hitsB: number, totalB: number): number {
  const hits = hitsA + hitsB;
  const probability = (inA: number) =>
    Math.exp(logChoose(totalA, inA) + logChoose(totalB, hits - inA) - logChoose(totalA + totalB, hits));
  const observed = probability(hitsA);
  let sum = 0;
  for (let inA = Math.max(0, hits - totalB); inA <= Math.min(totalA, hits); inA++) {
    const each = probability(inA);
    if (each <= observed * (1 + RELATIVE_ERROR)) sum += each;
  }
  return Math.min(1, sum);
}

/**
 * Returns the largest distance between the empirical distributions of two samples sorted in ascending order.
 */
export function ksStatistic(a: readonly number[], b: readonly number[]): number {
  let i = 0;
  let j = 0;
  let maxDistance = 0;
  while (i < a.length && j < b.length) {
    const value = Math.min(a[i]!, b[j]!);
    while (i < a.length && a[i]! <= value) i++;
    while (j < b.length && b[j]! <= value) j++;
    maxDistance = Math.max(maxDistance, Math.abs(i / a.length - j / b.length));
  }
  return maxDistance;
}

/** For each index of the pooled, sorted samples: whether the value is the last of a group of equal values. */
function tieGroupEnds(a: readonly number[], b: readonly number[]): boolean[] {
  const pooled = [...a, ...b].sort((x, y) => x - y);
  return pooled.map((value, index) => index === pooled.length - 1 || pooled[index + 1]! > value);
}

/**
 * Returns the p-value of the two-sample Kolmogorov-Smirnov test; both samples must be sorted in ascending
 * order. The p-value is the share of all splits of the pooled values whose statistic is at least as large
 * (Schröer and Trenkler 1995), so it is exact even with ties.
 */
export function ksExact(a: readonly number[], b: readonly number[]): number {
  const distance = ksStatistic(a, b) * (1 - RELATIVE_ERROR);
  if (distance <= 0) return 1;
  const ends = tieGroupEnds(a, b);
  // reach[j]: probability that a random lattice path from (0,0) to (i,j) has reached `distance` at some
  // point.
  const reachesDistance = (i: number, j: number) =>
    i + j > 0 && ends[i + j - 1]! && Math.abs(i / a.length - j / b.length) >= distance;
  const reach = new Float64Array(b.length + 1);
  for (let i = 0; i <= a.length; i++) {
    for (let j = 0; j <= b.length; j++) {
      if (reachesDistance(i, j)) reach[j] = 1;
      else if (i + j === 0) reach[j] = 0;
      else {
        const left = j === 0 ? 0 : (j / (i + j)) * reach[j - 1]!;
        const above = i === 0 ? 0 : (i / (i + j)) * reach[j]!;
        reach[j] = left + above;
      }
    }
  }
  return reach[b.length]!;
}

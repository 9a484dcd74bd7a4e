/** Chooses among the modelled versions of a client library. */

const partsOf = (version: string) => version.split('.').map(Number);

/** True if one version is a prefix of the other: 5 and 5.4 match 5, and 6 matches 6.2, but 6.1 does not. */
export function matchesVersion(wanted: string, known: string): boolean {
  return `${wanted}.`.startsWith(`${known}.`) || `${known}.`.startsWith(`${wanted}.`);
}

/** A major version apart is farther than any number of minor versions. */
const MINORS_PER_MAJOR = 1000;

/**
 * Returns the newest of `known` (oldest first) that matches, or else the nearest: of the nearest major
 * version, the nearest minor one. Of two equally near ones it takes the older, whose behaviour the wanted
 * version has inherited.
 */
export function nearestVersion(wanted: string, known: readonly string[]): string {
  const [major = 0, minor = 0] = partsOf(wanted);
  const distanceTo = (version: string) => {
    const [otherMajor = 0, otherMinor = 0] = partsOf(version);
    if (otherMajor === major) return Math.abs(otherMinor - minor);
    const majors = Math.abs(otherMajor - major) * 2 * MINORS_PER_MAJOR;
    return majors + (otherMajor < major ? -otherMinor : otherMinor);
  };
  return (
    known.findLast((each) => matchesVersion(wanted, each)) ??
    known.reduce((best, each) => (distanceTo(each) < distanceTo(best) ? each : best))
  );
}

/** The version ranges of npm, pip, Poetry, Maven, Gradle, NuGet and Bundler. Their notations do not conflict. */
import { compareVersions } from 'compare-versions';
import { matchesVersion } from '../../../../models/client/libraries/versions.ts';

/** The versions from `min` up to but excluding `limit`. Null for no bound. */
interface VersionInterval {
  readonly min: string | null;
  readonly limit: string | null;
}

/** The first version that does not begin with the first `length` parts of `version`. */
function after(version: string, length = version.split('.').length): string {
  const parts = version.split('.').slice(0, Math.max(1, length)).map(Number);
  return [...parts.slice(0, -1), parts.at(-1)! + 1].join('.');
}

function intervalOf(operator: string, version: string, isWildcard: boolean): VersionInterval {
  const parts = version.split('.');
  // Without a wildcard, pip's `==7` means 7.0 and not every 7.x.
  const exact = operator.startsWith('==') && !isWildcard && parts.length === 1 ? `${version}.0` : version;
  switch (operator) {
    case '>':
    case '>=':
      return { min: version, limit: null };
    case '<':
      return { min: null, limit: version };
    case '<=':
      return { min: null, limit: after(version) };
    case '!=':
      return { min: null, limit: null };
    case '^':
      return { min: version, limit: after(version, parts[0] === '0' ? 2 : 1) };
    case '~':
      return { min: version, limit: after(version, 2) };
    case '~=':
    case '~>':
      return { min: version, limit: after(version, parts.length - 1) };
    default:
      return { min: exact, limit: after(exact) };
  }
}

/** Rewrites `[1.0,2.0)` and `1.0 - 2.0` with comparison operators. */
function withOperators(range: string): string {
  const [, min, max, end] =
    /^[[(]\s*([\w.-]*)\s*,\s*([\w.-]*)\s*([\])])$/.exec(range) ?? /^(\S+) - (\S+)$/.exec(range) ?? [];
  if (min === undefined) return range.replace(/^\[(.*)\]$/, '$1');
  return [min && `>=${min}`, max && `${end === ')' ? '<' : '<='}${max}`].join(' ');
}

const COMPARISON = /(?:^|[\s,])(===?|[<>!~]=|~>|[<>=^~]?)\s*v?(\d{1,9}(?:\.\d{1,9}){0,3})(\.[*x+])?/g;

/** Null if the text names no version, as a URL or `latest` does. */
function parseInterval(range: string): VersionInterval | null {
  const intervals = [...withOperators(range.trim()).matchAll(COMPARISON)].map(
    ([, operator, version, wildcard]) => intervalOf(operator!, version!, wildcard !== undefined),
  );
  const sorted = (key: keyof VersionInterval) =>
    intervals.flatMap((each) => each[key] ?? []).sort(compareVersions);
  const interval = { min: sorted('min').at(-1) ?? null, limit: sorted('limit')[0] ?? null };
  return interval.min === null && interval.limit === null ? null : interval;
}

const intervalsOf = (range: string) => range.split('||').flatMap((each) => parseInterval(each) ?? []);

/** True if some release of a series, such as 7.4, lies in the interval. */
function overlaps(series: string, { min, limit }: VersionInterval): boolean {
  return (
    (min === null || compareVersions(after(series), min) > 0) &&
    (limit === null || compareVersions(series, limit) < 0)
  );
}

/** The series just below a limit: 4.1 for `<4.2`, and 3 for `<4.0`. */
function before(limit: string): string {
  const parts = limit
    .replace(/(?:\.0)+$/, '')
    .split('.')
    .map(Number);
  return [...parts.slice(0, -1), Math.max(0, parts.at(-1)! - 1)].join('.');
}

/** True if the range allows only one release. */
export const isPinned = (range: string) => /^\s*(?:=|v?\d+\.\d+)[^*,|+x<>]*$/.test(range);

/**
 * Returns the newest of `known` (oldest first) that the range allows, or else a version in the range. Null if
 * the range names no version. `preferred` wins if the range allows it: a framework's own limit.
 */
export function newestIn(range: string, known: readonly string[], preferred: string | null): string | null {
  const intervals = intervalsOf(range);
  const last = intervals.at(-1);
  if (last === undefined) return preferred;
  const isAllowed = (series: string) => intervals.some((interval) => overlaps(series, interval));
  const allowed = [...known, ...(preferred === null || isPinned(range) ? [] : [preferred])].findLast(
    isAllowed,
  );
  if (allowed !== undefined) return allowed;
  const { min, limit } = last;
  if (limit === null) return min;
  const newest = before(limit);
  return min !== null && matchesVersion(newest, min) ? min : newest;
}

/** The highest series of a range, or its only release. Null if it has no upper bound. */
export function versionIn(range: string): string | null {
  const limit = intervalsOf(range).at(-1)?.limit ?? null;
  return limit === null ? null : before(limit);
}

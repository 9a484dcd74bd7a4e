/** The configuration error messages of Sentinel before 6.2, which are less specific than later ones. */
import type { ServerVersion } from './serverVersion.ts';
import { isVersionAtLeast } from './versions.ts';

const ADDRESS_ERROR = /^(?:Duplicate (?:hostname|runid)|Invalid port number)/;
const LEGACY_MONITOR_ERRORS: Readonly<Record<string, string>> = {
  'Duplicate master name.': 'Duplicated master name.',
  'Invalid port number.': 'Invalid port number',
};

/**
 * Translates `error`, the message of Redis 7.0.15 for a `sentinel <directive> ...` line, into the wording of
 * `version`.
 */
export function sentinelErrorForVersion(
  error: string,
  directive: string,
  version: ServerVersion | undefined,
): string {
  if (isVersionAtLeast(version, '6.2')) return error;
  if (directive === 'monitor') return LEGACY_MONITOR_ERRORS[error] ?? error;
  if (!ADDRESS_ERROR.test(error)) return error;
  const replica = isVersionAtLeast(version, '5.0') ? 'replica' : 'slave';
  return `Wrong hostname or port for ${directive === 'known-sentinel' ? 'sentinel' : replica}.`;
}

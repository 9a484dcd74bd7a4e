/** What a Sentinel before 6.2 says of a line that it refuses, where later ones say more. */
import type { ServerVersion } from './serverVersion.ts';
import { isFrom } from './versions.ts';

const ADDRESS = /^(?:Duplicate (?:hostname|runid)|Invalid port number)/;
const OF_MASTERS: Readonly<Record<string, string>> = {
  'Duplicate master name.': 'Duplicated master name.',
  'Invalid port number.': 'Invalid port number',
};

/** `directive`: of `sentinel <directive> ...`; `error`: what 7.0.15 says. */
export function wordsOf(error: string, directive: string, version: ServerVersion | undefined): string {
  if (isFrom(version, '6.2')) return error;
  if (directive === 'monitor') return OF_MASTERS[error] ?? error;
  if (!ADDRESS.test(error)) return error;
  const replica = isFrom(version, '5.0') ? 'replica' : 'slave';
  return `Wrong hostname or port for ${directive === 'known-sentinel' ? 'sentinel' : replica}.`;
}

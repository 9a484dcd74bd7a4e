/** Which shell a script runs in: bash, Debian's dash or BusyBox's ash. */
import type { Container } from '../../container.ts';

/** `unknown` is the `sh` of an image that is not known. It accepts all that bash does. */
export type Dialect = 'bash' | 'dash' | 'ash' | 'unknown';

export function dialectOf(shell: string, { isAlpine, placement, installed }: Container): Dialect {
  if (shell === 'bash' || shell === 'dash') return shell;
  if (isAlpine) return 'ash';
  return placement.version === null || /\bln\b.*bash.* \/bin\/sh\b/.test(installed) ? 'unknown' : 'dash';
}

export const isLikeBash = (dialect: Dialect): boolean => dialect === 'bash' || dialect === 'unknown';

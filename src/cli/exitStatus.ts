/** The exit statuses that the commands share. */
import { isAccepted, type Verdict } from '../domain/verdict/verdict.ts';

export const EXIT_OK = 0;
export const EXIT_FAILED = 1;
export const EXIT_INTERRUPTED = 130;

export interface FailOnOption {
  /** With `warning`, WARN fails too. */
  readonly failOn?: 'error' | 'warning';
}

/** The exit status of `run`, `test` and `survive`. */
export function exitStatusOf(verdict: Verdict | null, { failOn }: FailOnOption): number {
  return !isAccepted(verdict) || (verdict === 'WARN' && failOn === 'warning') ? EXIT_FAILED : EXIT_OK;
}

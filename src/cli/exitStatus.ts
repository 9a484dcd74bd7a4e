/** The exit statuses that the commands share. */
import { isAccepted, type Verdict } from '../domain/verdict/verdict.ts';

export const EXIT_OK = 0;
export const EXIT_FAILED = 1;
export const EXIT_BAD_INPUT = 2;
export const EXIT_INTERRUPTED = 130;

export const FAIL_ON_LEVELS = ['error', 'warning', 'never'] as const;

export interface FailOnOption {
  /** Default: `warning`. */
  readonly failOn?: (typeof FAIL_ON_LEVELS)[number];
}

export function failsBuild(verdict: Verdict | null, { failOn = 'warning' }: FailOnOption): boolean {
  if (failOn === 'never') return false;
  return verdict === 'WARN' ? failOn === 'warning' : !isAccepted(verdict);
}

/** The exit status of every command that gives a verdict. */
export function exitStatusOf(verdict: Verdict | null, options: FailOnOption): number {
  return failsBuild(verdict, options) ? EXIT_FAILED : EXIT_OK;
}

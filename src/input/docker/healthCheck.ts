/** How Docker asks a container whether it is well. */

export interface HealthCheck {
  /** What is called in the container. */
  readonly words: readonly string[];
  readonly intervalMs: number;
  readonly timeoutMs: number;
  readonly retries: number;
  readonly startPeriodMs: number;
  readonly startIntervalMs: number;
}

/** What stands in a file; what does not is the image's, or Docker's own. */
export type WrittenCheck = Partial<HealthCheck>;

const DEFAULTS: Omit<HealthCheck, 'words'> = {
  intervalMs: 30_000,
  timeoutMs: 30_000,
  retries: 3,
  startPeriodMs: 0,
  startIntervalMs: 5_000,
};

/** `['CMD', 'redis-cli', 'ping']`, `['CMD-SHELL', 'redis-cli ping || exit 1']`, `['NONE']` → what is called; empty: nothing. */
export function wordsOfTest([kind, ...words]: readonly string[]): readonly string[] {
  if (kind === 'CMD') return words;
  return kind === 'CMD-SHELL' ? ['/bin/sh', '-c', words.join(' ')] : [];
}

/** Null: nobody asks. A zero counts as not written. */
export function healthCheckOf(...written: readonly WrittenCheck[]): HealthCheck | null {
  const given = written.map((check) =>
    Object.fromEntries(Object.entries(check).filter(([, value]) => value !== 0)),
  );
  const check = Object.assign({ words: [], ...DEFAULTS }, ...given) as HealthCheck;
  return check.words.length === 0 ? null : check;
}

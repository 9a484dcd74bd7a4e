/** A container's Docker health check. */

export interface HealthCheck {
  /** The command that runs in the container. */
  readonly words: readonly string[];
  readonly intervalMs: number;
  readonly timeoutMs: number;
  readonly retries: number;
  readonly startPeriodMs: number;
  readonly startIntervalMs: number;
}

/**
 * The health check settings written in one file. Missing ones come from the image or from Docker's defaults.
 */
export type HealthCheckSettings = Partial<HealthCheck>;

const DEFAULTS: Omit<HealthCheck, 'words'> = {
  intervalMs: 30_000,
  timeoutMs: 30_000,
  retries: 3,
  startPeriodMs: 0,
  startIntervalMs: 5_000,
};

/**
 * Converts `['CMD', 'redis-cli', 'ping']` or `['CMD-SHELL', 'redis-cli ping || exit 1']` to a command. Empty
 * for `['NONE']`.
 */
export function healthCheckCommand([kind, ...words]: readonly string[]): readonly string[] {
  if (kind === 'CMD') return words;
  return kind === 'CMD-SHELL' ? ['/bin/sh', '-c', words.join(' ')] : [];
}

/**
 * Merges settings over Docker's defaults; later ones win, and zero counts as unset. Null if there is no
 * health check.
 */
export function healthCheckOf(...settings: readonly HealthCheckSettings[]): HealthCheck | null {
  const nonZero = settings.map((check) =>
    Object.fromEntries(Object.entries(check).filter(([, value]) => value !== 0)),
  );
  const check = Object.assign({ words: [], ...DEFAULTS }, ...nonZero) as HealthCheck;
  return check.words.length === 0 ? null : check;
}

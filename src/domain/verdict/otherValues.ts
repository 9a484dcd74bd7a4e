import type { KnownFailure } from './verdict.ts';

/** The directives whose default can fail a check that another value passes, with values that span their range. */
export const OTHER_VALUES: ReadonlyMap<string, readonly string[]> = new Map([
  // Only a narrow range may meet a threshold, so no list can rule this one out.
  ['down-after-milliseconds', []],
  ['failover-timeout', ['2000', '15000', '3600000']],
  ['parallel-syncs', ['1', '100']],
  ['min-replicas-to-write', ['1', '2', '0']],
  ['min-replicas-max-lag', ['1', '0']],
  ['repl-backlog-size', ['64gb']],
  ['repl-timeout', ['3600', '15']],
  ['repl-diskless-sync', ['no', 'yes']],
  ['repl-diskless-sync-delay', ['0']],
  ['appendfsync', ['always', 'no']],
]);

/** Tells each unknown value which failed checks pass with no other value. Undefined if none was tried. */
export function withIndependentFailures(
  failures: readonly KnownFailure[],
  independentFailures: readonly string[] | undefined,
): KnownFailure[] {
  return failures.map((each) => {
    if (!independentFailures || each.mayRefute !== 'requested' || each.independentFailures?.length)
      return each;
    const [first] = independentFailures;
    const tried = first === undefined ? '' : ` No other value that was tried meets "${first}".`;
    return { ...each, text: each.text + tried, independentFailures };
  });
}

import type { KnownFailure } from './verdict.ts';

/** The directives whose default can miss a threshold that another value meets, with values that span their range. */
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

/** `threshold` is one that has failed with all other values, if there is any. */
export function asRuledOut(failures: readonly KnownFailure[], threshold: string | undefined): KnownFailure[] {
  return failures.map((each) => {
    if (threshold === undefined || each.mayRefute !== 'requested' || each.isRuledOut) return each;
    const text = `${each.text} "${threshold}" also fails with each other value that was tried.`;
    return { ...each, text, isRuledOut: true };
  });
}

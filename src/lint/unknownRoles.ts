/** No rule reports what an unread file, an unknown image or an unknown value may refute. */

import { ADDRESS_ITEM, GUESS_ITEM, PLACEHOLDER_ITEM } from '../domain/deployment/coverage.ts';
import { type Diagnostic, isSameLine } from '../util/parsing/diagnostic.ts';
import { addLimit, type Problems, toInputError } from '../util/parsing/problems.ts';

const RULES_OF_SENTINEL_COUNT = /^(?:no-sentinel|single-sentinel|quorum-|majority-)/;
const RULES_OF_ROLES =
  /^(?:no-(?:replica|anti-affinity)|single-replica|replicas-on-|priority-zero|min-replicas-too-high|master-not-found|failover-test-fails|setting-without-effect|client-not-following|data-loss-on-restart)/;

/** For a directive, the rules that its default or its assumed value would set off. */
const RULES_OF_VALUES: readonly (readonly [directive: RegExp, rule: RegExp])[] = [
  [/^down-after-milliseconds$/, /^slow-detection$/],
  [/^failover-timeout$/, /^failover-timeout$/],
  [/^min-replicas-/, /^(?:no-write-fence|min-replicas-master-only)$/],
  [/^(?:appendonly|save|maxmemory)/, /^settings-on-master-only$/],
  [/^(?:maxmemory|client-output-buffer-limit)/, /^memory-limit$/],
  [/^repl-backlog-size$/, /^(?:backlog-small|resync-loop)$/],
  [/^(?:bind|protected-mode)$/, /^(?:open-to-network|ports-published)$/],
  [/announce-(?:ip|hostnames)$/, /^names-and-addresses-mixed$/],
];

export const RULES_OF_LINES =
  /^(?:bad-directive|hostname-not-resolved|replica-unusable|invalid-manifest|does-not-start)$/;

function mayRefute({ code, notChecked = '' }: Diagnostic, rule: string): boolean {
  if (notChecked === GUESS_ITEM) return false;
  if (notChecked === PLACEHOLDER_ITEM && RULES_OF_LINES.test(rule)) return true;
  if (notChecked === ADDRESS_ITEM)
    return /^(?:master-not-found|replica-unusable|no-replica|failover-test-fails)$/.test(rule);
  if (code === 'unknown-roles' && RULES_OF_SENTINEL_COUNT.test(rule)) return notChecked !== 'replicaof';
  if (code === 'unknown-roles') return RULES_OF_ROLES.test(rule);
  if (code !== 'unknown-value') return false;
  return RULES_OF_VALUES.some(([directive, rules]) => directive.test(notChecked) && rules.test(rule));
}

export const isRefutable = (rule: string, problems: readonly Diagnostic[]): boolean =>
  problems.some((problem) => mayRefute(problem, rule));

/** @throws InputError with that file or image, in place of the errors that it may refute. */
export function rejectUnknownRoles(problems: Problems): void {
  const errors = problems.filter(({ severity }) => severity === 'error');
  const source = problems.find((each) =>
    errors.some(
      ({ at, rule = '' }) =>
        mayRefute(each, rule) || (each.notChecked === PLACEHOLDER_ITEM && isSameLine(at, each.at)),
    ),
  );
  if (source === undefined) return;
  const { at, message, hint } = source;
  const limits: Problems = [];
  addLimit(limits, at, 'this deployment', message, { hint });
  throw toInputError(limits);
}

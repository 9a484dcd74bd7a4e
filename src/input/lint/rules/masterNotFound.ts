import type { Diagnostic } from '../../../util/parsing/diagnostic.ts';
import { UNSUPPORTED_RULE } from '../../../util/parsing/problems.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import type { LintContext } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';
import { nodesConfiguredAt } from '../startupFailures.ts';

/** An IP address that no container has may belong to another machine, so this is only a warning. */
const MAY_BE_ELSEWHERE = /^[\d.]+ is not a Redis node/;

/** This message is dropped if another error explains it, e.g. a missing Sentinel config file. */
const MONITORS_NOTHING = /monitors? no master/;

/**
 * Whether another finding already gives the cause: the config file is missing, or its `sentinel monitor` line
 * was rejected.
 */
function isExplained(context: LintContext): boolean {
  const isRejectedMonitorLine = ({ severity, found }: Diagnostic) =>
    severity === 'error' && /^sentinel\s+monitor\s/i.test(found);
  return (
    ['does-not-start', UNSUPPORTED_RULE].some((rule) => hitsFromDiagnostics(context, rule).length > 0) ||
    context.problems.some(isRejectedMonitorLine)
  );
}

export const masterNotFound: SimulatedRule = {
  id: 'master-not-found',
  severity: 'error',
  when: 'The monitored address is not a server of this deployment.',
  costs: 'Sentinel finds no replicas and cannot fail over.',
  fix: "Monitor the master's service name or fixed IP.",
  source: 'sentinelReconnectInstance',
  find: (context) =>
    oncePerLine(hitsFromDiagnostics(context, 'master-not-found'))
      .filter(({ message }) => !MONITORS_NOTHING.test(message) || !isExplained(context))
      .map((hit) => ({
        ...hit,
        fault: faultRelyingOnSentinels(context.groups[0], nodesConfiguredAt(context, hit.at)),
        severity: MAY_BE_ELSEWHERE.test(hit.message) ? 'warning' : 'error',
      })),
};

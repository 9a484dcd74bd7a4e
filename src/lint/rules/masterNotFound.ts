import { wrongMasterAddress } from '../../domain/causes/sentinelCauses.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import type { LintContext } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';
import { nodesConfiguredAt } from '../startupFailures.ts';
import { lacksVotes } from '../writeObstacles.ts';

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
  cause: wrongMasterAddress,
  repairs: ['fixed-addresses'],
  source: 'sentinelReconnectInstance',
  find: (context) =>
    oncePerLine(hitsFromDiagnostics(context, 'master-not-found'))
      .filter(({ code }) => code !== 'monitors-nothing' || !isExplained(context))
      .map((hit) => ({
        ...hit,
        fault: faultRelyingOnSentinels(context.groups[0], nodesConfiguredAt(context, hit.at)),
        // The address may be that of another master, on a host outside the files.
        severity: hit.code === 'unknown-address' ? 'warning' : 'error',
        consequence: { explains: lacksVotes },
        // A Sentinel that exits is missing from the count, unless all do.
        ...(hit.code === 'never-starts' &&
          context.groups.some(({ monitors }) => monitors.length > 0) && {
            entails: ['quorum-unreachable', 'quorum-needs-all', 'single-sentinel'],
          }),
      })),
};

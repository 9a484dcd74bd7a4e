import { isNumeric } from '../../../models/network/address.ts';
import { hostnameAtStart } from '../../domain/causes/processCauses.ts';
import { CONTAINER_ADDRESS_ADVICE, HOSTNAME_CAVEAT } from '../../domain/deployment/addressAdvice.ts';
import { isPlaceholder, PLACEHOLDER_HINT } from '../../domain/deployment/config/hostPlaceholders.ts';
import { assumedVersionNote } from '../../domain/deployment/versions/assumedVersion.ts';
import { resolvesHostnamesOnce } from '../../domain/deployment/versions/versions.ts';
import { formatList } from '../../util/text/format.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import { groupOfSentinels, hostAsWritten, type Monitor, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';
import { nodesConfiguredAt } from '../startupFailures.ts';

const CONTAINER_FIX = `${CONTAINER_ADDRESS_ADVICE} Or add sentinel resolve-hostnames yes and announce-hostnames yes, with the master's name as its replica-announce-ip, ${HOSTNAME_CAVEAT}.`;

function rejectsHostname(monitor: Monitor): boolean {
  const { node } = monitor.sentinel;
  return (
    !isNumeric(hostAsWritten(monitor)) && !node.config.resolveHostnames && !resolvesHostnamesOnce(node.server)
  );
}

export const hostnameNotResolved: SimulatedRule = {
  id: 'hostname-not-resolved',
  severity: 'error',
  when: 'Sentinel 6.2 or later monitors a hostname without resolve-hostnames.',
  costs: 'Sentinel exits at startup.',
  cause: hostnameAtStart,
  repairs: ['resolve-hostnames', 'announce-names'],
  source: 'createSentinelAddr; S-HOST-3',
  find: (context) => {
    const { sentinels } = context.draft;
    if (sentinels.length > 0 && sentinels.every(({ node }) => resolvesHostnamesOnce(node.server))) return [];
    const rejecting = context.monitorSets.flatMap(({ monitors }) => monitors).filter(rejectsHostname);
    const [first] = rejecting;
    // No Sentinel rejects its master's hostname. Report only what loading found: rejected hostnames of
    // replicas or other Sentinels.
    if (first === undefined) {
      const loadHits = oncePerLine(hitsFromDiagnostics(context, 'hostname-not-resolved'));
      return loadHits.map((hit) => ({
        ...hit,
        fault: faultRelyingOnSentinels(context.groups[0], nodesConfiguredAt(context, hit.at)),
      }));
    }
    const sentinelNames = [...new Set(rejecting.map(({ sentinel }) => nameOf(sentinel)))];
    const isAll = sentinelNames.length === sentinels.length;
    const host = hostAsWritten(first);
    const why = isPlaceholder(host)
      ? `${host} is neither an IP address nor a hostname`
      : `${host} is a hostname and resolve-hostnames is off`;
    const message = `${formatList(sentinelNames)} ${sentinelNames.length === 1 ? 'exits' : 'exit'} at startup, because ${why}.`;
    const version = isPlaceholder(host) ? '' : assumedVersionNote(first.sentinel.node);
    const fix = isPlaceholder(host) ? { fix: PLACEHOLDER_HINT } : context.compose && { fix: CONTAINER_FIX };
    const fault = faultRelyingOnSentinels(groupOfSentinels(context, sentinelNames), sentinelNames);
    return [
      {
        at: first.at,
        message,
        detail: isAll && !context.isOneFile ? `No failover is possible.${version}` : version,
        ...fix,
        fault,
      },
    ];
  },
};

import { isNumeric } from '../../../models/network/address.ts';
import { nameNotResolved } from '../../domain/causes/sentinelCauses.ts';
import { findNodeName } from '../../domain/deployment/deploymentDraft.ts';
import { assumedVersionNote } from '../../domain/deployment/versions/assumedVersion.ts';
import { resolvesHostnamesOnce } from '../../domain/deployment/versions/versions.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';
import {
  directivePosition,
  hostAsWritten,
  type LintContext,
  nameOf,
  type ReplicationGroup,
} from '../lintContext.ts';
import { linksOf, type NodeLink, outcomeOf } from '../nodeLinks.ts';
import type { SimulatedRule } from '../rule.ts';

function isRejected({ from, to, host }: NodeLink, group: ReplicationGroup, { draft }: LintContext): boolean {
  const monitor = group.monitors.find(({ sentinel }) => sentinel === from);
  if (monitor === undefined || to === group.master || host === '' || isNumeric(host)) return false;
  const { config, server, name } = monitor.sentinel.node;
  if (config.resolveHostnames || resolvesHostnamesOnce(server)) return false;
  // Such a Sentinel does not start, which hostname-not-resolved reports.
  if (!isNumeric(hostAsWritten(monitor))) return false;
  const { knownReplicas, knownSentinels } = monitor.master;
  return [...knownReplicas, ...knownSentinels].every(
    (known) => findNodeName(draft, known, name) !== nameOf(to),
  );
}

export const announcedHostnameRejected: SimulatedRule = {
  id: 'announced-hostname-rejected',
  severity: 'warning',
  when: 'A replica or Sentinel announces a hostname to a Sentinel without resolve-hostnames.',
  costs: 'That Sentinel never promotes the replica, or gets no vote from the other Sentinel.',
  fix: 'Set sentinel resolve-hostnames yes, or announce IP addresses.',
  leadsTo: nameNotResolved,
  repairs: ['resolve-hostnames'],
  source: 'createSentinelAddr; S-HOST-1',
  find: (context) =>
    context.groups.flatMap((group) => {
      const rejected = linksOf(context, group).filter((link) => isRejected(link, group, context));
      return [...groupBy(rejected, ({ to }) => to)].map(([node, links]) => ({
        at: directivePosition(node, 'replica-announce-ip', 'announce-ip'),
        message: `${nameOf(node)} announces the hostname ${links[0]!.host}, but resolve-hostnames is off on ${formatList(links.map(({ from }) => nameOf(from)))}.`,
        detail: `Sentinel then ignores ${nameOf(node)}.${assumedVersionNote(links[0]!.from.node)}`,
        ...outcomeOf(links, group),
      }));
    }),
};

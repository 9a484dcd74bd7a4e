import { needsNoAuth } from '../../../models/acl/access.ts';
import { isProtected } from '../../../models/acl/remoteAccess.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { formatList } from '../../util/text/format.ts';
import { exposureOf, isProtectedModeOff, publishedPortPosition, usesHostNetwork } from '../exposure.ts';
import type { FindingFault } from '../findingFault.ts';
import { directivePosition, hasTruncatedLine, nameOf } from '../lintContext.ts';
import { isExposedByService } from '../podDetails.ts';
import type { SimulatedRule } from '../rule.ts';

export const openToNetwork: SimulatedRule = {
  id: 'open-to-network',
  severity: 'warning',
  when: 'A server or Sentinel is exposed without a password.',
  costs: 'One FLUSHALL, REPLICAOF or SENTINEL REMOVE causes an outage.',
  fix: 'Publish the port on 127.0.0.1 only, or set a password.',
  source: 'Redis documentation, "Security"; protected mode is off in the official image',
  find: (context) => {
    const { draft, compose, groups } = context;
    // As on a Docker network, a port that only other pods can reach does not count.
    const isOpen = (each: RedisDraft | SentinelDraft) =>
      draft.kubernetes === undefined ? isProtectedModeOff(each) : isExposedByService(context, each);
    const exposed = [...draft.redis, ...draft.sentinels].filter(
      (each) =>
        (exposureOf(compose, each) === 'everybody' || (compose === null && isOpen(each))) &&
        needsNoAuth(each.node.config) &&
        // Skip a server with a config line that an empty variable cut short: that line may have been meant to
        // set a password. On a Sentinel such a line usually holds the master's password, not its own.
        (each.node.kind === 'sentinel' || !hasTruncatedLine(context, each)) &&
        !isProtected(each.node.config, each.node.config),
    );
    const [first] = exposed;
    if (first === undefined) return [];
    const threat =
      first.node.kind === 'sentinel' ? 'disable failover with SENTINEL REMOVE' : 'delete all data';
    const isPublished = compose !== null && !usesHostNetwork(compose, first);
    const message = `${formatList(exposed.map(nameOf))} ${exposed.length === 1 ? 'is' : 'are'} ${isPublished ? 'published' : 'open to the network'} without a password.`;
    const detail = `Anyone on the network can ${threat}.`;
    const names = exposed.map(nameOf);
    const fault: FindingFault =
      first.node.kind === 'sentinel'
        ? { outage: 'sentinel-remove', group: groups[0], nodes: names }
        : { outage: 'emptied', group: groups.find(({ master }) => names.includes(nameOf(master))) };
    if (isPublished) return [{ at: publishedPortPosition(compose, first), message, detail, fault }];
    return [
      {
        at:
          compose === null
            ? directivePosition(first, 'protected-mode')
            : publishedPortPosition(compose, first),
        message,
        detail,
        fix: 'Set requirepass, masterauth and sentinel auth-pass.',
        fault,
      },
    ];
  },
};

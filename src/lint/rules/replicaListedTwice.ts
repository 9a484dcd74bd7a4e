import { isNumeric } from '../../../models/network/address.ts';
import { servicePortOf } from '../../../models/tls.ts';
import { withNames } from '../../domain/causes/cause.ts';
import { RESET_SENTINELS, stepsText } from '../../domain/causes/manualRepairs.ts';
import { bindAddressOf } from '../../domain/deployment/config/bindDirective.ts';
import { findNodeName, type RedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import { isClusterIpHost } from '../../domain/deployment/platforms/pods.ts';
import { formatVersion } from '../../domain/deployment/versions/serverVersion.ts';
import { serverHas, usesDualChannel } from '../../domain/deployment/versions/versions.ts';
import {
  directivePosition,
  type LintContext,
  nameOf,
  type ReplicationGroup,
  serversOf,
} from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

/** Whether a Sentinel lists the announced host apart from the IP that the server's connections come from. */
function announcesOtherHost(
  { draft }: LintContext,
  { monitors }: ReplicationGroup,
  { node, places }: RedisDraft,
): boolean {
  const host = node.config.replicaAnnounceIp;
  if (host === '') return false;
  const bound = bindAddressOf(places.get('bind'));
  const direct = { ...draft, wiring: { ...draft.wiring, published: new Map() } };
  const isForwarded =
    findNodeName(direct, { host, port: servicePortOf(node.config) }, node.name) !== node.name ||
    (isNumeric(host) && !!bound && !places.get('bind')!.words.some(({ text }) => text === host)) ||
    isClusterIpHost(draft, host);
  // Without announce-hostnames, Sentinel lists a replica under the IP of its name.
  return monitors.some(
    ({
      sentinel: {
        node: { config },
      },
    }) => isForwarded || (!isNumeric(host) && config.resolveHostnames && config.announceHostnames),
  );
}

export const replicaListedTwice: StaticRule = {
  id: 'replica-listed-twice',
  severity: 'warning',
  when: 'Valkey before 8.0.14, 8.1.13 or 9.0.5 uses dual-channel replication, and Sentinel knows a server by another host than its own IP.',
  costs: 'A failover can make the new master a replica of itself, which stops writes.',
  outcome: 'writes-stop',
  fix: `Set dual-channel-replication-enabled no, or run the servers on the latest patch release of their series. Then run ${withNames(stepsText(RESET_SENTINELS))}.`,
  source: 'dualChannelReplHandleHandshake; https://github.com/valkey-io/valkey/pull/2846',
  notSimulated: 'not-simulated',
  find: (context) =>
    context.groups.flatMap((group) => {
      // The master counts too, because it returns as a replica after a failover.
      const servers = serversOf(group);
      const server = [...group.replicas, group.master].find(
        (each) =>
          serverHas(each.node.server, 'dualChannelOmitsAnnouncedIp') &&
          servers.some((master) => master !== each && usesDualChannel(each.node, master.node)) &&
          announcesOtherHost(context, group, each),
      );
      if (server === undefined) return [];
      return {
        at: directivePosition(server, 'dual-channel-replication-enabled'),
        message: `On ${formatVersion(server.node.server!)}, a dual-channel resync can make Sentinel list ${nameOf(server)} twice, and a failover can then stop writes.`,
        detail: `The second connection omits replica-announce-ip, so Sentinel tells the promoted replica to follow itself.`,
      };
    }),
};

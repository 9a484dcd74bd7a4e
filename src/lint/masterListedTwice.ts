/**
 * A container's name does not resolve at the moment of its failover. Sentinel then keeps the old master under that
 * name, and adds it again by IP when it returns, unless both sides announce the name (S-HOST-4, S-HOST-7).
 */

import { isNumeric } from '../../models/network/address.ts';
import { resolvesHostnamesOnce } from '../domain/deployment/versions/versions.ts';
import { type LintContext, type Monitor, nameOf, type ReplicationGroup } from './lintContext.ts';

export function monitorsListingMasterTwice(
  { compose, draft }: LintContext,
  group: ReplicationGroup,
): readonly Monitor[] {
  if (compose === null || group.replicas.length === 0) return [];
  return group.monitors.filter(
    ({ sentinel: { node }, master: { host } }) =>
      !isNumeric(host) &&
      (host === nameOf(group.master) || draft.aliases.has(host)) &&
      !resolvesHostnamesOnce(node.server) &&
      !(node.config.announceHostnames && group.master.node.config.replicaAnnounceIp === host),
  );
}

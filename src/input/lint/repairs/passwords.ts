/** The repairs that let replicas and Sentinels log in to every server. */

import { settingsOfNode } from '../../../domain/deployment/config/nodeSettings.ts';
import type { RedisDraft } from '../../../domain/deployment/deploymentDraft.ts';
import { mayReplicate } from '../aclRights.ts';
import { nameOf } from '../lintContext.ts';
import { loginAsReplica, loginAsSentinel } from '../logins.ts';
import { perMaster, type Repair, type RepairScope, settingOn, settingsRepair } from './repair.ts';

/** Null unless the servers that have a password agree on it. */
function passwordOf({ servers }: RepairScope): string | null {
  const [password, other] = new Set(
    servers.flatMap(({ node }) => settingsOfNode(node).get('requirepass') ?? []),
  );
  return other === undefined ? (password ?? null) : null;
}

/** Any other user has its own password, which `requirepass` must not replace. */
const isDefaultUser = (name: string): boolean => name === '' || name === 'default';

/** A server whose named user may replicate from all, unless one of `refused` has another user that exists. */
function loginSourceOf(
  servers: readonly RedisDraft[],
  refused: readonly RedisDraft[],
): RedisDraft | undefined {
  const existing = servers.flatMap(({ node }) => node.config.users.map(({ name }) => name));
  const ownUsers = refused
    .map(({ node }) => node.config.masteruser)
    .filter((name) => !isDefaultUser(name) && existing.includes(name));
  return servers.find(({ node }) => {
    const { masteruser, masterauth } = node.config;
    if (isDefaultUser(masteruser) || masterauth === '') return false;
    return (
      ownUsers.every((name) => name === masteruser) && servers.every((to) => mayReplicate(node, to.node))
    );
  });
}

export function repairMasterauth(scope: RepairScope): Repair | null {
  const { context, servers } = scope;
  const cause = '{nodes} cannot log in to a new master';
  const refused = servers.filter((from) =>
    servers.some((to) => to !== from && loginAsReplica(from.node, to.node) === null),
  );
  const source = loginSourceOf(servers, refused);
  if (source !== undefined) {
    const settings = ['masteruser', 'masterauth'].flatMap((name) =>
      settingOn(refused, name, settingsOfNode(source.node).get(name)!),
    );
    const text = `Copy masteruser and masterauth from ${nameOf(source)} to {nodes}`;
    return settingsRepair(context, settings, { text, cause });
  }
  const password = passwordOf(scope);
  // A repair of only some servers would be shown as the fix for the others too.
  if (password === null || !refused.every(({ node }) => isDefaultUser(node.config.masteruser))) return null;
  return settingsRepair(context, settingOn(refused, 'masterauth', password), {
    text: "Set masterauth to the servers' password on {nodes}",
    cause,
  });
}

export function repairAuthPass(scope: RepairScope): Repair | null {
  const password = passwordOf(scope);
  if (password === null) return null;
  const refused = scope.monitors.filter(
    (each) =>
      isDefaultUser(each.master.authUser) &&
      scope.servers.some(({ node }) => loginAsSentinel(each, node) === null),
  );
  return settingsRepair(
    scope.context,
    perMaster(refused, 'auth-pass', () => password),
    {
      text: "Give {nodes} the servers' password with auth-pass",
      cause: '{nodes} cannot log in to the servers',
    },
  );
}

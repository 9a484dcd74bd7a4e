/** The repairs that let replicas and Sentinels log in to every server. */

import { settingsOfNode } from '../../../domain/deployment/config/nodeSettings.ts';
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

export function repairMasterauth(scope: RepairScope): Repair | null {
  const { context, servers } = scope;
  const cause = '{nodes} cannot log in to a new master';
  const refused = servers.filter((from) =>
    servers.some((to) => to !== from && loginAsReplica(from.node, to.node) === null),
  );
  const source = servers.find(
    ({ node }) =>
      !isDefaultUser(node.config.masteruser) &&
      servers.every((to) => loginAsReplica(node, to.node)?.user === node.config.masteruser),
  );
  if (source !== undefined) {
    const settings = ['masteruser', 'masterauth'].flatMap((name) =>
      settingOn(refused, name, settingsOfNode(source.node).get(name)!),
    );
    const text = `Copy masteruser and masterauth from ${nameOf(source)} to {nodes}`;
    return settingsRepair(context, settings, { text, cause });
  }
  const password = passwordOf(scope);
  if (password === null) return null;
  const nodes = refused.filter(({ node }) => isDefaultUser(node.config.masteruser));
  return settingsRepair(context, settingOn(nodes, 'masterauth', password), {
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

/** Judges the change of an ACL user. What only adds a user, a permission or a password is harmless. */

import { DEFAULT_USER, type Permissions, type User } from '../../../../../../models/acl/user.ts';
import type { Credentials } from '../../../../../../models/client/libraries/credentials.ts';
import { mayWrite, passwordsOf } from '../../../../../domain/deployment/credentials.ts';
import type { DeploymentNode } from '../../../../../domain/deployment/deployment.ts';
import { acceptedLogin } from '../../../../../domain/logins/applicationLogins.ts';
import { lackingRules, userOn } from '../../../../../domain/logins/loginCorrection.ts';
import { applicationWiringsOf } from '../../../../../lint/applicationWirings.ts';
import { PEER_COMMANDS, replicaCommands, sentinelCommandsOf } from '../../../../../lint/requiredCommands.ts';
import type { RolloutComparison } from './comparison.ts';

/** A later rule overrides an earlier one, so a denial may not move behind a grant that it preceded. */
function keepsCommands({ commands: before }: Permissions, { commands: after }: Permissions): boolean {
  if (after.at(-1) === '+@all') return true;
  const isGrant = (rule: string): boolean => rule.startsWith('+');
  const keepsItsPlace = (rule: string, index: number): boolean =>
    before.includes(rule) &&
    before.slice(before.lastIndexOf(rule)).every((later) => !isGrant(later) || after.includes(later, index));
  return (
    before.every((rule) => after.includes(rule) || !isGrant(rule)) &&
    after.every((rule, index) => isGrant(rule) || keepsItsPlace(rule, index))
  );
}

/** Only a pattern that is a plain prefix is known to include another. */
const includesPattern = (wide: string, narrow: string): boolean =>
  wide === narrow || (/^[^*?[\\]*\*$/.test(wide) && narrow.startsWith(wide.slice(0, -1)));

function keepsKeys(before: Permissions, after: Permissions, access: 'R' | 'W'): boolean {
  const [narrow, wide] = [before, after].map(({ keys }) =>
    keys.flatMap((rule) => {
      const at = rule.indexOf('~');
      return (rule.slice(0, at).toUpperCase() || 'RW').includes(access) ? rule.slice(at + 1) : [];
    }),
  );
  return narrow!.every((pattern) => wide!.some((each) => includesPattern(each, pattern)));
}

const keepsAll = (before: Permissions, after: Permissions): boolean =>
  keepsCommands(before, after) &&
  keepsKeys(before, after, 'R') &&
  keepsKeys(before, after, 'W') &&
  before.channels.every((channel) => after.channels.includes('*') || after.channels.includes(channel));

const keepsPasswords = (before: User, after: User): boolean =>
  after.isOpen || (!before.isOpen && passwordsOf(before).every((each) => passwordsOf(after).includes(each)));

const FORMER_LOGIN = 'an application may still need the former login or permissions';

/** The rollout tries the password of the default user, but the simulated client sends few commands. */
export function whyUser(name: string, old: DeploymentNode, node: DeploymentNode): string | null {
  const [before, after] = [userOn(old, name), userOn(node, name)];
  if (!before?.isOn) return null;
  if (!after?.isOn) return FORMER_LOGIN;
  if (before.isOpen && !after.isOpen) return 'that ends nopass, on which an application may rely';
  if (name !== DEFAULT_USER && !keepsPasswords(before, after)) return FORMER_LOGIN;
  const isKept = (keeps: typeof keepsAll) =>
    before.permissions.every((each) => after.permissions.some((other) => keeps(each, other)));
  if (!isKept((each, other) => keepsKeys(each, other, 'W')))
    return 'it may write fewer keys. The keys of the applications are unknown, so that cannot be checked';
  return isKept(keepsAll) ? null : FORMER_LOGIN;
}

type RequiredLogin = Credentials & { readonly needs?: Parameters<typeof lackingRules>[1] };

/** The logins that the nodes and applications of the next version send to this node. */
function loginsTo(node: DeploymentNode, { next }: RolloutComparison): RequiredLogin[] {
  const { redis, sentinels } = next.deployment;
  const wirings = applicationWiringsOf(next);
  if (node.kind === 'sentinel')
    return [
      ...wirings.flatMap(({ sentinelLogins }) => sentinelLogins),
      ...sentinels.map(({ config }) => ({
        user: config.sentinelUser || null,
        password: config.sentinelPass || config.requirepass,
        needs: PEER_COMMANDS,
      })),
    ];
  return [
    ...wirings.flatMap(({ logins }) => logins),
    ...redis.map((each) => ({
      user: each.config.masteruser || null,
      password: each.config.masterauth,
      needs: replicaCommands(each, node),
    })),
    ...sentinels.flatMap((each) =>
      each.config.masters.map(({ authUser, authPass }) => ({
        user: authUser || null,
        password: authPass,
        needs: sentinelCommandsOf(each),
      })),
    ),
  ];
}

/** Whether a node that keeps the former user fails a login of the next version, or keeps a password that is to go. */
export function isNeededByLogin(
  name: string,
  old: DeploymentNode,
  node: DeploymentNode,
  comparison: RolloutComparison,
): boolean {
  const [before, after] = [userOn(old, name), userOn(node, name)];
  if (after === undefined) return false;
  if (before?.isOn && !keepsPasswords(before, after)) return true;
  return loginsTo(node, comparison).some((login) => {
    const accepted = acceptedLogin(node, login);
    if (accepted === null || (accepted.user ?? DEFAULT_USER) !== name) return false;
    if (before === undefined || acceptedLogin(old, login) === null) return true;
    const lacks = ({ permissions }: User) => lackingRules(permissions, login.needs).length;
    return (
      lacks(before) > lacks(after) || (login.needs === undefined && mayWrite(after) && !mayWrite(before))
    );
  });
}

/** Users as ACL LIST shows them, and as a node saves them. */
import type { Accounts } from './access.ts';
import { RULE_SINCE_6_2 } from './rules.ts';
import { sha256 } from './sha256.ts';
import { DEFAULT_USER, openUser, type Permissions, type User } from './user.ts';

/** All users, including an implicit default user. */
export function usersOf({ users, requirepass }: Accounts): readonly User[] {
  if (users.some(({ name }) => name === DEFAULT_USER)) return users;
  return [...withDefaultPassword([openUser(DEFAULT_USER)], requirepass), ...users];
}

function permissionRules({ keys, channels, commands }: Permissions): string[] {
  return [
    ...keys,
    ...(channels.includes('*') ? [] : ['resetchannels']),
    ...channels.map((channel) => `&${channel}`),
    ...(commands[0]?.endsWith('@all') ? [] : ['-@all']),
    ...commands,
  ];
}

/** Rules that give this user from any defaults, with digests in place of passwords. */
function savedRulesOf({ isOn, isOpen, passwords, digests, permissions }: User): string[] {
  const [own, ...selectors] = permissions.map(permissionRules);
  const secrets = [...new Set([...passwords.map(sha256), ...digests])].map((digest) => `#${digest}`);
  return [
    isOn ? 'on' : 'off',
    ...(isOpen ? ['nopass'] : secrets),
    ...own!,
    ...selectors.map((rules) => `(${rules.join(' ')})`),
  ];
}

/** For a user that a command has changed, so that the rules as written no longer describe it. */
export const withSavedRules = (user: User): User => ({ ...user, rules: savedRulesOf(user) });

/** Redis 6.0 gives every user all channels, and would not start with a rule on them. */
export const writtenRules = (rules: readonly string[], hasChannelRules: boolean): readonly string[] =>
  hasChannelRules ? rules : rules.filter((rule) => !RULE_SINCE_6_2.test(rule));

/** Formats a user for ACL LIST or an ACL file. */
export const userLine = (user: User, hasChannelRules: boolean): string =>
  ['user', user.name, ...writtenRules(savedRulesOf(user), hasChannelRules)].join(' ');

/** CONFIG SET requirepass. */
export function withDefaultPassword(users: readonly User[], password: string): readonly User[] {
  const login = { isOpen: password === '', passwords: password === '' ? [] : [password], digests: [] };
  return users.map((user) => (user.name === DEFAULT_USER ? withSavedRules({ ...user, ...login }) : user));
}

/** Users as ACL LIST shows them. */
import type { Accounts } from './access.ts';
import { sha256 } from './sha256.ts';
import type { User } from './user.ts';

/** All users, including an implicit default user. */
export function usersOf({ users, requirepass }: Accounts): readonly User[] {
  if (users.length > 0) return users;
  const passwords = requirepass === '' ? [] : [requirepass];
  const everything = [{ commands: ['+@all'], keys: ['~*'], channels: ['*'] }];
  const common = { name: 'default', rules: [], isOn: true, digests: [], permissions: everything };
  return [{ ...common, isOpen: requirepass === '', passwords }];
}

/** Formats a user for ACL LIST or an ACL file, with digests in place of passwords. */
export function userLine({ name, isOn, isOpen, passwords, digests, permissions }: User): string {
  const [own] = permissions;
  const secrets = [...passwords.map(sha256), ...digests].map((digest) => `#${digest}`);
  const channels = own!.channels.map((channel) => `&${channel}`);
  return [
    ...['user', name, isOn ? 'on' : 'off', ...(isOpen ? ['nopass'] : secrets)],
    ...[...own!.keys, ...(channels.length > 0 ? channels : ['resetchannels'])],
    ...(own!.commands.length > 0 ? own!.commands : ['-@all']),
  ].join(' ');
}

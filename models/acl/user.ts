/** Users of a server, and what they may do (`user` lines, ACL files). */

/** The permissions of the root rules or of one selector. */
export interface Permissions {
  /** Such as `+@all` or `-config|set`. The last matching rule decides. */
  readonly commands: readonly string[];
  /** `~cal:*`, `%R~cal:*`. */
  readonly keys: readonly string[];
  /** Patterns. */
  readonly channels: readonly string[];
}

export interface User {
  readonly name: string;
  /** As written. */
  readonly rules: readonly string[];
  readonly isOn: boolean;
  /** `nopass`: any password is accepted. */
  readonly isOpen: boolean;
  readonly passwords: readonly string[];
  /** The SHA-256 digests of passwords that the file does not state. */
  readonly digests: readonly string[];
  /** Its own rules, then its selectors. */
  readonly permissions: readonly Permissions[];
}

export const DEFAULT_USER = 'default';

/** A user without rules. */
export function blankUser(name: string, channels: readonly string[] = []): User {
  return {
    name,
    rules: [],
    isOn: false,
    isOpen: false,
    passwords: [],
    digests: [],
    permissions: [{ commands: [], keys: [], channels }],
  };
}

/** The default user if the configuration does not define it. */
export function openUser(name: string): User {
  const rules = ['on', 'nopass', '~*', '&*', '+@all'];
  const permissions = [{ commands: ['+@all'], keys: ['~*'], channels: ['*'] }];
  return { ...blankUser(name), rules, isOn: true, isOpen: true, permissions };
}

/** Whether ACL SAVE can replace a node's ACL file. `not-replaceable` is a single-file mount. */
export type AclFile = 'writable' | 'not-replaceable' | 'read-only';

/** The ACL file, as a part of a node's disk. */
export interface AclDisk {
  /** Its users after ACL SAVE or an edit. Null after an edit that the simulator cannot read. */
  users?: readonly User[] | null | undefined;
}

/** Replaces the user of the same name, or adds it. */
export function withUser(users: readonly User[], user: User): readonly User[] {
  const index = users.findIndex(({ name }) => name === user.name);
  return index < 0 ? [...users, user] : users.with(index, user);
}

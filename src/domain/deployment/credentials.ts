/** As whom people and applications log in at a server, as far as its configuration tells. */
import { type Accounts, passwordOfDigest, refuseByLimits } from '../../../models/acl/access.ts';
import { DEFAULT_USER, type User } from '../../../models/acl/user.ts';
import type { Request } from '../../../models/commands.ts';
import type { RedisNode, SentinelNode } from './deployment.ts';

/** Nulls: nothing is said. */
export interface Credentials {
  readonly user: string | null;
  readonly password: string | null;
}

/** What an application wants of a server, and of a Sentinel. */
const WRITE: Request = { kind: 'SET', key: '', value: '' };
const ASK: Request = { kind: 'SENTINEL', words: ['get-master-addr-by-name'] };

/** What an operator wants besides. */
const TASKS: readonly Request[] = [
  { kind: 'SENTINEL', words: ['failover'] },
  { kind: 'CONFIG GET', patterns: [] },
  { kind: 'CONFIG SET', pairs: [] },
  { kind: 'REPLICAOF', word: 'REPLICAOF', to: null },
  { kind: 'SHUTDOWN', save: null, now: false, force: false, abort: false },
];

function tasksOf({ permissions }: User): number {
  return TASKS.filter((task) => refuseByLimits(permissions, task) === null).length;
}

function credentialsOf({ name, isOpen, passwords, digests }: User): Credentials {
  const user = name === DEFAULT_USER ? null : name;
  // Of a user without a password any is right.
  if (isOpen) return { user, password: user };
  const [password = passwordOfDigest(digests[0]!)] = passwords;
  return { user, password };
}

function canLogIn({ isOn, isOpen, passwords, digests }: User): boolean {
  return isOn && (isOpen || passwords.length + digests.length > 0);
}

/** Users that can log in and do this; the default user first, as most clients give no name. */
function usersFor({ users }: Accounts, need: Request): readonly User[] {
  const able = users.filter((user) => canLogIn(user) && refuseByLimits(user.permissions, need) === null);
  const isDefault = ({ name }: User) => name === DEFAULT_USER;
  return [...able.filter(isDefault), ...able.filter((user) => !isDefault(user))];
}

const NOBODY: Credentials = { user: null, password: null };

/** The best of those that can do what is needed; the first where several are. */
function choose(accounts: Accounts, need: Request, worth: (user: User) => number): Credentials {
  const { users, requirepass } = accounts;
  if (!users.some(({ name }) => name === DEFAULT_USER)) {
    return { user: null, password: requirepass === '' ? null : requirepass };
  }
  const able = usersFor(accounts, need);
  const most = Math.max(...able.map(worth));
  const best = able.find((user) => worth(user) === most);
  return best === undefined ? NOBODY : credentialsOf(best);
}

/** An application: the default user if it may write, else the first that may. */
export function applicationAt(server: Accounts): Credentials {
  return choose(server, WRITE, () => 0);
}

/** An application that asks a Sentinel for the master. */
export function askerAt(sentinel: Accounts): Credentials {
  return choose(sentinel, ASK, () => 0);
}

/** An operator: of those that may do the same as an application whoever may do the most. */
export function operatorAt(node: RedisNode | SentinelNode): Credentials {
  return choose(node.config, node.kind === 'redis' ? WRITE : ASK, tasksOf);
}

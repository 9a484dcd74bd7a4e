/** Derives from a node's configuration the credentials with which applications and operators log in. */

import {
  type Accounts,
  logIn,
  needsNoAuth,
  passwordOfDigest,
  refuseByLimits,
} from '../../../models/acl/access.ts';
import { DEFAULT_USER, type User } from '../../../models/acl/user.ts';
import type { Credentials } from '../../../models/client/libraries/credentials.ts';
import type { Request } from '../../../models/commands.ts';
import type { Deployment, RedisNode, SentinelNode } from './deployment.ts';

/** The command that an application needs on a server (SET) and on a Sentinel (GET-MASTER-ADDR-BY-NAME). */
const WRITE: Request = { kind: 'SET', key: '', value: '' };
const MASTER_QUERY = 'get-master-addr-by-name';
const GET_MASTER_ADDRESS: Request = { kind: 'SENTINEL', words: [MASTER_QUERY] };

/** These subcommands of SENTINEL, each with the ACL rule that allows it. */
export const sentinelNeedsOf = (queries: readonly string[] = [MASTER_QUERY]) =>
  queries.map((query) => ({
    request: { kind: 'SENTINEL', words: [query] } satisfies Request,
    rule: `+sentinel|${query.toLowerCase()}`,
  }));

/** Administrative commands that an operator needs in addition. */
const ADMIN_COMMANDS: readonly Request[] = [
  { kind: 'SENTINEL', words: ['failover'] },
  { kind: 'CONFIG GET', patterns: [] },
  { kind: 'CONFIG SET', pairs: [] },
  { kind: 'REPLICAOF', word: 'REPLICAOF', to: null },
  { kind: 'SHUTDOWN', save: null, now: false, force: false, abort: false },
];

function countAdminCommands({ permissions }: User): number {
  return ADMIN_COMMANDS.filter((command) => refuseByLimits(permissions, command) === null).length;
}

function credentialsOf({ name, isOpen, passwords, digests }: User): Credentials {
  const user = name === DEFAULT_USER ? null : name;
  // A `nopass` user accepts any password, so send the user name as the password.
  if (isOpen) return { user, password: user };
  const [password = passwordOfDigest(digests[0]!)] = passwords;
  return { user, password };
}

function canLogIn({ isOn, isOpen, passwords, digests }: User): boolean {
  return isOn && (isOpen || passwords.length + digests.length > 0);
}

/**
 * Users that can log in and run the required command. The default user comes first, because most clients send
 * no user name.
 */
function usersFor({ users }: Accounts, required: Request): readonly User[] {
  const permitted = users.filter(
    (user) => canLogIn(user) && refuseByLimits(user.permissions, required) === null,
  );
  const isDefault = ({ name }: User) => name === DEFAULT_USER;
  return [...permitted.filter(isDefault), ...permitted.filter((user) => !isDefault(user))];
}

const NO_CREDENTIALS: Credentials = { user: null, password: null };

/** Picks the highest-scoring user that can run the required command; the first one wins a tie. */
function chooseCredentials(
  accounts: Accounts,
  required: Request,
  score: (user: User) => number,
): Credentials {
  const { users, requirepass } = accounts;
  if (!users.some(({ name }) => name === DEFAULT_USER)) {
    return { user: null, password: requirepass === '' ? null : requirepass };
  }
  const permitted = usersFor(accounts, required);
  const maxScore = Math.max(...permitted.map(score));
  const best = permitted.find((user) => score(user) === maxScore);
  return best === undefined ? NO_CREDENTIALS : credentialsOf(best);
}

export const mayWrite = ({ permissions }: User): boolean => refuseByLimits(permissions, WRITE) === null;

/** The passwords with which a user can log in, in the order to which `ApplicationLogin` refers. */
export const passwordsOf = ({ passwords, digests }: User): string[] => [
  ...passwords,
  ...digests.map(passwordOfDigest),
];

function statedCredentials(
  { users }: Accounts,
  { applicationLogins = [] }: StatedLogins,
): Credentials | undefined {
  for (const { user: name, passwordIndex } of applicationLogins) {
    const user = users.find((each) => each.name === name && canLogIn(each) && mayWrite(each));
    if (user === undefined) continue;
    const first = credentialsOf(user);
    return { ...first, password: passwordsOf(user)[passwordIndex] ?? first.password };
  }
  return undefined;
}

type StatedLogins = Pick<Deployment, 'applicationLogins'>;

/**
 * An application's credentials for a server: those that its files state, or else the default user if it may write,
 * or else the first user that may.
 */
export function applicationCredentials(server: Accounts, deployment: StatedLogins = {}): Credentials {
  return statedCredentials(server, deployment) ?? chooseCredentials(server, WRITE, () => 0);
}

/** {@link applicationCredentials} for a client that was given none, marked so that reports can say so. */
export function assumedCredentials(
  server: Accounts,
  deployment: StatedLogins,
): Credentials & { readonly isPasswordAssumed?: true } {
  const credentials = applicationCredentials(server, deployment);
  return credentials.password === null ? credentials : { ...credentials, isPasswordAssumed: true };
}

/** The credentials with which an application asks a Sentinel for the master. A user who may send all `queries` comes first. */
export function sentinelClientCredentials(sentinel: Accounts, queries?: readonly string[]): Credentials {
  const needs = sentinelNeedsOf(queries);
  const hasAll = ({ permissions }: User) =>
    needs.every(({ request }) => refuseByLimits(permissions, request) === null);
  const best = chooseCredentials(sentinel, needs[0]!.request, (user) => Number(hasAll(user)));
  return best === NO_CREDENTIALS ? chooseCredentials(sentinel, GET_MASTER_ADDRESS, () => 0) : best;
}

/**
 * An operator's credentials: among the users with an application's permissions, the one allowed the most
 * administrative commands.
 */
export function operatorCredentials(node: {
  readonly kind: (RedisNode | SentinelNode)['kind'];
  readonly config: Accounts;
}): Credentials {
  return chooseCredentials(
    node.config,
    node.kind === 'redis' ? WRITE : GET_MASTER_ADDRESS,
    countAdminCommands,
  );
}

/** A password for an open default user is no obstacle, but a refused named user is. */
export function refusesLogin(accounts: Accounts, { user, password }: Credentials): boolean {
  if (!password) return !needsNoAuth(accounts);
  if (user === null && needsNoAuth(accounts)) return false;
  return 'refusal' in logIn(accounts, { kind: 'AUTH', user, password });
}

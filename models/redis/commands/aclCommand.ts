/** The ACL command of servers and Sentinels. A change applies to one node, and is not replicated (R-ACL-1). */
import { limitsOf, mayUseChannels } from '../../acl/access.ts';
import { isOpenSelector, joinSelectors, readUser } from '../../acl/rules.ts';
import { DEFAULT_USER, type User, withUser } from '../../acl/user.ts';
import { userLine, usersOf, withSavedRules } from '../../acl/userLine.ts';
import { errorReply, OK, type Reply, type Request } from '../../commands.ts';
import type { AclEndpoint } from '../../connection/endpoint.ts';
import { notSimulated } from '../../connection/notSimulated.ts';
import type { Session } from '../../connection/session.ts';
import { ANY, runSubcommand, type Subcommands, unsimulated } from '../../connection/subcommands.ts';
import { bulk, integer, texts } from '../../replies.ts';
import { isAtLeast } from '../syntax/newerCommands.ts';

const NO_ACL_FILE = errorReply(
  'ERR This Redis instance is not configured to use an ACL file. You may want to specify users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have a Redis configuration file set) in order to store users in the Redis configuration.',
);
const NOT_SAVED = errorReply(
  'ERR There was an error trying to save the ACLs. Please check the server logs for more information',
);
/** Valkey's rules on databases and roles. */
const VALKEY_RULE = /(?:^|[( ])(?:alldbs|resetdbs|resetroles|db=|role=)/i;

function keepsSubscriptions({ permissions }: User, { channels, shardChannels, patterns }: Session): boolean {
  const requests = [
    ...[...channels, ...shardChannels].map(
      (channel): Request => ({ kind: 'SUBSCRIBE', channels: [channel] }),
    ),
    ...patterns.map((pattern): Request => ({ kind: 'PSUBSCRIBE', patterns: [pattern] })),
  ];
  return requests.every((request) => permissions.some((each) => mayUseChannels(each, request)));
}

/**
 * Open connections get the new permissions at once, and need no new login. Only those of a deleted user, and
 * subscribers that lose a channel, are closed (R-ACL-2).
 */
function replaceUsers(endpoint: AclEndpoint, users: readonly User[], closesNamedUsers = false): void {
  endpoint.setUsers(users);
  const all = usersOf({ users, requirepass: endpoint.accounts.requirepass });
  for (const session of endpoint.sessions()) {
    const user = all.find(({ name }) => name === session.user);
    const isDropped = closesNamedUsers && session.user !== DEFAULT_USER;
    if (user === undefined || isDropped || !keepsSubscriptions(user, session))
      endpoint.close(session.connection);
    else session.limits = limitsOf(user);
  }
}

/** Applies all rules or none. */
function setUser(endpoint: AclEndpoint, [name = '', ...words]: readonly string[]): Reply {
  const { accounts, ruleContext, traits } = endpoint;
  if (/[\s\0]/.test(name)) return errorReply("ERR Usernames can't contain spaces or null characters");
  const rules = joinSelectors(words, !isAtLeast(traits, '7.2'));
  const last = rules.at(-1);
  if (last !== undefined && isOpenSelector(last.rule))
    return errorReply(`ERR Unmatched parenthesis in acl selector starting at '${words[last.word]}'.`);
  const before = usersOf(accounts).find((user) => user.name === name);
  const user = readUser(
    name,
    rules.map(({ rule }) => rule),
    ruleContext,
    before,
  );
  if ('error' in user) {
    const { rule } = rules[user.word]!;
    if (traits.product === 'valkey' && VALKEY_RULE.test(rule))
      return notSimulated('ACL SETUSER with this rule');
    return errorReply(`ERR Error in ACL SETUSER modifier '${rule}': ${user.error}`);
  }
  replaceUsers(endpoint, withUser(accounts.users, withSavedRules(user)));
  return OK;
}

function deleteUsers(endpoint: AclEndpoint, names: readonly string[]): Reply {
  if (names.includes(DEFAULT_USER)) return errorReply("ERR The 'default' user cannot be removed");
  const { users } = endpoint.accounts;
  const kept = users.filter(({ name }) => !names.includes(name));
  replaceUsers(endpoint, kept);
  return integer(users.length - kept.length);
}

/** R-ACL-3. */
function save({ aclFile, isDiskWritable, disk, accounts }: AclEndpoint): Reply {
  if (aclFile === undefined) return NO_ACL_FILE;
  if (aclFile !== 'writable' || !isDiskWritable) return NOT_SAVED;
  disk.users = usersOf(accounts);
  return OK;
}

/** R-ACL-4. */
function load(endpoint: AclEndpoint): Reply {
  const { aclFile, disk, deployedUsers, traits } = endpoint;
  if (aclFile === undefined) return NO_ACL_FILE;
  if (disk.users === null) return notSimulated('ACL LOAD of a file with errors');
  replaceUsers(endpoint, disk.users ?? deployedUsers, traits.keepsConnectionsOnAclLoad !== true);
  return OK;
}

const sortedUsersOf = ({ accounts }: AclEndpoint): User[] =>
  usersOf(accounts).toSorted((one, other) => (one.name < other.name ? -1 : 1));

const SUBCOMMANDS: Subcommands<AclEndpoint> = {
  whoami: { least: 0, run: ({ caller }) => bulk(caller.user) },
  list: {
    least: 0,
    run: (endpoint) =>
      texts(sortedUsersOf(endpoint).map((user) => userLine(user, isAtLeast(endpoint.traits, '6.2')))),
  },
  users: { least: 0, run: (endpoint) => texts(sortedUsersOf(endpoint).map(({ name }) => name)) },
  setuser: { least: 1, most: ANY, run: setUser },
  deluser: { least: 1, most: ANY, run: deleteUsers },
  save: { least: 0, run: save },
  load: { least: 0, run: load },
  ...unsimulated('cat', 'dryrun', 'genpass', 'getuser', 'help', 'log'),
};

export const aclCommand = (endpoint: AclEndpoint, args: readonly string[]): Reply =>
  runSubcommand('acl', SUBCOMMANDS, endpoint, args);

/** The commands of a Sentinel that the parser leaves as raw words (kind `UNKNOWN`): HELLO, CLIENT, ACL and COMMAND. */

import type { Reply } from '../../commands.ts';
import type { ClientListEntry } from '../../connection/clientListLine.ts';
import type { AclEndpoint } from '../../connection/endpoint.ts';
import { isSubscriber } from '../../connection/session.ts';
import { entriesOf, entryOf } from '../../connectionTable.ts';
import type { ConnectionId, Host } from '../../process.ts';
import { aclCommand } from '../../redis/commands/aclCommand.ts';
import { clientCommand } from '../../redis/commands/clientCommand.ts';
import { commandCommand } from '../../redis/commands/commandCommand.ts';
import { hello } from '../../redis/commands/helloCommand.ts';
import { refuseByVersion } from '../../redis/syntax/commandChecks.ts';
import { type CommandSpec, commandSpecs } from '../../redis/syntax/commandSpecs.ts';
import { isAtLeast } from '../../redis/syntax/newerCommands.ts';
import { nameNewerOption } from '../../redis/syntax/newerOptions.ts';
import { ruleContextOf } from '../../redis/syntax/ruleContext.ts';
import { SYNTAX, wrongArity } from '../../replies.ts';
import { dropClient } from '../pubsub.ts';
import type { SentinelClient, SentinelState } from '../state.ts';
import { SENTINEL_COMMANDS, suitsSentinel } from './names.ts';

const SECOND_US = 1_000_000;

function listEntryOf({ port }: SentinelState, host: Host, client: SentinelClient): ClientListEntry {
  return {
    ...client,
    ip: host.peerAddress(client.connection),
    localAddress: `${host.localAddress(client.connection)}:${port}`,
    ageSec: Math.floor((host.nowUs - client.sinceUs) / SECOND_US),
    idleSec: Math.floor((host.nowUs - client.lastUs) / SECOND_US),
    flags: isSubscriber(client) ? 'P' : 'N',
    database: 0,
    queuedCount: -1,
  };
}

/**
 * The specs for the reply to COMMAND: those that a Sentinel shares with redis-server, and one for SENTINEL,
 * without its subcommands.
 */
function sentinelSpecs(): CommandSpec[] {
  const all = commandSpecs();
  const shared = [...all.values()].filter(({ name }) =>
    SENTINEL_COMMANDS.includes(name.split('|')[0]!.toUpperCase()),
  );
  const flagWords = ['admin'];
  return [
    ...shared,
    { ...all.get('client')!, name: 'sentinel', flagWords, categories: ['admin', 'dangerous'] },
  ];
}

function run(endpoint: AclEndpoint, name: string, args: readonly string[]): Reply {
  switch (name) {
    case 'hello':
      return hello(endpoint, args);
    case 'client':
      return clientCommand(endpoint, args);
    case 'acl':
      return aclCommand(endpoint, args);
    case 'command':
      return commandCommand(sentinelSpecs(), args);
    default:
      // `parseRequest` knows the command, and has rejected its arguments.
      return (name === 'auth' && args.length > 0) || name === 'shutdown' ? SYNTAX : wrongArity(name);
  }
}

/** Executes a supported command from its raw words. Null if it has already sent the reply. */
export function wordsReply(
  state: SentinelState,
  host: Host,
  caller: SentinelClient,
  [name = '', ...args]: readonly string[],
): Reply | null {
  const tooNew = refuseByVersion([name, ...args], state.traits);
  if (tooNew !== null) return tooNew;
  const closing: ConnectionId[] = [];
  const { aclFile, users: deployedUsers } = state.disk.saved ?? state.spec.config;
  const endpoint: AclEndpoint = {
    traits: state.traits,
    accounts: state,
    role: 'sentinel',
    caller,
    clients: () => entriesOf(state.clients).map((client) => listEntryOf(state, host, client)),
    close: (connection) => closing.push(connection),
    ruleContext: ruleContextOf(state.traits, !isAtLeast(state.traits, '7.0'), suitsSentinel),
    aclFile,
    isDiskWritable: host.diskWritable(),
    deployedUsers,
    disk: state.disk,
    sessions: () => entriesOf(state.clients),
    setUsers(users) {
      state.users = users;
    },
  };
  const reply = nameNewerOption(state.traits, [name, ...args], run(endpoint, name.toLowerCase(), args));
  if (closing.length === 0) return reply;
  host.send(caller.connection, reply);
  for (const connection of closing) {
    dropClient(state, entryOf(state.clients, connection)!);
    host.close(connection);
  }
  return null;
}

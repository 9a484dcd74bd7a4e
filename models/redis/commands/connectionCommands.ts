/** A server's commands about the connection itself, and those of pub/sub that arrive as UNKNOWN requests. */

import { defaultLimits, needsNoAuth } from '../../acl/access.ts';
import { DEFAULT_USER } from '../../acl/user.ts';
import { OK, type Reply } from '../../commands.ts';
import type { AclEndpoint, CommandEndpoint } from '../../connection/endpoint.ts';
import {
  ANY,
  runSubcommand,
  type Subcommands,
  subcommandSyntax,
  unsimulated,
} from '../../connection/subcommands.ts';
import { entriesOf, entryOf } from '../../connectionTable.ts';
import { matchesGlob } from '../../glob.ts';
import type { ConnectionId, Host } from '../../process.ts';
import { array, bulk, integer, texts } from '../../replies.ts';
import { clientList } from '../clientList.ts';
import { closeClient } from '../clients.ts';
import { publish, subscribe, unsubscribe, unsubscribeAll } from '../pubsub.ts';
import { loseMaster } from '../replication/link.ts';
import { type Client, isReplica, type RedisState } from '../state.ts';
import { ruleContextOf } from '../syntax/ruleContext.ts';
import { aclCommand } from './aclCommand.ts';
import { clientCommand } from './clientCommand.ts';
import { hello } from './helloCommand.ts';
import type { CommandHandler } from './scriptCalls.ts';
import { resetTransaction } from './transactionState.ts';

function endpointOf(state: RedisState, host: Host, caller: Client): CommandEndpoint {
  return {
    traits: state.traits,
    accounts: state.config,
    role: isReplica(state) ? 'replica' : 'master',
    caller,
    clients: () => clientList(state, host),
    close(connection) {
      if (connection === caller.connection) caller.leaving = true;
      else if (connection === state.link.connection) loseMaster(state, host);
      else closeClient(state, host, entryOf(state.clients, connection)!);
    },
  };
}

function aclEndpointOf(state: RedisState, host: Host, caller: Client): AclEndpoint {
  const { config, traits, disk, deployedUsers = [] } = state;
  return {
    ...endpointOf(state, host, caller),
    ruleContext: ruleContextOf(traits, config.unmodelled['acl-pubsub-default'] === 'allchannels'),
    aclFile: config.aclFile,
    isDiskWritable: host.diskWritable(),
    deployedUsers,
    disk,
    sessions: () => entriesOf(state.clients),
    setUsers(users) {
      state.config = { ...config, users };
    },
  };
}

function quit(_state: RedisState, _host: Host, client: Client): Reply {
  client.leaving = true;
  return (client.last?.kind === 'UNKNOWN' ? client.last.protocolError : undefined) ?? OK;
}

function reset(state: RedisState, _host: Host, client: Client): Reply {
  resetTransaction(state, client);
  unsubscribeAll(state, client);
  client.protocol = 2;
  client.database = 0;
  client.name = '';
  client.user = DEFAULT_USER;
  client.authenticated = needsNoAuth(state.config);
  client.limits = defaultLimits(state.config);
  return { kind: 'status', text: 'RESET', switchesTo: 2 };
}

type ChannelSubscribers = ReadonlyMap<string, readonly ConnectionId[]>;

function activeChannels(
  subscribers: ChannelSubscribers,
  subcommand: string,
  [pattern, ...rest]: readonly string[],
): Reply {
  if (rest.length > 0) return subcommandSyntax('pubsub', subcommand);
  return texts(
    [...subscribers.keys()].filter((channel) => pattern === undefined || matchesGlob(pattern, channel)),
  );
}

function subscriberCounts(subscribers: ChannelSubscribers, channels: readonly string[]): Reply {
  return array(
    channels.flatMap((channel) => [bulk(channel), integer(subscribers.get(channel)?.length ?? 0)]),
  );
}

const PUBSUB: Subcommands<RedisState> = {
  channels: { least: 0, most: ANY, run: ({ channels }, args) => activeChannels(channels, 'channels', args) },
  shardchannels: {
    least: 0,
    most: ANY,
    run: ({ shardChannels }, args) => activeChannels(shardChannels, 'shardchannels', args),
  },
  numsub: { least: 0, most: ANY, run: ({ channels }, args) => subscriberCounts(channels, args) },
  shardnumsub: {
    least: 0,
    most: ANY,
    run: ({ shardChannels }, args) => subscriberCounts(shardChannels, args),
  },
  numpat: { least: 0, run: ({ patterns }) => integer(patterns.size) },
  ...unsimulated('help'),
};

export const CONNECTION_COMMANDS: Readonly<Record<string, CommandHandler>> = {
  hello: (state, host, client, args) => hello(endpointOf(state, host, client), args),
  client: (state, host, client, args) => clientCommand(endpointOf(state, host, client), args),
  acl: (state, host, client, args) => aclCommand(aclEndpointOf(state, host, client), args),
  quit,
  reset,
  pubsub: (state, _host, _client, args) => runSubcommand('pubsub', PUBSUB, state, args),
  ssubscribe: (state, host, client, names) => subscribe(state, host, client, 'shardChannels', names),
  unsubscribe: (state, host, client, names) => unsubscribe(state, host, client, 'channels', names),
  punsubscribe: (state, host, client, names) => unsubscribe(state, host, client, 'patterns', names),
  sunsubscribe: (state, host, client, names) => unsubscribe(state, host, client, 'shardChannels', names),
  spublish: (state, host, _client, [channel, payload]) =>
    publish(state, host, { kind: 'PUBLISH', channel: channel!, payload: payload!, sharded: true }),
};

/** The subcommands of CLIENT that servers and Sentinels have in common. */
import { usersOf } from '../../acl/userLine.ts';
import { errorReply, OK, type Reply } from '../../commands.ts';
import { addressOf, type ClientListEntry, formatClientListLine } from '../../connection/clientListLine.ts';
import type { CommandEndpoint } from '../../connection/endpoint.ts';
import { refuseListValue, setClientName } from '../../connection/session.ts';
import {
  ANY,
  runSubcommand,
  type Subcommands,
  subcommandSyntax,
  unsimulated,
} from '../../connection/subcommands.ts';
import { lookUp } from '../../lookUp.ts';
import { bulk, integer, SYNTAX } from '../../replies.ts';
import { refuseNewerCommand } from '../syntax/commandChecks.ts';

type Filter = (client: ClientListEntry) => boolean;

const TYPE_FLAGS: Readonly<Record<string, RegExp>> = {
  normal: /^[^MSP]*$/,
  master: /M/,
  replica: /S/,
  slave: /S/,
  pubsub: /P/,
};

const isInteger = (text: string) => /^(0|-?[1-9]\d*)$/.test(text);

function typeFilter(type: string): Filter | Reply {
  const flags = lookUp(TYPE_FLAGS, type.toLowerCase());
  if (flags === undefined) return errorReply(`ERR Unknown client type '${type}'`);
  return (client) => flags.test(client.flags);
}

function lines({ traits }: CommandEndpoint, clients: readonly ClientListEntry[]): Reply {
  return {
    kind: 'verbatim',
    text: clients.map((each) => `${formatClientListLine(traits, each)}\n`).join(''),
    addressesIn: 'text',
  };
}

function list(endpoint: CommandEndpoint, [option, ...values]: readonly string[]): Reply {
  const clients = endpoint.clients();
  if (option === undefined) return lines(endpoint, clients);
  if (option.toUpperCase() === 'TYPE' && values.length === 1) {
    const filter = typeFilter(values[0]!);
    return typeof filter === 'function' ? lines(endpoint, clients.filter(filter)) : filter;
  }
  if (option.toUpperCase() !== 'ID' || values.length === 0) return SYNTAX;
  if (!values.every(isInteger)) return errorReply('ERR Invalid client ID');
  const chosen = values.flatMap((id) => clients.filter(({ connection }) => connection === Number(id)));
  return lines(endpoint, chosen);
}

function killFilter({ accounts, caller }: CommandEndpoint, option: string, value: string): Filter | Reply {
  switch (option) {
    case 'ID':
      if (!isInteger(value) || Number(value) < 1) return errorReply('ERR client-id should be greater than 0');
      return ({ connection }) => connection === Number(value);
    case 'TYPE':
      return typeFilter(value);
    case 'ADDR':
      return (client) => addressOf(client) === value;
    case 'LADDR':
      return ({ localAddress }) => localAddress === value;
    case 'USER':
      if (!usersOf(accounts).some(({ name }) => name === value))
        return errorReply(`ERR No such user '${value}'`);
      return ({ user }) => user === value;
    case 'SKIPME':
      if (!/^(yes|no)$/i.test(value)) return SYNTAX;
      return ({ connection }) => value.toLowerCase() === 'no' || connection !== caller.connection;
    default:
      return SYNTAX;
  }
}

function kill(endpoint: CommandEndpoint, args: readonly string[]): Reply {
  const isOldForm = args.length === 1;
  const words = isOldForm ? ['ADDR', args[0]!, 'SKIPME', 'no'] : ['SKIPME', 'yes', ...args];
  if (words.length % 2 === 1) return SYNTAX;
  // If an option is given twice, the last value counts.
  const filters = new Map<string, Filter>();
  for (let at = 0; at < words.length; at += 2) {
    const option = words[at]!.toUpperCase();
    const filter = killFilter(endpoint, option, words[at + 1]!);
    if (typeof filter !== 'function') return filter;
    filters.set(option, filter);
  }
  const chosen = endpoint.clients().filter((client) => [...filters.values()].every((fits) => fits(client)));
  for (const { connection } of chosen) endpoint.close(connection);
  if (!isOldForm) return integer(chosen.length);
  return chosen.length > 0 ? OK : errorReply('ERR No such client');
}

/** Only a CLIENT PAUSE with bad arguments gets here; a valid one is a typed request. */
function refusePause(_endpoint: CommandEndpoint, [timeout, ...rest]: readonly string[]): Reply {
  if (rest.length > 1) return subcommandSyntax('client', 'pause');
  if (!/^(write|all)$/i.test(rest[0] ?? 'all'))
    return errorReply('ERR CLIENT PAUSE mode must be WRITE or ALL');
  return errorReply(`ERR timeout is ${isInteger(timeout!) ? 'negative' : 'not an integer or out of range'}`);
}

function setInfo({ caller }: CommandEndpoint, [option, value]: readonly string[]): Reply {
  const field = lookUp(
    { 'lib-name': 'libraryName', 'lib-ver': 'libraryVersion' } as const,
    option!.toLowerCase(),
  );
  if (field === undefined) return errorReply(`ERR Unrecognized option '${option}'`);
  const refusal = refuseListValue(option!, value!);
  if (refusal === null) caller[field] = value!;
  return refusal ?? OK;
}

const SUBCOMMANDS: Subcommands<CommandEndpoint> = {
  list: { least: 0, most: ANY, run: list },
  kill: { least: 1, most: ANY, run: kill },
  info: { least: 0, run: (endpoint) => list(endpoint, ['ID', String(endpoint.caller.connection)]) },
  id: { least: 0, run: ({ caller }) => integer(caller.connection) },
  setname: { least: 1, run: ({ caller }, [name]) => setClientName(caller, name!) },
  getname: { least: 0, run: ({ caller }) => bulk(caller.name === '' ? null : caller.name) },
  getredir: { least: 0, run: () => integer(-1) },
  'no-evict': { least: 1, run: (_endpoint, [value]) => (/^(on|off)$/i.test(value!) ? OK : SYNTAX) },
  pause: { least: 1, most: ANY, run: refusePause },
  ...unsimulated('caching', 'help', 'reply', 'tracking', 'trackinginfo', 'unblock'),
};

const WITH_SETINFO: Subcommands<CommandEndpoint> = { ...SUBCOMMANDS, setinfo: { least: 2, run: setInfo } };

export function clientCommand(endpoint: CommandEndpoint, args: readonly string[]): Reply {
  const { traits } = endpoint;
  const subcommands = traits.clientSetInfo ? WITH_SETINFO : SUBCOMMANDS;
  const isKnown = lookUp(subcommands, args[0]?.toLowerCase() ?? '') !== undefined;
  const refusal = isKnown ? null : refuseNewerCommand(['client', ...args], traits);
  return refusal ?? runSubcommand('client', subcommands, endpoint, args);
}

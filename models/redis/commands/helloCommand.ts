/** HELLO, for servers and Sentinels: chooses the protocol, and can log in and name the client at once. */
import { needsNoAuth } from '../../acl/access.ts';
import { errorReply, type Reply } from '../../commands.ts';
import type { CommandEndpoint } from '../../connection/endpoint.ts';
import { authenticate, refuseListValue } from '../../connection/session.ts';
import { array, bulk, integer } from '../../replies.ts';

const NOT_A_VERSION = errorReply('ERR Protocol version is not an integer or out of range');
const NOPROTO = errorReply('NOPROTO unsupported protocol version');
const NOAUTH = errorReply(
  'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time',
);

export function hello({ traits, accounts, role, caller }: CommandEndpoint, args: readonly string[]): Reply {
  const [version = String(caller.protocol)] = args;
  if (!/^(0|-?[1-9]\d*)$/.test(version)) return NOT_A_VERSION;
  if (version !== '2' && version !== '3') return NOPROTO;
  let login: { user: string; password: string } | null = null;
  let name = caller.name;
  for (let at = 1; at < args.length; at++) {
    const option = args[at]!.toUpperCase();
    if (option === 'AUTH' && at + 2 < args.length) login = { user: args[++at]!, password: args[++at]! };
    else if (option === 'SETNAME' && at + 1 < args.length) name = args[++at]!;
    else return errorReply(`ERR Syntax error in HELLO option '${args[at]}'`);
  }
  const badName = refuseListValue('Client names', name);
  if (badName !== null) return badName;
  if (login !== null) {
    const answer = authenticate(accounts, caller, { kind: 'AUTH', ...login });
    if (answer.kind === 'error') return answer;
  }
  if (!caller.authenticated && !needsNoAuth(accounts)) return NOAUTH;
  caller.name = name;
  caller.protocol = version === '2' ? 2 : 3;
  const fields = {
    server: bulk(traits.product),
    version: bulk(traits.release),
    proto: integer(caller.protocol),
    id: integer(caller.connection),
    ...(role === 'sentinel' ? { mode: bulk(role) } : { mode: bulk('standalone'), role: bulk(role) }),
    modules: array([]),
  };
  const items = Object.entries(fields).flatMap(([field, value]) => [bulk(field), value]);
  return { kind: 'nestedMap', items, switchesTo: caller.protocol };
}

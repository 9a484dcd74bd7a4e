/** How `bind` and protected mode restrict remote connections (S-CONF-4). */
import { errorReply } from '../commands.ts';
import { isLoopback } from '../network/address.ts';
import type { ConnectionId, Host } from '../process.ts';
import { type Accounts, isUnprotected } from './access.ts';

export interface ListenerConfig {
  readonly bind: readonly string[];
  readonly protectedMode: boolean;
}

const DENIED = errorReply(
  "DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user. In this mode connections are only accepted from the loopback interface. If you want to connect from external computers to Redis you may adopt one of the following solutions: 1) Just disable protected mode sending the command 'CONFIG SET protected-mode no' from the loopback interface by connecting to Redis from the same host the server is running, however MAKE SURE Redis is not publicly accessible from internet if you do so. Use CONFIG REWRITE to make this change permanent. 2) Alternatively you can just disable the protected mode by editing the Redis configuration file, and setting the protected mode option to 'no', and then restarting the server. 3) If you started the server manually just for testing, restart it with the '--protected-mode no' option. 4) Setup a an authentication password for the default user. NOTE: You only need to do one of the above things in order for the server to start accepting connections from the outside.",
);

/** True if `bind` lists only loopback addresses, or none. */
export function listensLocally({ bind }: Pick<ListenerConfig, 'bind'>): boolean {
  return bind.every((address) => isLoopback(address.replace(/^-/, '')));
}

/** True if protected mode rejects remote clients. */
export function isProtected(
  { protectedMode }: Pick<ListenerConfig, 'protectedMode'>,
  accounts: Accounts,
): boolean {
  return protectedMode && isUnprotected(accounts);
}

/** Closes a remote connection if the configuration allows none. Returns true if it did. */
export function rejectRemoteConnection(
  listener: ListenerConfig,
  accounts: Accounts,
  host: Host,
  connection: ConnectionId,
): boolean {
  if (isLoopback(host.peerAddress(connection))) return false;
  const listensRemotely = !listensLocally(listener);
  if (listensRemotely && !isProtected(listener, accounts)) return false;
  if (listensRemotely) host.send(connection, DENIED);
  host.close(connection);
  return true;
}

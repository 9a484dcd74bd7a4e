import type { Accounts } from '../acl/access.ts';
import type { AclContext } from '../acl/rules.ts';
import type { AclDisk, AclFile, User } from '../acl/user.ts';
import type { ConnectionId } from '../process.ts';
import type { ServerTraits } from '../serverTraits.ts';
import type { ClientListEntry } from './clientListLine.ts';
import type { Session } from './session.ts';

/** A server or Sentinel as the connection commands see it. Valid during one command. */
export interface CommandEndpoint {
  readonly traits: ServerTraits;
  readonly accounts: Accounts;
  readonly role: 'master' | 'replica' | 'sentinel';
  /** The client that sent the command. */
  readonly caller: Session;
  clients(): ClientListEntry[];
  /** The caller's own connection is closed after its reply. */
  close(connection: ConnectionId): void;
}

/** What the ACL command needs in addition. */
export interface AclEndpoint extends CommandEndpoint {
  readonly ruleContext: AclContext;
  /** Undefined if the users stand in the config file. */
  readonly aclFile: AclFile | undefined;
  readonly isDiskWritable: boolean;
  /** The users of the ACL file until it is changed. */
  readonly deployedUsers: readonly User[];
  readonly disk: AclDisk;
  sessions(): Session[];
  setUsers(users: readonly User[]): void;
}

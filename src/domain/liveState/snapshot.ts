/** A snapshot of a running cluster: the replies of its nodes, and the config files made from them. */
import type { LiveState } from './liveState.ts';

export interface SnapshotFile {
  /** The file's name without `.conf`, which is the node's name in a simulation. */
  readonly name: string;
  /** The node's name in the replies. */
  readonly node: string;
  /** The host in the config files. */
  readonly host: string;
  /** The version, as in `--change server=`. Null if it is unknown. */
  readonly server: string | null;
  /** Whether the node did not tell its settings. */
  readonly isAssumed: boolean;
}

export interface LiveSnapshot extends LiveState {
  readonly takenAt: string;
  readonly files: readonly SnapshotFile[];
}

export const RESTARTS_UNSEEN = 'a snapshot cannot see what happens when a node restarts';

export const refusedLogin = ({ failure = '' }: { readonly failure?: string | undefined }): boolean =>
  /^(?:NOAUTH|WRONGPASS|ERR invalid password)/.test(failure);

export const LOGIN_ITEM = 'login';
export const LOGIN_ADVICE =
  'set REDISCLI_AUTH to the password, and take the snapshot again. If servers and Sentinels differ, set SENTINELSIM_REDIS_PASSWORD and SENTINELSIM_SENTINEL_PASSWORD, and _USER for ACL users';

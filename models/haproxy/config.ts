/** The settings of one HAProxy frontend in TCP mode. Names follow the HAProxy 2.6 configuration manual. */
import type { Transport } from '../process.ts';

export type CheckStep =
  /** One command of a `tcp-check send`. */
  | { readonly do: 'command'; readonly words: readonly string[] }
  | { readonly do: 'expect'; readonly text: string; readonly isRegex: boolean; readonly isNegated: boolean };

export interface ServerConfig {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly isChecked: boolean;
  /** Set by `ssl`. Without it, a session passes the application's own TLS through. */
  readonly transport?: Transport;
  /** Set if the checks use TLS. */
  readonly checkTransport?: Transport;
  readonly interUs: number;
  /** The interval while the state is about to change. */
  readonly fastInterUs: number;
  readonly downInterUs: number;
  readonly rise: number;
  readonly fall: number;
  readonly isBackup: boolean;
  /** `weight 0`: only a `use-server` rule leads there. */
  readonly hasZeroWeight?: true;
  /** `on-marked-down shutdown-sessions` */
  readonly closesSessionsWhenDown: boolean;
  /** `on-marked-up shutdown-backup-sessions` */
  readonly closesBackupSessionsWhenUp: boolean;
  /** With `resolvers`, the hostname is looked up again; otherwise only at the start. */
  readonly hasResolvers: boolean;
  /** `init-addr none`: HAProxy starts even if the hostname does not resolve. */
  readonly startsUnresolved: boolean;
}

/** `srv_is_up(server)`, or `nbsrv(backend) ge count`. */
export type Condition =
  | { readonly backend: string; readonly server: string }
  | { readonly backend: string; readonly minServersUp: number };

export interface BackendConfig {
  readonly name: string;
  readonly balance: 'roundrobin' | 'leastconn' | 'first';
  /** Empty if the check only connects. */
  readonly check: readonly CheckStep[];
  readonly connectTimeoutUs: number | null;
  readonly checkTimeoutUs: number | null;
  readonly retries: number;
  readonly redispatches: boolean;
  readonly servers: readonly ServerConfig[];
  /** The `use-server` rules. A rule applies if all its conditions hold. */
  readonly rules: readonly { readonly server: string; readonly conditions: readonly Condition[] }[];
}

export interface HaproxyConfig {
  readonly port: number;
  /** `timeout tunnel`, or else the shorter of `timeout client` and `timeout server`. */
  readonly idleTimeoutUs: number | null;
  /** The first gets the connections. The others are those that its rules refer to. */
  readonly backends: readonly BackendConfig[];
}

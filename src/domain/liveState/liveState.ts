/** What the nodes of a real cluster say about themselves, from pasted replies or from a snapshot. */
import { compare, validate } from 'compare-versions';
import type { HostPort } from '../../../models/network/address.ts';

/** The fields of a reply, under the names that Redis gives them. A field that was cut off is absent. */
export type Fields = Readonly<Record<string, string>>;

/** What one Sentinel says about one master. Null stands for a reply that is missing. */
export interface MasterReport {
  /** Empty if no reply or command names it. */
  readonly name: string;
  /** `SENTINEL MASTER`, or the part of it that `INFO` gives. */
  readonly master: Fields | null;
  readonly replicas: readonly Fields[] | null;
  readonly sentinels: readonly Fields[] | null;
  /** The reply to `SENTINEL CKQUORUM`. */
  readonly quorumCheck: string | null;
  /** Whether a list was cut off, so that it may have more entries. */
  readonly isCutOff: boolean;
}

export interface ErrorReply {
  /** Empty if the paste does not show it. */
  readonly command: string;
  readonly text: string;
}

export interface LineReference {
  readonly file: string;
  readonly line: number;
}

/** An entry of `SLOWLOG GET`, without the arguments. `atSec` is the Unix time at which the command ended. */
export interface SlowLogEntry {
  readonly atSec: number;
  readonly durationUs: number;
  readonly command: string;
}

/** An entry of `ACL LOG`. `object` is a command, or Sentinel's channel. Other channels and keys are left out. */
export interface AclDenial {
  readonly reason: string;
  readonly object: string;
  readonly username: string;
  readonly count: number;
  readonly clientName: string;
}

/** The replies of one node at one time. */
export interface NodeState {
  /** What reports call the node. Distinct within a state. */
  readonly name: string;
  /** Set if pasted replies ask this node several times, so that `name` also has the place in the input. */
  readonly sharedName?: string;
  readonly kind: 'sentinel' | 'server' | 'unknown';
  /** Where it was asked, as `host:port`. In a snapshot, these are the addresses that the cluster uses. */
  readonly addresses: readonly string[];
  /** `INFO`, and `ROLE` in the same terms. */
  readonly info: Fields;
  /** `CONFIG GET`. A password that is set has a placeholder as its value. Null if there is no reply. */
  readonly config: Fields | null;
  readonly masters: readonly MasterReport[];
  readonly errors: readonly ErrorReply[];
  /** Set if a pasted reply to PING is PONG. */
  readonly pong?: true | undefined;
  /** The commands that a paste shows above its replies. */
  readonly commands?: readonly string[] | undefined;
  /** Set if redis-cli was called with TLS. */
  readonly usesTls?: true | undefined;
  /** Set if redis-cli was called with a password. */
  readonly usesPassword?: true | undefined;
  readonly slowlog?: readonly SlowLogEntry[] | undefined;
  readonly aclLog?: readonly AclDenial[] | undefined;
  /** Where each kind of reply begins in a paste. */
  readonly sources?: Readonly<Record<string, LineReference>> | undefined;
  /** Why it gave no reply at all. */
  readonly failure?: string | undefined;
  /** What a replica still lacked of the master's data, `afterMs` after the master had written it. */
  readonly lag?: { readonly bytes: number; readonly afterMs: number } | undefined;
}

/** An error that a client library raised in an application. */
export interface ClientError extends LineReference {
  /** `no-sentinel`: none gave an answer. `no-master`: the library does not tell that from an unusable answer. */
  readonly kind:
    | 'reply'
    | 'no-sentinel'
    | 'no-master'
    | 'unknown-name'
    | 'no-connection'
    | 'unresolved'
    | 'tls'
    | 'timeout'
    | 'closed'
    | 'no-replica'
    | 'no-peers'
    | 'no-reason';
  /** For `reply`: how the error reply begins. */
  readonly reply: string;
  /** The name of the master, and the address of a node, if the message has them. */
  readonly name: string | undefined;
  readonly address: string | undefined;
  readonly isFromSentinel: boolean;
  /** The earlier line of the file in which the client got `address` from Sentinel. */
  readonly givenAt?: number;
  /** Set if `name` comes from this line of the settings. */
  readonly namedAt?: LineReference;
  /** The line gives the cause of an earlier error. */
  readonly isCause?: boolean;
  /** What the line blames. */
  readonly namesNetwork?: boolean;
  readonly namesCertificate?: boolean;
  /** The recognised phrases of the line. */
  readonly text: string;
}

/** An error of a program around Redis. */
export interface Remark extends LineReference {
  readonly kind:
    | 'no-permission'
    | 'crash-loop'
    | 'operator-finds-no-master'
    | 'probe-kill'
    | 'no-backend'
    | 'unknown-error';
  readonly text: string;
}

/** A line of a config file. The first word is in lower case, and is `sentinel monitor` for such a line. */
export interface ConfigDirective {
  readonly words: readonly string[];
  readonly line: number;
}

/** A pasted config file, which may be incomplete. It has the passwords, so it is never printed or stored. */
export interface ConfigExcerpt {
  readonly file: string;
  readonly isSentinel: boolean;
  readonly directives: readonly ConfigDirective[];
}

export interface PastedCommand {
  readonly command: string;
  readonly address: string | undefined;
}

/** A file that does not say which question it answers. `unread`: nothing in it was understood. */
export interface BareAnswer {
  readonly file: string;
  readonly kind: 'empty' | 'error' | 'unread';
}

/** A TCP connection that nc or telnet could not open. */
export interface FailedProbe extends LineReference {
  readonly address: string;
  readonly isSentinel: boolean;
  readonly reason: string;
}

export interface LiveState {
  /**
   * When the snapshot was taken, in ISO 8601. Null for pasted replies, which may come from different times
   * and clusters.
   */
  readonly takenAt: string | null;
  readonly nodes: readonly NodeState[];
  /** Only in a snapshot. */
  readonly workload?: MeasuredWorkload;
  /** The output of `getent hosts` or `nslookup`. */
  readonly lookups?: readonly (LineReference & {
    readonly host: string;
    readonly isResolved: boolean;
    readonly durationMs: number | null;
  })[];
  /** Set if the input has the output of `dmesg`, or the state of a container that was killed. */
  readonly kernelLog?: {
    /** Whether it would show an OOM kill. False if dmesg failed, or a container has no earlier state. */
    readonly isConclusive: boolean;
    readonly oomKills: readonly (LineReference & {
      readonly process: string;
      readonly text: string;
      /** As `MM-DDThh:mm:ss`. Null if the output has no date. */
      readonly time: string | null;
    })[];
  };
  readonly failedProbes?: readonly FailedProbe[];
  readonly clientErrors?: readonly ClientError[];
  /** How the client finds the master, as far as its stack frames or settings show. */
  readonly clientMode?: 'sentinel' | 'address' | undefined;
  readonly configs?: readonly ConfigExcerpt[];
  readonly remarks?: readonly Remark[];
  /** A timeout under a second in the settings of a client. */
  readonly shortTimeout?: (LineReference & { readonly setting: string }) | undefined;
  readonly bareAnswers?: readonly BareAnswer[];
  /** The commands whose output is missing or was not understood. */
  readonly unreadCommands?: readonly PastedCommand[];
  /** What the reader assumed, as short phrases. */
  readonly assumptions: readonly string[];
}

export function formatEndpoint({ host, port }: HostPort): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** Accepts an IPv6 address with or without brackets. */
export function parseEndpoint(text: string): HostPort | null {
  const [, bracketed, plain, port] = /^(?:\[([^\]\s]+)\]|([^\s[\]]+)):(\d{1,5})$/.exec(text) ?? [];
  return port === undefined || Number(port) > 65_535
    ? null
    : { host: (bracketed ?? plain)!, port: Number(port) };
}

/** Whether somebody hid a host before pasting it, as in `10.x.x.x`. Two such hosts may differ. */
export const isMasked = (host: string) => /(?:^|\.)x+(?:\.|$)|[*<]|redacted/i.test(host);

/** Null if a field is missing or masked, or is Sentinel's `?` for a server that has not answered yet. */
export function addressIn(fields: Fields | null, hostKey = 'ip', portKey = 'port'): string | null {
  const [host, port] = [fields?.[hostKey], numberIn(fields, portKey)];
  return !host || host === '?' || isMasked(host) || port === null ? null : formatEndpoint({ host, port });
}

export function numberIn(fields: Fields | null, key: string): number | null {
  const text = fields?.[key] ?? '';
  return /^-?\d+$/.test(text) ? Number(text) : null;
}

export function hasFlag(entry: Fields | null, ...flags: readonly string[]): boolean {
  return (entry?.flags ?? '').split(',').some((flag) => flags.includes(flag));
}

/** The address from which a server replicates. Null for a master. */
export function upstreamOf({ info }: NodeState): string | null {
  return info.role === 'slave' ? addressIn(info, 'master_host', 'master_port') : null;
}

/** The lines of `INFO` such as `slave0:ip=10.0.0.2,port=6379`, for a prefix such as `slave`. */
export function numberedLines(info: Fields, prefix: string): Fields[] {
  return Object.entries(info)
    .filter(([key]) => key.startsWith(prefix) && /^\d+$/.test(key.slice(prefix.length)))
    .map(([, line]) =>
      Object.fromEntries(
        line.split(',').map((pair) => [pair.split('=', 1)[0], pair.replace(/^[^=]*=?/, '')]),
      ),
    );
}

/** Such as `valkey 9.1.0`. Null if `INFO` lacks it. */
export function versionOf({ info }: NodeState): string | null {
  if (info.valkey_version !== undefined) return `valkey ${info.valkey_version}`;
  return info.redis_version === undefined ? null : `redis ${info.redis_version}`;
}

/** The settings of a server that `INFO` shows, under the names of their directives. */
export function settingsInInfo({ info }: NodeState): Fields {
  const yesNo = (flag: string | undefined) => flag && (flag === '1' ? 'yes' : 'no');
  const settings = {
    maxmemory: info.maxmemory,
    'maxmemory-policy': info.maxmemory_policy,
    appendonly: yesNo(info.aof_enabled),
    'repl-backlog-size': info.repl_backlog_size,
    'replica-priority': info.slave_priority,
    'replica-read-only': yesNo(info.slave_read_only),
  };
  return Object.fromEntries(
    Object.entries(settings).flatMap(([key, value]) => (value ? [[key, value]] : [])),
  );
}

/** Whether a node has the features of a version of Redis. True if `INFO` lacks its version. */
export function isAtLeast({ redis_version: own = '' }: Fields, version: string): boolean {
  return !validate(own) || compare(own, version, '>=');
}

/** The data is absent if there is none, and the load if it could not be measured. */
export interface MeasuredWorkload {
  readonly dataBytes?: number;
  readonly valueBytes?: number;
  readonly loadBytesPerSecond?: number;
}

/** Converts redis-server log lines to the simulator's events. Older versions write `slave` for `replica`. */
import type { LoggedEvent } from '../../../domain/runResult/cutEvents.ts';
import type { LogLine } from './logLine.ts';
import { CRASH_REPORT, type LineRule, matchLineRules } from './sentinelLines.ts';

const RULES: readonly LineRule[] = [
  [/^(?:Connecting to|Reconnecting to) (?:MASTER|PRIMARY) (\S+) after failure$/, 'replica-connecting', '$1'],
  [/^Connecting to (?:MASTER|PRIMARY) (\S*:\S+)$/, 'replica-connecting', '$1'],
  [/^Reconnecting to (?:MASTER|PRIMARY) (\S+)$/, 'replica-reconnecting', '$1'],
  [/^(?:MASTER|PRIMARY) MODE enabled/, 'role-changed', 'master'],
  [/^(?:REPLICAOF|SLAVE OF) (\S+) enabled/, 'role-changed', 'replica $1'],
  [/^FAILOVER requested to (.+)\.$/, 'handover-requested', '$1'],
  [/^FAILOVER to .+? aborted: (.*)$/, 'handover-aborted', '$1'],
  [/^Failover target (\S+) is synced, failing over\.$/, 'role-changed', 'replica $1'],
  [/^FAILOVER to (\S+) time out exceeded, failing over\.$/, 'role-changed', 'replica $1'],
  [/^Connection with (?:master|primary) lost\.$/, 'replica-link-lost', ''],
  [/^Connection with (?:replica|slave) (?!\(rdbchannel\)).*lost\.$/, 'master-lost-replica', ''],
  [/^(?:MASTER|PRIMARY) timeout: no data nor PING received/, 'master-timeout', ''],
  [/^Disconnecting timedout (?:replica|slave)/, 'replica-timeout', ''],
  [/^Unable to AUTH to (?:MASTER|PRIMARY): -?(.*)$/, 'replica-auth-failed', '$1'],
  [/^Successful partial resynchronization with (?:master|primary)\.$/, 'partial-resync', ''],
  [/^Partial resynchronization not accepted: (.*)$/, 'partial-resync-refused', '$1'],
  [/^(Unable to partial resync with .*)$/, 'partial-resync-refused', '$1'],
  [/^Starting BGSAVE for SYNC with target/, 'bgsave-for-sync', ''],
  [/^Full resync from (?:master|primary): /, 'full-resync-started', ''],
  [/^Starting to receive RDB and replication stream/, 'full-resync-started', ''],
  [/sync: Primary accepted a Partial Resynchronization, RDB load in background/, 'full-resync-started', ''],
  [/sync: Finished with success$/, 'full-resync-done', ''],
  [
    /^Write error or short write writing to the DB dump file .* synchronization: (.*)$/,
    'full-resync-failed',
    '$1',
  ],
  [/^Ready to accept connections(?! unix)/, 'ready', ''],
  [/^The server is now ready to accept connections on port/, 'ready', ''],
  [/^User requested shutdown\.*$/, 'shutdown-requested', ''],
  [/^Waiting for replicas before shutting down\.$/, 'shutdown-waits', ''],
  [/^(.*, can't exit\.)$/, 'shutdown-refused', '$1'],
  [/^(?:Redis|Valkey) is now ready to exit, bye bye/, 'exited', '0'],
  [/^DB loaded from (?:disk|append only file)/, 'loaded', ''],
  [/^(?:DB saved on disk|Background saving terminated with success)$/, 'saved-rdb', ''],
  [/^Background AOF rewrite terminated with error$/, 'disk-error', 'AOF rewrite failed'],
  [/^(Background saving error)$/, 'disk-error', '$1'],
  [/^(Error writing to the AOF file: .*)$/, 'disk-error', '$1'],
  [/^(Replica was unable to write command to disk\.)$/, 'disk-error', '$1'],
];

/** Known lines that yield no event. */
const IGNORED_LINES: readonly RegExp[] = [
  CRASH_REPORT,
  /^oO0OoO0OoO0Oo /,
  /^((Master|Primary) is currently unable to PSYNC|Unexpected reply to PSYNC|Retrying with SYNC|(MASTER|PRIMARY) aborted replication)/,
  /^(Server can't set maximum open files|Supervised by|systemd supervision|\(Non critical\)|Loading DB in memory)/,
  /^(Redis|Valkey) version=/,
  /^(Configuration loaded|Server (initialized|started)|Running mode=|monotonic clock: )/,
  /^Warning: no config file specified/,
  /^WARNING:? /,
  /^(Increased maximum number of open files|You requested maxclients of|Current maximum open files)/,
  /^(MASTER|PRIMARY) <-> (REPLICA|SLAVE) sync/,
  /^(Unable to connect to (MASTER|PRIMARY): |Non blocking connect for SYNC|Error condition on socket for SYNC|Timeout (connecting|receiving))/,
  /^((Master|Primary) replied to PING|Master did not respond|Error reply to |Failed to read response|I\/O error (trying to sync|reading bulk count))/,
  /^(Trying a partial|Partial resynchronization (not possible|request))/,
  /^(Caching|Discarding previously cached) /,
  /^(Before turning into a|Setting secondary replication|(Master|Primary) replication ID changed)/,
  /^(Full resync requested|(Replica|Slave) .* asks for synchronization|Delay next BGSAVE|Replication backlog)/,
  /^(Waiting for (next|end of) BGSAVE|Can't attach the (replica|slave)|Current BGSAVE has socket)/,
  /^(Background (saving|(RDB )?transfer|AOF|append only file)|Successfully (created|renamed) the temporary AOF|Fork CoW|Streamed RDB transfer|Diskless rdb transfer)/,
  /^Synchronization with (replica|slave) .* succeeded/,
  /^(Loading RDB|RDB:? |Done loading RDB|Reading RDB|Concurrent|\d+ changes in \d+ seconds)/,
  /^(Creating AOF|AOF |Removing the|DB loaded from (base|incr)|Starting (automatic )?rewriting|Asynchronous AOF)/,
  /^(Received SIG|Calling fsync|Saving the final RDB)/,
  // Ignore the Unix socket, so that a server is ready only once.
  /^(The server is now ready to accept connections at |Ready to accept connections unix)/,
  // A full resync over two connections. The one for the RDB closes afterwards, which is not a lost replica.
  /^(Replica \S+ (is capable of (rdb|dual) channel|rdb channel disconnected)|PSYNC is not possible|Starting to deliver RDB)/,
  /^(Connection with replica \(rdbchannel\)|RDB transfer completed, rdb only|Sending to replica \S+ RDB end offset)/,
  /^(Replication buffer limit (has been )?reached|Successfully streamed replication data|RDB signature and version check passed)/,
  // It failed. The attempt that follows has an event.
  /^(Aborting (rdb|dual) channel sync|After loading RDB, replica will try psync|Master client was freed while streaming)/,
  /^(Main channel error while reading|Provisional primary closed connection)/,
  /^(Replica (main|bio) thread|Loading the RDB and finalizing|Reused RDB file|Cleaning slot migration log)/,
  /^(Parent agreed to stop|Concatenating [\d.]+ MB|Residual parent diff|SYNC append only file|Opening AOF|BGSAVE done)/,
  /^(\d+ of \d+ replicas are in sync when shutting down|(Static )?Module \S+ (successfully loaded|unloaded))/,
  /^(Error accepting a client connection|Client (id|addr)=.* output buffer limits|Can't handle RDB format)/,
  /^(Slave ask for synchronization|Starting BGSAVE for SYNC|Synchronization with slave succeeded|Master does not support PSYNC)/,
  /^(CONFIG REWRITE (executed|failed)|Could not (rename|create) tmp config file)/,
  /^(Possible SECURITY ATTACK|(Lua s|S)low script detected)/,
  /^Failover request received for replid /,
];

/** Valkey 9 begins the lines of a resync over two connections with this. */
const DUAL_CHANNEL_PREFIX = /^Dual channel replication: /;

/**
 * The event for a line; `quiet` for a known line that yields none, null for an unknown one. Lines of a child
 * process yield none, because the parent logs the result too.
 */
export function parseServerLine({
  role,
  text,
}: Pick<LogLine, 'role' | 'text'>): LoggedEvent | 'quiet' | null {
  const event = matchLineRules(text.replace(DUAL_CHANNEL_PREFIX, ''), RULES, IGNORED_LINES);
  return role === 'C' && event !== null ? 'quiet' : event;
}

/** The server's own address, taken from the `laddr` of the client that requested a role change. */
export function ownAddress(text: string): string | null {
  return /\(user request from '.*? laddr=(\S+) /.exec(text)?.[1] ?? null;
}

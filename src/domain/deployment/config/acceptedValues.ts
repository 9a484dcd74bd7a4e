/** The values with which Redis 8.12 and Valkey 9.2 start, for directives whose values the model does not validate. */

import { lookUp } from '../../../../models/lookUp.ts';

type Accepts = (value: string) => boolean;

const integer =
  (min: number, max = 2 ** 31 - 1): Accepts =>
  (value) =>
    /^-?\d+$/.test(value) && Number(value) >= min && Number(value) <= max;

const matching =
  (pattern: RegExp): Accepts =>
  (value) =>
    pattern.test(value);

const bytes = matching(/^\d+[kmg]?b?$/i);
const yesOrNo = matching(/^(?:yes|no)$/i);
const threshold = integer(-1, Number.MAX_SAFE_INTEGER);

const ACCEPTED: Readonly<Record<string, Accepts>> = {
  'active-defrag-cycle-us': integer(0, 100_000),
  'aof-load-corrupt-tail-max-size': bytes,
  'array-slice-size': (value) => integer(256, 65_536)(value) && Number.isInteger(Math.log2(Number(value))),
  // kmax must exceed kmin, which these ranges ensure whatever the other is.
  'array-sparse-kmax': integer(10, 256),
  'array-sparse-kmin': integer(0, 9),
  'backup-sealed-ttl': integer(0),
  backupdirname: matching(/^\w[\w.-]*$/),
  'bitmap-default-roaring': yesOrNo,
  'cluster-announce-client-ipv4': matching(/^(?:(?:\d{1,3}\.){3}\d{1,3})?$/),
  'cluster-announce-client-ipv6': matching(/^(?:[\da-f]*:[\da-f:.]+)?$/i),
  'cluster-announce-client-port': integer(0, 65_535),
  'cluster-announce-client-tls-port': integer(0, 65_535),
  'cluster-announce-hostname': matching(/^[a-z\d.-]*$/i),
  'cluster-announce-human-nodename': matching(/^[\w.-]*$/),
  'cluster-announce-ip': matching(/^[a-z\d.:-]*$/i),
  'cluster-blacklist-ttl': integer(0),
  'cluster-bus-port-protected-mode': yesOrNo,
  'cluster-compatibility-sample-ratio': integer(0, 100),
  'cluster-config-file': matching(/./),
  'cluster-config-save-behavior': matching(/^(?:sync|best-effort)$/i),
  'cluster-databases': integer(1),
  'cluster-manual-failover-timeout': integer(1),
  'cluster-ping-interval': integer(0),
  'cluster-replica-priority': integer(0),
  'cluster-slot-migration-handoff-max-lag-bytes': bytes,
  'cluster-slot-migration-log-max-len': integer(0),
  'cluster-slot-migration-write-pause-timeout': integer(0),
  'cluster-slot-stats-enabled': matching(/^(?:(?:no|yes|cpu|net|mem)(?: |$))+$/i),
  'commandlog-execution-slower-than': threshold,
  'commandlog-large-reply-max-len': integer(0),
  'commandlog-large-request-max-len': integer(0),
  'commandlog-reply-larger-than': threshold,
  'commandlog-request-larger-than': threshold,
  'commandlog-slow-execution-max-len': integer(0),
  'events-per-io-thread': integer(0),
  'hide-user-data-from-log': yesOrNo,
  'hotkeys-sampling-percentage': integer(1, 100),
  'hotkeys-top-k': integer(0, 1000),
  'hotkeys-window-seconds': integer(1, 300),
  'io-threads-always-active': yesOrNo,
  'io-threads-client-types': matching(
    /^(?:(?:all|normal|(?:replication|master|replica)(?:-compressed)?)(?: |$))+$/i,
  ),
  'key-memory-histograms': yesOrNo,
  'log-format': matching(/^(?:legacy|logfmt|json)$/i),
  'log-timestamp-format': matching(/^(?:legacy|iso8601|milliseconds)$/i),
  lookahead: integer(1),
  'max-new-connections-per-cycle': integer(1, 1000),
  'max-new-tls-connections-per-cycle': integer(1, 1000),
  // Redis 7.2 and older take more.
  'maxmemory-samples': integer(1, 64),
  'min-io-threads-avoid-copy-reply': integer(0),
  'min-string-size-avoid-copy-reply': integer(0),
  'min-string-size-avoid-copy-reply-threaded': integer(0),
  'off-cpu-tracking': yesOrNo,
  'prefetch-batch-max-size': integer(0, 128),
  'priority-preemptive-poll-interval-us': integer(0),
  'rdb-version-check': matching(/^(?:strict|relaxed)$/i),
  'rdma-completion-vector': integer(-1, 1024),
  'rdma-rx-size': integer(65_536, 16_777_216),
  'set-max-listpack-entries': integer(0),
  'set-max-listpack-value': integer(0),
  'slowlog-entry-max-argc': integer(2),
  'slowlog-entry-max-string-len': integer(1),
  'stream-idmp-duration': integer(1, 86_400),
  'stream-idmp-maxsize': integer(1, 10_000),
  'stream-stats': yesOrNo,
  'tls-auto-reload-interval': integer(0),
  'vset-force-single-threaded-execution': yesOrNo,
};

/** The limits differ between versions, so a value outside them is not checked rather than refused. */
export function mayBeRefused(directive: string, value: string): boolean {
  return lookUp(ACCEPTED, directive)?.(value) === false;
}

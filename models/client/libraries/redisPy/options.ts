/** The keyword arguments of redis-py, and their defaults. */
import type { KeepAlive } from '../../../process.ts';
import { count, flag, inert, type OptionsOf, seconds, wholeWithin, words } from '../options.ts';
import { retry } from './retry.ts';

const SOCKET = {
  socket_timeout: seconds(null),
  socket_connect_timeout: seconds(null),
  socket_keepalive: flag(false),
  /** The limits and defaults are those of Linux. */
  socket_keepalive_options: {
    TCP_KEEPIDLE: wholeWithin(1, 32_767, seconds(7200)),
    TCP_KEEPINTVL: wholeWithin(1, 32_767, seconds(75)),
    TCP_KEEPCNT: wholeWithin(1, 127, count(9)),
  },
};

const CONNECTION = {
  ...SOCKET,
  retry_on_timeout: flag(false),
  retry_on_error: words(['ConnectionError', 'TimeoutError']),
  /** Takes effect only together with `retry_on_timeout` or `retry_on_error`. */
  retry,
  db: inert,
  client_name: inert,
  decode_responses: inert,
  encoding: inert,
  health_check_interval: inert,
  max_connections: inert,
};

/** The keyword arguments of `Sentinel()`, `master_for()` and `slave_for()`. */
export const OPTIONS = {
  sentinel: { ...CONNECTION, min_other_sentinels: count(0), sentinel_kwargs: SOCKET },
  master_for: CONNECTION,
  slave_for: CONNECTION,
};

export interface TimeOuts {
  readonly connectUs: number | null;
  readonly replyUs: number | null;
  readonly keepAlive: KeepAlive | null;
}

export function timeOuts(socket: OptionsOf<typeof SOCKET>): TimeOuts {
  const { socket_timeout, socket_connect_timeout, socket_keepalive } = socket;
  const {
    TCP_KEEPIDLE: idleUs,
    TCP_KEEPINTVL: intervalUs,
    TCP_KEEPCNT: probes,
  } = socket.socket_keepalive_options;
  return {
    connectUs: socket_connect_timeout || socket_timeout,
    replyUs: socket_timeout,
    keepAlive: socket_keepalive ? { idleUs, intervalUs, probes } : null,
  };
}

/** The keyword arguments of redis-py, and their defaults. */
import type { KeepAlive } from '../../../process.ts';
import { count, flag, ignoredOption, integerInRange, listOf, type OptionsOf, seconds } from '../options.ts';
import { retry } from './retry.ts';

const SOCKET = {
  socket_timeout: seconds(null),
  socket_connect_timeout: seconds(null),
  socket_keepalive: flag(false),
  /** The limits and defaults are those of Linux. */
  socket_keepalive_options: {
    TCP_KEEPIDLE: integerInRange(1, 32_767, seconds(7200)),
    TCP_KEEPINTVL: integerInRange(1, 32_767, seconds(75)),
    TCP_KEEPCNT: integerInRange(1, 127, count(9)),
  },
};

const CONNECTION = {
  ...SOCKET,
  retry_on_timeout: flag(false),
  retry_on_error: listOf(['ConnectionError', 'TimeoutError']),
  /** Takes effect only together with `retry_on_timeout` or `retry_on_error`. */
  retry,
  db: ignoredOption,
  client_name: ignoredOption,
  decode_responses: ignoredOption,
  encoding: ignoredOption,
  health_check_interval: ignoredOption,
  max_connections: ignoredOption,
};

/** The keyword arguments of `Sentinel()`, `master_for()` and `slave_for()`. */
export const OPTIONS = {
  sentinel: { ...CONNECTION, min_other_sentinels: count(0), sentinel_kwargs: SOCKET },
  master_for: CONNECTION,
  slave_for: CONNECTION,
};

export interface SocketTimeouts {
  readonly connectUs: number | null;
  readonly replyUs: number | null;
  readonly keepAlive: KeepAlive | null;
}

export function socketTimeoutsOf(socket: OptionsOf<typeof SOCKET>): SocketTimeouts {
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

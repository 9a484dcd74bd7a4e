/** Lettuce's options by version, named after its builder methods. */
import type { KeepAlive } from '../../../process.ts';
import { credential } from '../credentials.ts';
import {
  BUFFERING,
  count,
  duration,
  flag,
  integerInRange,
  notChecked,
  type Option,
  oneOf,
  ROUTING_RISK,
  resolveOptions,
} from '../options.ts';

/** Linux's defaults, which `keepAlive(true)` leaves in place. Up to 7.4 they are also those of `KeepAliveOptions`. */
const SYSTEM_KEEP_ALIVE: KeepAlive = { idleUs: 7_200_000_000, intervalUs: 75_000_000, probes: 9 };
/** The default from 7.5 on. */
const SHORT_KEEP_ALIVE: KeepAlive = { idleUs: 13_000_000, intervalUs: 13_000_000, probes: 3 };

/** Lettuce passes whole seconds to the kernel, which refuses zero. */
function wholeSeconds(fallbackUs: number): Option<number> {
  return {
    fallback: fallbackUs,
    expected: 'a duration of at least 1s',
    read(input) {
      const seconds = Math.floor((duration(null, '0s').read(input)?.value ?? 0) / 1_000_000);
      return seconds === 0 ? null : { value: seconds * 1_000_000 };
    },
  };
}

/** `SocketOptions.keepAlive`, which takes a boolean or `KeepAliveOptions`. */
function keepAliveOption(fallback: KeepAlive | null): Option<KeepAlive | null> {
  const defaults = fallback ?? SYSTEM_KEEP_ALIVE;
  const fields = {
    enable: flag(fallback !== null),
    idle: wholeSeconds(defaults.idleUs),
    interval: wholeSeconds(defaults.intervalUs),
    count: integerInRange(1, 127, count(defaults.probes)),
  };
  const isValid = ([name, value]: [string, unknown]) =>
    Object.hasOwn(fields, name) && fields[name as keyof typeof fields].read(value) !== null;
  return {
    fallback,
    expected: 'true, false, or KeepAliveOptions like { enable: true, idle: 5s, interval: 1s, count: 3 }',
    read(input) {
      if (typeof input === 'boolean') return { value: input ? SYSTEM_KEEP_ALIVE : null };
      if (typeof input !== 'object' || input === null || !Object.entries(input).every(isValid)) return null;
      const { enable, idle, interval, count: probes } = resolveOptions(fields, input);
      return { value: enable ? { idleUs: idle, intervalUs: interval, probes } : null };
    },
  };
}

/** The names of `ReadFrom`, in lower case without separators. */
const READ_FROM =
  /^(?:(?:master|upstream|replica|slave)(?:preferred)?|nearest|lowestlatency|any(?:replica)?)$/;

/** True if set. Its value only routes reads, which the model always sends to the master. */
const readFrom: Option<boolean> = {
  fallback: false,
  expected: 'a name of ReadFrom, such as upstream or replicaPreferred',
  riskOf: (input) => (/^(?:master|upstream)$/i.test(String(input)) ? null : ROUTING_RISK),
  read: (input) =>
    typeof input === 'string' && READ_FROM.test(input.toLowerCase().replace(/[-_]/g, ''))
      ? { value: true }
      : null,
};

function optionsWith(keepAlive: KeepAlive | null) {
  return {
    /** The class whose `connect` method the application calls. */
    connect: oneOf(['RedisClient', 'MasterReplica']),
    /** Spring Data Redis calls `MasterReplica.connect` if this is set. */
    readFrom,
    timeout: duration('60s', '0s'),
    username: credential,
    password: credential,
    /** The credentials in the URI of each Sentinel, under Spring Data Redis's names. */
    sentinelUsername: credential,
    sentinelPassword: credential,
    clientOptions: {
      autoReconnect: flag(true),
      disconnectedBehavior: oneOf(['DEFAULT', 'ACCEPT_COMMANDS', 'REJECT_COMMANDS']),
      pingBeforeActivateConnection: notChecked('it changes when a new connection counts as ready', true),
      socketOptions: {
        connectTimeout: duration('10s', '0s'),
        keepAlive: keepAliveOption(keepAlive),
        tcpNoDelay: BUFFERING,
      },
    },
    clientResources: { reconnectDelay: duration(null, 'Delay.exponential()') },
  };
}

export type LettuceOptions = ReturnType<typeof optionsWith>;

const WITHOUT_KEEP_ALIVE = optionsWith(null);
const WITH_KEEP_ALIVE = optionsWith(SHORT_KEEP_ALIVE);

/**
 * The versions differ only in keep-alive. Listed are both sides of that change, so that the nearest version is
 * right, and those that Spring Boot's releases end on, because its settings depend on the release.
 */
export const VERSIONS: Readonly<Record<string, LettuceOptions>> = {
  '6.1': WITHOUT_KEEP_ALIVE,
  '6.2': WITHOUT_KEEP_ALIVE,
  '6.3': WITHOUT_KEEP_ALIVE,
  '6.4': WITHOUT_KEEP_ALIVE,
  '6.6': WITHOUT_KEEP_ALIVE,
  '6.8': WITHOUT_KEEP_ALIVE,
  '7.4': WITHOUT_KEEP_ALIVE,
  '7.5': WITH_KEEP_ALIVE,
  '7.7': WITH_KEEP_ALIVE,
};

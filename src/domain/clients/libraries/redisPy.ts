/** redis-py and Celery: how they are detected, and the advice for them. */

import { traitsOf } from '../../../../models/client/libraries/redisPy/versions.ts';
import { matchesVersion } from '../../../../models/client/libraries/versions.ts';
import type { Framework, LibraryAdvice, LibraryOptionValues, LibraryProfile } from '../libraryProfile.ts';
import { HOSTS, multilineItems } from './snippetParts.ts';

const QUICK = { socket_timeout: 1, socket_connect_timeout: 1 };

/** Makes a lookup go on to the next Sentinel after one failure. */
const NO_RETRY = { retry: 'Retry(NoBackoff(), 0)' };

/** Longer than the normal idle wait of a worker or subscriber, which would otherwise get needless errors. */
const WAITING_TIMEOUT_SEC = 10;

/** For connections that wait without a timeout. It detects a lost host, but not a paused process. */
const KEEPALIVE = { TCP_KEEPIDLE: 5, TCP_KEEPINTVL: 1, TCP_KEEPCNT: 3 };

/** The versions whose recommended options are in test/conformance/fixtures/redis-py-*.json. */
const RECORDED = ['4.3', '4.6', '5.2', '6.2', '6.4', '7.1', '7.4', '8.1'];

type OptionCandidates = Pick<LibraryAdvice, 'candidates' | 'byCommand'>;

/** The last candidate of each list is for a client that has `sentinel_kwargs`, which then inherits nothing. */
function candidatesBefore6(): OptionCandidates {
  const sentinel_kwargs = { socket_timeout: 1 };
  const waiting = [
    { sentinel: { socket_timeout: WAITING_TIMEOUT_SEC } },
    { sentinel: { socket_timeout: WAITING_TIMEOUT_SEC, sentinel_kwargs } },
  ];
  return {
    candidates: [
      { sentinel: { socket_timeout: 1 } },
      { sentinel: { socket_timeout: 1, socket_connect_timeout: 0.5 } },
      { sentinel: { socket_timeout: 1, sentinel_kwargs } },
    ],
    byCommand: { BLPOP: waiting, SUBSCRIBE: waiting },
  };
}

/** Where Sentinels are retried, timeouts alone do not help: each retry would wait for them again. */
const quickLookupOf = (version: string): LibraryOptionValues => ({
  ...QUICK,
  ...(traitsOf(version).retriesSentinels ? NO_RETRY : {}),
});

function candidatesSince6(version: string): OptionCandidates {
  const { hasDefaultsOf8, listensWithoutTimeout } = traitsOf(version);
  const lookup = { socket_connect_timeout: 1, sentinel_kwargs: quickLookupOf(version) };
  const waiting = { sentinel: { socket_timeout: WAITING_TIMEOUT_SEC, ...lookup } };
  return {
    candidates: [{ sentinel: { socket_timeout: 1, ...lookup } }],
    byCommand: {
      BLPOP: hasDefaultsOf8 ? [{ sentinel: lookup }, waiting] : [waiting],
      SUBSCRIBE: [
        listensWithoutTimeout ? { sentinel: { socket_keepalive_options: KEEPALIVE, ...lookup } } : waiting,
      ],
    },
  };
}

const call = (name: string, args: readonly string[]) =>
  args.length > 2 ? `${name}(${multilineItems(args, '    ')}\n)` : `${name}(${args.join(', ')})`;

const withImports = (imports: readonly string[], code: string) =>
  imports.length === 0 ? code : `${imports.join('\n')}\n\n${code}`;

/** The newest redis-py that `celery[redis]` allows, by Celery's minor version. */
const REDIS_PY_OF_CELERY: Readonly<Record<string, string>> = {
  '5.3': '5.3',
  '5.4': '5.3',
  '5.5': '5.2',
  '5.6': '6.4',
};

/** Longer than the 1 s for which a worker's BRPOP blocks. */
const CELERY_TIMEOUT_SEC = 2;

const LITERALS: Readonly<Record<string, string>> = { true: 'True', false: 'False', null: 'None' };

/** The options whose strings are Python expressions, not text. */
const EXPRESSIONS = ['retry', 'retry_on_error'];

function pythonValue(name: string, value: unknown): string {
  if (typeof value === 'string')
    return EXPRESSIONS.includes(name) ? value : `'${value.replaceAll(/['\\]/g, '\\$&')}'`;
  if (Array.isArray(value)) return `[${value.map((each) => pythonValue(name, each)).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return LITERALS[String(value)] ?? String(value);
  const items = Object.entries(value).map(
    ([key, each]) => `${key.startsWith('TCP_') ? `socket.${key}` : `'${key}'`}: ${pythonValue(key, each)}`,
  );
  return `{${items.join(', ')}}`;
}

function pythonKeywordArgs(options: unknown): string[] {
  return Object.entries((options ?? {}) as LibraryOptionValues).map(
    ([name, value]) => `${name}=${pythonValue(name, value)}`,
  );
}

/** Returns the import lines that the options need. */
function pythonImports(options: LibraryOptionValues): string[] {
  const source = pythonKeywordArgs(options).join();
  const used = (module: string, pattern: RegExp) => {
    const names = [...new Set(source.match(pattern))].sort();
    return names.length === 0 ? [] : [`from redis.${module} import ${names.join(', ')}`];
  };
  return [
    ...(source.includes('socket.TCP_') ? ['import socket'] : []),
    ...used('backoff', /\w+Backoff|default_backoff/g),
    ...used('exceptions', /\w+Error/g),
    ...used('retry', /\bRetry\b/g),
  ];
}

/** kombu passes its transport options to `Sentinel()`, but has none for the master's `retry`. */
const celery: Framework = {
  title: 'Celery',
  packages: ['celery[redis]', 'kombu[redis]'],
  companions: ['celery'],
  libraryVersion: (version) =>
    Object.entries(REDIS_PY_OF_CELERY).findLast(
      ([celery]) => version === null || matchesVersion(version, celery),
    )?.[1] ?? null,
  limit: 'The figures for Celery are for sending tasks. Its workers are not modelled.',
  // kombu always passes these, so the defaults of redis-py 8 do not apply.
  defaults: { sentinel: { socket_timeout: null, socket_connect_timeout: null, socket_keepalive: false } },
  advice(version) {
    const sentinel_kwargs = quickLookupOf(version);
    // A worker reads the reply to BRPOP only once it has arrived, so no timeout applies to its wait.
    const keepAlive = { socket_keepalive: true, socket_keepalive_options: KEEPALIVE };
    return {
      candidates: [
        { sentinel: { ...QUICK, socket_timeout: CELERY_TIMEOUT_SEC, ...keepAlive, sentinel_kwargs } },
      ],
      keywords: [traitsOf(version).retriesSentinels ? 'NoBackoff' : 'socket_timeout'],
      isSticky: true,
      evidence: 'read from source',
    };
  },
  format: ({ sentinel }) =>
    sentinel === undefined
      ? []
      : [`broker_transport_options.update(${pythonKeywordArgs(sentinel).join(', ')})`],
  language: 'python',
  snippet(options) {
    const { sentinel_kwargs, ...others } = options.sentinel as LibraryOptionValues;
    const shared = ["master_name='mymaster'", 'sentinel_kwargs=sentinel_kwargs'];
    const assignments = (values: LibraryOptionValues) =>
      pythonKeywordArgs(values).map((each) => each.replace('=', ' = '));
    const lines = [
      ...assignments({ sentinel_kwargs }),
      `broker_url = result_backend = '${HOSTS.map((host) => `sentinel://${host}:26379`).join(';')}'`,
      `broker_transport_options = ${call('dict', [...shared, ...pythonKeywordArgs(others)])}`,
      `result_backend_transport_options = ${call('dict', shared)}`,
      ...assignments({
        redis_socket_timeout: others.socket_timeout,
        redis_socket_connect_timeout: others.socket_connect_timeout,
      }),
    ];
    return withImports(pythonImports(options), lines.join('\n'));
  },
  caution:
    'The figures are for sending tasks; workers are not modelled. No timeout ends the wait of a worker: keepalive frees it from a lost host, ' +
    'but not from a paused master. The result backend takes its timeouts from `redis_socket_*`, not from its transport options.',
};

export const redisPy: LibraryProfile = {
  ecosystem: 'pypi',
  packages: ['redis'],
  advice: (version) => ({
    ...(traitsOf(version).retriesEveryError ? candidatesSince6(version) : candidatesBefore6()),
    isSticky: true,
    // Where Sentinels are retried, timeouts alone leave the outage long.
    keywords: [traitsOf(version).retriesSentinels ? 'NoBackoff' : 'socket_timeout'],
    evidence: RECORDED.includes(version) ? 'recorded' : 'read from source',
  }),
  format: ({ sentinel, master_for }) => [...pythonKeywordArgs(sentinel), ...pythonKeywordArgs(master_for)],
  language: 'python',
  snippet(options) {
    const hosts = `[${HOSTS.map((host) => `('${host}', 26379)`).join(', ')}]`;
    return withImports(
      [...pythonImports(options), 'from redis.sentinel import Sentinel'],
      `sentinel = ${call('Sentinel', [hosts, ...pythonKeywordArgs(options.sentinel)])}
redis = ${call('sentinel.master_for', ["'mymaster'", ...pythonKeywordArgs(options.master_for)])}`,
    );
  },
  caution:
    "The Sentinels' password belongs in `sentinel_kwargs`. Once that is given, the Sentinels get no other argument, so repeat the timeouts in it.",
  costs: {
    'sentinel.socket_timeout': '`socket_timeout` raises `TimeoutError`.',
    'sentinel.sentinel_kwargs.retry':
      'Without `retry`, versions 6.0 to 8.1 try a silent Sentinel again and again before they ask the next one.',
  },
  frameworks: { celery },
};

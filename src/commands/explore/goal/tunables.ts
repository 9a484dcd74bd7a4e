/** The settings that a goal may change, their round values, and the checks that each can help. */

import { majority } from '../../../../models/sentinel/quorum.ts';
import type { LibraryOptionValues } from '../../../domain/clients/libraryProfile.ts';
import { adviceFor, recommendedFirst } from '../../../domain/clients/optionFixes.ts';
import type { Change } from '../../../domain/deployment/loadOptions.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { isRecord } from '../../../util/parsing/options.ts';
import { valuesOf } from '../shared/settingValues.ts';

export interface Tunable {
  readonly name: string;
  /** The values in the files, which can differ between nodes. */
  readonly current: readonly number[];
  /** Ascending. */
  readonly values: readonly number[];
  /** The subjects of checks that a higher or a lower value can help. */
  readonly raise?: readonly string[];
  readonly lower?: readonly string[];
  /** Set if multiples of this may be used where no round value fits. */
  readonly step?: number;
  /** Set if the values only number alternatives. */
  readonly isUnordered?: true;
  /** Set if it gives up safety or needs more machines, so that any other solution is better. */
  readonly isLastResort?: true;
  changesOf(value: number): readonly Change[];
}

const MEGABYTE = 2 ** 20;
const MEGABYTES = Array.from({ length: 13 }, (_, power) => 4 * 2 ** power);
const inMs = (seconds: readonly number[]): number[] => seconds.map((each) => 1000 * each);
const DOWN_AFTER_MS = inMs([
  1.5, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 50, 60, 90, 120, 180, 300, 600,
]);
const LAGS_SEC = [1, 2, 3, 5, 10, 15, 20, 30, 60];
const SHORTENED_BY_DOWN_AFTER = ['downtime', 'failover', 'lostWrites'];
const OUTAGES = ['takes-over', 'writes-go-on', 'downtime', 'failover'];

function optionChanges(options: LibraryOptionValues, timeoutFactor: number, prefix = ''): Change[] {
  return Object.entries(options).flatMap(([key, value]) => {
    if (isRecord(value)) return optionChanges(value, timeoutFactor, `${prefix}${key}.`);
    const scaled = typeof value === 'number' && /timeout/i.test(key) ? value * timeoutFactor : value;
    return { name: prefix + key, value: JSON.stringify(scaled) };
  });
}

/** The advised options of the library, then the same with half the timeouts. The generic client can only send WAIT. */
function clientTunable({ clients, workload, deployment }: Scenario): Tunable {
  const library = clients[0]?.library;
  if (library === undefined)
    return {
      name: 'wait',
      current: [workload?.waitReplicas ?? 0],
      values: [1, 2].filter((count) => count < deployment.redis.length),
      raise: ['lostWrites'],
      changesOf: (count) => [{ name: 'wait', value: String(count) }],
    };
  const sets = [1, 0.5].flatMap((factor) =>
    recommendedFirst(adviceFor(library)).map((each) => optionChanges(each, factor)),
  );
  return {
    name: 'client options',
    current: [-1],
    values: [...sets.keys()],
    raise: [...OUTAGES, 'comes-back', 'lostWrites'],
    isUnordered: true,
    changesOf: (index) => sets[index]!,
  };
}

/** In the order of preference. */
export function tunablesOf(scenario: Scenario): Tunable[] {
  const configs = scenario.deployment.redis.map(({ config }) => config);
  const numbersOf = (name: string) => valuesOf(scenario, name).map(Number);
  const unlessSet = (name: string, value: number): Change[] =>
    String(numbersOf(name)) === String(value) ? [] : [{ name, value: String(value) }];
  const numeric = (name: string, values: readonly number[], rest: Partial<Tunable>): Tunable => ({
    name,
    current: numbersOf(name),
    values,
    changesOf: (value) => [{ name, value: String(value) }],
    ...rest,
  });
  const flag = (name: string, value: string, raise: readonly string[]): Tunable => ({
    name,
    current: valuesOf(scenario, name).map((each) => Number(each === value)),
    values: [1],
    raise,
    changesOf: () => [{ name, value }],
  });
  const hasMinReplicas = configs.every((each) => each.minReplicasToWrite > 0);
  const lagSec = Math.max(...numbersOf('min-replicas-max-lag')) || LAGS_SEC.at(-1)!;
  const sentinels = scenario.deployment.sentinels.length;
  const client = clientTunable(scenario);
  return [
    ...(client.isUnordered ? [client] : []),
    numeric('down-after-milliseconds', DOWN_AFTER_MS, {
      raise: ['failovers', 'downtime'],
      lower: SHORTENED_BY_DOWN_AFTER,
      step: 500,
    }),
    numeric(
      'min-replicas-max-lag',
      hasMinReplicas ? LAGS_SEC : [...LAGS_SEC.filter((sec) => sec < lagSec), lagSec],
      {
        current: configs.map(
          (each) => (each.minReplicasToWrite > 0 && each.minReplicasMaxLagSec) || Infinity,
        ),
        lower: ['lostWrites'],
        raise: hasMinReplicas ? ['downtime'] : [],
        step: 1,
        changesOf: (sec) => [
          ...(hasMinReplicas ? [] : unlessSet('min-replicas-to-write', 1)),
          ...unlessSet('min-replicas-max-lag', sec),
        ],
      },
    ),
    numeric('repl-diskless-sync-delay', [0], { lower: ['downtime', 'inSync'] }),
    numeric('repl-backlog-size', MEGABYTES, {
      current: configs.map((each) => each.replBacklogSizeBytes / MEGABYTE),
      raise: scenario.workload?.loadBytesPerSecond ? ['fullResyncs', 'inSync', 'downtime'] : ['fullResyncs'],
      changesOf: (size) => [{ name: 'repl-backlog-size', value: `${size}mb` }],
    }),
    numeric(
      'client-output-buffer-limit',
      scenario.workload?.loadBytesPerSecond ? MEGABYTES.filter((size) => size >= 256) : [],
      {
        current: configs.map(
          ({ outputBufferLimits: { replica } }) =>
            Math.min(replica.hardBytes || Infinity, replica.softBytes || Infinity) / MEGABYTE,
        ),
        raise: ['fullResyncs', 'inSync', 'comes-back', 'writes-go-on'],
        changesOf: (size) => [
          { name: 'client-output-buffer-limit', value: `replica ${size}mb ${size}mb 60` },
        ],
      },
    ),
    numeric('repl-timeout', [60, 120, 300], { raise: ['fullResyncs', 'comes-back'] }),
    numeric('failover-timeout', inMs([5, 10, 20, 30, 60]), { lower: ['downtime', 'failover', 'inSync'] }),
    numeric('parallel-syncs', configs.length > 3 ? [configs.length - 2] : [], { raise: ['inSync'] }),
    numeric('quorum', [...new Set([majority(sentinels), Math.max(majority(sentinels), sentinels - 1)])], {
      raise: ['failovers'],
      lower: OUTAGES,
    }),
    flag('appendonly', 'yes', ['keeps-data', 'lostWrites']),
    flag('appendfsync', 'always', ['lostWrites']),
    ...(client.isUnordered ? [] : [client]),
    // Waiting out a fault avoids the harm of its failover, but delays every other failover.
    numeric('down-after-milliseconds', DOWN_AFTER_MS, {
      raise: ['fullResyncs', 'lostWrites'],
      isLastResort: true,
    }),
    // A fork or a slow command then causes a failover, which no fault of a test shows.
    numeric('down-after-milliseconds', [500, 1000], { lower: SHORTENED_BY_DOWN_AFTER, isLastResort: true }),
    numeric('replicas', [2, 3], { raise: ['writes-go-on', 'downtime'], isLastResort: true }),
    numeric('sentinels', [3, 5], {
      raise: OUTAGES,
      isLastResort: true,
      changesOf: (count) => [...unlessSet('sentinels', count), ...unlessSet('quorum', majority(count))],
    }),
    numeric('min-replicas-to-write', [0, 1], { lower: ['downtime', 'writes-go-on'], isLastResort: true }),
  ];
}

/**
 * The scenarios whose agreement with the simulation is no independent evidence, each with the reason. The
 * tests compare them like all others, but the headline figure of accuracy leaves them out.
 */

export interface Exclusion {
  readonly kind: 'fitted' | 'recorded again';
  readonly scenarios: readonly string[];
  readonly reason: string;
}

export const EXCLUSIONS: readonly Exclusion[] = [
  {
    kind: 'fitted',
    scenarios: ['clients-crash', 'clients-freeze', 'clients-unreachable'],
    reason: "An application's default CPU load was fitted to them.",
  },
  {
    kind: 'fitted',
    scenarios: ['clients-quiet'],
    reason: 'It belongs to the series to which the effect of a stated CPU load was fitted.',
  },
  {
    kind: 'fitted',
    scenarios: ['go-redis-sentinel-gone'],
    reason: "The timing of go-redis's connection attempts was fitted to recordings of this fault.",
  },
  {
    kind: 'fitted',
    scenarios: ['lettuce-crash', 'lettuce-freeze'],
    reason: "The duration of Lettuce's reconnection was fitted, possibly to them.",
  },
  {
    kind: 'fitted',
    scenarios: ['replica-slow-load'],
    reason: 'The duration of a slow load was fitted, possibly to it.',
  },
  {
    kind: 'recorded again',
    scenarios: ['valkey9-coordinated-failover', 'valkey9-resync', 'valkey9-resync-dual-channel'],
    reason: 'They were recorded until a batch agreed. The other batches come from an overloaded host.',
  },
  {
    kind: 'recorded again',
    scenarios: [
      'box-isolated-minrep',
      'clients-pools',
      'go-redis-unreachable',
      'master-shutdown-lagging',
      'names-gone-1s',
      'overtaken-failover',
      'two-sentinels-down',
    ],
    reason: 'Recordings were replaced or added after a first comparison.',
  },
];

export function isExcluded(scenario: string): boolean {
  return EXCLUSIONS.some(({ scenarios }) => scenarios.includes(scenario));
}

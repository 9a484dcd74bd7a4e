/** Arbitraries for clients and data sets. */

import fc from 'fast-check';
import { applicationCredentials } from '../../domain/deployment/credentials.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { DEFAULT_CLIENT, DEFAULT_VALUE_BYTES } from '../../domain/scenario/defaults.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';

/** The values that define the clients, independent of the deployment. */
export interface ClientWorkload {
  readonly writeMs: number;
  readonly timeoutMs: number;
  readonly subscribe: boolean;
  readonly rediscover: ClientPlan['rediscover'];
  /** If true, the client asks only the last Sentinel for the master's address, instead of any of them. */
  readonly narrow: boolean;
  /** Adds a second client on the first server's machine that connects only to that server, to measure loss. */
  readonly pinned: boolean;
  readonly keys: number;
}

export const workloadArbitrary: fc.Arbitrary<ClientWorkload> = fc.record({
  writeMs: fc.constantFrom(200, 200, 200, 200, 200, 200, 100, 50),
  timeoutMs: fc.constantFrom(1000, 250, 3000),
  subscribe: fc.boolean(),
  rediscover: fc.constantFrom('on-error', 'on-error', 'always'),
  narrow: fc.constantFrom(false, false, false, true),
  pinned: fc.boolean(),
  keys: fc.constantFrom(0, 0, 1000, 100_000),
});

/**
 * One client that finds the master through Sentinel, and optionally one that always connects to the first
 * server.
 */
export function buildClients(deployment: Deployment, load: ClientWorkload): ClientPlan[] {
  const first = deployment.redis[0]!;
  const last = deployment.sentinels.at(-1)?.name;
  const app: ClientPlan = {
    ...DEFAULT_CLIENT,
    name: 'app',
    discover: load.narrow && last !== undefined ? [last] : 'sentinel',
    rediscover: load.rediscover,
    writeUs: load.writeMs * 1000,
    timeoutUs: load.timeoutMs * 1000,
    subscribe: load.subscribe,
    ...applicationCredentials(first.config),
  };
  const pinned: ClientPlan = {
    ...app,
    name: 'pinned',
    at: first.name,
    discover: null,
    connect: first.name,
    subscribe: false,
    measuresLossOnly: true,
  };
  return load.pinned ? [app, pinned] : [app];
}

export function datasetOf({ keys }: ClientWorkload): Scenario['dataset'] {
  return { keys, valueBytes: DEFAULT_VALUE_BYTES };
}

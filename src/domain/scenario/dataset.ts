import type { Scenario } from './scenario.ts';

const KEY_BYTES = 100;

/** Returns the scenario with an initial data set of this size in bytes. */
export function withData(scenario: Scenario, bytes: number): Scenario {
  return { ...scenario, dataset: { keys: Math.round(bytes / KEY_BYTES), valueBytes: KEY_BYTES } };
}

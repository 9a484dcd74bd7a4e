import type { Scenario } from './scenario.ts';

const KEY_BYTES = 100;

/** A data set of so many bytes, all of it there from the beginning. */
export function withData(scenario: Scenario, bytes: number): Scenario {
  return { ...scenario, dataset: { keys: Math.round(bytes / KEY_BYTES), valueBytes: KEY_BYTES } };
}

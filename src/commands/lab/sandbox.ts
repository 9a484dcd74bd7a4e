/** A healthy cluster, in which every fault is the user's. */

import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { SimulatedInput } from './labInput.ts';

const DURATION_US = 120_000_000;
const VIEW_MS = [-2000, 40_000] as const;

/** Keeps the nodes, clients and introduction of a deployment's input, without its failover test. */
export function sandboxOf(input: SimulatedInput): SimulatedInput {
  const { scenario } = input.prepared;
  const durationUs = Math.max(DURATION_US, scenario.durationUs);
  return {
    ...input,
    title: 'Try a cluster',
    ask: `Click a node to crash or partition it. ${input.ask}`,
    prepared: prepareScenario({
      ...scenario,
      name: 'sandbox',
      about: '',
      timeline: [],
      expect: [],
      durationUs,
    }),
    view: VIEW_MS,
    at: 0,
    changes: [],
  };
}

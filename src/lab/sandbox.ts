/** A healthy cluster, in which every fault is the user's. */

import { type PreparedRun, prepareScenario } from '../domain/scenario/preparedRun.ts';
import type { SimulatedInput } from './labInput.ts';
import type { NarrationStep } from './narration.ts';

/** The servers keep every write, so a run cannot grow for ever. */
export const LIMIT_HOURS = 2;
export const LIMIT_MS = LIMIT_HOURS * 3_600_000;
const BEHIND_MS = 10_000;
const AHEAD_MS = 45_000;
const VIEW_MS = [-2000, 58_000] as const;

/** How long a step or an edit is told. */
export const EVENT_SHOWN_MS = 2500;

/** The latest step. Its time is rounded, so it may be slightly after `t`. */
export const stepAt = (steps: readonly NarrationStep[], t: number): NarrationStep | undefined =>
  steps.findLast((step) => step.t <= t + 0.02);

/** The part of the run to simulate for a playback position. */
export const windowAround = (atMs: number): readonly [number, number] => [
  atMs - BEHIND_MS,
  Math.min(LIMIT_MS, Math.ceil(atMs) + AHEAD_MS),
];

export function endingAt(prepared: PreparedRun, endMs: number): PreparedRun {
  const { derivedDurationUs: _, resyncWait: __, ...scenario } = prepared.scenario;
  return { ...prepared, scenario: { ...scenario, durationUs: 1000 * endMs } };
}

/** Keeps the nodes, clients and introduction of a deployment's input, without its failover test. */
export function sandboxOf(input: SimulatedInput): SimulatedInput {
  const { scenario } = input.prepared;
  return {
    ...input,
    title: 'Try a cluster',
    isLive: true,
    isExploring: false,
    isPaused: false,
    parts: { panels: ['hosts', 'timeline'] },
    prepared: prepareScenario({
      ...scenario,
      name: 'sandbox',
      about: '',
      timeline: [],
      expect: [],
    }),
    view: VIEW_MS,
    at: 0,
    changes: [],
  };
}

/** A lecture of 30 simulated minutes in the sandbox. */

import type { PreparedRun } from '../../src/domain/scenario/preparedRun.ts';
import type { Action, TimelineEntry } from '../../src/domain/scenario/scenario.ts';
import { applyChanges } from '../../src/lab/changedRun.ts';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { endingAt, sandboxOf, windowAround } from '../../src/lab/sandbox.ts';
import { prepare } from '../../src/load/prepare.ts';

export const LECTURE_MS = 30 * 60_000;
export const sandbox = sandboxOf(createLabInput(prepare('scripts/build/lab/sandbox.yaml'), 1));

const { redis, sentinels } = sandbox.prepared.scenario.deployment;

function faultAndRepair(turn: number): Action[] {
  const target = [[...redis, sentinels[0]!][turn % 4]!.name];
  if (turn % 3 === 0)
    return [
      { do: 'kill', target },
      { do: 'start', target },
    ];
  if (turn % 3 === 1)
    return [
      { do: 'isolate', target, forUs: null },
      { do: 'rejoin', target },
    ];
  return [
    { do: 'pause', target, forUs: null },
    { do: 'resume', target },
  ];
}

/** Ten faults and their repairs, 90 s apart. */
export const LECTURE: readonly TimelineEntry[] = Array.from({ length: 10 }, (_, turn) => faultAndRepair(turn))
  .flat()
  .map((verb, index) => ({ atUs: (30 + 90 * index) * 1e6 + 1, verb }));

/** The arguments of `LiveRun.view` that the page sends at a playback position. */
export function requestAt(
  atMs: number,
  entries: readonly TimelineEntry[],
  input = sandbox,
): [PreparedRun, number, number] {
  const [fromMs, toMs] = windowAround(atMs);
  return [endingAt(applyChanges(input.prepared, [{ kind: 'entries', entries }]), toMs), input.seed, fromMs];
}

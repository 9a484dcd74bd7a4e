/**
 * Compares the sandbox's first action with one after 30 simulated minutes and 20 actions: `npx tsx bench/sandbox.ts`.
 * Each is a crash of the master. Times are the median CPU time to simulate, narrate and copy the view, without drawing.
 */

import type { TimelineEntry } from '../src/domain/scenario/scenario.ts';
import { LiveRun } from '../src/lab/liveRun.ts';
import { LECTURE, LECTURE_MS, requestAt } from '../test/support/lecture.ts';

const REPEATS = 15;

function actionAt(atMs: number, earlier: readonly TimelineEntry[]): () => number {
  const live = new LiveRun();
  const crash: TimelineEntry = { atUs: 1000 * atMs + 1, verb: { do: 'kill', target: ['@master'] } };
  // Playback has asked for this view before the user acts.
  live.view(...requestAt(atMs - 5000, earlier));
  return () => {
    const before = process.cpuUsage();
    structuredClone(live.view(...requestAt(atMs, [...earlier, crash])));
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  };
}

const actions = [actionAt(15_000, []), actionAt(LECTURE_MS, LECTURE)];
const rounds = Array.from({ length: REPEATS }, () => actions.map((act) => act()));
const medianOf = (index: number): number =>
  Math.round(rounds.map((round) => round[index]!).sort((a, b) => a - b)[REPEATS >> 1]!);
const [firstMs, lastMs] = [medianOf(0), medianOf(1)];
process.stdout.write(
  `${JSON.stringify({ firstMs, lastMs, ratio: Number((lastMs / firstMs).toFixed(2)) })}\n`,
);

import { expect, test } from 'vitest';
import type { TimelineEntry } from '../../../src/domain/scenario/scenario.ts';
import { actionDelaysOf } from '../../../src/simulation/run/actionDelays.ts';

const command = (atUs: number): TimelineEntry => ({
  atUs,
  verb: { do: 'command', target: ['s1'], words: ['PING'] },
});
const kill = (atUs: number): TimelineEntry => ({ atUs, verb: { do: 'kill', target: ['r1'] } });

test('a kill takes effect at once, a command after a seeded delay of 0.3 to 2.7 ms', () => {
  const timeline = [kill(0), command(5_000_000)];
  const distinctDelays = new Set<number>();
  for (let seed = 1; seed <= 50; seed++) {
    const delays = actionDelaysOf(timeline, seed);
    expect(delays.get(timeline[0]!)).toBe(0);
    const delayUs = delays.get(timeline[1]!)!;
    expect(delayUs).toBeGreaterThanOrEqual(300);
    expect(delayUs).toBeLessThanOrEqual(2700);
    distinctDelays.add(delayUs);
  }
  expect(distinctDelays.size).toBeGreaterThan(40);
});

test('commands with the same time are sent one after the other', () => {
  const timeline = [command(0), command(0), command(0)];
  const [first, second, third] = timeline.map((entry) => actionDelaysOf(timeline, 3).get(entry)!);
  expect(second! - first!).toBeGreaterThanOrEqual(300);
  expect(third! - second!).toBeGreaterThanOrEqual(300);
});

test('no entry overtakes an earlier command, whether at the same instant or 0.1 ms later', () => {
  const timeline = [command(0), kill(0), kill(100), kill(1_000_000)];
  const [first, same, soon, later] = timeline.map((entry) => actionDelaysOf(timeline, 3).get(entry)!);
  expect(same).toBe(first);
  expect(soon).toBe(first! - 100);
  expect(later).toBe(0);
});

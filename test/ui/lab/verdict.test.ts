import { expect, test } from 'vitest';
import { filmOf } from '../../../src/analysis/trace/film.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { measured } from '../../../src/ui/lab/showing.ts';
import { longestWait } from '../../../src/ui/lab/verdict.ts';

function waitOf(path: string, seed: number) {
  const film = filmOf(prepare(path), seed);
  return { wait: longestWait({ film, ...measured(film.document) }), ...film.document };
}

test('1 master, 2 replicas, 3 Sentinels: most of a takeover goes by before any Sentinel holds the master for down', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const { wait, events, clients } = waitOf('examples/redis-ha', seed);
    const held = events.find(({ event, t }) => event === '+sdown' && t > 0)!;
    const [from] = clients[0]!.gaps.find((gap) => gap[1] - gap[0] === wait!.ms)!;
    // The gap begins with the last write before the crash.
    expect(from).toBeLessThan(0);
    expect(wait!.silentMs).toBeCloseTo(held.t, 0);
    expect(wait!.master).toBe('redis-master');
    expect(clients[0]!.gaps.map(([from, to]) => to - from)).toContain(wait!.ms);
  }
});

test('where nobody takes over, or writes go on for a while, nothing is said of it', () => {
  expect(waitOf('examples/surprises/quorum-1.yaml', 1).wait).toBeNull();
  expect(waitOf('examples/scenarios/manual-failover.yaml', 1).wait).toBeNull();
});

import { expect, test } from 'vitest';
import { recordTrace } from '../../../src/analysis/trace/recordTrace.ts';
import { compareOutcomes, detectionOutageOf } from '../../../src/commands/lab/outcomeSummary.ts';
import { analysisWithoutNarration } from '../../../src/commands/lab/runView.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { writeFiles } from '../../support/inputFiles.ts';

function outageOf(path: string, seed: number) {
  const trace = recordTrace(prepare(path), seed);
  return {
    wait: detectionOutageOf({ trace, ...analysisWithoutNarration(trace.document) }),
    ...trace.document,
  };
}

test('1 master, 2 replicas, 3 Sentinels: most of the write downtime passes before any Sentinel marks the master as down', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const { wait, events, clients } = outageOf('examples/redis-ha', seed);
    const sdown = events.find(({ event, t }) => event === '+sdown' && t > 0)!;
    const [from] = clients[0]!.gaps.find((gap) => gap[1] - gap[0] === wait!.ms)!;
    // The gap begins with the last write before the crash.
    expect(from).toBeLessThan(0);
    expect(wait!.silentMs).toBeCloseTo(sdown.t, 0);
    expect(wait!.master).toBe('redis-master');
    expect(clients[0]!.gaps.map(([from, to]) => to - from)).toContain(wait!.ms);
  }
});

test('reports no outage without a failover, or for a manual failover', () => {
  expect(outageOf('examples/surprises/quorum-1.yaml', 1).wait).toBeNull();
  expect(outageOf('examples/scenarios/manual-failover.yaml', 1).wait).toBeNull();
});

test('a comparison marks an outage that has not ended', () => {
  const [ended, open] = ['20s', '3s'].map((duration) => {
    const scenario = {
      deployment: 'example:basic',
      clients: [{ name: 'app', write: '100ms' }],
      timeline: [{ at: '0s', kill: '@master' }],
      duration,
    };
    const trace = recordTrace(prepare(`${writeFiles({ 's.yaml': JSON.stringify(scenario) })}/s.yaml`), 1);
    return { trace, ...analysisWithoutNarration(trace.document) };
  });
  expect(compareOutcomes(ended, open).now).toMatch(/^Write downtime over 3/);
  expect(compareOutcomes(open, ended).before).toMatch(/^over 3/);
});

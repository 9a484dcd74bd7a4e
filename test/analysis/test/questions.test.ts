/** What `sentinelsim test` answers about deployments of every shape, weak ones above all. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { search } from '../../../src/analysis/test/search.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { readArguments } from '../../../src/ui/cli/arguments/arguments.ts';
import type { TestRequest } from '../../../src/ui/cli/arguments/testArguments.ts';
import { judgeLaws } from '../../../src/ui/cli/judgeLaws.ts';
import { planOf } from '../../../src/ui/cli/testPlan.ts';
import { answersText } from '../../../src/ui/report/test/answersText.ts';
import { createPaint } from '../../../src/util/text/paint.ts';
import { type Shape, writeDeployment } from '../../support/deployments.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const folder = temporaryFolder();
let made = 0;

/** Every single fault once, for a long time. */
async function answersFor(shape: Shape) {
  const path = writeDeployment(join(folder, `d${++made}`), shape);
  const plan = planOf(readArguments(['test', path]) as TestRequest, prepare(path));
  const nodes = shape.sentinels + (shape.masters ?? 1) * (1 + shape.replicas);
  const extent = {
    runs: 5 * nodes + (shape.masters ?? 1),
    timeMs: null,
    processes: 1,
    worker: new URL('file:///nowhere'),
    judgeLaws,
    progress: () => {},
  };
  const found = await search(plan, extent, new AbortController().signal);
  const of = (name: string) => found.findings.find(({ law }) => law.name === name)!;
  return { of, text: answersText(found, [], plan, createPaint(false)) };
}

const verdictsOf = async (shape: Shape) => {
  const { of } = await answersFor(shape);
  return ['takes-over', 'writes-go-on', 'comes-back'].map((name) => of(name).verdict);
};

describe('what single faults do', () => {
  it('1 master, 2 replicas, 3 sentinels: it survives; the master that is cut off loses writes', async () => {
    const { of, text } = await answersFor({ replicas: 2, sentinels: 3 });
    expect(text).toMatch(
      /^d1 {3}It survives every fault that was tried: writes wait for \d+\.?\d* s at most, up to \d+/,
    );
    expect(of('takes-over').worst!.value).toBeGreaterThan(5000);
    expect(of('lost-writes').counterexample!.prepared.scenario.timeline).toMatchObject([
      { verb: { do: 'isolate', target: ['a1'] } },
    ]);
    for (const line of text.split('\n')) expect(line.length).toBeLessThanOrEqual(100);
  });

  it('1 master, 1 replica, 1 sentinel with quorum 2: that nobody ever takes over stands first', async () => {
    const { text } = await answersFor({ replicas: 1, sentinels: 1 });
    expect(text).toMatch(/^d2 {3}Nobody takes over when a1 crashes: no write is taken for /);
    expect(text).toMatch(/✗ another takes over/);
  });

  it('1 master without replicas, 3 sentinels: nobody takes over', async () => {
    expect(await verdictsOf({ replicas: 0, sentinels: 3 })).toEqual(['falsified', 'falsified', 'held']);
  });

  it('1 master, 1 replica, min-replicas-to-write 1: another takes over, and takes no writes either', async () => {
    const { of, text } = await answersFor({ replicas: 1, sentinels: 3, lines: ['min-replicas-to-write 1'] });
    expect(of('takes-over').verdict).toBe('held');
    expect(of('writes-go-on').verdict).toBe('falsified');
    expect(text).toContain('Writes stop when a1 crashes: too few replicas are left (NOREPLICAS)');
  });

  it('2 masters with 1 replica each, 3 sentinels: a fault of the second master counts as one of the first', async () => {
    const { of } = await answersFor({ masters: 2, replicas: 1, sentinels: 3 });
    const hit = (name: string) => of(name).tally.witnesses;
    expect(hit('takes-over')).toBeGreaterThanOrEqual(10);
    expect(of('takes-over').verdict).toBe('held');
    expect(of('lost-writes').worst!.value).toBeGreaterThan(100);
  });
});

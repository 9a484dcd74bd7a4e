/** Tests the built-in checks of `sentinelsim test` on deployments of many shapes, especially weak ones. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { deploymentReport } from '../../../src/commands/test/report/deploymentReport.ts';
import { reportLines } from '../../../src/commands/test/report/reportLayout.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { type DeploymentShape, writeDeployment } from '../../support/composeDeployment.ts';
import { searchTest } from '../../support/judging.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const folder = temporaryFolder();
let deploymentCount = 0;

/** Runs the most dangerous single faults, with the long duration. */
async function runChecks(shape: DeploymentShape) {
  const path = writeDeployment(join(folder, `d${++deploymentCount}`), { ...shape, announcesNames: true });
  const nodes = shape.sentinels + (shape.masters ?? 1) * (1 + shape.replicas);
  const runs = 5 * nodes + (shape.masters ?? 1);
  const { plan, summary } = await searchTest(
    prepare(path),
    {},
    { runs, isAdaptive: false, omitsWorstRuns: false },
  );
  const findingOf = (name: string) => summary.findings.find(({ check }) => check.name === name)!;
  return {
    findingOf,
    text: reportLines(
      deploymentReport(
        { summary: { ...summary, coveredRuns: plan.space.cases.length }, plan, next: [], maxLines: 30 },
        createPaint(false),
      ),
    )
      .join('\n')
      .replace(/^(PASS|FAIL).*(\n {6}.*)*/, (verdict) => verdict.replaceAll('\n      ', ' ')),
  };
}

const verdictsOf = async (shape: DeploymentShape) => {
  const { findingOf } = await runChecks(shape);
  return ['takes-over', 'writes-go-on', 'comes-back'].map((name) => findingOf(name).verdict);
};

describe('built-in checks under single faults', () => {
  it('1 master, 2 replicas, 3 sentinels: survives all faults, and an isolated master loses writes', async () => {
    const { findingOf, text } = await runChecks({ replicas: 2, sentinels: 3 });
    expect(text).toMatch(
      /^PASS {2}Recovers from each single fault \(\d+ runs\)\.\n\n +Write downtime +\d+\.\d s in the worst run.*Lost writes +\d+ in the worst run/s,
    );
    expect(findingOf('takes-over').worst!.value).toBeGreaterThan(5000);
    expect(findingOf('lost-writes').counterexample!.prepared.scenario.timeline.at(-1)!.verb.do).toBe(
      'isolate',
    );
    for (const line of text.split('\n').slice(1)) expect(line.length).toBeLessThanOrEqual(100);
  });

  it('1 master, 1 replica, 1 sentinel with quorum 2: the missing failover is reported first', async () => {
    const { text } = await runChecks({ replicas: 1, sentinels: 1 });
    expect(text).toMatch(
      /^FAIL {2}No failover happens when a1 crashes and restarts .*: writes resume only when the fault ends/,
    );
    expect(text).toMatch(/✗ Failover +no failover happens/);
  });

  it('1 master without replicas, 3 sentinels: no failover happens', async () => {
    expect(await verdictsOf({ replicas: 0, sentinels: 3 })).toEqual(['falsified', 'falsified', 'held']);
  });

  it('1 master, 1 replica, min-replicas-to-write 1: the failover succeeds, but the new master refuses writes', async () => {
    const { findingOf, text } = await runChecks({
      replicas: 1,
      sentinels: 3,
      lines: ['min-replicas-to-write 1'],
    });
    expect(findingOf('takes-over').verdict).toBe('held');
    expect(findingOf('writes-go-on').verdict).toBe('falsified');
    expect(text).toMatch(/Writes stop when a1 crashes.*: min-replicas-to-write is not met \(NOREPLICAS\)/);
  });

  it('2 masters with 1 replica each, 3 sentinels: faults of both masters are checked', async () => {
    const { findingOf } = await runChecks({ masters: 2, replicas: 1, sentinels: 3 });
    const witnessCount = (name: string) => findingOf(name).tally.witnesses;
    expect(witnessCount('takes-over')).toBeGreaterThanOrEqual(10);
    expect(findingOf('takes-over').verdict).toBe('held');
    expect(findingOf('lost-writes').worst!.value).toBeGreaterThan(100);
  });
});

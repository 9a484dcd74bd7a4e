import { describe, expect, test } from 'vitest';
import type { LayoutInput } from '../../../src/commands/lab/labInput.ts';
import { goalsOf } from '../../../src/commands/lab/layout/exercise.ts';
import { addSite, moveNode } from '../../../src/commands/lab/layout/layoutEdits.ts';
import { PRESETS } from '../../../src/commands/lab/layout/presets.ts';
import { testLayout } from '../../../src/commands/lab/layout/testLayout.ts';
import { loadLesson } from '../../../src/commands/lab/lesson.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { prepareLayout, withSettings } from '../../support/labLayouts.ts';

function firstReportWith(layout, isEnough = (report) => report.verdict !== null) {
  for (const report of testLayout(prepareLayout(layout))) if (isEnough(report)) return report;
  throw new Error('no such report');
}

function firstResultOf(layout, label) {
  const rowIn = ({ rows }) => rows.find((row) => row.label === label);
  return rowIn(firstReportWith(layout, (report) => rowIn(report).isTried));
}

describe('the layouts of the Sentinel documentation', () => {
  test('two hosts survive a crash of the master, but not the loss of its host', () => {
    expect(firstResultOf(PRESETS['Two hosts'], 'r1 crashes').violation).toBeNull();
    expect(firstResultOf(PRESETS['Two hosts'], 'host-1 goes down').violation).toContain('no failover');
  });

  test.each(['Three hosts', 'Sentinels beside the clients', 'Four Sentinels, quorum 3'] as const)(
    '%s: PASS, not before the last run, and each row has a run of its own fault',
    (name) => {
      const report = firstReportWith(PRESETS[name]);
      expect(report).toMatchObject({ verdict: 'PASS', finishedRuns: report.runs });
      expect(report.rows.map(({ worst }) => worst.label)).toEqual(report.rows.map(({ label }) => label));
      expect(report.rows.find(({ label }) => label === 'r2 is paused').worst.master).toBe('r2');
    },
  );

  test('on three hosts, min-replicas-to-write limits the writes that a partitioned master loses', () => {
    const lostWith = (minReplicasToWrite) =>
      firstResultOf(withSettings(PRESETS['Three hosts'], { minReplicasToWrite }), 'host-1 is partitioned')
        .lostWrites;
    // 10 writes a second, for min-replicas-max-lag in whole seconds and until the next check.
    const limit = 10 * (10 + 2);
    expect(lostWith(0)).toBeGreaterThan(limit);
    expect(lostWith(1)).toBeLessThanOrEqual(limit);
  });

  test('with one replica, min-replicas-to-write stops writes when it fails', () => {
    const layout = withSettings(PRESETS['Sentinels beside the clients'], { minReplicasToWrite: 1 });
    expect(firstResultOf(layout, 'host-2 goes down').violation).toContain('NOREPLICAS');
  });
});

// The browser test solves the first exercise.
test.each([
  {
    name: '17-repair-sites',
    repair: (layout) => moveNode(addSite(layout), 's3', 'host-6'),
    evade: () => PRESETS['Three hosts'],
    missed: ['Use at least 2 sites'],
  },
  {
    name: '23-repair-timing',
    repair: (layout) => withSettings(layout, { downAfterMs: 5000, failoverTimeoutMs: 10_000 }),
    evade: (layout) => withSettings(layout, { quorum: 1 }),
    missed: ['Resume writes within 30 s'],
  },
  {
    name: '18-repair-settings',
    repair: (layout) => withSettings(layout, { quorum: 2, minReplicasToWrite: 1, downAfterMs: 5000 }),
    evade: (layout) => withSettings(layout, { quorum: 2, minReplicasToWrite: 0 }),
    missed: ['Resume writes within 45 s', 'Keep min-replicas-to-write at 1 or more'],
  },
])('$name is solved by its solution, and not by avoiding the question', ({ name, repair, evade, missed }) => {
  const { layout, exercise } = loadLesson(`examples/lessons/${name}.md`, prepare) as LayoutInput;
  const goalsWith = (edited, isEnough?) => goalsOf(exercise!, edited, firstReportWith(edited, isEnough));
  expect(goalsWith(layout).map(({ isMet }) => isMet)).toContain(false);
  expect(goalsWith(repair(layout)).filter(({ isMet }) => !isMet)).toEqual([]);
  expect(
    goalsWith(evade(layout), () => true).flatMap(({ text, isMet }) => (isMet === false ? text : [])),
  ).toEqual(missed);
});

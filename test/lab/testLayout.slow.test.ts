import { describe, expect, test } from 'vitest';
import type { LayoutInput } from '../../src/lab/labInput.ts';
import { goalsOf } from '../../src/lab/layout/exercise.ts';
import { addHost, addNode, addSite, moveNode, removeNode } from '../../src/lab/layout/layoutEdits.ts';
import { PRESETS } from '../../src/lab/layout/presets.ts';
import { testLayout } from '../../src/lab/layout/testLayout.ts';
import { loadLesson } from '../../src/lab/lesson.ts';
import { prepare } from '../../src/load/prepare.ts';
import { prepareLayout, withSettings } from '../support/labLayouts.ts';

function firstReportWith(layout, isEnough = (report) => report.verdict !== null) {
  for (const report of testLayout(prepareLayout(layout))) if (isEnough(report)) return report;
  throw new Error('no such report');
}

function firstResultOf(layout, label) {
  const rowIn = ({ rows }) => rows.find((row) => row.label === label);
  return rowIn(firstReportWith(layout, (report) => rowIn(report).worst !== null));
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
        .worst.lostWrites;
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

const setting = (settings) => (layout) => withSettings(layout, settings);

// Each poor design is an edit of the solution, with the goal that it misses.
describe.each([
  {
    name: '16-repair-hosts',
    repair: (layout) => moveNode(addHost(layout, layout.sites[0]), 's2', 'host-3'),
    poor: [
      ['fewer than 3', (layout) => withSettings(removeNode(removeNode(layout, 's1'), 's3'), { quorum: 1 })],
      ['Survive', setting({ minReplicasToWrite: 1 })],
      ['no replica', (layout) => removeNode(layout, 'r2')],
    ],
  },
  {
    name: '17-repair-sites',
    repair: (layout) => moveNode(addSite(layout), 's3', 'host-6'),
    poor: [
      ['at least 2 sites', () => PRESETS['Three hosts']],
      ['Survive', (layout) => moveNode(layout, 'r2', 'host-2')],
      ['not enough', setting({ quorum: 4 })],
    ],
  },
  {
    name: '23-repair-timing',
    repair: setting({ downAfterMs: 5000, failoverTimeoutMs: 10_000 }),
    poor: [
      ['after a split vote', setting({ failoverTimeoutMs: 30_000 })],
      ['split vote costs', setting({ failoverTimeoutMs: 180_000 })],
      ['aborted', setting({ failoverTimeoutMs: 2000 })],
      ['within 30 s', setting({ downAfterMs: 30_000 })],
      ['a pause', setting({ downAfterMs: 500 })],
    ],
  },
  {
    name: '18-repair-settings',
    repair: setting({ quorum: 2, minReplicasToWrite: 1, downAfterMs: 5000 }),
    poor: [
      ['Keep min-replicas', setting({ minReplicasToWrite: 0 })],
      ['detection', setting({ downAfterMs: 30_000 })],
      ['fail together', (layout) => addNode(layout, 'server', 'host-1')],
    ],
  },
])('$name', ({ name, repair, poor }) => {
  const { layout, exercise } = loadLesson(`examples/lessons/${name}.md`, prepare) as LayoutInput;

  test('is solved by its solution, and not before', () => {
    const missedBy = (each) => goalsOf(exercise, each, firstReportWith(each)).filter(({ isMet }) => !isMet);
    expect(missedBy(layout)).not.toEqual([]);
    expect(missedBy(repair(layout))).toEqual([]);
  });

  test.each([...poor, ['a minority', setting({ quorum: 1 })]])('refuses a poor design: %s', (goal, edit) => {
    const edited = edit(repair(layout));
    const isMet = (report) => goalsOf(exercise, edited, report).find(({ text }) => text.includes(goal)).isMet;
    expect(isMet(null) ?? isMet(firstReportWith(edited, (report) => isMet(report) !== null))).toBe(false);
  });
});

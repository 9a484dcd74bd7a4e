/** Tests the report's advice when a master restarts without the writes it had acknowledged. */
import { expect, it } from 'vitest';
import { simulate } from '../../../../src/simulation/run/simulate.ts';
import {
  type ClusterSetting,
  PERMANENT_BLOCKER_CASES,
  scenario,
} from '../../../analysis/explain/explainScenarios.ts';
import { reportText } from './reportText.ts';

const UNSAVED = { r1: ['save ""'], r2: ['save ""'], r3: ['save ""'] };

/** The report of a run in which the master crashes at 5 s and restarts at `restartAt`, without its data. */
function reportAfterRestart(setting: ClusterSetting, restartAt: string): string {
  const master = setting.monitoredNode ?? 'r1';
  const redis = Object.fromEntries(
    Object.entries(UNSAVED).map(([name, lines]) => [name, [...lines, ...(setting.redis?.[name] ?? [])]]),
  );
  const clients = [{ name: 'app', at: 'r1', write: '100ms' }];
  const timeline = [
    { at: '5s', kill: master },
    { at: restartAt, start: master },
  ];
  const prepared = scenario(timeline, { clients, ...setting, redis });
  const { document, tests } = simulate(prepared, 1);
  const { deployment } = prepared.scenario;
  const context = { deployment, tests, noFailover: [], replay: '', speed: '' };
  return reportText(document, context, { colour: false }).replace(/\s+/g, ' ');
}

const ADVICE = 'against power loss), or delay the restart until the failover is done.';

it('restart within down-after: advises staying down longer, or saving', () => {
  expect(reportAfterRestart({}, '6s')).toContain(ADVICE);
});

it('1 sentinel with quorum 2: advises only saving, because staying down would not cause a failover', () => {
  for (const restartAt of ['6s', '35s']) {
    const text = reportAfterRestart({ sentinels: 1, replicas: 1 }, restartAt);
    expect(text).toContain('Fix: Set appendonly yes (and appendfsync always against power loss). (R-LOSS-7)');
  }
});

it.each(Object.entries(PERMANENT_BLOCKER_CASES))('%s: never advises staying down', (_, [setting]) => {
  expect(reportAfterRestart(setting, '6s')).not.toContain('delay the restart');
});

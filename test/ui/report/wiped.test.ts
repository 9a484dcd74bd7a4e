/** What is advised to keep writes that a master has not saved when it is back. */
import { expect, it } from 'vitest';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { reportText } from '../../../src/ui/report/run/account.ts';
import { HOPELESS, type Setting, scenario } from '../../analysis/explain/scenarios.ts';

const UNSAVED = { r1: ['save ""'], r2: ['save ""'], r3: ['save ""'] };

/** The master is back `after` its crash, with nothing of what it acknowledged. */
function told(setting: Setting, after: string): string {
  const master = setting.watched ?? 'r1';
  const redis = Object.fromEntries(
    Object.entries(UNSAVED).map(([name, lines]) => [name, [...lines, ...(setting.redis?.[name] ?? [])]]),
  );
  const clients = [{ name: 'app', at: 'r1', write: '100ms' }];
  const timeline = [
    { at: '5s', kill: master },
    { at: after, start: master },
  ];
  const prepared = scenario(timeline, { clients, ...setting, redis });
  const { document, tests } = simulate(prepared, 1);
  const { deployment } = prepared.scenario;
  const context = { deployment, tests, noFailover: [], replay: '', speed: '' };
  return reportText(document, context, { colour: false }).replace(/\s+/g, ' ');
}

const ADVICE = 'It must stay down for longer than down-after, or save what it acknowledges.';

it('back before down-after: a longer absence would have kept them', () => {
  expect(told({}, '6s')).toContain(ADVICE);
});

it('1 sentinel with quorum 2: staying down longer helps nobody, saving does', () => {
  for (const after of ['6s', '35s']) {
    const text = told({ sentinels: 1, replicas: 1 }, after);
    expect(text).toContain('(R-LOSS-7). It must save what it acknowledges.');
  }
});

it.each(Object.entries(HOPELESS))('%s: it is never advised to stay down', (_, [setting]) => {
  expect(told(setting, '6s')).not.toContain('stay down');
});

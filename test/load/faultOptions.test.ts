import { expect, test } from 'vitest';
import { entryValue } from '../../src/domain/scenario/timelineSyntax.ts';
import { prepare } from '../../src/load/prepare.ts';

const scenarioWith = (fault: string, target = 'example:basic') =>
  prepare(target, { fault: [fault] }).scenario;

test.each([
  [
    'crash @master for 5s',
    [
      { at: '0s', kill: 'redis-1' },
      { at: '5s', start: 'redis-1' },
    ],
  ],
  [
    'crash @master at 20s for 5s',
    [
      { at: '20s', kill: 'redis-1' },
      { at: '25s', start: 'redis-1' },
    ],
  ],
  ['pause @master for 8s at 1s', [{ at: '1s', pause: '@master', for: '8s' }]],
  ['down @master', [{ at: '0s', 'power-off': ['redis-1', 'sentinel-1'] }]],
  ['partition host-2', [{ at: '0s', isolate: ['redis-2', 'sentinel-2'] }]],
  ['partition redis-1 from redis-2, redis-3', [{ at: '0s', cut: ['redis-1', ['redis-2', 'redis-3']] }]],
  ['failover', [{ at: '0s', command: ['sentinel-1', 'SENTINEL', 'FAILOVER', 'mymaster'] }]],
  ['at: 2s, stop: redis-2', [{ at: '2s', stop: 'redis-2' }]],
])('--fault "%s"', (fault, timeline) => {
  expect(scenarioWith(fault).timeline.map(entryValue)).toEqual(timeline);
});

test('a partition gets a second client beside the master', () => {
  expect(scenarioWith('partition @master').clients.map(({ at }) => at)).toEqual([null, 'redis-1']);
});

test('a fault joins the timeline of a scenario', () => {
  expect(scenarioWith('pause s1 at 1s', 'example:master-kill').timeline.map(({ verb }) => verb.do)).toEqual([
    'kill',
    'pause',
    'start',
  ]);
});

test.each([
  ['melt redis-1', 'unknown fault …'],
  ['crash', 'needs a target'],
  ['down site-1', '--change sites=2'],
  ['pause redis-1 for 8', '8 has no unit'],
])('--fault "%s" is refused', (fault, message) => {
  expect(() => scenarioWith(fault)).toThrow(message);
});

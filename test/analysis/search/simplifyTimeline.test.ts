import { expect, it } from 'vitest';
import { simplifyTimeline } from '../../../src/analysis/search/simplifyTimeline.ts';
import type { Action, TimelineEntry } from '../../../src/domain/scenario/scenario.ts';

const SECOND_US = 1_000_000;

function entry(atUs: number, verb: Action): TimelineEntry {
  return { atUs, verb };
}

const kill = (atUs: number, name: string) => entry(atUs, { do: 'kill', target: [name] });

it('removes unneeded entries, and rounds times to whole seconds', () => {
  const timeline = [
    kill(1.2 * SECOND_US, 'a'),
    kill(2.7 * SECOND_US, 'b'),
    entry(3 * SECOND_US, { do: 'pause', target: ['c'], forUs: 4.4 * SECOND_US }),
  ];
  const simplified = simplifyTimeline(
    timeline,
    (candidate) => candidate.some(({ verb }) => verb.do === 'pause'),
    100,
  );
  expect(simplified).toEqual([entry(3 * SECOND_US, { do: 'pause', target: ['c'], forUs: 4 * SECOND_US })]);
});

it('keeps a time that the failure depends on, and keeps entries in time order', () => {
  const timeline = [kill(1.2 * SECOND_US, 'a'), kill(1.7 * SECOND_US, 'b')];
  const stillFails = (candidate: readonly TimelineEntry[]) =>
    candidate.length === 2 && candidate[0]!.atUs === 1.2 * SECOND_US;
  expect(simplifyTimeline(timeline, stillFails, 100)).toEqual([
    kill(1.2 * SECOND_US, 'a'),
    kill(2 * SECOND_US, 'b'),
  ]);
});

it('tries at most the given number of timelines', () => {
  let tries = 0;
  simplifyTimeline([kill(0.5 * SECOND_US, 'a'), kill(1.5 * SECOND_US, 'b')], () => ++tries < 0, 3);
  expect(tries).toBe(3);
});

it('rounds a restart up, so that the crash keeps a non-zero duration', () => {
  const timeline = [kill(0, 'a'), entry(0.05 * SECOND_US, { do: 'start', target: ['a'] })];
  const stillFails = (candidate: readonly TimelineEntry[]) => candidate.length === 2;
  expect(simplifyTimeline(timeline, stillFails, 100).map(({ atUs }) => atUs)).toEqual([0, SECOND_US]);
});

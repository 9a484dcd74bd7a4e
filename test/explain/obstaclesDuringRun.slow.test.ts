/** An obstacle that arises during the run must not be blamed on a configuration file. */
import { expect, test } from 'vitest';
import { explainRun, whyNoFailover } from '../../src/explain/explain.ts';
import { type ClusterSetting, scenario } from './explainScenarios.ts';

function causesAfter(
  commands: readonly (readonly string[])[],
  crashAt: string,
  setting: ClusterSetting = {},
) {
  const timeline = [...commands.map((command) => ({ at: '0s', command })), { at: crashAt, kill: 'r1' }];
  const reasons = whyNoFailover(explainRun(scenario(timeline, { durationS: 40, ...setting }), 1));
  return reasons.map(({ lasting }) => lasting?.why ?? null);
}

const RESET = ['@sentinels', 'SENTINEL', 'RESET', 'mymaster'];

test('Sentinels that were reset are not said to lack permissions', () => {
  expect(causesAfter([RESET], '10ms')).toEqual([null]);
  expect(causesAfter([RESET], '10ms', { sentinels: 1, quorum: 1 })).toEqual([null]);
});

test('a setting that a command changed is not blamed on a file', () => {
  expect(causesAfter([['@sentinels', 'SENTINEL', 'SET', 'mymaster', 'quorum', '5']], '1s')).toEqual([null]);
  const noPriority = ['r2', 'r3'].map((node) => [node, 'CONFIG', 'SET', 'replica-priority', '0']);
  expect(causesAfter(noPriority, '1s')).toEqual([null]);
});

test('a fault in the files is still reported after a command', () => {
  expect(causesAfter([['r1', 'PING']], '1s', { quorum: 4 })).toEqual([
    expect.stringContaining('quorum is 4'),
  ]);
});

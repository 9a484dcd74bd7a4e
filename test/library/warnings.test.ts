import { expect, onTestFinished, test, vi } from 'vitest';
import { defineCluster, prepare } from '../../src/index.ts';

function send(...command) {
  const run = defineCluster().start();
  run.inject({ command });
  run.advance('1s');
}

test.each([
  [/downAfter.*'7s'/, () => defineCluster({ downAfter: 7 })],
  [/quorum of mymaster \(9\)/, () => defineCluster({ quorum: 9 })],
  [/advance.*'45s'/, () => defineCluster().start().advance(45)],
  [/redis-3 rejected the command SET: READONLY/, () => send('redis-3', 'SET', 'a', 'b')],
  [/^$/, () => send('redis-3', 'CONFIG', 'SET', 'appendonly', 'no')],
])('the warnings match %s', (warning, act) => {
  const emit = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => emit.mockRestore());
  act();
  expect(emit.mock.calls.map(([text]) => text).join()).toMatch(warning);
});

test('an empty list of targets does nothing, and waitFor takes a list', () => {
  const run = defineCluster().start();
  run.inject({ crash: [] });
  run.inject({ partition: '@master', from: [] });
  run.inject({ pause: '@master' });
  expect(run.waitFor(['+switch-master', '+odown']).event).toBe('+odown');
  expect(run.result().actions).toHaveLength(1);
  expect(run.summary().reached).toEqual(['odown']);
});

test('a failover may name @master', () => {
  const timelineOf = (text) => prepare('example:basic', { fault: [text] }).scenario.timeline;
  expect(timelineOf('failover @master')).toEqual(timelineOf('failover'));
});

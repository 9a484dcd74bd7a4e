import { describe, expect, it } from 'vitest';
import type { RunEvent } from '../../../src/domain/runResult/runDocument.ts';
import { activeStateEvents, downSpans } from '../../../src/domain/runResult/stateSpans.ts';

const event = (t: number, name: string, message = 'master mymaster r1 6379', node = 's1'): RunEvent => ({
  t,
  node,
  event: name,
  level: 'warning',
  message,
});
const REPLICA = 'slave r2:6379 r2 6379 @ mymaster r1 6379';
const PEER = 'sentinel s2 s2 26379 @ mymaster r1 6379';

describe('an SDOWN period', () => {
  it.each([
    ['the Sentinel sees it again', event(9, '-sdown')],
    ['it names another master', event(9, '+switch-master', 'mymaster r1 6379 r2 6379')],
    ['the master is reset', event(9, '+reset-master')],
    ['the Sentinel is started again', event(9, 'ready', '')],
  ])('ends when %s', (_, end) => {
    const spans = downSpans([event(5, '+sdown'), event(5, '+sdown', undefined, 's3'), end]);
    expect(spans.map(({ sentinel, host, until }) => [sentinel, host, until])).toEqual([
      ['s1', 'r1', 9],
      ['s3', 'r1', null],
    ]);
  });

  it('ends at a master switch for replicas, but not for peer Sentinels (S-SWITCH-5)', () => {
    const events = [
      event(1, '+sdown', REPLICA),
      event(2, '+sdown', PEER),
      event(3, '+switch-master', 'mymaster r1 6379 r2 6379'),
    ];
    expect(activeStateEvents(events).map(({ message }) => message)).toEqual([PEER]);
  });
});

import { expect, test } from 'vitest';
import { recordTrace } from '../../../src/analysis/trace/recordTrace.ts';
import { describeUnhealthyNodes, labelToPredicate } from '../../../src/commands/lab/unhealthyNodes.ts';
import { prepare } from '../../../src/input/load/prepare.ts';

test('unhealthy nodes are described in full sentences', () => {
  expect(
    describeUnhealthyNodes(recordTrace(prepare('examples/scenarios/master-kill.yaml'), 1), -500),
  ).toEqual([]);
  expect(describeUnhealthyNodes(recordTrace(prepare('examples/scenarios/master-kill.yaml'), 1), 100)).toEqual(
    ['r1 has been down since t = 0.0 s', 'r2 has no link to r1', 'r3 has no link to r1'],
  );
  expect(describeUnhealthyNodes(recordTrace(prepare('examples/surprises/quorum-1.yaml'), 1), -1000)).toEqual([
    's2 and s3 are down',
  ]);
  const paused = recordTrace(prepare('examples/surprises/hung-replica-is-promoted.yaml'), 1);
  expect(describeUnhealthyNodes(paused, -1000)).toEqual(['r3 is paused']);
});

test.each([
  ['ready for writes', 'is ready for writes'],
  ['replica', 'has no master'],
  ['its writes will be lost', 'accepts writes that will be lost'],
  ['no reply from r1 for 2.0 s', 'has no reply from r1 for 2.0 s'],
  ['marks r1 as down (SDOWN)', 'marks r1 as down (SDOWN)'],
  ['ODOWN: 2 of 3 agree', 'has reached the quorum (ODOWN): 2 of 3 agree'],
  ['no data from r1', 'receives no data from r1'],
])('the label "%s" becomes "%s" after a node name', (label, sentence) => {
  expect(labelToPredicate(label)).toBe(sentence);
});

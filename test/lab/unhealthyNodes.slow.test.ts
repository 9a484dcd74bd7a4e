import { expect, test } from 'vitest';
import { recordTrace } from '../../src/explain/trace/recordTrace.ts';
import { describeUnhealthyNodes } from '../../src/lab/unhealthyNodes.ts';
import { prepare } from '../../src/load/prepare.ts';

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

test('each label of a failover in a partition has a verb after the name of its node', () => {
  const trace = recordTrace(prepare('examples/causes/old-master-kept-running.yaml'), 1);
  const sentences = Array.from({ length: 800 }, (_, step) => describeUnhealthyNodes(trace, 50 * step)).flat();
  expect(sentences).toEqual(
    expect.arrayContaining([
      'r2 receives no data from r1',
      expect.stringMatching(/^s1 has no reply from r1 for /),
      expect.stringMatching(/^s\d marks r1 as down/),
    ]),
  );
  expect(sentences.filter((each) => !/^\w+ [a-z]+s /.test(each))).toEqual([]);
});

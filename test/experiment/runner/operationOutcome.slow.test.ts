import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { ALL_NODES } from '../../../src/domain/scenario/operations.ts';
import { judgeOperation } from '../../../src/experiment/runner/operationOutcome.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { Experiment } from '../../../src/simulation/faults/experiment.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const sentinel = [
  'sentinel resolve-hostnames yes',
  ...['a', 'b'].flatMap((name) => [
    `sentinel monitor ${name} ${name}1 6379 2`,
    `sentinel down-after-milliseconds ${name} 2000`,
    `sentinel failover-timeout ${name} 5000`,
  ]),
];

test.each([
  [100, undefined],
  [0, 'no failover is possible'],
])('every changed group is tried for a failover: the second has replica-priority %i', (priority, text) => {
  const topology = {
    redis: {
      a1: [],
      a2: ['replicaof a1 6379'],
      b1: [],
      b2: ['replicaof b1 6379', `replica-priority ${priority}`],
    },
    sentinels: { s1: sentinel, s2: sentinel, s3: sentinel },
  };
  const folder = writeFiles({ 'two.yaml': stringify({ topology }) });
  // The Sentinels have not started yet, so what they know of both groups differs afterwards.
  const experiment = new Experiment(prepare(join(folder, 'two.yaml')), 1);
  const outcome = judgeOperation(experiment, { atUs: 0, verb: { do: 'restart', target: [ALL_NODES] } });
  expect(outcome.text).toBe(text);
});

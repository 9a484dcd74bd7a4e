/** Laws that only pods can break, because a replaced pod has a new address and may have new files. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { replay } from '../../src/diagnosis/replay.ts';
import { fullResyncReasonOf } from '../../src/domain/metrics/resyncs.ts';
import { failoverStartAt, promotionsOf } from '../../src/domain/metrics/runMetrics.ts';
import { preparedRunOf } from '../support/diagnosis.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { withoutClaims } from './smallDeployments.ts';

const runOf = (target, faults) =>
  replay(preparedRunOf([target, ...faults.flatMap((each) => ['--fault', each])]), 1);

test('a failover counts from the fault since which no write has succeeded', () => {
  const starts = ['drain redis-1 for 120s', 'down redis-1 for 120s', 'down redis-2 for 50s'].flatMap(
    (first) => {
      const { document } = runOf('examples/kubernetes', [first, 'down redis-0 at 30s for 60s']);
      return promotionsOf(document)
        .slice(0, 1)
        .map((failover) => failoverStartAt(failover, document));
    },
  );
  expect(new Set(starts)).toEqual(new Set([30_000]));
});

test.each(['delete-pod redis-2', 'crash redis-2 for 5s'])(
  'after "%s", only an AOF on a lasting volume explains a full resync',
  (fault) => {
    const lasting = readFileSync('examples/kubernetes/redis.yaml', 'utf8');
    const namesAof = [lasting, withoutClaims(lasting)].map((text) => {
      const { document, prepared } = runOf(writeFiles({ 'redis.yaml': text }), [fault]);
      return fullResyncReasonOf(document.fullResyncs[0], document, prepared.scenario.deployment).includes(
        'AOF',
      );
    });
    expect(namesAof).toEqual([true, false]);
  },
);

test('a master that the Sentinels miss at its old address is not just called running', () => {
  const text = readFileSync('examples/kubernetes/redis.yaml', 'utf8');
  const changes = ['down-after-milliseconds=60000', 'dns-cache=60s'].flatMap((each) => ['--change', each]);
  const target = writeFiles({ 'redis.yaml': text.replaceAll(/^( +)lifecycle:.*\n(?:\1 .*\n)*/gm, '') });
  const run = replay(preparedRunOf([target, '--fault', 'delete-pod redis-0', ...changes]), 1);
  expect(run.breakdown().parts[0].reason).toContain('redis-0 runs, but not at the address');
});

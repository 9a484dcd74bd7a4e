/** Tests that the cost of findings is simulated with the deployment's own settings, the most severe first. */
import { expect, test } from 'vitest';
import { checkDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { withChanges } from '../../lint/ruleTable.ts';
import { writeFiles } from '../../support/inputFiles.ts';

function costsWith(...changes: readonly string[]) {
  const { findings } = checkDeployment(loadLintContext(writeFiles(withChanges(changes)), {}));
  return new Map(findings.map(({ rule, played }) => [rule.id, played]));
}

test('quorum 4 with 3 Sentinels: writes fail until the master returns', () => {
  const played = costsWith('s*/sentinel.conf: 6379 2 → 6379 4').get('quorum-unreachable');
  expect(played?.text).toMatch(
    /^r1 crashes and restarts after 30 s: no failover, [\d.]+ s of write downtime/,
  );
  expect(played?.withoutWritesMs).toBeGreaterThan(30_000);
});

test('min-replicas-to-write 2 with 2 replicas: one replica crash stops writes', () => {
  const played = costsWith('r*/redis.conf: min-replicas-to-write 1 → min-replicas-to-write 2');
  expect(played.get('min-replicas-too-high')?.text).toMatch(
    /^r2 crashes and restarts after 30 s: [\d.]+ s of write downtime/,
  );
});

test('a master without AOF that Docker restarts at once loses writes', () => {
  const played = costsWith('r*/redis.conf: - appendonly yes').get('data-loss-on-restart');
  expect(played?.lostWrites).toBeGreaterThan(50);
});

test('quorum 1: one partitioned Sentinel causes a false failover', () => {
  const played = costsWith('s*/sentinel.conf: 6379 2 → 6379 1').get('quorum-one');
  expect(played?.text).toMatch(/false failover to r\d after [\d.]+ s$/);
});

test('a master without masterauth gets no data after it returns as a replica', () => {
  const played = costsWith(
    'r*/redis.conf: + requirepass secret',
    'r[23]/redis.conf: + masterauth secret',
    's*/sentinel.conf: + sentinel auth-pass m secret',
  );
  expect(played.get('master-without-masterauth')?.text).toContain('has still not synced with the new master');
});

test('if no failover happens anyway, other failover findings get no cost of their own', () => {
  const played = costsWith(
    's*/sentinel.conf: 6379 2 → 6379 4',
    's*/sentinel.conf: - sentinel down-after-milliseconds m 5000',
  );
  expect([played.get('quorum-unreachable'), played.get('slow-detection')]).toEqual([
    expect.objectContaining({ seed: 1 }),
    undefined,
  ]);
});

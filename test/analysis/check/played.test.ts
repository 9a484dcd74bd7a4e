/** What a finding costs is played with the values of the deployment, the gravest first. */
import { expect, test } from 'vitest';
import { findingsOf } from '../../../src/analysis/check/findings.ts';
import { inspect } from '../../../src/analysis/check/inspect.ts';
import { writeFiles } from '../../support/workspace.ts';
import { withChanges } from './table.ts';

function playedWith(...changes: readonly string[]) {
  const { findings } = findingsOf(inspect(writeFiles(withChanges(changes)), {}));
  return new Map(findings.map(({ rule, played }) => [rule.id, played]));
}

test('1 master, 2 replicas, 3 sentinels with quorum 4: nobody takes over until the master is back', () => {
  const played = playedWith('s*/sentinel.conf: 6379 2 → 6379 4').get('quorum-unreachable');
  expect(played?.text).toMatch(
    /^r1 dies and is back after 30 s: nobody takes over, and nobody can write for/,
  );
  expect(played?.withoutWritesMs).toBeGreaterThan(30_000);
});

test('1 master, 2 replicas that must both be there: one that dies stops writes', () => {
  const played = playedWith('r*/redis.conf: min-replicas-to-write 1 → min-replicas-to-write 2');
  expect(played.get('min-replicas-too-high')?.text).toMatch(/^r2 dies and is back after 30 s: nobody can/);
});

test('1 master without append-only file that Docker starts at once: what it took is gone', () => {
  const played = playedWith('r*/redis.conf: - appendonly yes').get('data-loss-on-restart');
  expect(played?.lostWrites).toBeGreaterThan(50);
});

test('3 sentinels with quorum 1: one that is cut off has a healthy master replaced', () => {
  const played = playedWith('s*/sentinel.conf: 6379 2 → 6379 1').get('quorum-one');
  expect(played?.text).toMatch(/takes the place of a healthy master$/);
});

test('1 master without masterauth: it comes back and gets no data', () => {
  const played = playedWith(
    'r*/redis.conf: + requirepass secret',
    'r[23]/redis.conf: + masterauth secret',
    's*/sentinel.conf: + sentinel auth-pass m secret',
  );
  expect(played.get('master-without-masterauth')?.text).toContain('still has no data of the new master');
});

test('where nobody takes over anyway, what else would stop a failover has no price of its own', () => {
  const played = playedWith(
    's*/sentinel.conf: 6379 2 → 6379 4',
    's*/sentinel.conf: - sentinel down-after-milliseconds m 5000',
  );
  expect([played.get('quorum-unreachable'), played.get('slow-detection')]).toEqual([
    expect.objectContaining({ seed: 1 }),
    undefined,
  ]);
});

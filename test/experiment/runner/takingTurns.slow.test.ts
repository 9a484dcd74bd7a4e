import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { collectRequirements } from '../../../src/experiment/requirements/requirements.ts';
import { symmetryOf } from '../../../src/experiment/runner/takingTurns.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { withFileOverrides } from '../../../src/util/parsing/readFiles.ts';
import { writeFleet } from '../../support/fleet.ts';

function symmetryIn(path, thresholds = [], change = []) {
  const base = withTestClients(prepare(path, { change }));
  return symmetryOf(
    base.scenario,
    collectRequirements(base, thresholds).map(({ expectation }) => expectation),
  );
}

const areAlike = ({ keyOf }, one, other) => keyOf([one], null) === keyOf([other], null);

test.each([
  ['nothing', {}, [], true],
  ['a threshold on all clients', {}, ['downtime within 20s'], true],
  ['a threshold on one client', {}, ['downtime within 20s of app-m3'], false],
  ['a setting of one replica', { 'redis-3-3': 'appendonly no' }, [], false],
  ['a setting in one Sentinel', { 'sentinel-3': 'sentinel parallel-syncs m3 2' }, [], false],
  ['a chain of replicas', { 'redis-3-3': 'replicaof 10.7.3.2 6379' }, [], false],
  ['a stale entry', { 'sentinel-2': 'sentinel known-replica m1 10.7.3.2 6379' }, [], false],
])('whether two groups take turns if %s is added', (_, lines, thresholds, expected) => {
  expect(areAlike(symmetryIn(writeFleet(3, lines), thresholds), 'redis-2-1', 'redis-3-1')).toBe(expected);
});

test('the Sentinel that clients ask first is like no other, and with a library none is', () => {
  const generic = symmetryIn(writeFleet(1));
  expect(areAlike(generic, 'sentinel-1', 'sentinel-2')).toBe(false);
  expect(areAlike(generic, 'sentinel-2', 'sentinel-3')).toBe(true);
  const library = symmetryIn(writeFleet(1), [], [{ name: 'client', value: 'ioredis' }]);
  expect(areAlike(library, 'sentinel-2', 'sentinel-3')).toBe(false);
});

test('an id tells Sentinels apart only if it is shared', () => {
  const withIds = (...ids) =>
    symmetryIn(
      writeFleet(
        1,
        Object.fromEntries(ids.map((id, at) => [`sentinel-${at + 1}`, `sentinel myid ${id.repeat(40)}`])),
      ),
    );
  expect(areAlike(withIds('a', 'b', 'c'), 'sentinel-2', 'sentinel-3')).toBe(true);
  expect(areAlike(withIds('a', 'b', 'a'), 'sentinel-2', 'sentinel-3')).toBe(false);
});

test('containers take turns, unless a script can tell where it runs', () => {
  expect(areAlike(symmetryIn('examples/recommended'), 'redis-2', 'redis-3')).toBe(true);
  const file = `${process.cwd()}/examples/recommended/redis/start-server.sh`;
  const script = readFileSync(file, 'utf8').replace('exec', 'case $(hostname) in *3) sleep 1;; esac\nexec');
  expect(withFileOverrides(new Map([[file, script]]), () => symmetryIn('examples/recommended'))).toBeNull();
  expect(symmetryIn('examples/kubernetes')).toBeNull();
});

/** The defect of a run, and the plainest fixes. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { causeAndFixOfRun } from '../../src/cli/runScreen/adviceRows.ts';
import { causeText } from '../../src/diagnosis/causeText.ts';
import { defectsFixText } from '../../src/diagnosis/defects/defect.ts';
import { diagnose, diagnosisOf } from '../support/diagnosis.ts';
import { writeFiles } from '../support/inputFiles.ts';

const lastingFixOf = (...args) =>
  diagnose(...args)
    .advice()
    .bestFix('lasting');

test('a finding of check is the defect of any fault that its repair cures, and leads the Cause', () => {
  const faults = ['--fault', 'shutdown redis-master for 30s', '--fault', 'restart all at 80s'];
  const cause = diagnosisOf(['example:redis-ha', ...faults]).cause();
  expect(cause.defects).toHaveLength(1);
  expect(cause.evidence.cured).toBeGreaterThan(1);
  expect(causeText(cause).startsWith(cause.defects[0].cause)).toBe(true);
  expect(defectsFixText(cause)).toMatch(/announce.* Replayed: write downtime over/);
});

test('a finding is no defect of a harm that its repair leaves as it is', () => {
  const cause = diagnosisOf(['example:redis-ha', '--fault', 'crash @master,@replicas,@sentinels']).cause();
  expect(cause).toMatchObject({ harm: { figure: 'downtimeMs' }, defects: [] });
});

test('a command that has started the harm is left out', () => {
  const fix = lastingFixOf(['crash redis-1', 'command @sentinels SENTINEL RESET * at 1s']);
  expect(fix.text).toBe('leave out SENTINEL RESET at 1.0 s');
  expect(fix.effects.find(({ figure }) => figure === 'downtimeMs')).toMatchObject({
    before: { isOpen: true },
    after: { value: expect.toSatisfy((ms) => ms < 15_000) },
  });
});

test('a swap of roles by hand is explained by its outage, and done through Sentinel instead', () => {
  const swap = ['command redis-3 REPLICAOF NO ONE', 'command redis-1 REPLICAOF redis-3 6379 at 1s'];
  const advice = diagnose(swap).advice();
  expect(advice.harm.figure).toBe('downtimeMs');
  expect(advice.bestFix('lasting')).toMatchObject({
    text: expect.stringContaining('SENTINEL FAILOVER'),
    omittedEntries: [1],
  });
});

test.each([1, 2])(
  'a master that keeps %i of four replicas gets the smallest count that stops it',
  { tags: 'long' },
  (kept) => {
    const side = ['redis-1', 'redis-2', 'redis-3'].slice(0, kept + 1);
    const others = ['redis-3', 'redis-4', 'redis-5'].slice(kept - 1);
    const fault = `partition ${side},app from ${others},sentinel-1,sentinel-2,sentinel-3 for 60s`;
    const { fixes } = diagnose([fault], 'replicas=4 min-replicas-to-write=0').advice();
    const counts = fixes().flatMap(({ options }) =>
      options.filter((each) => /^min-replicas-to-write=/.test(each)),
    );
    expect(counts).toEqual([`min-replicas-to-write=${kept + 1}`]);
  },
);

test('of two commands of one kind, the harmless one is not blamed', () => {
  const require = (count, at) => `command redis-1 CONFIG SET min-replicas-to-write ${count} at ${at}`;
  const cause = diagnose([require(2, '0s'), require(3, '40s')]).cause();
  expect(cause.defects).toMatchObject([{ atMs: 40_000, fix: expect.stringContaining('at 40.0 s') }]);
});

test('an outage comes before the spoilt failover that it shares a reason with', () => {
  const faults = ['command @replicas CONFIG SET replica-priority 0', 'pause @master at 10s for 100s'];
  expect(diagnose(faults).cause()).toMatchObject({ harm: { figure: 'downtimeMs' } });
});

test.each([
  ['replica-priority=0', /replica-priority/g],
  ['quorum=3', /quorum 3/gi],
  ['data=1gb', /OOM/g],
])('the Cause tells of %s once', (change, pattern) => {
  const text = causeText(diagnose(['crash host-1'], change).cause()).replace(/\(--change .*?\)/g, '');
  expect(text.match(pattern)).toHaveLength(1);
});

test('the limit that stops a partitioned master is no defect, since it would only lose the writes', () => {
  const fault = 'partition redis-1,sentinel-3,app from redis-2,redis-3,sentinel-1,sentinel-2';
  const { defects, fixes } = diagnose([fault]).advice();
  expect(defects).toEqual([]);
  expect(fixes().flatMap(({ options }) => options)).not.toContain('min-replicas-to-write=0');
});

test('there is no Fix if nothing helps', () => {
  const { fixes } = causeAndFixOfRun(diagnose(['crash @master,@replicas,@sentinels']).advice(), false);
  expect(fixes).toEqual([]);
});

test('a later command that ends the outage is not left out with those that began it', () => {
  const set = (value, at) => `command @master CONFIG SET min-replicas-to-write ${value} at ${at}`;
  const fix = defectsFixText(diagnose([set(3, '0s'), set(4, '5s'), set(1, '40s')]).cause());
  expect(fix).toMatch(/^Leave out CONFIG SET min-replicas-to-write at 0.0 s and 5.0 s\. Replayed/);
});

test('of many findings whose repairs cure a run together, only the one that it needs is named', {
  tags: 'long',
}, () => {
  const cause = diagnosisOf(['test/deployments/image-built-by-other-compose-files']).cause();
  expect(cause.defects.map((each) => each.cause)).toEqual([expect.stringContaining('lists r1 twice')]);
  expect(causeText(cause)).toContain('r1 runs as a replica of itself');
});

test('a run that happens to end in one of many equal outages is not cured by a change that shifts them', () => {
  const changes = ['load=20mb/s', 'bandwidth=10mb/s', 'data=100mb'].flatMap((each) => ['--change', each]);
  const advice = diagnosisOf(['example:basic', ...changes, '--fault', 'restart redis-2 at 0s']).advice();
  expect(advice.harm.figure).toBe('downtimeMs');
  expect(
    advice
      .fixes()
      .flatMap(({ options }) => options)
      .join(),
  ).not.toMatch(/down-after|timeout/);
});

test('a short pause is named as the reason for a failover whose sequel costs more than it', () => {
  const args = ['--change', 'down-after-milliseconds=1s', '--fault', 'pause @master for 3s'];
  expect(causeText(diagnosisOf(['example:basic', ...args]).cause())).toMatch(
    /^redis-1 was only paused \(at 0.0 s\), but for longer than down-after-milliseconds 1000 .* stays on redis-1/,
  );
});

test.each([
  ['replica-priority=0', 'isolate @master'],
  ['quorum=3', 'isolate host-1'],
])('the repair of %s cures "%s", although the old master remains', (change, fault) => {
  const cause = diagnose([fault], change).cause();
  expect(cause.evidence.effects[0]).toMatchObject({ figure: 'downtimeMs', before: { isOpen: true } });
});

test.each([
  [true, ['isolate redis-1']],
  [false, ['isolate redis-1 for 30s']],
  [
    false,
    ['partition redis-1 from sentinel-1', 'command redis-2 REPLICAOF NO ONE', 'crash sentinel-2,sentinel-3'],
  ],
])('a second master is that of a sound cluster (%s) after %s', (isSound, faults) => {
  expect(diagnose(faults).original().hasCutOffMaster()).toBe(isSound);
});

test('a repair is replayed with the nodes that it needs', () => {
  const { defects } = diagnose(['down redis-1,sentinel-1 for 70s'], 'sentinels=2 quorum=1').cause();
  expect(defects).toMatchObject([
    { rule: 'quorum-needs-all', cause: expect.stringContaining('both Sentinels') },
  ]);
});

const SLOW_RESOLVER = '{ at: 0s, names: { unresolvable: redis-master, after: 3s } }';
const SERVERS = 'redis-master,redis-replica-1,redis-replica-2';

test.each([
  ['name-vanishes', [SLOW_RESOLVER, 'crash @master']],
  ['saved-addresses', [`shutdown ${SERVERS}`, `{ at: 10s, start: { node: [${SERVERS}], others: 2 } }`]],
])('of two findings with one repair, %s is the defect of %j', (rule, faults) => {
  const cause = diagnosisOf(['example:redis-ha', ...faults.flatMap((each) => ['--fault', each])]).cause();
  expect(cause.defects).toMatchObject([{ rule }]);
  expect(cause.evidence.cured).toBeGreaterThan(1);
});

test('a grace period that ends during the final save is the defect of the loss', () => {
  const sentinel = ['sentinel resolve-hostnames yes', 'sentinel monitor m r1 6379 2'];
  const topology = {
    redis: { r1: ['save 900 1'], r2: ['save 900 1', 'replicaof r1 6379'] },
    sentinels: { s1: sentinel, s2: sentinel, s3: sentinel },
    containers: [{ nodes: ['r1', 'r2'], stopGrace: '1s' }],
  };
  const scenario = { topology, data: '200mb', clients: [{ name: 'app', write: '100ms' }] };
  const file = join(writeFiles({ 'a.yaml': JSON.stringify(scenario) }), 'a.yaml');
  const cause = diagnosisOf([file, '--fault', 'restart r1,r2 at 120s']).cause();
  expect(cause.defects).toMatchObject([{ rule: 'grace-too-short' }]);
});

/** The Cause and the fixes of one run. */

import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { causeAndFixTexts } from '../../src/cli/causeAndFix.ts';
import { notableFigureLines } from '../../src/cli/runScreen/keyFigures.ts';
import { causeText } from '../../src/diagnosis/causeText.ts';
import { defectsFixText } from '../../src/diagnosis/defects/defect.ts';
import { outageFixes } from '../../src/diagnosis/fixes/timelineFixes.ts';
import { outlookAfterDuration } from '../../src/diagnosis/outlook.ts';
import { replay } from '../../src/diagnosis/replay.ts';
import { nextMasterRunsOf, withSharedFaults } from '../../src/diagnosis/variants.ts';
import { splitBrainMs } from '../../src/domain/metrics/splitBrain.ts';
import { writeDowntimeOf } from '../../src/domain/metrics/writeOutage.ts';
import { figuresOf } from '../../src/explain/figures.ts';
import { worstOutcomeOf } from '../../src/simulation/run/runOutcome.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { diagnose, diagnosisOf, preparedRunOf } from '../support/diagnosis.ts';
import { writeFiles } from '../support/inputFiles.ts';

function adviceOn(...args) {
  const advice = diagnose(...args).advice();
  const optionsOf = (kind) => advice.bestFix(kind)?.options.filter((each) => !each.startsWith('--'));
  return {
    harm: advice.harm?.figure,
    cause: causeText(advice),
    fix: optionsOf('lasting'),
    now: optionsOf('immediate'),
  };
}

test('an ordinary failover names its setting and line, and gets a fix only if it misses a threshold', () => {
  expect(adviceOn(['crash @master'])).toEqual({
    harm: 'downtimeMs',
    cause: expect.stringMatching(/down-after-milliseconds 5000 \(.*conf:\d+\)/),
  });
  expect(adviceOn(['crash @master'], '', '--require', 'downtime within 5s').fix).toEqual([
    'down-after-milliseconds=3000',
  ]);
});

test('a quorum that rightly prevents a failover is no harm', () => {
  expect(adviceOn(['partition sentinel-3 for 20s'])).toEqual({});
});

test('a fix keeps min-replicas-to-write if another setting helps', () => {
  expect(adviceOn(['restart redis-1']).fix).toEqual(['repl-diskless-sync-delay=0']);
});

test('a long resync is the cause, and not the brief fault before it', () => {
  expect(adviceOn(['crash redis-1 for 5s'], 'maxmemory=8gb data=1gb replicas=1').cause).toMatch(
    /^at 0.0 s, redis-1 crashes\. min-replicas-to-write 1.*full resync/,
  );
});

test('a change that uncovers the next obstacle comes with a second one', () => {
  expect(adviceOn(['down host-2 for 150s', 'shutdown redis-1 at 20s for 2m'], 'quorum=3')).toMatchObject({
    fix: ['quorum=2', 'replicas=3'],
    now: [expect.stringMatching(/^start redis-1 /)],
  });
});

test('an outage outranks a small loss, its fix holds for the next master, and its action needs no dead host', () => {
  expect(
    adviceOn(['down host-1 at 5s for 2m'], 'sentinels=2 quorum=2 replicas=1 min-replicas-to-write=0'),
  ).toMatchObject({
    harm: 'downtimeMs',
    fix: ['sentinels=3', 'quorum=2'],
    now: [expect.stringContaining('sentinel-2 SENTINEL FAILOVER')],
  });
});

test('a stranded replica has its own cause and action', () => {
  expect(adviceOn(['add-node redis-4 at 10s', 'crash @master at 11s'], 'replicas=3')).toMatchObject({
    harm: 'unsyncedReplicas',
    cause: expect.stringContaining('redis-4 still follows redis-1'),
    now: [expect.stringContaining('redis-4 REPLICAOF')],
  });
});

test('a full resync after a restart names the AOF', () => {
  expect(adviceOn(['restart redis-2'])).toMatchObject({
    harm: 'fullResyncs',
    cause: expect.stringContaining('its AOF'),
  });
});

test('a client with a fixed address is told to ask the Sentinels', () => {
  const advice = diagnosisOf(['examples/scenarios/partition.yaml']).advice();
  expect(advice.breakdown.parts[0].condition).toBe('fixed-address');
  expect(advice.bestFix('lasting')).toMatchObject({
    client: 'pinned',
    text: expect.stringContaining('ask the Sentinels'),
  });
});

test.each([5.5, 5.6, 5.7, 5.8])(
  'a quorum that was reached is not the obstacle after a pause of %f s',
  (seconds) => {
    const { noFailover } = diagnose([`pause @master for ${seconds}s`]);
    expect(noFailover.map(({ because }) => because).join()).not.toMatch(/only [2-9] of the 2/);
  },
);

test('Sentinels that no longer monitor the master are named', () => {
  const removal = 'command: [[sentinel-2, sentinel-3], SENTINEL, REMOVE, mymaster]';
  expect(adviceOn([removal, 'crash redis-1 at 5s for 30s']).cause).toContain(
    'sentinel-2 and sentinel-3 are not monitoring mymaster',
  );
});

test('a flush is the cause of a lost data set', () => {
  expect(adviceOn(['command: [redis-1, FLUSHALL]'], 'data=1mb').cause).toContain('receives FLUSHALL');
  expect(defectsFixText(diagnose(['command: [redis-1, FLUSHALL]'], 'data=1mb').cause())).toMatch(
    /^Restore a backup[^→]*$/,
  );
});

test('other seeds are reported only if they end otherwise, with one that shows it', () => {
  expect(diagnose(['crash @master']).otherEndings()).toBeNull();
  const race = ['pause @master for 5500ms'];
  const run = diagnose(race);
  const other = diagnose(race, '', '--seed', String(run.otherEndings().seed));
  expect(other.original().document.failovers.length).not.toBe(run.original().document.failovers.length);
});

test('the last master starts first, and no action discards writes that waiting keeps', () => {
  expect(adviceOn(['crash redis-2,redis-3', 'crash redis-1 at 5s']).now[0]).toMatch(/^start redis-1 at/);
  expect(
    adviceOn(
      ['crash redis-2,redis-3', 'down redis-1 at 10s for 2m'],
      'min-replicas-to-write=0 appendfsync=always',
    ).now,
  ).toBeUndefined();
});

test('a planned failover goes to a Sentinel that runs', () => {
  const { failovers } = diagnose(['crash sentinel-1', 'failover at 5s']).original().document;
  expect(failovers).toMatchObject([{ leader: 'sentinel-2', outcome: 'completed' }]);
});

test('a partition of the master gets the mildest min-replicas-to-write, and no node that escapes it', () => {
  const partition = ['partition host-1 for 40s'];
  expect(adviceOn(partition, 'min-replicas-to-write=0').fix).toEqual(['min-replicas-to-write=1']);
  const { prepared } = diagnose(
    ['partition sentinel-1 from sentinel-2,sentinel-3'],
    'sentinels=4',
  ).original();
  const old = preparedRunOf(['examples/basic']).scenario.deployment;
  expect(withSharedFaults(prepared, old).scenario.timeline[0].verb.groups[1]).toContain('sentinel-4');
});

test('min-replicas-to-write is lowered only if writes never resume otherwise, and the advice says so', () => {
  expect(adviceOn(['down redis-2,redis-3 for 40s'])).toMatchObject({ fix: undefined, now: undefined });
  expect(diagnose(['down redis-2,redis-3']).advice().bestFix('immediate')).toMatchObject({
    text: expect.stringContaining('min-replicas-to-write 0'),
    isLastResort: true,
  });
  expect(adviceOn(['crash redis-2,redis-3 for 40s']).now[0]).toMatch(/^start /);
});

test('after raising a priority of 0, the operator waits for no retry', () => {
  const faults = [
    'command: [redis-3, CONFIG, SET, replica-priority, 0]',
    'remove-node redis-2',
    'down redis-1 at 15s',
  ];
  expect(adviceOn(faults, 'min-replicas-to-write=0')).toMatchObject({
    cause: expect.stringContaining('replica-priority 0'),
    now: [expect.stringContaining('replica-priority 100'), expect.stringContaining('SENTINEL FAILOVER')],
  });
});

test('a planned failover disconnects a library that stays on the old master', () => {
  expect(adviceOn(['failover'], '', '--client', 'redis-py@5.2').fix).toEqual([
    expect.stringContaining('CLIENT PAUSE'),
    expect.stringContaining('CLIENT KILL'),
  ]);
});

test('the final save of a master is a part of its own', () => {
  const { parts } = diagnose(['shutdown @master'], 'data=300mb maxmemory=8gb').original().breakdown();
  expect(parts[0]).toMatchObject({ condition: 'final-save', reason: expect.stringContaining('RDB save') });
});

test('a server that is down by its own failure has not recovered', () => {
  const prepared = preparedRunOf(['examples/basic', '--fault', 'crash redis-3']);
  const { document } = simulate(prepared, 1);
  const { deployment } = prepared.scenario;
  expect(worstOutcomeOf(document, deployment)).toBeUndefined();
  const events = [...document.events, { t: 9000, node: 'redis-3', event: 'container-back-off' }];
  expect(worstOutcomeOf({ ...document, events }, deployment).outcome).toBe('never-in-sync');
});

test("a defect of HAProxy precedes a client's option", () => {
  const advice = diagnosisOf(['test/diagnosis/repair/pausedBehindProxy.yaml']).advice();
  expect(advice.defects[0].fix).toContain('on-marked-down shutdown-sessions');
});

/** Config files for a master named `primary` and its replicas. `lines` has further directives of each server. */
function filesWith(lines, more = {}) {
  const servers = Object.entries(lines).map(([name, text], index) => [
    `d/${name}.conf`,
    `bind 10.0.0.${index + 1}\nprotected-mode no\n${index === 0 ? '' : 'replicaof 10.0.0.1 6379\n'}${text}\n`,
  ]);
  const sentinels = [1, 2, 3].map((number) => [
    `d/s${number}.conf`,
    `bind 10.0.0.1${number}\nsentinel monitor m 10.0.0.1 6379 2\nsentinel down-after-milliseconds m 5000\nsentinel failover-timeout m 60000\n`,
  ]);
  return writeFiles({ ...Object.fromEntries([...servers, ...sentinels]), ...more });
}

const AOF = 'appendonly yes';
const WITH_AOF = { primary: AOF, r2: AOF, r3: AOF };

const CLIENT_AT_MASTER = { 's.yaml': 'deployment: d\nclients: [{ name: app, at: primary, write: 100ms }]' };

test('with large data, the handover to the next master does not make a sound layout fail', () => {
  const fenced = `${AOF}\nmin-replicas-to-write 1`;
  const folder = filesWith({ primary: fenced, r2: fenced, r3: fenced });
  const args = [join(folder, 'd'), '--change', 'data=6gb', '--fault', 'down host-1 for 1s'];
  const prepared = preparedRunOf(args);
  const fixed = preparedRunOf([...args, '--change', 'sentinels=5']);
  const [next] = nextMasterRunsOf(fixed, prepared.scenario, replay(prepared, 1).document);
  expect(writeDowntimeOf(replay(next, 1).document).isOpen).toBe(false);
});

test('data that a restart has lost gets a Cause without an If, and the name of the node keeps its case', () => {
  const folder = filesWith({ primary: 'save ""', r2: 'save ""' });
  const cause = diagnosisOf([join(folder, 'd'), '--fault', 'crash primary for 1s']).cause();
  expect(causeAndFixTexts({ cause: causeText(cause) })[0]).toMatch(/^Cause: primary has neither an AOF nor/);
});

test('a replica-priority of 0 in the files joins the reason why it mattered', () => {
  const folder = filesWith({ ...WITH_AOF, r3: `${AOF}\nreplica-priority 0` });
  const faults = ['--fault', 'shutdown r2', '--fault', 'crash primary at 10s for 30s'];
  const cause = diagnosisOf([join(folder, 'd'), ...faults]).advice();
  expect(causeText(cause)).toMatch(/^replica-priority is 0 on r3.*r2 is down/);
});

test.each([
  ['crash primary for 10s', false],
  ['partition host-1 for 10s', true],
])('the split brain after "%s" has a row only if writes are lost', (fault, hasRow) => {
  const folder = filesWith(WITH_AOF, CLIENT_AT_MASTER);
  const { document } = simulate(preparedRunOf([join(folder, 's.yaml'), '--fault', fault]), 1);
  expect(splitBrainMs(document)).toBeGreaterThan(1000);
  expect(notableFigureLines(document, { tests: [] }).join().includes('Split brain')).toBe(hasRow);
});

test('a wrong masterauth is undone, and not hidden by a lower min-replicas-to-write', () => {
  const { fixes, ...cause } = diagnose([
    'command: [[redis-2, redis-3], CONFIG, SET, masterauth, wrong]',
    'partition redis-1 from redis-2,redis-3 at 10s for 70s',
  ]).advice();
  expect(fixes().flatMap(({ options }) => options)).not.toContain('min-replicas-to-write=0');
  expect(cause.defects[0].fix).toMatch(/^Keep the old login, or/);
  expect(causeText(cause).match(/needs 1 replica/g)).toHaveLength(1);
});

test('a defect that loses writes comes with the way in which they were lost', () => {
  const folder = filesWith({ ...WITH_AOF, r3: `${AOF}\nreplica-priority 10` });
  const faults = ['--fault', 'partition r3 from primary for 20s', '--fault', 'crash primary at 10s'];
  const cause = diagnosisOf([join(folder, 'd'), ...faults]).advice();
  expect(causeText(cause)).toMatch(/^replica-priority is 10 on r3.*did not reach r3/);
});

test('new writes do not make up for lost keys', () => {
  const folder = filesWith({ primary: 'save ""', r2: 'save ""' });
  const options = ['--change', 'data=1kb', '--fault', 'crash primary for 1s'];
  const run = replay(preparedRunOf([join(folder, 'd'), ...options]), 1);
  expect(run.document.final.find(({ role }) => role === 'master').keys).toBeGreaterThan(run.datasetKeys);
  expect(figuresOf(run).lostKeys.value).toBe(run.datasetKeys);
});

test.each([
  [
    ['command: [redis-1, FLUSHALL]', 'rolling-restart @sentinels at 1s'],
    /^at 0.0 s, redis-1 receives FLUSHALL\. Without FLUSHALL on redis-1 at 0.0 s: lost [^.]*$/,
  ],
  [
    ['command: [redis-1, CONFIG, SET, min-replicas-to-write, 3]', 'command: [redis-1, PING]'],
    /^at 0.0 s, redis-1 receives CONFIG SET min.* 3 \(set at run time\)/,
  ],
  [
    ['pause redis-2,redis-3 for 20s', 'crash sentinel-1 at 1s'],
    /^at 0.0 s, redis-2 and redis-3 are paused\./,
  ],
  [['disk-full redis-1 for 40s'], /^at 0.0 s, redis-1 runs out of disk space\./],
])('the trigger of %j is the action without which the harm does not begin', (faults, cause) => {
  expect(adviceOn(faults).cause).toMatch(cause);
});

test.each([
  ['writes-paused', ['restart redis-1'], '', undefined],
  [
    'writes-paused',
    ['pause redis-2', 'shutdown redis-1 at 1s'],
    'down-after-milliseconds=30s',
    'shutdown-timeout',
  ],
  ['writes-paused', ['command: [redis-1, CLIENT, PAUSE, 20000, WRITE]'], '', 'down-after-milliseconds'],
  ['loading', ['crash redis-1 for 1s'], 'data=1gb maxmemory=8gb', 'master-reboot-down-after-period'],
  ['loading', ['crash redis-1 for 1s'], 'data=300mb maxmemory=8gb', undefined],
  [
    'maxclients',
    ['command: [redis-1, CONFIG, SET, maxclients, 2]', 'partition app at 2s for 3s'],
    '',
    'maxclients',
  ],
])('the part %s of %j with "%s" names %s', (condition, faults, changes, name) => {
  const { parts } = diagnose(faults, changes).original().breakdown();
  expect(parts.find((each) => each.condition === condition).setting?.name).toBe(name);
});

test.each([
  [['remove-node sentinel-4', 'down host-1 at 90s'], 'sentinels=4', /SENTINEL RESET/],
  [['command: [redis-1, FAILOVER]'], 'min-replicas-to-write=0', /SENTINEL FAILOVER/],
  [['shutdown redis-1,redis-2,redis-3 for 20s'], '', /in turn/],
  [['crash redis-1'], 'down-after-milliseconds=30s', /^lower down-after/],
])('the first Fix of %j with "%s" undoes the Cause', (faults, changes, text) => {
  expect(diagnose(faults, changes).advice().bestFix('lasting').text).toMatch(text);
});

test('keys that only the incident evicts lead, and those that a full cache evicts anyway do not', () => {
  const cache = 'data=20mb maxmemory-policy=allkeys-lru';
  const lowered = diagnose(['command: [redis-1, CONFIG, SET, maxmemory, 15mb]'], cache).advice();
  expect([lowered.harm.figure, lowered.reasons[0].setting]).toEqual(['lostKeys', 'maxmemory-policy']);
  expect(diagnose(['crash sentinel-1'], `${cache} maxmemory=15mb`).original().evictedKeys()).toBe(0);
});

test('a safety setting is weakened only if writes do not resume, and not if the duration cuts the outage short', () => {
  const fixOf = (fault) => {
    const scenario = {
      deployment: resolve('examples/basic'),
      clients: [{ name: 'app', write: '100ms' }],
      duration: '40s',
      timeline: [{ at: '0s', crash: '@replicas', ...fault }],
    };
    const file = join(writeFiles({ 'a.yaml': JSON.stringify(scenario) }), 'a.yaml');
    return diagnosisOf([file]).advice().bestFix('lasting');
  };
  expect(fixOf({}).isLastResort).toBe(true);
  expect(fixOf({ for: '50s' })).toBeUndefined();
});

test('a Fix offers no alternative that was not replayed', () => {
  const { text } = diagnose(['crash @master'], 'min-replicas-to-write=2').advice().defectFix();
  expect(text).toContain('min-replicas-to-write 1');
  expect(text).not.toMatch(/add 1 replica/i);
});

test('a client with a fixed address gets no failover as its Now, which would help only by chance', () => {
  const scenario = {
    deployment: resolve('examples/basic'),
    clients: [{ name: 'app', write: '100ms', connect: 'redis-1' }],
    timeline: [{ at: '0s', crash: 'redis-1', for: '15s' }],
  };
  const file = join(writeFiles({ 'a.yaml': JSON.stringify(scenario) }), 'a.yaml');
  const texts = [...outageFixes(diagnosisOf([file]).original())].map(({ text }) => text);
  expect(texts.join()).not.toContain('SENTINEL FAILOVER');
});

test('an outage at the end is not called lasting if a longer one has ended', () => {
  const { prepared, document } = diagnose(['crash @replicas']).original();
  const outlookWith = (...gaps) =>
    outlookAfterDuration(prepared, { ...document, clients: [{ ...document.clients[0], gaps }] });
  expect(outlookWith([0, 30_000], [60_000, 65_000])).toContain('repeatedly');
  expect(outlookWith([0, 3000], [6000, 65_000])).toBeNull();
});

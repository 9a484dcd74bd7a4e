import { cpSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { causeAndFixTexts } from '../../../src/cli/causeAndFix.ts';
import { checkRollout } from '../../../src/commands/test/baseline/rollout/checkRollout.ts';
import { rolloutPlanOf } from '../../../src/commands/test/baseline/rollout/rolloutPlan.ts';
import { simulateRollout } from '../../../src/commands/test/baseline/rollout/simulateRollout.ts';
import { writeDowntimeOf } from '../../../src/domain/metrics/writeOutage.ts';
import { explainRun } from '../../../src/explain/explain.ts';
import { prepare, simulate } from '../../../src/index.ts';
import { runCli } from '../../support/cli.ts';
import { copyOf, type Edit, versionLoader, withNodes } from '../../support/editedExamples.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const versionsOf = versionLoader();

/** The result before it is put into words. */
function failureOf(...args) {
  const [old, next] = versionsOf(...args);
  const { failed, causes, fix } = simulateRollout(old, rolloutPlanOf(old, next), { seed: 1 });
  return {
    outcome: failed.failure.outcome,
    isDueToChange: failed.isDueToChange,
    causes: causes.map(({ code }) => code),
    hasFix: fix !== null,
  };
}

function rolloutOf(example: string, change: Edit[], shared: Edit[] = [], folder: string | null = null) {
  const [old, next] = versionsOf(example, change, shared);
  const rollout = checkRollout(old, next, { seed: 1 }, folder);
  const [difference] = rollout.differences;
  const sentences = rollout.differences.flatMap(({ text, advice }) => [text, ...causeAndFixTexts(advice)]);
  return { ...rollout, difference, text: [...sentences, ...rollout.notes].join(' ') };
}

function replayOf(command) {
  const prepared = prepare(command.split(' ')[2]);
  return simulate(prepared, prepared.scenario.seed);
}

const WITHOUT_AOF: Edit = ['appendonly yes', 'appendonly no'];
const withOption = (option: string): Edit => ['/data/redis.conf"', `/data/redis.conf ${option}"`];
/** The servers start without a script, from a file that they cannot rewrite. */
const UNSCRIPTED: Edit = [/sh -c "\[ -f redis.conf \] \|\| cp (\S+) .*/g, 'redis-server $1'];
const SERVERS = ['redis-1', 'redis-2', 'redis-3'];

describe('with Compose', () => {
  test('a newly enabled AOF erases the data, and the saved run shows it', async () => {
    const rollout = rolloutOf('ci', [withOption('--appendonly yes')], [WITHOUT_AOF], temporaryFolder());
    expect(rollout).toMatchObject({
      status: 'failed',
      nodes: SERVERS,
      difference: { status: 'newly-fails' },
    });
    expect(rollout.text).toMatch(/^Persisted data is lost.*CONFIG SET appendonly yes/);
    const [, , file] = rollout.replay.split(' ');
    const replayed = await runCli(['run', file]);
    expect(replayed.status).toBe(1);
    expect(replayed.out).toMatch(/data set is lost/);
    // A setting would change the old version, and so undo the rollout.
    expect(replayed.out).not.toMatch(/--change|→/);
    expect((await runCli(['explain', file])).out).toMatch(/lost/);
  });

  test('a harmless option passes with its downtime, also in the saved run', async () => {
    const rollout = rolloutOf('ci', [withOption('--hz 12')], [], temporaryFolder());
    expect(rollout).toMatchObject({ status: 'passed', nodes: SERVERS });
    expect(rollout.notes).toEqual([expect.stringMatching(/^docker compose up -d costs [\d.]+ s/)]);
    expect((await runCli(['run', rollout.replay.split(' ')[2]])).status).toBe(0);
  });

  test.each([
    ['a renamed volume', [[/redis-(\d)(:\/data|: \{\})/g, 'data-$1$2']], []],
    ['a volume with another name', [[/redis-(\d): \{\}/g, 'redis-$1: { name: data-$1 }']], []],
    ['another file name', [withOption('--appenddirname other')], []],
    ['another folder without a script', [[/(redis-server \S+)/g, '$1 --dir /tmp']], [UNSCRIPTED]],
    ['an AOF in a mounted file', [['appendonly no', 'appendonly yes']], [UNSCRIPTED, WITHOUT_AOF]],
  ])('%s loses the data', (_, change, shared) => {
    expect(failureOf('ci', change, shared)).toMatchObject({ outcome: 'data-lost', isDueToChange: true });
  });

  test('needs none for the same files, wherever they are', () => {
    const absolute: Edit = [/"redis-(\d):\/data"/g, '"/srv/redis-$1:/data"'];
    const nested = join(temporaryFolder(), 'deeper', 'project');
    cpSync(copyOf('ci', [absolute]), nested, { recursive: true });
    const [old, next] = [nested, relative('.', copyOf('ci', [absolute]))].map((path) => prepare(path));
    expect(checkRollout(old, next, { seed: 1 }, null).status).toBe('not-needed');
  });

  test('one that is not checked is a warning if it turns on the AOF', () => {
    const change: Edit[] = [withOption('--appendonly yes'), ['sentinel-3', 'sentinel-4']];
    expect(rolloutOf('ci', change, [WITHOUT_AOF]).difference).toMatchObject({
      status: 'new-warning',
      text: expect.stringMatching(/^Rollout not checked.*CONFIG SET appendonly/),
    });
  });

  const UNMOUNTED: Edit = [/, "redis-\d:\/data"/g, ''];
  const inline = (command, target = '/etc/s.conf'): Edit[] => [
    // These Sentinels forget a failover with their containers, so the servers must too.
    UNSCRIPTED,
    [/sh -c "\[ -f sentinel.*/g, `${command} ${target}"\n  configs: [{ source: s, target: ${target} }]`],
    [
      '\nvolumes: {',
      '\nconfigs: { s: { content: "sentinel monitor mymaster 172.29.0.11 6379 2\\nsentinel down-after-milliseconds mymaster 3000\\n" } }\nvolumes: {',
    ],
  ];
  const UPDATE: Edit = ['redis:7.0', 'redis:7.0.15'];
  test.each([
    ['a removed mount at a volume of the image', [UNMOUNTED], []],
    ['a volume of the image that becomes a mount', [[':ro"]', ':ro", /data]']], [UNMOUNTED]],
    ['an upgrade with the AOF of 6.2', [['redis:6.2', 'redis:7.0']], [['redis:7.0', 'redis:6.2']]],
    [
      'an inline config that a script extends',
      [UPDATE],
      inline('sh -c "echo user ops off >>/etc/s.conf; exec redis-sentinel'),
    ],
    ['an inline config in a volume', [UPDATE], inline('sh -c "echo a; exec redis-sentinel', '/data/s.conf')],
  ])('the files are found again: %s', (_, change, shared) => {
    const { status, text } = rolloutOf('ci', change, shared);
    expect(status, text).toBe('passed');
    expect(text).not.toContain('No server keeps');
  });

  test.each(['"redis-sentinel', 'sh -c "echo a; exec redis-sentinel'])(
    'an edited inline config waits for a start: %s',
    (command) => {
      const { differences, text } = rolloutOf('ci', [[' 3000', ' 2000']], inline(command));
      expect(differences).toEqual([]);
      expect(text).toMatch(/Nothing re-creates sentinel-1/);
      expect(text).not.toContain('own copy');
    },
  );

  test('anonymous volumes stay', () => {
    const anonymous: Edit = [/, "redis-\d:\/data"/g, ''];
    expect(rolloutOf('ci', [withOption('--hz 12')], [anonymous]).status).toBe('passed');
  });

  test('says that the edit of a template reaches no node', () => {
    const { status, text } = rolloutOf('ci', [['mymaster 5000', 'mymaster 4000']]);
    expect(status).toBe('passed');
    expect(text).toMatch(/down-after-milliseconds.* does not take effect on sentinel-1.*own copy/);
    expect(text).toMatch(/Nothing re-creates .*sentinel-1/);
  });

  test('a loss that any re-creation causes is only a warning, and can be allowed', () => {
    const inMemory: Edit = [/, "redis-\d:\/data"\]/g, ']\n    tmpfs: [/data]'];
    expect(rolloutOf('ci', [withOption('--hz 12')], [inMemory]).difference.status).toBe('new-warning');
    const allow: Edit = ['\nvolumes: {', '\nx-sentinelsim: { allow: [survives-rollout] }\nvolumes: {'];
    const allowed = rolloutOf('ci', [withOption('--appendonly yes'), allow], [WITHOUT_AOF]);
    expect(allowed).toMatchObject({ status: 'failed', text: expect.stringMatching(/Allowed/) });
    expect(allowed.difference).toBeUndefined();
  });

  test.each([
    ['nodes', [['sentinel-3', 'sentinel-4']]],
    ['ports', [['6379', '6380'], withOption('--port 6380')]],
  ])('a change of %s is a warning', (subject, change) => {
    const { status, text, difference } = rolloutOf('ci', change);
    expect([status, difference.status]).toEqual(['not-checked', 'new-warning']);
    expect(text).toMatch(new RegExp(`Rollout not checked: ${subject}`));
  });

  const FIVE = withNodes('sentinel', 4, 5);
  const THREE: Edit = [/^ {2}sentinel-[45]:\n(?: {4}.*\n)+/gm, ''];
  test.each([
    [
      'removed Sentinels, whom only a restart by hand would make the others forget',
      'ci',
      [THREE, ['sentinel monitor', 'loglevel warning\nsentinel monitor']],
      [...FIVE, ['[ -f sentinel.conf ] || ', '']],
      /Cause: .*3 run, but 5 are known.*Fix: .*SENTINEL RESET/,
    ],
    [
      'removed Sentinels and a lower quorum',
      'ci',
      [THREE, ['6379 3', '6379 2']],
      [...FIVE, ['6379 2', '6379 3']],
      /Fix: .*quorum 2.*RESET/,
    ],
    [
      'a new master name',
      'ci',
      [['mymaster', 'orders']],
      [],
      /Cause: The master name orders is unknown.*Fix: .*MONITOR/,
    ],
    [
      'new addresses',
      'ci',
      [
        ['172.29.0.1', '172.29.0.5'],
        ['.528/', '.128/'],
      ],
      [],
      /Cause: The address of redis-1.*Fix: .*REPLICAOF/,
    ],
    [
      'a new password',
      'recommended',
      [['old-s3cret', 'new-s3cret']],
      [[/\$\{REDIS_PASSWORD.*/g, 'old-s3cret']],
      /Cause: The new password is rejected.*Fix: .*user default/,
    ],
    [
      'a password on the command line, after a rewrite',
      'ci',
      [['old-', 'new-']],
      [
        withOption('--requirepass old-s3cret --masterauth old-s3cret'),
        ['/data/sentinel.conf"', '/data/sentinel.conf --sentinel auth-pass mymaster old-s3cret"'],
      ],
      /after a failover.*Cause: The new password is rejected.*Fix: /,
    ],
    [
      'renamed volumes beside new Sentinels',
      'ci',
      [[/redis-(\d)(:\/data|: \{\})/g, 'data-$1$2'], ...FIVE],
      [],
      /Cause: .*volume.*Fix: .*name:/,
    ],
  ])('%s: fails with a cause, tested steps and a replay', (title, example, change, shared, advice) => {
    const { text, difference, replay } = rolloutOf(example, change, shared, temporaryFolder());
    expect(difference.status).toBe('newly-fails');
    expect(text).toMatch(advice);
    const file = replay.split(' ')[2];
    expect(text + readFileSync(file, 'utf8')).not.toContain('s3cret');
    expect(replayOf(replay).verdict).toBe('FAIL');
    const [, subject] = /^a (new password|new master name)/.exec(title) ?? [];
    if (subject)
      expect(
        explainRun(prepare(file), 1)
          .findings.map((each) => each.title)
          .join(),
      ).toMatch(new RegExp(`Sentinel.*${subject}`));
  });

  test('a replica that is added after a failover is a warning', () => {
    const { text, difference } = rolloutOf('ci', withNodes('redis', 4));
    expect(difference.status).toBe('new-warning');
    expect(text).toMatch(/Fix: Run REPLICAOF .* on redis-4/);
  });

  test.each([
    ['two more Sentinels', FIVE, []],
    ['one replica fewer', [[/^ {2}redis-4:\n(?: {4}.*\n)+/gm, '']], withNodes('redis', 4)],
    ['a Sentinel with another address', [['172.29.0.23', '172.29.0.24']], []],
  ])('%s passes', (_, change, shared) => {
    expect(rolloutOf('ci', change, shared)).toMatchObject({ status: 'passed', differences: [] });
  });
});

describe('on hosts', () => {
  test('a newly enabled AOF erases the data when the master restarts', () => {
    expect(failureOf('basic', [['appendonly no', 'appendonly yes']], [WITHOUT_AOF])).toMatchObject({
      outcome: 'data-lost',
      causes: ['newAof'],
    });
  });

  test('a new password stops writes far longer than a failover, as the replay shows', () => {
    const login: Edit[] = [
      ['appendonly yes', 'appendonly yes\nrequirepass old-s3cret\nmasterauth old-s3cret'],
      ['mymaster 5000', 'mymaster 5000\nsentinel auth-pass mymaster old-s3cret'],
    ];
    const { difference, downtimeMs, replay, text } = rolloutOf(
      'basic',
      [['old-', 'new-']],
      login,
      temporaryFolder(),
    );
    expect(difference).toMatchObject({
      status: 'new-warning',
      text: expect.stringMatching(/far more than a failover/),
    });
    expect(text).toMatch(/Fix: First run CONFIG SET/);
    expect(writeDowntimeOf(replayOf(replay).document).ms).toBeCloseTo(downtimeMs, -3);
  });

  test('a renamed master is monitored at its first address', () => {
    expect(failureOf('basic', [['mymaster', 'orders']])).toMatchObject({
      causes: ['monitoredReplica'],
      hasFix: true,
    });
  });

  test('a timer passes, and restarts only the Sentinels', () => {
    expect(rolloutOf('basic', [['mymaster 5000', 'mymaster 4000']])).toMatchObject({
      status: 'passed',
      nodes: ['sentinel-1', 'sentinel-2', 'sentinel-3'],
      downtimeMs: 0,
    });
  });
});

describe('with pods', () => {
  test('a downgrade to an older RDB format does not recover, also in the saved run', {
    tags: 'long',
  }, async () => {
    const rollout = rolloutOf('kubernetes', [['redis:8.2.1', 'redis:7.0.15']], [], temporaryFolder());
    expect([rollout.difference.status, rollout.text]).toEqual([
      'newly-fails',
      expect.stringMatching(/RDB format/),
    ]);
    expect((await runCli(['run', rollout.replay.split(' ')[2]])).status).toBe(1);
  });

  test('scaling up passes, and scaling down leaves dead voters', () => {
    const up: Edit = ['replicas: 3', 'replicas: 5'];
    expect(rolloutOf('kubernetes', [up])).toMatchObject({ status: 'passed', downtimeMs: 0 });
    expect(failureOf('kubernetes', [['replicas: 5', 'replicas: 3']], [up])).toMatchObject({
      causes: ['staleVoters'],
      hasFix: true,
    });
  });

  test('an upgrade passes', () => {
    const { status, notes } = rolloutOf('kubernetes', [['redis:8.2.1', 'redis:8.8.0']]);
    expect([status, notes]).toEqual(['passed', [expect.stringMatching(/^A rolling update costs/)]]);
  });

  test('an edited ConfigMap starts no update, and misses a config that a claim keeps', () => {
    const { text } = rolloutOf('kubernetes', [['mymaster 5000', 'mymaster 4000']]);
    expect(text).toMatch(/own copy.*the pod template is unchanged/);
  });
});

test('a Compose project in a folder of another name is unchanged', async () => {
  const { out } = await runCli(['test', copyOf('ci', []), '--baseline', copyOf('ci', [])]);
  expect(out).toMatch(/^PASS.*nothing was simulated/);
});

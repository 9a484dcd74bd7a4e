import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkRollout } from '../../../src/commands/test/baseline/rollout/checkRollout.ts';
import { prepare } from '../../../src/index.ts';
import { runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

type Edit = [string | RegExp, string];

function copyOf(example: string, edits: Edit[]) {
  const folder = temporaryFolder();
  cpSync(join('examples', example), folder, { recursive: true });
  for (const name of readdirSync(folder, { recursive: true })) {
    const file = join(folder, String(name));
    if (!statSync(file).isFile()) continue;
    const edited = edits.reduce((text, [from, to]) => text.replaceAll(from, to), readFileSync(file, 'utf8'));
    writeFileSync(file, edited);
  }
  return folder;
}

/** `shared` applies to both versions. */
function rolloutOf(example: string, change: Edit[], shared: Edit[] = [], folder: string | null = null) {
  const [old, next] = [shared, [...shared, ...change]].map((edits) => prepare(copyOf(example, edits)));
  const rollout = checkRollout(old, next, { seed: 1 }, folder);
  return { ...rollout, text: [rollout.difference?.text, ...rollout.notes].join(' ') };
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
    expect(replayed.out).not.toMatch(/Fix:/);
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
    const { difference } = rolloutOf('ci', change, shared);
    expect(difference).toMatchObject({
      status: 'newly-fails',
      text: expect.stringMatching(/^Persisted data/),
    });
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
    ['a password', [withOption('--requirepass new-secret --masterauth new-secret')]],
    ['nodes', [['sentinel-3', 'sentinel-4']]],
    ['addresses', [['172.29.0.23', '172.29.0.24']]],
  ])('a change of %s is not checked', (subject, change) => {
    const { status, text } = rolloutOf('ci', change);
    expect(status).toBe('not-checked');
    expect(text).toMatch(new RegExp(`Rollout not checked: .*${subject}`));
    expect(text).not.toContain('new-secret');
  });
});

describe('on hosts', () => {
  test('a newly enabled AOF erases the data when the master restarts', () => {
    const { text } = rolloutOf('basic', [['appendonly no', 'appendonly yes']], [WITHOUT_AOF]);
    expect(text).toMatch(/^Persisted data is lost/);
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
  test('a downgrade to an older RDB format does not recover, also in the saved run', async () => {
    const rollout = rolloutOf('kubernetes', [['redis:8.2.1', 'redis:7.0.15']], [], temporaryFolder());
    expect(rollout.difference).toMatchObject({
      status: 'newly-fails',
      text: expect.stringMatching(/RDB format/),
    });
    expect((await runCli(['run', rollout.replay.split(' ')[2]])).status).toBe(1);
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

import { expect, test } from 'vitest';
import { catalogue } from '../../../properties/subjects/catalogue.ts';
import { checkRollout } from '../../../src/commands/test/baseline/rollout/checkRollout.ts';
import { uncheckedChangesOf } from '../../../src/commands/test/baseline/rollout/uncheckedChanges.ts';
import { withServer } from '../../../src/domain/deployment/changes/serverChange.ts';
import { parseServerName } from '../../../src/domain/deployment/versions/serverVersion.ts';
import { serverHas } from '../../../src/domain/deployment/versions/versions.ts';
import { notCheckedOf } from '../../../src/domain/verdict/notChecked.ts';
import { checkRun } from '../../../src/library/properties/checkRun.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { runCli } from '../../support/cli.ts';
import { copyOf, type Edit, versionLoader } from '../../support/editedExamples.ts';
import { simulateLibrary } from '../../support/simulateLibrary.ts';
import { finalViewOf, prepareTimeline, simulateTimeline } from '../../support/simulateTimeline.ts';

test.each([
  [
    'dualChannelOmitsAnnouncedIp',
    '8.0.0 8.0.13 8.1.0 8.1.12 9.0.4',
    '7.2.17 8.0.14 8.0 8 8.1.13 9.0.5 9.1.0 9',
  ],
  ['keepsOldDownReports', '9.1.0 9.1.3', '9.0.9 9.1.4 9.1 9.2.0 latest'],
  ['limitsRelayedHellos', '7.2.17 7 8.0.14 8.1 9.0.9 9.1.5 9.2.2 9.4.0 latest', '7.2.16 8.1.0 9.1.4 9.2.1'],
] as const)('%s is in Valkey %s, and not in %s', (feature, some, others) => {
  const has = (version: string) => serverHas(parseServerName(`valkey:${version}`)!, feature);
  expect(`${some} ${others}`.split(' ').filter(has).join(' ')).toBe(some);
});

const NEWER = ['not-checked/newer-version'];
const idsOf = (deployment) => notCheckedOf(deployment).map(({ allow }) => allow);

test.each([
  ['redis:8.14', NEWER],
  ['redis:9', NEWER],
  ['valkey:9.3.0', NEWER],
  ['valkey:10', NEWER],
  ['redis:8.12.99', []],
  ['redis:8', []],
  ['valkey:latest', []],
])('%s is not checked as %j, from a file or a change', (server, ids) => {
  const image = server.replace('valkey', 'valkey/valkey');
  expect(idsOf(prepare(copyOf('ci', [['redis:7.0', image]])).scenario.deployment)).toEqual(ids);
  expect(idsOf(withServer(prepare('examples/ci').scenario.deployment, server).deployment)).toEqual(ids);
});

test('its id accepts a newer version', () => {
  const { deployment } = prepare(copyOf('ci', [['redis:7.0', 'redis:8.14']])).scenario;
  expect(idsOf({ ...deployment, allow: NEWER })).toEqual([]);
});

const versionsOf = versionLoader();
const DIGEST = `sha256:${'a'.repeat(64)}`;

test.each(
  ['ci', 'kubernetes'].flatMap((example) => [
    [example, 'latest', '8.10.2', true],
    [example, '8', '8.12.2', true],
    [example, 'latest', 'alpine', true],
    [example, '8.14', '8.12', true],
    [example, '8.12', '8.14', true],
    [example, '8.14.0', '8.14.1', false],
    [example, 'latest', 'latest', false],
    [example, '8.10', 'latest', false],
    [example, '8.10', '8.12', false],
    [example, '8.12', '8-alpine', false],
    [example, '8.12', `latest@${DIGEST}`, true],
    [example, '8.12', '8-bookworm', true],
    [example, '7.4', '8-bookworm', false],
    [example, '7.4', 'bullseye', true],
    [example, '8.10', `8.12@${DIGEST}`, false],
  ]),
)('%s: a rollout from %s to %s may lower the RDB format: %s', (example, from, to, mayLower) => {
  const toTag = (tag) => [/image: redis:\S+/g, `image: redis:${tag}`];
  const [old, next] = versionsOf(example, [toTag(to)], [toTag(from)]);
  expect(uncheckedChangesOf(old, next, {}).some(({ text }) => text.includes('RDB format'))).toBe(mayLower);
});

test.each([
  ['8.1', '9.1', false],
  ['9.1', '8.1', true],
])(
  'with rdb-version-check relaxed, a rollout from Valkey %s to %s is not checked: %s',
  (from, to, mayLower) => {
    const relaxed: Edit = ['appendonly yes', 'appendonly yes\nrdb-version-check relaxed'];
    const [old, next] = versionsOf(
      'ci',
      [[`valkey:${from}`, `valkey:${to}`]],
      [['redis:7.0', `valkey/valkey:${from}`], relaxed],
    );
    expect(uncheckedChangesOf(old, next, {}).some(({ text }) => text.includes('RDB format'))).toBe(mayLower);
  },
);

test('the servers of Redis 8.10 do not start from the files of 8.12', { tags: 'long' }, () => {
  const [old, next] = versionsOf('ci', [['redis:8.12.2', 'redis:8.10.2']], [['redis:7.0', 'redis:8.12.2']]);
  expect(checkRollout(old, next, { seed: 1 }, null).differences).toMatchObject([{ status: 'newly-fails' }]);
});

test.each([
  [['--change', 'server=redis:8.14'], 'Redis 8.12 (nearest to 8.14)'],
  [['--change', 'server=valkey:9'], 'Valkey 9.2 (guessed for 9)'],
  [['--client', 'redis-py@8.9'], 'redis-py 8.2 (nearest to 8.9)'],
  [['--client', 'go-redis@9.23', '--change', 'server=valkey'], 'go-redis 9.22 (nearest to 9.23)'],
])('the default screen of run %j names what ran', async (flags, label) => {
  expect((await runCli(['run', 'example:basic', ...flags])).out).toContain(label);
});

test('shell, which has no footer, names what runs', async () => {
  const { out } = await runCli(['shell', 'examples/ci', '--change', 'server=redis:8.14']);
  expect(out).toContain('Redis 8.12 (nearest to 8.14)');
});

// A real Sentinel of Redis 6.2.1 answers NOGOODSLAVE.
test.each([
  ['redis:5.0', 'replica'],
  ['redis:6.2.1', 'replica'],
  ['redis:6.2.2', 'master'],
  ['redis:7.0.15', 'master'],
])('R-CACHE-2: on %s, a replica that has had no link since its start ends as %s', (server, role) => {
  const timeline = [
    { at: '0s', kill: ['r1', 'r2', 'r3'] },
    { at: '2s', start: 'r2' },
  ];
  const run = simulateTimeline({ server: { r1: server, r2: server, r3: server }, timeline });
  expect(finalViewOf(run, 'r2').role).toBe(role);
});

const outageOf = (like: string, options: object, fault: object) =>
  simulateLibrary({ like, options, discover: ['s1'] }, { timeline: [{ at: '0s', ...fault }], durationS: 100 })
    .outageS;

// Real redis-py 8.2.1 wrote again after 10.1 s.
test('redis-py 8.2 asks the next Sentinel after one timeout', () => {
  const timeline = [{ at: '0s', pause: ['r1', 's1'] }];
  const [before, after] = ['redis-py@8.1', 'redis-py@8.2'].map(
    (like) => simulateLibrary({ like }, { timeline, durationS: 100 }).outageS,
  );
  expect(before).toBeGreaterThan(40);
  expect(after).toBeCloseTo(10.1, 0);
});

// Real go-redis 9.24.1 wrote again after 6.45 s.
test('go-redis 9.24 does not dial a refusing Sentinel again', () => {
  const [before, after] = ['go-redis@9.22', 'go-redis@9.24'].map((like) =>
    outageOf(like, { DialTimeout: '1s', ReadTimeout: '1s' }, { kill: ['r1', 's1'] }),
  );
  expect(before).toBeGreaterThan(7);
  expect(after).toBeLessThan(7);
});

test.each([
  ['redis:8.10.5', 'backupdirname "backupdir"\nbackup-sealed-ttl 0\ncluster-bus-port-protected-mode no'],
  ['redis:8.12.2', 'off-cpu-tracking yes\nio-threads-client-types all\nnotify-keyspace-events KEb'],
  [
    'valkey/valkey:9.2.2',
    'rdbcompression lz4\nrepl-compression no\nforkless-policy require-fork\nhotkeys-top-k 0',
  ],
])('%s takes its own directives', (image, lines) => {
  const edits: Edit[] = [
    ['redis:7.0', image],
    ['appendonly yes', `appendonly yes\n${lines}`],
  ];
  expect(idsOf(prepare(copyOf('ci', edits)).scenario.deployment)).toEqual([]);
});

test.each([
  [
    'redis:6.2.1',
    [
      { at: '0s', kill: ['r1', 'r2', 'r3'] },
      { at: '2s', start: ['r2', 'r3'] },
    ],
  ],
  [
    'valkey:9.2.2',
    [
      { at: '0s', cut: [['s3'], ['s1', 's2']] },
      { at: '2s', command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster'] },
    ],
  ],
])('what is special to %s violates no protocol property', (server, timeline) => {
  const properties = catalogue.filter(({ holds }) => holds);
  const { judgements } = checkRun(prepareTimeline({ server, timeline, durationS: 60 }), 1, properties);
  expect(judgements.flatMap(({ verdict }) => verdict.violation ?? [])).toEqual([]);
});

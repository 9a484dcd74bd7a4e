import { readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { cureOf } from '../../../src/diagnosis/defects/defect.ts';
import { diagnoseWorstRun } from '../../../src/diagnosis/repair/causeOfTest.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { checkDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { problemWithoutFaults } from '../../../src/verdict/check/problemWithoutFaults.ts';
import { expectScreen } from '../../cli/savedOutput.ts';
import { runCli } from '../../support/cli.ts';
import { namedProject, writeFiles } from '../../support/inputFiles.ts';
import { searchTest } from '../../support/judging.ts';
import { testResultOf } from '../../support/stages.ts';
import { commandProject, SENTINEL_CONF } from './projects.ts';

const PODS = readFileSync('examples/kubernetes/redis.yaml', 'utf8');
const podsWith = (...edits) =>
  namedProject({ 'redis.yaml': edits.reduce((text, [from, to]) => text.replace(from, to), PODS) });

const adviceOn = async (folder, ...args) => (await testResultOf(folder, '--runs', '4', ...args)).advice;
/** For a cluster that is broken without any fault, whose runs are slow and all alike. */
const oneRunOf = (fault) => ['--fault', fault, '--runs', '1'];

const beforeReadiness = (lines) => ['          readinessProbe:', `          ${lines}\n$&`];

test('names both limits if neither cures the run alone, and does not ask whether this is a cache', async () => {
  const folder = podsWith(
    ['storage: 1Gi', 'storage: 20Mi'],
    beforeReadiness('resources: { limits: { memory: 30Mi } }'),
  );
  const args = ['test', '.', '--runs', '4', '--change', 'data=30mb'];
  const output = await runCli(args, { cwd: folder });
  expectScreen('test-two-limits', args, output);
  expect(output.out).not.toMatch(/is\sa\scache|Remove\smin-replicas-to-write/);
});

test('finds a probe for which check has no rule, with its line', async () => {
  const probe = 'livenessProbe: { exec: { command: [sh, -c, "redis-cli role | grep -q master"] } }';
  const prepared = prepare(podsWith(beforeReadiness(probe)));
  const { cause } = await diagnoseWorstRun(prepared, await searchTest(prepared, { runs: 1 }));
  const line = PODS.split('\n').findIndex((each) => each.includes('readinessProbe:')) + 1;
  expect(cause.defects).toMatchObject([{ ideal: { id: 'probes' }, at: { line } }]);
  const { cured, replayed } = cureOf(cause);
  expect(cured).toBe(replayed);
});

test('finds a permission that the replicas lack', async () => {
  const user = ' --requirepass pw --user copy on ">pw" +ping +replconf --masteruser copy --masterauth pw';
  const conf = `${SENTINEL_CONF}sentinel auth-pass main pw\n`;
  const folder = commandProject({ options: ` --appendonly yes${user}`, files: { 'sentinel.conf': conf } });
  expect((await adviceOn(folder, ...oneRunOf('pause db for 10s'))).untried).toMatchObject({
    idealParts: ['logins'],
    isCauseShown: true,
    cause: expect.stringContaining('+psync'),
    line: 5,
  });
});

test('names what blocks the failover, and no fix, if nothing cures the run', async () => {
  const scenario = `deployment: example:basic
duration: 150s
timeline:
  - { at: 0s, crash: [sentinel-1, sentinel-2, sentinel-3, redis-1] }
`;
  const args = ['test', 'all.yaml', '--runs', '4'];
  expectScreen('test-no-fix', args, await runCli(args, { cwd: writeFiles({ 'all.yaml': scenario }) }));
});

test('blames the library that keeps waiting, and tries its options', async () => {
  const { untried } = await adviceOn(
    'example:basic',
    '--fault',
    'down @master for 40s',
    '--client',
    'ioredis',
  );
  expect(untried.fix).toMatch(/^Use ioredis.*socketTimeout/);
  expect(untried.curedRuns).toBe(untried.replayedRuns);
});

function topologyWith(serverLines, sentinelLines, masterLines = [], rest = {}) {
  const server = ['appendonly yes', ...serverLines];
  const replica = [...server, 'replicaof a 6379'];
  const sentinel = [
    'resolve-hostnames yes',
    'monitor m a 6379 2',
    'down-after-milliseconds m 2000',
    ...sentinelLines,
  ].map((line) => `sentinel ${line}`);
  const topology = {
    redis: { a: [...server, ...masterLines], b: replica, c: replica },
    sentinels: { x: sentinel, y: sentinel, z: sentinel },
  };
  return `${writeFiles({ 'cluster.yaml': JSON.stringify({ topology, ...rest }) })}/cluster.yaml`;
}

test.each([
  [
    /has no AOF[^.]* \(cluster.yaml:1\)\. .* restarted without data .* Fix Set appendonly yes on a [^.]*CONFIG SET first/,
    [],
    [],
    ['appendonly no', 'save 60 1'],
    'crash a for 1s',
  ],
  [/Cause [^.]*protected.mode/, ['bind 0.0.0.0', 'protected-mode yes'], [], [], 'crash a for 9s'],
  [
    /Cause The client app cannot log in to the servers/,
    ['requirepass oak', 'masterauth oak'],
    ['auth-pass m oak'],
    ['masterauth elm'],
    'crash c for 1s',
  ],
  [
    /Leave out CONFIG SET timeout and min-replicas-to-write at /,
    [],
    [],
    [],
    'command: [a, CONFIG, SET, timeout, "0", min-replicas-to-write, "5"]',
  ],
])('the cause of one run: %s', async (pattern, servers, sentinels, master, fault) => {
  const file = topologyWith(servers, sentinels, master, { clients: [{ name: 'app', write: '100ms' }] });
  const { out } = await runCli(['explain', 'cluster.yaml', '--fault', fault], { cwd: dirname(file) });
  expect(out.replace(/\s+/g, ' ')).toMatch(pattern);
});

test('knows that writes fail without a fault, although a failover ends that', () => {
  const { scenario } = prepare(
    topologyWith([], ['down-after-milliseconds m 9000', 'known-replica m a 6379']),
  );
  expect(problemWithoutFaults(scenario)).toMatch(/make a replicate from itself, and writes fail/);
  expect(problemWithoutFaults(prepare(topologyWith([], [])).scenario)).toBeNull();
});

test('lists a warning with simulated harm before a setting without effect', async () => {
  const folder = commandProject({ options: ' --appendonly yes' });
  const file = `${folder}/compose.yaml`;
  const compose = parse(readFileSync(file, 'utf8'));
  Object.values(compose.services)[0].environment = { REDIS_REPLICATION_MODE: 'master' };
  writeFileSync(file, stringify(compose));
  const warnings = checkDeployment(loadLintContext(folder, {})).findings.filter(
    ({ severity }) => severity === 'warning',
  );
  expect(warnings.some(({ played }) => played)).toBe(true);
  expect(warnings.findIndex(({ rule }) => rule.id === 'setting-without-effect')).toBeGreaterThan(
    warnings.findLastIndex(({ played }) => played),
  );
});

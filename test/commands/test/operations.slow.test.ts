import { readFileSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { notCheckedOf } from '../../../src/domain/verdict/notChecked.ts';
import { runOperations } from '../../../src/experiment/runner/operationRuns.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { propertiesOf } from '../../../src/properties.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { expectScreen } from '../../cli/savedOutput.ts';
import { parseOutput, runCli } from '../../support/cli.ts';
import { namedProject, writeFiles } from '../../support/inputFiles.ts';
import { chooseFixes, compareTests, judgeTest } from '../../support/judging.ts';
import { testResultOf } from '../../support/stages.ts';

const recorded = (name) => resolve('test/conformance/docker/projects', name, 'compose.yaml');
const OVERWRITTEN = recorded('sentinel-config-overwritten');
const SOUND = readFileSync(OVERWRITTEN, 'utf8').replace("printf 'sentinel", '[ -f node.conf ] || $&');
const projectOf = (text) => namedProject({ 'compose.yaml': text });
const REQUIRED = ['--require', 'survives restarts'];

const ONE_RUN = ['--runs', '1', '--workers', '1'];
const resultOf = (target, ...flags) => testResultOf(target, ...ONE_RUN, ...flags);
const jsonOf = async (args, cwd = writeFiles({})) =>
  parseOutput(await runCli([...args, ...ONE_RUN, '--json'], { cwd }));

const failuresOf = (path) =>
  runOperations(prepare(path), 1).results.flatMap(({ operation, isAfterFailover, failure, runs }) =>
    failure === null && runs > 0
      ? []
      : `${operation}${isAfterFailover ? ' after failover' : ''}: ${failure?.outcome ?? 'not checked'}`,
  );

test.each(['recommended', 'ci', 'kubernetes'])('example:%s survives every operation', (name) => {
  expect(failuresOf(`examples/${name}`)).toEqual([]);
});

test('a failed operation leads a WARN, breaks no threshold, and can be replayed', async () => {
  const cwd = projectOf(readFileSync(OVERWRITTEN, 'utf8'));
  const args = ['test', '.', ...ONE_RUN, '--require', 'downtime within 60s'];
  const output = await runCli(args, { cwd });
  expect(output.status).toBe(1);
  expectScreen('test-operation', args, output);
  const replay = await runCli(/^Replay +sentinelsim (.*)/m.exec(output.out)[1].split(' '), { cwd });
  expect(replay.out).toMatch(/^FAIL {2}Writes do not resume/);
  expect(readFileSync(join(cwd, 'found/.gitignore'), 'utf8')).toBe('*\n');
});

test('propertiesOf takes the requirement from its caller or from the project', () => {
  const stated = projectOf(
    `${readFileSync(OVERWRITTEN, 'utf8')}\nx-sentinelsim: { require: [survives restarts] }\n`,
  );
  expect(propertiesOf(OVERWRITTEN, ['survives restarts']).at(-1).name).toBe('survives restarts');
  const { errorInstance, counterexample } = fc.check(propertiesOf(stated).at(-1).property);
  expect(String(errorInstance)).toContain('survives restarts: Writes do not resume');
  expect(fc.stringify(counterexample)).toContain('restart');
});

test('a goal is missed if the requirement fails', async () => {
  const { status, out } = await runCli(['explore', OVERWRITTEN, ...REQUIRED, '--workers', '1']);
  expect([status, out]).toEqual([1, expect.stringMatching(/^FAIL {2}Writes do not resume/)]);
});

test('an operation that the baseline fails too does not hide one that newly fails', async () => {
  const [before, after] = [SOUND, readFileSync(OVERWRITTEN, 'utf8')].map((text) =>
    projectOf(text.replace(/"\w+:\/data"/g, '/data')),
  );
  const testOf = (path) => judgeTest(prepare(path), { runs: 1 });
  const { verdict, differences } = compareTests(await testOf(before), await testOf(after));
  expect(verdict).toBe('FAIL');
  expect(differences[0]).toMatchObject({
    status: 'newly-fails',
    text: expect.stringMatching(/^Writes do not resume/),
  });
  expect((await jsonOf(['test', before, '--baseline', before, ...REQUIRED])).status).toBe(0);
});

test('allow accepts it', async () => {
  expect((await resultOf(OVERWRITTEN, '--set', 'allow=survives-restarts')).verdict).toBe('PASS');
});

test.each([
  [recorded('sentinels-without-volumes'), /config file in a named volume/],
  [recorded('healthy-only-as-master'), /pass in either role/],
  [
    resolve('test/conformance/kubernetes/fixtures/manifests/example-min-ready.yaml'),
    /podManagementPolicy: Parallel/,
  ],
])('the requirement fails %s, with one tried fix', { tags: 'long' }, async (target, fix) => {
  expect(await resultOf(target, ...REQUIRED)).toMatchObject({
    status: 1,
    verdict: 'FAIL',
    operationAdvice: { isTried: true, repairs: [{ fix: expect.stringMatching(fix) }] },
  });
});

test('a script that waits for the first master is named as the cause', async () => {
  const waiting = SOUND.replace(
    'exec redis-sentinel',
    'until redis-cli -h r1 role | grep -q master; do sleep 5; done; $&',
  );
  expect((await resultOf(projectOf(waiting))).operationAdvice).toMatchObject({
    isTried: true,
    repairs: [{ cause: expect.stringContaining('start script of s1') }],
  });
});

test('anonymous volumes lose persisted data, but a cache may come back empty', () => {
  const anonymous = SOUND.replace(/"\w+:\/data"/g, '/data');
  expect(failuresOf(projectOf(anonymous))).toEqual([
    'recreate: data-lost',
    'recreate-servers: data-lost',
    'recreate after failover: data-lost',
    'recreate-sentinels after failover: never-in-sync',
    'recreate-servers after failover: data-lost',
  ]);
  expect(failuresOf(projectOf(anonymous.replace('appendonly yes', 'save ""')))).toEqual([
    'recreate-sentinels after failover: never-in-sync',
  ]);
});

test.each([
  [
    '',
    [
      'restart after failover: writes-stop',
      'recreate after failover: writes-stop',
      'recreate-sentinels after failover: never-in-sync',
    ],
  ],
  ['[ -f /$$s/node.conf ] ||', []],
])('a job that writes the config of the Sentinels runs again, with the guard "%s"', (guard, failures) => {
  const job = {
    image: 'busybox',
    command: [
      'sh',
      '-c',
      `for s in s1 s2 s3; do ${guard} echo sentinel monitor main 172.30.0.11 6379 2 > /$$s/node.conf; done`,
    ],
    volumes: ['s1:/s1', 's2:/s2', 's3:/s3'],
  };
  const services = `  depends_on: { init: { condition: service_completed_successfully } }\nservices:\n  init: ${JSON.stringify(job)}\n`;
  expect(failuresOf(projectOf(SOUND.replace('services:\n', () => services)))).toEqual(failures);
});

test.each(['no', 'on-failure'])(
  'Sentinels with the restart policy %s stay down after a reboot',
  (restart) => {
    const compose = parse(SOUND, { merge: true });
    for (const name of ['s1', 's2', 's3']) compose.services[name].restart = restart;
    expect(failuresOf(projectOf(JSON.stringify(compose)))).toEqual([
      'rolling-reboot: writes-stop',
      'rolling-reboot after failover: writes-stop',
    ]);
  },
);

test('a restart of all containers waits for a dependency with restart: true', () => {
  const stopsAfterDependency = (restart) => {
    const compose = parse(SOUND, { merge: true });
    compose.services.s1.depends_on = { r1: { condition: 'service_started', restart } };
    const { document } = simulate(prepare(projectOf(JSON.stringify(compose)), { fault: ['restart'] }), 1);
    const timeOf = (name, kind) =>
      document.events.find(({ node, event, t }) => node === name && event === kind && t >= 0).t;
    return timeOf('s1', 'exited') > timeOf('r1', 'ready');
  };
  expect([false, true].map(stopsAfterDependency)).toEqual([false, true]);
});

test('the requirement is inconclusive if a job would send its settings again', async () => {
  const job =
    'job: { image: "redis:7.0.15", depends_on: [s1], command: redis-cli -h s1 -p 26379 sentinel set main parallel-syncs 2 }';
  const folder = projectOf(SOUND.replace('services:\n', `services:\n  ${job}\n`));
  const { status, verdict, knownFailures } = await resultOf(folder, ...REQUIRED);
  expect([status, verdict]).toEqual([1, 'INCONCLUSIVE']);
  expect(knownFailures[0]).toMatchObject({
    required: 'unexercised',
    text: expect.stringContaining('because a job'),
  });
});

test('a job that sends its settings for as long as a condition holds is named', () => {
  const script =
    'while redis-cli -h r1 ping; do redis-cli -h r2 config set replica-priority 50; sleep 100; done';
  const job = JSON.stringify({
    image: 'redis:7.0.15',
    depends_on: ['r1', 'r2'],
    command: ['sh', '-c', script],
  });
  const { deployment } = prepare(
    projectOf(SOUND.replace('services:\n', `services:\n  job: ${job}\n`)),
  ).scenario;
  expect(notCheckedOf(deployment)).toMatchObject([{ code: 'not-checked/job' }]);
});

test('survive lists the operations', { tags: 'long' }, async () => {
  const { out } = await runCli(['survive', OVERWRITTEN, '--runs', '1', '--verbose']);
  expect(out).toMatch(
    /^WARN.*^✗ Restart of all containers +after a failover, writes do not resume.*^✓ Rolling restart/ms,
  );
});

test('--fix adds the volumes that only an operation needs', async () => {
  const text = readFileSync(recorded('sentinels-without-volumes'), 'utf8');
  const folder = projectOf(text.replace('appendonly yes', '$&\\nmin-replicas-max-lag 3'));
  const { revision } = await chooseFixes(folder, { unsafeFixes: true }, { runs: 1 });
  expect(revision.read(() => failuresOf(folder))).toEqual([]);
});

test('--fix says which operation its result does not survive, and which edit is left', async () => {
  const folder = projectOf(readFileSync(recorded('healthy-only-as-master'), 'utf8'));
  const { summary } = await chooseFixes(folder, { unsafeFixes: true }, { runs: 1 });
  expect(await summary()).toMatch(
    /^Remains .* down and up.*^Fix +Not written: Let the health checks pass in either role/ms,
  );
});

test('a temporary folder stands in for a found/ that cannot be written', async () => {
  const { status, laws } = await jsonOf(['test', 'example:basic'], writeFiles({ found: 'a file' }));
  const { file } = laws.find(({ counterexample }) => counterexample).counterexample;
  expect(status).toBe(0);
  expect(dirname(file)).toMatch(/sentinelsim-\w{6}$/);
  expect(readFileSync(file, 'utf8')).toContain('timeline');
  rmSync(dirname(file), { recursive: true });
});

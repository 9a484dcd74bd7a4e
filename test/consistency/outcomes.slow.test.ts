import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { outcomeOfFinding } from '../../src/lint/findingOutcome.ts';
import { replicaUnusable } from '../../src/lint/rules/replicaUnusable.ts';
import { waitTooHigh } from '../../src/lint/rules/waitTooHigh.ts';
import { prepare } from '../../src/load/prepare.ts';
import { brokenClusterText } from '../../src/verdict/brokenCluster.ts';
import { withConsequencesUnderCauses } from '../../src/verdict/check/consequences.ts';
import { lintDeployment } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { knownFailuresOf } from '../support/judging.ts';
import { soundProject } from '../support/soundProject.ts';
import { runInFormats } from '../support/stages.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const flat = (text) => text.replace(/\s+/g, ' ');
const scenarioFile = (scenario) => join(writeFiles({ 'run.yaml': JSON.stringify(scenario) }), 'run.yaml');
const tested = (target, ...args) =>
  runCli(['test', target, '--workers', '1', '--out', temporaryFolder(), ...args]);

test.each([['run'], ['run', '--runs', '2'], ['explain']])(
  '%s leads with a lost data set that no client wrote',
  async (command, ...args) => {
    const file = scenarioFile({
      deployment: 'example:basic',
      clients: [{ name: 'app', write: '100ms', from: '20s' }],
      timeline: [{ at: '0s', crash: 'redis-1', for: '500ms' }],
    });
    const changes = ['data=10mb', 'appendonly=no', 'save=""'].flatMap((each) => ['--change', each]);
    expect((await runCli([command, file, ...changes, ...args])).out).toMatch(
      /^(FAIL {2})?The data set is lost/,
    );
  },
);

test('one Sentinel whose script cannot run fails test, a study, and a run without expectations', async () => {
  const folder = soundProject({
    edit: ({ services }) => {
      const service = services['sentinel-1'];
      service.entrypoint = ['/start.sh'];
      service.volumes = [...(service.volumes ?? []), './start.sh:/start.sh'];
    },
  });
  writeFileSync(join(folder, 'start.sh'), '#!/bin/sh\nexec "$@"\n', { mode: 0o644 });
  const rates = join(folder, 'rates.yaml');
  writeFileSync(
    rates,
    '{ down: 0, pause: 0, cut: 0, partition: 0, zone: 0, loss: 0, upgrade: 0, disk: 0, all: 0 }',
  );
  const flags = ['--vary', 'data=1mb', '--faults', rates, '--runs', '1', '--workers', '1', '--json'];
  const study = await runCli(['explore', '.', ...flags], { cwd: folder });
  expect([study.status, JSON.parse(study.out).recommended]).toEqual([1, null]);
  for (const { status, out } of [
    await tested(folder),
    await runCli(['run', folder, '--fault', 'crash @master']),
  ]) {
    expect(flat(out)).toMatch(/^FAIL \S+ is not executable/);
    expect(status).toBe(1);
  }
  expect(flat((await runCli(['explain', folder])).out)).toMatch(/^\S+ is not executable/);
});

test('test simulates the failed start that check simulates, and its run replays', async () => {
  const { status, out } = await tested('test/deployments/entry-point-before-a-shell', '--json');
  const { knownFailures, laws } = JSON.parse(out);
  expect([status, knownFailures[0].outcome]).toEqual([1, 'cannot-start']);
  const { file } = laws.find(({ verdict }) => verdict === 'falsified').counterexample;
  expect((await runCli(['run', file])).status).toBe(1);
});

test('an application that cannot reach the servers prevents a PASS', () => {
  const folder = soundProject({
    edit: ({ services, networks }) => {
      networks.front = {};
      for (const name of Object.keys(services))
        if (name.startsWith('sentinel')) services[name].networks.front = {};
      services.app = {
        image: 'app',
        networks: ['front'],
        environment: { REDIS_SENTINELS: 'sentinel-1:26379,sentinel-2:26379' },
      };
    },
  });
  expect(knownFailuresOf(prepare(folder))).toContainEqual(
    expect.objectContaining({ code: 'client-not-following', outcome: 'writes-stop' }),
  );
});

test('a replica with a wrong address is the cause of the missing replica, and no fault is blamed', async () => {
  const target = 'test/deployments/replica-of-another-address';
  const [cause, consequence] = lintDeployment(loadLintContext(target, {})).findings;
  expect(cause.rule.id).toBe('replica-unusable');
  expect(consequence).toMatchObject({ rule: { id: 'no-replica' }, causedBy: cause.rule, repairs: [] });
  expect((await runCli(['run', target])).out).toMatch(/^FAIL {2}The cluster is broken before any fault/);
  expect(brokenClusterText({ space: { base: prepare(target) } })).toBe(
    'the cluster is broken before any fault: r2 is not in sync with a master',
  );
});

test('the removal of a safety setting comes with alternatives, its measured cost and the objection of check', async () => {
  const file = scenarioFile({
    deployment: 'example:basic',
    clients: [{ name: 'app', write: '100ms' }],
    timeline: [{ at: '0s', failover: true }],
  });
  const args = ['--faults', 'none', '--runs', '1', '--require', 'downtime within 5s'];
  const [json, screen] = await runInFormats(['test', file, ...args], [['--json'], []], {
    cwd: dirname(file),
  });
  const { advice } = JSON.parse(json.out);
  expect(advice.repairs).toMatchObject([
    {
      fix: 'Remove min-replicas-to-write from every server',
      cause: 'the client stays on the old master',
    },
  ]);
  const { before, after } = advice.costs.find(({ figure }) => figure === 'lostWrites');
  expect(after).toBeGreaterThan(5 * before);
  expect(flat(screen.out)).toMatch(
    new RegExp(
      `raise the threshold.* as a trade-off: Remove .* lost writes from ${before} to ${after}.* allow=no-write-fence`,
    ),
  );
});

const STRAY_REPLICA = ['replicaof 172.28.0.99 6379'];

test.each([
  [1, 'replica-unusable'],
  [2, undefined],
])('with one of two replicas unusable, min-replicas-to-write %i follows from %s', (count, cause) => {
  const folder = soundProject({ replica: STRAY_REPLICA, servers: [`min-replicas-to-write ${count}`] });
  const { findings } = lintDeployment(loadLintContext(folder, {}));
  expect(findings.find(({ rule }) => rule.id === 'min-replicas-too-high').causedBy?.id).toBe(cause);
});

test('a warning whose consequence stops writes prevents a PASS', () => {
  const at = { file: 'redis.conf', line: 1, column: 1 };
  const warning = { at, severity: 'warning', repeats: [] };
  const [cause] = withConsequencesUnderCauses([
    { ...warning, rule: waitTooHigh },
    { ...warning, rule: replicaUnusable, entails: [waitTooHigh.id] },
  ]);
  expect([cause.rule, outcomeOfFinding(cause)]).toEqual([replicaUnusable, 'writes-stop']);
});

test('a master name that vanishes with its container prevents a PASS', () => {
  expect(knownFailuresOf(prepare('example:redis-ha')).map(({ code }) => code)).toContain('name-vanishes');
});

test('a broken cluster is named after a failover too, and hides no lost data set', async () => {
  const servers = ['appendonly no', 'save ""', 'min-replicas-to-write 0'];
  const folder = soundProject({ replica: STRAY_REPLICA, servers });
  const report = async (fault) =>
    flat((await runCli(['run', folder, '--change', 'data=1mb', '--fault', fault])).out);
  expect(await report('crash @master')).toMatch(/^WARN The cluster is broken before any fault/);
  expect(await report('crash @master for 500ms')).toMatch(
    /^FAIL The data set is lost.* broken before any fault/,
  );
});

test('the cause of an endless load is the probe that fails, not the one that passes', {
  tags: 'long',
}, async () => {
  const manifest = readFileSync('examples/kubernetes/redis.yaml', 'utf8')
    .replace(/storage: \w+/, 'storage: 100Gi')
    .replace(
      /( +)readinessProbe:/,
      '$1startupProbe: { tcpSocket: { port: 6379 } }\n$1livenessProbe: { exec: { command: [sh, -c, "redis-cli ping | grep PONG"] } }\n$&',
    );
  const line = manifest.split('\n').findIndex((each) => each.includes('livenessProbe: {')) + 1;
  const file = scenarioFile({
    deployment: writeFiles({ 'redis.yaml': manifest }),
    data: '8gb',
    duration: '2m',
    timeline: [{ at: '0s', crash: '@master', for: '20s' }],
  });
  expect(flat((await runCli(['explain', file])).out)).toMatch(
    new RegExp(`Cause .*A probe fails while.*redis.yaml:${line}\\).*Use a startupProbe`),
  );
});
